import { hash } from "node:crypto";
import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import type { HistoryConfig } from "../core/destination/kinds/history-config.ts";
import { updateHistory } from "../core/history/update-history.ts";
import { type HistoryIdentity, toHistoryName } from "../core/history/stored-history.ts";
import { KubernetesError } from "../kubernetes/kubernetes-error.ts";
import type { Destination } from "./destination.ts";

/** Adds each message to the RolloutHistory of its GitRepo and target. It always reads first, so it needs no `verify`. */
export const historyDestination: Destination<HistoryConfig> = {
  async apply({ message, rule, stream, instance }, { histories }, signal) {
    const location = { namespace: message.gitRepo.namespace, gitRepo: message.gitRepo.name, target: rule.target };
    const writer = hash("sha256", `${instance.name} ${stream}`, "hex").slice(0, 12);
    if (histories === undefined) return { kind: "delivered", remark: "history is only written by signalman run" };
    try {
      await histories.update(location, (stored) => updateHistory(stored, { message, rule, writer }), signal);
      return { kind: "delivered" };
    } catch (error) {
      if (error instanceof KubernetesError) return toOutcome(error, location);
      throw error;
    }
  },
};

const remedies: Readonly<Record<number, string>> = {
  403: " Apply the roles from Signalman's chart or manifests again.",
  404: " Install its CustomResourceDefinition from Signalman's chart or manifests.",
};

/** A rejected write is retried and not parked, because Signalman is not notified when a permission or a CRD is added. */
function toOutcome({ isNamespaceGone, status, message }: KubernetesError, location: HistoryIdentity): SendOutcome {
  if (isNamespaceGone) return { kind: "delivered", remark: "the namespace was deleted, including its RolloutHistories" };
  const cause = status === 404 ? "this cluster has no rollouthistories.signalman.dev" : message.replace(/\.$/, "");
  const reason = `RolloutHistory ${location.namespace}/${toHistoryName(location)} cannot be written: ${cause}.${remedies[status] ?? ""}`;
  // A quota or an admission webhook may reject writes in one namespace only, and must not slow down the others.
  const isRejected = status >= 400 && status < 500 && status !== 429;
  return { kind: "retry", reason, notBeforeMs: 0, endpointUntilMs: 0, ...(isRejected && { endpoint: "answered" }) };
}
