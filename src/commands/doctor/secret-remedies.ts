import { formatNameList } from "../../core/message/sentences/names.ts";
import { type ShellCommand, pipeCommands } from "../../core/text/shell-command.ts";
import type { SecretProblem } from "../../secrets/secret-missing-error.ts";
import { buildSecretLabelArgs, secretLabel } from "../../secrets/secret-policy.ts";
import type { RemedyBuilder } from "./remedies.ts";
import type { SecretOwner } from "./secret-owners.ts";

export interface DoctorSecretProblem {
  readonly kind: SecretProblem | "unusable";
  readonly owner: SecretOwner;
  /** The keys that need a value. */
  readonly keys: readonly string[];
  /** See `UnusableSecretError.why`. */
  readonly why?: string;
}

/** `found` is the start of a sentence, and `remedy` is a whole sentence. */
export function buildSecretRemedy(
  secret: { readonly namespace: string; readonly name: string },
  { kind, owner, keys, why }: DoctorSecretProblem,
  remedies: RemedyBuilder,
): { readonly found: string; readonly remedy: string; readonly commands: readonly ShellCommand[] } {
  const { namespace, name } = secret;
  const subject = `The Secret ${namespace}/${name}`;
  const dedicated = { remedy: "Do not label or change it. Use a dedicated Secret for this destination.", commands: [] };
  if (owner === "fleet") return { found: `${subject} contains the credentials of a GitRepo or HelmOp`, ...dedicated };
  const reserved = { found: `${subject} contains the credentials or values of a cluster`, ...dedicated };
  if (owner === "cluster") return reserved;
  const label = remedies.kubectl(...buildSecretLabelArgs(secret));
  const literals = keys.map((it) => ({ "--from-literal": { prefix: `${it}=`, variable: toVariableName(name, it) } }));
  const create = ["create", "secret", "generic", name, { "--namespace": namespace }, ...literals];
  const patch = pipeCommands(
    remedies.kubectl(...create, { "--dry-run=client": true, "--output": "yaml" }),
    remedies.kubectl("patch", "secret", name, { "--namespace": namespace, "--patch-file": "/dev/stdin" }),
  );
  const variables = keys.map((it) => toVariableName(name, it));
  const storeInstruction = `Store the value in ${formatNameList(variables, 0)}, and run:`;
  const quoted = keys.map((it) => `"${it}"`);
  const quotedKeys = formatNameList(quoted, 0);
  switch (kind) {
    case "absent":
      return { found: `${subject} does not exist`, remedy: storeInstruction, commands: [remedies.kubectl(...create), label] };
    case "noKey":
      return { found: `${subject} has no key ${quotedKeys}`, remedy: storeInstruction, commands: [patch] };
    case "unusable":
      return {
        found: `${subject} has ${why ?? "an invalid value"}, in the key ${quotedKeys}`,
        remedy: storeInstruction,
        commands: [patch],
      };
    case "unlabelled": {
      const found = `${subject} does not have the label that this version of Signalman requires`;
      if (owner === "unknown") return { found, remedy: unknownOwnerRemedy, commands: [] };
      return {
        found,
        remedy: "The label lets anyone who can edit a Notification in that namespace read it. If it is meant for Signalman, run:",
        commands: [label],
      };
    }
    default:
      return reserved;
  }
}

const unknownOwnerRemedy =
  "You do not have permission to list the Fleet objects that could use it. " +
  `Add the label ${secretLabel}=true only if it contains no credentials of a cluster, a GitRepo or a HelmOp.`;

/**
 * `slack` and `url` give SECRET_SLACK_URL. The Secret's name keeps one Secret's value from being reused for the next. The prefix
 * keeps an existing shell variable, such as GITHUB_TOKEN, from being stored by accident.
 */
function toVariableName(name: string, key: string): string {
  const words = `secret_${name}_${key}`.replaceAll(/([a-z])([A-Z])/g, "$1_$2");
  return words.replaceAll(/\W/g, "_").toUpperCase();
}
