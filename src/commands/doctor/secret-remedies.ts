import { listNames } from "../../core/message/sentences/names.ts";
import { type ShellCommand, pipeCommands } from "../../core/text/shell-command.ts";
import type { SecretFault } from "../../secrets/secret-missing-error.ts";
import { offerArguments } from "../../secrets/secret-refusal.ts";
import type { Remedies } from "./remedies.ts";

export interface SecretProblem {
  readonly fault: SecretFault | "unusable" | "fleetCredential";
  /** The keys that need a value. */
  readonly keys: readonly string[];
  /** See `UnusableSecretError.why`. */
  readonly why?: string;
}

/** `found` begins a sentence, and `remedy` is a whole one. */
export function secretRemedy(
  secret: { readonly namespace: string; readonly name: string },
  { fault, keys, why }: SecretProblem,
  remedies: Remedies,
): { readonly found: string; readonly remedy: string; readonly commands: readonly ShellCommand[] } {
  const { namespace, name } = secret;
  const subject = `The Secret ${namespace}/${name}`;
  const label = remedies.kubectl(...offerArguments(secret));
  const literals = keys.map((it) => ({ "--from-literal": { prefix: `${it}=`, variable: variableFor(name, it) } }));
  const create = ["create", "secret", "generic", name, { "--namespace": namespace }, ...literals];
  const patch = pipeCommands(
    remedies.kubectl(...create, { "--dry-run=client": true, "--output": "yaml" }),
    remedies.kubectl("patch", "secret", name, { "--namespace": namespace, "--patch-file": "/dev/stdin" }),
  );
  const put = `Store the value in ${listNames(
    keys.map((it) => variableFor(name, it)),
    0,
  )}, and run:`;
  const quoted = listNames(
    keys.map((it) => `"${it}"`),
    0,
  );
  switch (fault) {
    case "absent":
      return { found: `${subject} does not exist`, remedy: put, commands: [remedies.kubectl(...create), label] };
    case "noKey":
      return { found: `${subject} has no key ${quoted}`, remedy: put, commands: [patch] };
    case "unusable":
      return { found: `${subject} has ${why ?? "an invalid value"}, in the key ${quoted}`, remedy: put, commands: [patch] };
    case "unlabelled":
      return {
        found: `${subject} does not have the label that allows Signalman to use it`,
        remedy: "If Signalman should use it, run:",
        commands: [label],
      };
    default:
      return {
        found: `${subject} contains ${fault === "fleetCredential" ? "the credentials of a GitRepo or HelmOp" : "the credentials or values of a cluster"}`,
        remedy: "Use a dedicated Secret for this destination.",
        commands: [],
      };
  }
}

/**
 * `slack` and `url` give SECRET_SLACK_URL. The name keeps one Secret's value from the next. The prefix keeps a variable that the
 * shell has already, such as GITHUB_TOKEN, from being stored.
 */
function variableFor(name: string, key: string): string {
  const words = `secret_${name}_${key}`.replaceAll(/([a-z])([A-Z])/g, "$1_$2");
  return words.replaceAll(/\W/g, "_").toUpperCase();
}
