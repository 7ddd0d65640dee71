import { parsePodCause, serializePodCause } from "./pod-cause.ts";

// Event data and stored state hold a cause as one string, and released versions parse it. So that string is a format, and its
// wording never changes. Only this folder writes and parses it. The text for users is built from the fields, in
// core/message/sentences/cause-text.ts.

/** Why something fails or waits. All texts are untrusted. */
export interface Cause {
  /** One line that contains none of the other fields. */
  readonly text: string;
  /** The Bundle that the cause is about. `applyAppNamesToCause` replaces it by `app`. */
  readonly bundle?: string | undefined;
  /** Never stored. */
  readonly app?: string | undefined;
  /** The cluster that the cause is about, if the sentence around it names others too. */
  readonly cluster?: string | undefined;
  /** Set if resources are not ready, and show no error. `since` is the time of day in UTC: `12:03`. */
  readonly notReady?: { readonly since?: string | undefined } | undefined;
  /** The next three fields are set for a cause that was read from Pods. */
  readonly workload?: { readonly name: string; readonly isCrashing: boolean } | undefined;
  readonly restarts?: number | undefined;
  /** The cluster whose Pods were read. */
  readonly seenOn?: string | undefined;
  /** What is overdue, if the cause is a missed deadline. `text` then has Fleet's message, if there is one. */
  readonly overdue?: string | undefined;
  /** The bundles that this one waits for (`dependsOn`). `text` is "" then. */
  readonly awaited?: readonly string[] | undefined;
  /** The bundles that Fleet's Job had uninstalled when it failed: the first few, and the number of the others. */
  readonly uninstalled?: { readonly names: readonly string[]; readonly more: number } | undefined;
}

const name = "[a-z0-9][-a-z0-9.]{0,252}";
const names = `${name}(?:, ${name}){0,9}`;
const overduePrefix = new RegExp(String.raw`^([^()]{1,200}) \(bundle (${name})(?:, cluster ([^)]+))?\)(?:: |$)`);
const uninstalledPrefix = new RegExp(String.raw`^Fleet uninstalled (${names})(?: and (\d+) more)? before this error: `);
const bundlePrefix = new RegExp(`^(?:on (${name}), )?(?:(${name}): )?`);
const awaiting = new RegExp(`^waiting for (${names})$`);

export function serializeCause(cause: Cause): string {
  const { text, bundle = "", cluster = "", overdue, awaited, uninstalled, notReady, workload, restarts, seenOn } = cause;
  if (overdue !== undefined) return serializeOverdue({ overdue, bundle, cluster, text });
  const parts = [
    uninstalled && `Fleet uninstalled ${formatUninstalled(uninstalled)} before this error: `,
    cluster && `on ${cluster}, `,
    bundle && `${bundle}: `,
    notReady && `not ready${notReady.since === undefined ? "" : ` since ${notReady.since} UTC`}: `,
    workload && `${workload.name}${workload.isCrashing ? " crashes" : ""}: `,
    awaited === undefined ? text : `waiting for ${awaited.join(", ")}`,
    restarts !== undefined && `, ${restarts} ${restarts === 1 ? "restart" : "restarts"}`,
  ];
  const line = parts.filter(Boolean).join("");
  return seenOn === undefined ? line : serializePodCause({ cause: line, seenOn });
}

function serializeOverdue({ overdue, bundle, cluster, text }: Record<"overdue" | "bundle" | "cluster" | "text", string>): string {
  const about = [bundle && `bundle ${bundle}`, cluster && `cluster ${cluster}`].filter(Boolean);
  return `${overdue}${about.length === 0 ? "" : ` (${about.join(", ")})`}${text && `: ${text}`}`;
}

function formatUninstalled({ names: first, more }: NonNullable<Cause["uninstalled"]>): string {
  return first.join(", ") + (more > 0 ? ` and ${more} more` : "");
}

/**
 * Parses one line of `serializeCause`. The first word of an error, as in `yaml: line 2`, cannot be distinguished from a Bundle's
 * name. That is acceptable, because a name that belongs to no app is shown unchanged.
 */
export function parseCause(line: string): Cause {
  const [overdueMatch, overdue, overdueBundle, overdueCluster] = overduePrefix.exec(line) ?? [];
  if (overdueMatch !== undefined)
    return { overdue, bundle: overdueBundle, cluster: overdueCluster, text: line.slice(overdueMatch.length) };
  const [uninstalledMatch, first = "", more = 0] = uninstalledPrefix.exec(line) ?? [];
  if (uninstalledMatch !== undefined)
    return { uninstalled: { names: first.split(", "), more: Number(more) }, text: line.slice(uninstalledMatch.length) };
  const [prefix = "", cluster, bundle] = bundlePrefix.exec(line) ?? [];
  return { cluster, bundle, ...parseClusterCause(line.slice(prefix.length)) };
}

/** Parses a line that names neither its bundle nor its cluster, such as `ClusterFailure.message`. */
export function parseClusterCause(line: string): Cause {
  const awaited = awaiting.exec(line)?.[1]?.split(", ");
  if (awaited !== undefined) return { text: "", awaited };
  const [unready = "", since] = /^not ready since (\d\d:\d\d) UTC: /.exec(line) ?? [];
  const notReady = since === undefined ? undefined : { since };
  const { cause: text, seenOn } = parsePodCause(line.slice(unready.length));
  if (seenOn === undefined) return { notReady, text };
  const [prefix = "", workload, crashes] = /^(\S+)( crashes)?: /.exec(text) ?? [];
  const [suffix = "", restarts] = /, (\d+) restarts?$/.exec(text) ?? [];
  return {
    notReady,
    workload: workload === undefined ? undefined : { name: workload, isCrashing: crashes !== undefined },
    text: text.slice(prefix.length, text.length - suffix.length),
    restarts: restarts === undefined ? undefined : Number(restarts),
    seenOn,
  };
}

/** Splits the whole error of a cluster, as rows and entries have it in `failureMessage`, into its bundle and Fleet's message. */
export function parseFailureMessage(failureMessage: string): { readonly bundle: string; readonly message: string } {
  const [prefix = "", bundle = ""] = new RegExp(`^(${name}): `).exec(failureMessage) ?? [];
  return { bundle, message: failureMessage.slice(prefix.length) };
}

/** True if a stored cause names fields in which live resources differ from git (core/fleet/resource-problems.ts). */
export function mentionsEditedFields(text: string): boolean {
  return text.includes(" differs in ");
}
