import type { Outcome } from "../../core/delivery/stream/outcome.ts";
import type { SecretReference } from "../../core/fields/secret-reference.ts";
import { isHistory } from "../../core/notification/resolving/context-conflicts.ts";
import type { DestinationIo } from "../../destinations/destination.ts";
import { SlotMemories } from "../../engine/slot-memories.ts";
import { shownHeaders } from "../../hosts/github/assumed-github.ts";
import { KubernetesError } from "../../kubernetes/kubernetes-error.ts";
import { SecretMissingError } from "../../secrets/secret-missing-error.ts";
import type { ShownRequest } from "../assumed-io.ts";
import type { Connections } from "../connections.ts";
import { destinationIo } from "../destination-io.ts";
import { applyStep, type RenderOptions, renderStep, renderTrial } from "../render/render-trial.ts";
import type { Trial } from "../render/trial.ts";
import { inSteps } from "../render/trial-steps.ts";

/** A request that was sent, and the status of its answer; null if none came. */
export interface SentRequest {
  readonly request: ShownRequest;
  readonly status: number | null;
}

export interface SentTrial {
  readonly requests: readonly SentRequest[];
  /** Why nothing was sent although there was no error; otherwise "". */
  readonly silence: string;
  readonly outcome: Outcome;
}

const onlyRunWrites = 'test messages are not recorded in the history; use "signalman render" to preview the entry';

/**
 * Sends a trial once. It is rendered first, and not sent if that fails. Webhooks are shown as rendered, because the renderer
 * never sees secrets. GitHub writes are shown as sent, because they depend on what GitHub already has.
 */
export async function sendTrial(
  trial: Trial,
  options: RenderOptions & { readonly connections: Connections },
): Promise<SentTrial> {
  if (isHistory(trial.rule)) return { requests: [], silence: onlyRunWrites, outcome: { kind: "delivered" } };
  const { silence, failure } = await renderTrial(trial, options);
  if (silence !== "" || failure !== null) return { requests: [], silence, outcome: failure ?? { kind: "delivered" } };
  const requests: SentRequest[] = [];
  const rendered: ShownRequest[] = [];
  const { connections, signal } = options;
  let unread: Outcome | undefined;
  // The cluster is asked for Secrets only if the destination needs them.
  const io = destinationIo({
    hostOf: await connections.hosts(signal),
    http: await connections.http(),
    secret: (reference) =>
      connections.secret(reference, signal).catch((error: unknown) => {
        unread ??= unreadSecret(reference, error);
        throw error;
      }),
    slots: new SlotMemories(),
  })(trial.rule.account);
  const http: DestinationIo["http"] = async (request, abort) => {
    const value = rendered.shift();
    if (value === undefined) throw new Error("the destination sends more requests than were rendered");
    try {
      const answer = await io.http(request, abort);
      requests.push({ request: value, status: answer.status });
      return answer;
    } catch (error) {
      requests.push({ request: value, status: null });
      throw error;
    }
  };
  connections.onHostWrite = ({ method, url, headers, body, status }) => {
    requests.push({ request: { method, url, headers: shownHeaders(headers), body }, status });
  };
  const outcome = await inSteps(trial, async (step) => {
    // A follow-up is rendered again, with the values that the receiver has really given.
    await renderStep(step, options, rendered);
    return await applyStep(step, { ...io, http }, options);
  });
  const isSilent = outcome.kind === "delivered" && requests.length === 0;
  return { requests, outcome: unread ?? outcome, silence: isSilent ? `${io.host.title} is already up to date` : "" };
}

/** `run` would wait and read the Secret again. `send` does not, so it names the Secret and the remedy. */
function unreadSecret({ namespace, name }: SecretReference, error: unknown): Outcome | undefined {
  if (error instanceof SecretMissingError)
    return { kind: "park", code: "SecretMissing", reason: `Secret ${namespace}/${name} ${error.finding.text}.` };
  if (!(error instanceof KubernetesError) || error.reason === "Aborted") return undefined;
  const reason = `Secret ${namespace}/${name} could not be read: ${whyUnread(error)} "signalman render" works without Secrets.`;
  return { kind: "park", code: "SecretMissing", reason };
}

function whyUnread({ status, reason }: KubernetesError): string {
  if (status === 401 || status === 403)
    return `the cluster denied access (${status}). Use a kubeconfig with permission to get the Secret.`;
  const found = reason === "NoCredentials" ? "there is no usable kubeconfig" : "the cluster cannot be reached";
  return `${found}. Point --kubeconfig or KUBECONFIG at the cluster that contains the Secret.`;
}
