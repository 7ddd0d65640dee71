import { type RawObject, toName, toObject } from "../core/fleet/raw-value.ts";
import { type ShellArgument, buildShellCommand } from "../core/text/shell-command.ts";
import type { SecretFinding } from "./secret-missing-error.ts";

/** Anyone who may edit a Secret can allow Signalman to use it by setting this label to "true". */
export const secretLabel = "signalman.dev/secret";

/** The Secret types that Kubernetes, Fleet, Rancher, Cluster API and Helm reserve for themselves. */
const reservedType =
  /^(?:kubernetes\.io\/service-account-token$|(?:[^/]*\.)?(?:bootstrap\.kubernetes\.io|cattle\.io|cluster\.x-k8s\.io|helm\.sh)\/)/;

export interface SecretName {
  readonly namespace: string;
  readonly name: string;
}

/** Why no Notification may use a Secret; null if it may be used (docs/guide/security.md#secrets). */
export function checkSecretPolicy(secret: RawObject): SecretFinding | null {
  const { labels, namespace, name } = toObject(secret["metadata"]);
  if (toName(toObject(labels)[secretLabel]).toLowerCase() === "true") return null;
  const type = toName(secret["type"]);
  if (reservedType.test(type)) {
    const text = `has the type ${type}, which contains cluster credentials or values. Use a dedicated Secret for this destination`;
    return { problem: "reserved", text };
  }
  const advice = formatLabelAdvice({ namespace: toName(namespace), name: toName(name) });
  return { problem: "unlabelled", text: `is not labeled for use by Signalman. ${advice}` };
}

/** The label lets every editor of a Notification read the Secret, so the command never comes without the warning. */
export function formatLabelAdvice(secret: SecretName): string {
  const command = buildShellCommand(["kubectl", ...buildSecretLabelArgs(secret)]);
  return `Never label the credentials of a cluster or a GitRepo. If the Secret is meant for Signalman, run: ${command}`;
}

/** The kubectl arguments with which the owner of a Secret allows Signalman to use it. */
export function buildSecretLabelArgs({ namespace, name }: SecretName): readonly ShellArgument[] {
  return ["label", "secret", name, { "--namespace": namespace }, `${secretLabel}=true`, { "--overwrite": true }];
}
