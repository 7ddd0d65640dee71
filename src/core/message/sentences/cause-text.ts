import { limits } from "../../limits.ts";
import { type Cause, parseClusterCause } from "../../released/cause.ts";
import { truncate } from "../../text/truncate.ts";
import { toOneLine } from "../../text/one-line.ts";
import type { NamedApps } from "../../verdict/bundles/named-apps.ts";
import { summarizeError } from "../errors/error-text.ts";
import { formatNameList } from "./names.ts";

/** The cause in Fleet's message about one bundle; undefined for an empty message. */
export function parseBundleCause({ bundle, message }: { readonly bundle: string; readonly message: string }): Cause | undefined {
  const line = summarizeError(message);
  if (line === "") return undefined;
  const cause = parseClusterCause(line);
  // A Pod's cause begins with its workload, which often has the name of the app.
  const startsWithAppName = cause.seenOn !== undefined && `-${bundle}`.endsWith(`-${/^[^\s:]+/.exec(line)?.[0]}`);
  return bundle === "" || startsWithAppName ? cause : { ...cause, bundle: truncate(toOneLine(bundle), limits.nameInTextMax) };
}

/** The apps that a text names before it gives a cause. */
export type MentionedApps = Pick<NamedApps, "listed" | "more"> | undefined;

/** Returns a function that gives the name of a Bundle's app. `getOtherName` names the apps that are not in `mentioned`. */
export function createAppNameLookup(
  mentioned: MentionedApps,
  getOtherName?: (bundle: string) => string | undefined,
): (bundle: string) => string {
  return (bundle) => mentioned?.listed.find((it) => it.bundle === bundle)?.name ?? getOtherName?.(bundle) ?? bundle;
}

/** Replaces the Bundle names in the cause with app names. If only one app is mentioned, its name is not repeated. */
export function applyAppNamesToCause(
  cause: Cause,
  mentioned: MentionedApps,
  getOtherName?: (bundle: string) => string | undefined,
): Cause {
  const { bundle, workload, awaited, uninstalled } = cause;
  const getAppName = createAppNameLookup(mentioned, getOtherName);
  const onlyApp = mentioned?.listed.length === 1 && mentioned.more === undefined ? mentioned.listed[0]?.name : undefined;
  const app = bundle === undefined ? cause.app : getAppName(bundle);
  return {
    ...cause,
    bundle: undefined,
    app: app === onlyApp ? undefined : app,
    workload: workload !== undefined && getAppName(workload.name) === onlyApp ? { ...workload, name: "" } : workload,
    awaited: awaited?.map(getAppName),
    uninstalled: uninstalled && { ...uninstalled, names: uninstalled.names.map(getAppName) },
  };
}

/** The cause as display text: `on c7, cart: not ready since 12:03 UTC: Deployment shop/web: new Pods are not ready`. */
export function formatCause(cause: Cause): string {
  const { text, bundle, app = bundle, cluster, overdue, awaited, uninstalled, notReady, workload, restarts, seenOn } = cause;
  if (overdue !== undefined) return formatOverdue(overdue, cause);
  const uninstalledNames = uninstalled && formatNameList(uninstalled.names, uninstalled.names.length + uninstalled.more);
  const subject = [workload?.name, workload?.isCrashing && "crashes"].filter(Boolean).join(" ");
  const parts = [
    uninstalledNames && `Fleet uninstalled ${uninstalledNames} before this error: `,
    cluster && `on ${cluster}, `,
    app && `${app}: `,
    notReady && `not ready${notReady.since === undefined ? "" : ` since ${notReady.since} UTC`}: `,
    subject && `${subject}: `,
    awaited === undefined ? text : `waiting for ${awaited.join(", ")}`,
    restarts !== undefined && `, ${restarts} ${restarts === 1 ? "restart" : "restarts"}`,
    seenOn && ` (seen on ${seenOn})`,
  ];
  return parts.filter(Boolean).join("");
}

function formatOverdue(overdue: string, { text, bundle, app, cluster }: Cause): string {
  const about = [app ?? (bundle && `bundle ${bundle}`), cluster && `cluster ${cluster}`].filter(Boolean);
  return `${overdue}${about.length === 0 ? "" : ` (${about.join(", ")})`}${text && `: ${text}`}`;
}

/** The cause without the time at which it began. */
export function stripCauseTime(cause: Cause): Cause {
  return { ...cause, notReady: cause.notReady && {} };
}

/** The cause without the cluster on which it was seen. */
export function stripSeenOn(cause: Cause): Cause {
  return { ...cause, seenOn: undefined };
}

/**
 * The cause to show below a line that already reports the crash. The verb "crashes" stays only after the name of another
 * workload. `applyAppNamesToCause` must run first: it sets the name of the app's own workload to "".
 */
export function stripCrashVerb(cause: Cause): Cause {
  return cause.workload?.name === "" ? { ...cause, workload: undefined } : cause;
}
