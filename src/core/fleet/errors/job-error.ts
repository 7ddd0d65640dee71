import { splitJoinedErrors } from "./joined-errors.ts";

/** One error of a failed Fleet Job. Up to Fleet 0.16 a Job shows only one. */
export interface JobError {
  /**
   * - clone: Fleet cannot get the commit.
   * - server: the API server or the server of a chart is clearly unavailable.
   * - chart: the chart that a fleet.yaml names cannot be fetched. Its server, address, version or credentials may be the reason.
   * - dependency: the same for a chart that a Chart.yaml of the repository names.
   * - fleetYaml: a fleet.yaml cannot be read.
   */
  readonly cause: "clone" | "server" | "chart" | "dependency" | "fleetYaml" | "unknown";
  /** The folder of the bundle that Fleet cannot read; "" for the repository's root. Absent if the error names none. Untrusted. */
  readonly folder?: string | undefined;
}

/** The errors of Fleet's cloner, and of a poll for a revision or branch that does not exist. */
const cloneError = /failed to (?:clone (?:main )?repo|reset clone dir|resolve revision)|commit not found for (?:revision|branch)/;

// Servers fail in too many ways to list, so a failed fetch is recognized by the step that Fleet names before the cause.

/** Fleet also "retrieves" a chart whose folder is missing from the repository. Only an address has a host or a scheme. */
const chartFetchError =
  /failed to (?:add directory for chart|resolve URL of)|downloading OCI chart|retrieving file from \\?"[-\w@]+[.:]/;
/** Fleet keeps a fetched chart under `.chart`. Its dependencies are not listed in any Chart.yaml of the repository. */
const fetchedChartError = /loading directory \.chart\/.{1,1000}?updating helm dependencies/;
/** This step first loads the chart's own files. Helm's errors about those, such as a broken values.yaml, are not fetch errors. */
const dependencyError =
  /updating helm dependencies: (?!cannot load|validation|chart file|directory|error (?:reading|unpacking|evaluating))/;

/** Fleet names no step before an error of the API server. A Bundle that is too large or invalid is not a server error. */
const apiServerError = new RegExp(
  [
    "etcdserver: (?!request is too large)|code = Unavailable|apiserver is shutting down|request did not complete within",
    "the server (?:is currently unable|was unable|has received too many)|an error on the server|failed calling webhook",
    String.raw`\b(?:Get|Put|Post|Patch|Delete) \\?"https://[^/"]+/apis?\b|the object has been modified`,
  ].join("|"),
);
const serverError = new RegExp(
  [
    String.raw`(?:status|code:?| :) (?:5\d\d|429)\b`,
    "connection re(?:fused|set)|i/o timeout|handshake timeout|context deadline exceeded|network is unreachable|no route to host",
    "server misbehaving|temporary failure in name resolution|toomanyrequests",
  ].join("|"),
  "i",
);

/** The first pattern that matches gives the cause. */
const causes = [
  ["clone", cloneError],
  ["server", serverError],
  ["chart", chartFetchError],
  ["chart", fetchedChartError],
  ["dependency", dependencyError],
  ["server", apiServerError],
  ["fleetYaml", /\bfleet\.ya?ml\b/],
] as const;

/** Up to Fleet 0.13 the error is a line of the Job's log, in which each quote has a backslash. */
const quotedFolder = /(?:reading resources for|existing fleet\.yaml in|walking path|for bundle in path) \\?"([^"\\]{1,500})\\?"/;

/** Parses the whole message of a failed Job (fleet-facts §1.5). The result is never empty. */
export function parseJobErrors(message: string): readonly JobError[] {
  return (splitJoinedErrors(message) ?? [{ location: "", error: message }]).map(({ location, error }) => {
    const [cause = "unknown"] = causes.find(([, pattern]) => pattern.test(error)) ?? [];
    // For any other error, the prefix names the Bundle that Fleet could not write, and not a folder.
    const rawFolder =
      error.startsWith("failed to process bundle: ") && location !== "" ? location : quotedFolder.exec(error)?.[1];
    return { cause, folder: rawFolder?.replaceAll(/^(?:\.?\/)+|\/+$|^\.$/g, "") };
  });
}

export function isCloneError(message: string): boolean {
  return parseJobErrors(message).some((it) => it.cause === "clone");
}

/** True if the same commit may succeed later. */
export function isRetryableJobError(message: string): boolean {
  return parseJobErrors(message).every(({ cause }) => cause !== "fleetYaml" && cause !== "unknown");
}

/** True if Fleet has found no error in the Job's output. It overlooks each error that contains a `}` (fleet-facts §1.5). */
export function isErrorOnlyInJobLog(message: string): boolean {
  return message === "Unknown error";
}

const hostInUrl = /(?::\/\/(?:[^\s/@]{1,200}@)?|\bgit@)([-\w.]{0,252}\w)/;

/** The host that the Job could not use; "" if the error has no address; undefined if the Job failed for another reason. */
export function findFailedServer(message: string): string | undefined {
  return isRetryableJobError(message) ? (hostInUrl.exec(message)?.[1]?.toLowerCase() ?? "") : undefined;
}
