// The rule for alerts as a check: at rest, the open alerts are a function of the apps' true health. It imports no product.
import type { Alert } from "./on-call.ts";

/** A GitRepo's clusters in one stage. */
interface Share {
  readonly gitRepo: string;
  readonly stage: string;
}

/** What those clusters really have of one app. */
export interface TrueHealth extends Share {
  readonly app: string;
  readonly harm: "none" | "edited" | "down";
  /** The last rest at which it was not down. */
  readonly ranMs: number;
}

interface Pager {
  readonly alerts: readonly Alert[];
  readonly pagesForEdits: boolean;
  /** Where Fleet's Job fails. */
  readonly blocked?: readonly Share[];
}

const nameOf = ({ gitRepo, stage }: Share) => `${gitRepo}/${stage}`;
const shareOf = ({ key }: Alert) => key.split("/").slice(2, 4).join("/");
const isOfJob = ({ key }: Alert) => key.endsWith("/");
const isOfEdit = ({ summary }: Alert) =>
  /differs in|was changed outside git/.test(summary) && !summary.includes("no longer healthy");

export function judgePager(healths: readonly TrueHealth[], { alerts, pagesForEdits, blocked = [] }: Pager): string[] {
  const ofApps = alerts.filter((it) => !isOfJob(it));
  const lastOf = ({ app, ...share }: TrueHealth) =>
    ofApps
      .filter((it) => shareOf(it) === nameOf(share) && it.apps.has(app))
      .toSorted((one, other) => one.apps.get(app)! - other.apps.get(app)!)
      .at(-1);
  const due = healths.filter((it) => it.harm === "down" || (it.harm === "edited" && pagesForEdits));
  const missing = due.flatMap((health) => {
    const [alert, name] = [lastOf(health), `${health.app} in ${nameOf(health)}`];
    if (alert?.isOpen !== true) return `no alert: ${name} is ${health.harm}`;
    const hasCalled = health.harm !== "down" || (alert.openedMs >= health.ranMs && !isOfEdit(alert));
    return hasCalled ? [] : `nobody was called: ${name} is down, under ${alert.key}`;
  });
  // The alert of an edit stays open beside that of the outage which followed it.
  const isNeeded = (alert: Alert) =>
    due.some((it) => lastOf(it) === alert || (isOfEdit(alert) && nameOf(it) === shareOf(alert) && alert.apps.has(it.app)));
  const ofJobs = alerts.flatMap((it) => (it.isOpen && isOfJob(it) ? shareOf(it) : []));
  return [
    ...missing,
    ...ofApps.filter((it) => it.isOpen && !isNeeded(it)).map((it) => `an alert is left open: ${it.key}`),
    ...differences("the Job's alert", { found: ofJobs, due: blocked.map(nameOf) }),
  ];
}

/** `series` are as "prod pay down". */
export function judgeGauge(healths: readonly TrueHealth[], series: readonly string[], blocked: readonly Share[] = []): string[] {
  const ofApps = healths.flatMap(({ app, stage, harm }) => (harm === "none" ? [] : `${stage} ${app} ${harm}`));
  return differences("a series", {
    found: series,
    due: [...ofApps, ...blocked.map((it) => `${it.stage} ${it.gitRepo} blocked`)],
  });
}

function differences(what: string, { found, due }: Record<"found" | "due", readonly string[]>): string[] {
  const count = (all: readonly string[], one: string) => all.filter((it) => it === one).length;
  return [
    ...due.filter((it) => count(found, it) < count(due, it)).map((it) => `${what} is missing: ${it}`),
    ...found.filter((it) => count(found, it) > count(due, it)).map((it) => `${what} is left over: ${it}`),
  ];
}
