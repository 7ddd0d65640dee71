import { formatNameList } from "../../core/message/sentences/names.ts";
import { type ShellCommand, pipeCommands } from "../../core/text/shell-command.ts";
import type { SecretProblem } from "../../secrets/secret-missing-error.ts";
import { buildSecretLabelArgs } from "../../secrets/secret-policy.ts";
import type { RemedyBuilder } from "./remedies.ts";

export interface DoctorSecretProblem {
  readonly kind: SecretProblem | "unusable" | "fleetCredential";
  /** The keys that need a value. */
  readonly keys: readonly string[];
  /** See `UnusableSecretError.why`. */
  readonly why?: string;
}

/** `found` is the start of a sentence, and `remedy` is a whole sentence. */
export function buildSecretRemedy(
  secret: { readonly namespace: string; readonly name: string },
  { kind, keys, why }: DoctorSecretProblem,
  remedies: RemedyBuilder,
): { readonly found: string; readonly remedy: string; readonly commands: readonly ShellCommand[] } {
  const { namespace, name } = secret;
  const subject = `The Secret ${namespace}/${name}`;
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
    case "unlabelled":
      return {
        found: `${subject} does not have the label that allows Signalman to use it`,
        remedy: "If Signalman should use it, run:",
        commands: [label],
      };
    default:
      return {
        found: `${subject} contains ${kind === "fleetCredential" ? "the credentials of a GitRepo or HelmOp" : "the credentials or values of a cluster"}`,
        remedy: "Use a dedicated Secret for this destination.",
        commands: [],
      };
  }
}

/**
 * `slack` and `url` give SECRET_SLACK_URL. The Secret's name keeps one Secret's value from being reused for the next. The prefix
 * keeps an existing shell variable, such as GITHUB_TOKEN, from being stored by accident.
 */
function toVariableName(name: string, key: string): string {
  const words = `secret_${name}_${key}`.replaceAll(/([a-z])([A-Z])/g, "$1_$2");
  return words.replaceAll(/\W/g, "_").toUpperCase();
}
