import { limits } from "../../limits.ts";
import { type Cause, readClusterCause } from "../../released/cause.ts";
import { cut } from "../../text/cut.ts";
import { oneLine } from "../../text/one-line.ts";
import type { NamedApps } from "../../verdict/bundles/named-apps.ts";
import { errorLine } from "../errors/error-text.ts";
import { listNames } from "./names.ts";

/** The cause in Fleet's message about one bundle; undefined for an empty message. */
export function bundleCause({ bundle, message }: { readonly bundle: string; readonly message: string }): Cause | undefined {
  const line = errorLine(message);
  if (line === "") return undefined;
  const cause = readClusterCause(line);
  // A Pod's cause begins with its workload, which often has the name of the app.
  const isNamed = cause.seenOn !== undefined && `-${bundle}`.endsWith(`-${/^[^\s:]+/.exec(line)?.[0]}`);
  return bundle === "" || isNamed ? cause : { ...cause, bundle: cut(oneLine(bundle), limits.nameInTextMax) };
}

/** The apps that a text has named before it gives a cause. */
export type SaidApps = Pick<NamedApps, "listed" | "more"> | undefined;

/** Returns a function that gives the name of a Bundle's app. `otherNameOf` names the apps that `said` lacks. */
export function appNaming(said: SaidApps, otherNameOf?: (bundle: string) => string | undefined): (bundle: string) => string {
  return (bundle) => said?.listed.find((it) => it.bundle === bundle)?.name ?? otherNameOf?.(bundle) ?? bundle;
}

/** The cause with the names of apps in place of those of Bundles. If `said` is only one app, its name is not repeated. */
export function causeAbout(cause: Cause, said: SaidApps, otherNameOf?: (bundle: string) => string | undefined): Cause {
  const { bundle, workload, awaited, uninstalled } = cause;
  const nameOf = appNaming(said, otherNameOf);
  const only = said?.listed.length === 1 && said.more === undefined ? said.listed[0]?.name : undefined;
  const app = bundle === undefined ? cause.app : nameOf(bundle);
  return {
    ...cause,
    bundle: undefined,
    app: app === only ? undefined : app,
    workload: workload !== undefined && nameOf(workload.name) === only ? { ...workload, name: "" } : workload,
    awaited: awaited?.map(nameOf),
    uninstalled: uninstalled && { ...uninstalled, names: uninstalled.names.map(nameOf) },
  };
}

/** The cause as people read it: `on c7, cart: not ready since 12:03 UTC: Deployment shop/web: new Pods are not ready`. */
export function causeText(cause: Cause): string {
  const { text, bundle, app = bundle, cluster, overdue, awaited, uninstalled, notReady, workload, restarts, seenOn } = cause;
  if (overdue !== undefined) return overdueText(overdue, cause);
  const lost = uninstalled && listNames(uninstalled.names, uninstalled.names.length + uninstalled.more);
  const subject = [workload?.name, workload?.isCrashing && "crashes"].filter(Boolean).join(" ");
  const parts = [
    lost && `Fleet uninstalled ${lost} before this error: `,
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

function overdueText(overdue: string, { text, bundle, app, cluster }: Cause): string {
  const about = [app ?? (bundle && `bundle ${bundle}`), cluster && `cluster ${cluster}`].filter(Boolean);
  return `${overdue}${about.length === 0 ? "" : ` (${about.join(", ")})`}${text && `: ${text}`}`;
}

/** The cause without the time at which it began. */
export function withoutTime(cause: Cause): Cause {
  return { ...cause, notReady: cause.notReady && {} };
}

/** The cause without the cluster on which it was seen. */
export function unseen(cause: Cause): Cause {
  return { ...cause, seenOn: undefined };
}

/** The cause below a line that says that the app crashes. Only the name of another workload still needs that verb. */
export function belowCrash(cause: Cause): Cause {
  return cause.workload?.name === "" ? { ...cause, workload: undefined } : cause;
}
