import { joinedErrors } from "./joined-errors.ts";

/** One thing that has made Fleet's Job fail. Up to Fleet 0.16 a Job shows only one. */
export interface JobFault {
  /**
   * - clone: Fleet cannot get the commit.
   * - server: the server of a chart does not answer, or answers with an error of its own.
   * - chart: a chart cannot be fetched for another reason. Its address, its version or its credentials may be wrong.
   * - fleetYaml: a fleet.yaml cannot be read.
   */
  readonly cause: "clone" | "server" | "chart" | "fleetYaml" | "unknown";
  /** The folder of the bundle that Fleet cannot read; "" for the repository's root. Absent if the error names none. Untrusted. */
  readonly folder?: string | undefined;
}

/** The errors of Fleet's cloner, and of a poll for a revision or branch that does not exist. */
const ofClone = /failed to (?:clone (?:main )?repo|reset clone dir|resolve revision)|commit not found for (?:revision|branch)/;
const ofChart = /failed to resolve URL of |failed to read helm repo |helm chart download|downloading (?:OCI chart from )?\\?"/;
const ofServer = new RegExp(
  [
    String.raw`(?:error code:|status|status code|response code:?) (?:5\d\d|429)\b`,
    "connection re(?:fused|set)|i/o timeout|handshake timeout|context deadline exceeded|network is unreachable|no route to host",
    "server misbehaving|temporary failure in name resolution|toomanyrequests",
  ].join("|"),
  "i",
);

/** The first pattern that matches gives the cause. */
const causes = [
  ["clone", ofClone],
  ["server", ofServer],
  ["chart", ofChart],
  ["fleetYaml", /\bfleet\.ya?ml\b/],
] as const;

/** Up to Fleet 0.13 the error is a line of the Job's log, in which each quote has a backslash. */
const quotedFolder = /(?:reading resources for|existing fleet\.yaml in|walking path|for bundle in path) \\?"([^"\\]{1,500})\\?"/;

/** Reads the whole error of a failed Job (fleet-facts §1.5). The result is never empty. */
export function readJobError(message: string): readonly JobFault[] {
  return (joinedErrors(message) ?? [{ place: "", error: message }]).map(({ place, error }) => {
    const [cause = "unknown"] = causes.find(([, pattern]) => pattern.test(error)) ?? [];
    // Before any other error, Fleet names the Bundle that it could not write.
    const written = error.startsWith("failed to process bundle: ") && place !== "" ? place : quotedFolder.exec(error)?.[1];
    return { cause, folder: written?.replaceAll(/^(?:\.?\/)+|\/+$|^\.$/g, "") };
  });
}

export function isCloneError(message: string): boolean {
  return readJobError(message).some((it) => it.cause === "clone");
}

/** True if the same commit may succeed later. */
export function mayPass(message: string): boolean {
  return readJobError(message).every(({ cause }) => cause === "clone" || cause === "server" || cause === "chart");
}
