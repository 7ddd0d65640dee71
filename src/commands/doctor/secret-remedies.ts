import { listNames } from "../../core/message/sentences/names.ts";
import type { SecretFault } from "../../secrets/secret-missing-error.ts";
import { offerArguments } from "../../secrets/secret-refusal.ts";
import type { Remedies } from "./remedies.ts";

export interface SecretProblem {
  readonly fault: SecretFault | "unusable";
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
): { readonly found: string; readonly remedy: string; readonly commands: readonly string[] } {
  const { namespace, name } = secret;
  const subject = `The Secret ${namespace}/${name}`;
  const label = remedies.kubectl(offerArguments(secret));
  // The shell refuses the command while a variable is unset, so no empty value is stored.
  const literals = keys.map((it) => `--from-literal=${it}="\${${variableFor(it)}:?}"`).join(" ");
  const create = remedies.kubectl(`create secret generic ${name} --namespace ${namespace} ${literals}`);
  const patch = `${create} --dry-run=client --output yaml | ${remedies.kubectl(`patch secret ${name} --namespace ${namespace} --patch-file /dev/stdin`)}`;
  const put = `Put the value into ${listNames(keys.map(variableFor), 0)}, and run:`;
  const quoted = listNames(
    keys.map((it) => `"${it}"`),
    0,
  );
  switch (fault) {
    case "absent":
      return { found: `${subject} does not exist`, remedy: put, commands: [create, label] };
    case "noKey":
      return { found: `${subject} has no key ${quoted}`, remedy: put, commands: [patch] };
    case "unusable":
      return { found: `${subject} has ${why ?? "a wrong value"}, under the key ${quoted}`, remedy: put, commands: [patch] };
    case "unlabelled":
      return {
        found: `${subject} lacks the label that offers it to Signalman`,
        remedy: "If it is meant for that, run:",
        commands: [label],
      };
    default:
      return {
        found: `${subject} holds a cluster's own credentials or values`,
        remedy: "Name a Secret that was made for this destination.",
        commands: [],
      };
  }
}

/** `routingKey` gives SECRET_ROUTING_KEY. The prefix keeps a key such as `username` or `path` from reading a variable of the shell. */
function variableFor(key: string): string {
  return `SECRET_${key
    .replaceAll(/([a-z])([A-Z])/g, "$1_$2")
    .replaceAll(/\W/g, "_")
    .toUpperCase()}`;
}
