import type { RawObject } from "../fleet/raw-value.ts";
import type { PodFinding, FindingFormatter, MessagePattern } from "./finding.ts";
import { getField } from "./workload.ts";

/** The runtimes differ in the step at which the same error shows, so one list serves for creating and for starting. */
const startErrors: readonly MessagePattern[] = [
  [/^container(?: has runAsNonRoot|'s runAsUser breaks non-root policy)/, "runAsNonRoot forbids the image's user"],
  // This row is early because the message quotes the command, which may contain words that the patterns below match.
  [/\bexec: \\*"|executable file|open executable|exec format error|no command specified/i, "its command cannot be started"],
  [
    /OOM-killed|memory limit (?:\d+ |could be )?too low|(?:unable to set|minimum) memory limit/i,
    "too little memory to start",
    "memory",
  ],
  [/memory\.(?:(?:memsw\.)?limit_in_bytes|max)\W{1,9}device or resource busy/i, "too little memory to start", "memory"],
  [/error mounting|mountpoint|mounting \\*"|failed to (?:prepare|create) subPath|mount `/, "a volume cannot be mounted"],
  [/unable to find user|no users found/, "its user is not in the image"],
  [/chdir to cwd/, "its working directory cannot be used"],
  // A busy node gives up on a container, and the kubelet tries again.
  [/failed to sync \w+ cache|context (?:deadline exceeded|canceled)/, "waiting for its node to start it", "slow"],
  [/failed to reserve container name|name is reserved|is already in use by/, "waiting for its node to start it", "slow"],
];

/** Why a container could not be created or started. The message may quote its command or its environment, so it is never shown. */
export function diagnoseStart(
  { spec, step, message }: { readonly spec: RawObject; readonly step: "created" | "started"; readonly message: string },
  formatter: FindingFormatter,
): PodFinding {
  const missing = describeMissingReference(message, formatter);
  if (missing !== undefined) return { kind: "configuration", text: `${formatter.subject}: ${missing}` };
  const [, phrase = `its container cannot be ${step}`, kind = "configuration"] =
    startErrors.find(([pattern]) => pattern.test(message)) ?? [];
  return kind === "memory" ? buildMemoryFinding(phrase, spec, formatter) : { kind, text: `${formatter.subject}: ${phrase}` };
}

export function buildMemoryFinding(phrase: string, spec: RawObject, { subject, quote }: FindingFormatter): PodFinding {
  const limit = getField(spec, "resources.limits.memory");
  return { kind: "memory", text: `${subject}: ${phrase}, ${limit === undefined ? "no limit" : `limit ${quote(limit)}`}` };
}

/** Names a missing Secret, ConfigMap or key. The kubelet's whole message must match, so that only a name or a key is quoted. */
function describeMissingReference(message: string, { quote }: FindingFormatter): string | undefined {
  const missing = /^(secret|configmap)s? "([-a-z0-9.]+)" not found$/.exec(message);
  if (missing !== null) return `${missing[1] === "secret" ? "Secret" : "ConfigMap"} ${quote(missing[2])} is missing`;
  const missingKey = /^[Cc]ouldn't find key ([-\w.]+) in (Secret|ConfigMap) [-a-z0-9]+\/([-a-z0-9.]+)$/.exec(message);
  return missingKey === null ? undefined : `${missingKey[2]} ${quote(missingKey[3])} has no key ${quote(missingKey[1])}`;
}
