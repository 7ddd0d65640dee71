import type { SendOutcome } from "../../core/delivery/stream/outcome.ts";
import type { SecretReference } from "../../core/fields/secret-reference.ts";
import { isHistoryRule } from "../../core/notification/resolving/context-conflicts.ts";
import type { DestinationIo } from "../../destinations/destination.ts";
import { SlotMemories } from "../../engine/slot-memories.ts";
import { maskRequestHeaders } from "../../hosts/github/dry-run-github.ts";
import { KubernetesError } from "../../kubernetes/kubernetes-error.ts";
import { SecretMissingError } from "../../secrets/secret-missing-error.ts";
import type { ShownRequest } from "../dry-run-io.ts";
import type { Connections } from "../connections.ts";
import { createDestinationIoFactory } from "../destination-io.ts";
import { applyTestStep, type RenderTestOptions, renderTestStep, renderTestMessage } from "../render/render-test-message.ts";
import type { TestMessage } from "../render/test-message.ts";
import { runTestSteps } from "../render/test-steps.ts";

/** A request that was sent, and the status of its response; null if there was none. */
export interface SentRequest {
  readonly request: ShownRequest;
  readonly status: number | null;
}

export interface SendTestResult {
  readonly requests: readonly SentRequest[];
  /** Why nothing was sent although there was no error; otherwise "". */
  readonly skipReason: string;
  readonly outcome: SendOutcome;
}

const historySkipReason = 'test messages are not recorded in the history; use "signalman render" to preview the entry';

/**
 * Sends a test message once. It is rendered first, and not sent if that fails. Webhooks are shown as rendered, because the
 * renderer never sees secrets. GitHub writes are shown as sent, because they depend on what GitHub already has.
 */
export async function sendTestMessage(
  test: TestMessage,
  options: RenderTestOptions & { readonly connections: Connections },
): Promise<SendTestResult> {
  if (isHistoryRule(test.rule)) return { requests: [], skipReason: historySkipReason, outcome: { kind: "delivered" } };
  const { skipReason, failure } = await renderTestMessage(test, options);
  if (skipReason !== "" || failure !== null) return { requests: [], skipReason, outcome: failure ?? { kind: "delivered" } };
  const requests: SentRequest[] = [];
  const rendered: ShownRequest[] = [];
  const { connections, signal } = options;
  let secretFailure: SendOutcome | undefined;
  // Secrets are read from the cluster only if the destination needs them.
  const io = createDestinationIoFactory({
    getHost: await connections.hosts(signal),
    http: await connections.http(),
    readSecret: (reference) =>
      connections.secret(reference, signal).catch((error: unknown) => {
        secretFailure ??= toSecretFailure(reference, error);
        throw error;
      }),
    slots: new SlotMemories(),
  })(test.rule.account);
  const http: DestinationIo["http"] = async (request, abort) => {
    const renderedRequest = rendered.shift();
    if (renderedRequest === undefined) throw new Error("the destination sends more requests than were rendered");
    try {
      const response = await io.http(request, abort);
      requests.push({ request: renderedRequest, status: response.status });
      return response;
    } catch (error) {
      requests.push({ request: renderedRequest, status: null });
      throw error;
    }
  };
  connections.onHostWrite = ({ method, url, headers, body, status }) => {
    requests.push({ request: { method, url, headers: maskRequestHeaders(headers), body }, status });
  };
  const outcome = await runTestSteps(test, async (step) => {
    // A follow-up is rendered again, with the values that the receiver actually returned.
    await renderTestStep(step, options, rendered);
    return await applyTestStep(step, { ...io, http }, options);
  });
  const wroteNothing = outcome.kind === "delivered" && requests.length === 0;
  return {
    requests,
    outcome: secretFailure ?? outcome,
    skipReason: wroteNothing ? `${io.host.title} is already up to date` : "",
  };
}

/** `run` would wait and read the Secret again. `send` does not, so it names the Secret and the remedy. */
function toSecretFailure({ namespace, name }: SecretReference, error: unknown): SendOutcome | undefined {
  if (error instanceof SecretMissingError)
    return { kind: "park", code: "SecretMissing", reason: `Secret ${namespace}/${name} ${error.finding.text}.` };
  if (!(error instanceof KubernetesError) || error.reason === "Aborted") return undefined;
  const reason = `Secret ${namespace}/${name} could not be read: ${describeSecretError(error)} "signalman render" works without Secrets.`;
  return { kind: "park", code: "SecretMissing", reason };
}

function describeSecretError({ status, reason }: KubernetesError): string {
  if (status === 401 || status === 403)
    return `the cluster denied access (${status}). Use a kubeconfig with permission to get the Secret.`;
  const problem = reason === "NoCredentials" ? "there is no usable kubeconfig" : "the cluster cannot be reached";
  return `${problem}. Point --kubeconfig or KUBECONFIG at the cluster that contains the Secret.`;
}
