import { hash } from "node:crypto";
import type { Outcome } from "../core/delivery/stream/outcome.ts";
import type { HistoryConfig } from "../core/destination/kinds/history-config.ts";
import { historyAfter } from "../core/history/history-after.ts";
import { type HistoryPlace, historyName } from "../core/history/kept-history.ts";
import { KubernetesError } from "../kubernetes/kubernetes-error.ts";
import type { Destination } from "./destination.ts";

/** Adds each message to the RolloutHistory of its GitRepo and target. It always reads first, so it needs no `verify`. */
export const history: Destination<HistoryConfig> = {
  async apply({ message, rule, stream, instance }, { histories }, signal) {
    const place = { namespace: message.gitRepo.namespace, gitRepo: message.gitRepo.name, target: rule.target };
    const writer = hash("sha256", `${instance.name} ${stream}`, "hex").slice(0, 12);
    if (histories === undefined) return { kind: "delivered", remark: "history is only written by signalman run" };
    try {
      await histories.update(place, (kept) => historyAfter(kept, { message, rule, writer }), signal);
      return { kind: "delivered" };
    } catch (error) {
      if (error instanceof KubernetesError) return outcomeOf(error, place);
      throw error;
    }
  },
};

const remedies: Readonly<Record<number, string>> = {
  403: " Apply the roles from Signalman's chart or manifests again.",
  404: " Install its CustomResourceDefinition from Signalman's chart or manifests.",
};

/** A refusal is retried and not parked, because nothing tells Signalman when a right or a CRD has come. */
function outcomeOf({ isNamespaceGone, status, message }: KubernetesError, place: HistoryPlace): Outcome {
  if (isNamespaceGone) return { kind: "delivered", remark: "the namespace was deleted, including its RolloutHistories" };
  const cause = status === 404 ? "this cluster has no rollouthistories.signalman.dev" : message.replace(/\.$/, "");
  const reason = `RolloutHistory ${place.namespace}/${historyName(place)} cannot be written: ${cause}.${remedies[status] ?? ""}`;
  // A quota or an admission webhook may refuse in one namespace only, and must not slow the others.
  const isRefusal = status >= 400 && status < 500 && status !== 429;
  return { kind: "retry", reason, notBeforeMs: 0, endpointUntilMs: 0, ...(isRefusal && { endpoint: "answered" }) };
}
