// Checks the rule for alerts: in a steady state, the open alerts are a function of the apps' actual health. It imports no product
// code.
import type { Alert } from "./on-call.ts";

/** A GitRepo's clusters in one stage. */
interface Share {
  readonly gitRepo: string;
  readonly stage: string;
}

/** The actual health of one app on those clusters. */
export interface TrueHealth extends Share {
  readonly app: string;
  readonly harm: "none" | "edited" | "down";
  /** The time of the last steady state in which it was not down. */
  readonly ranMs: number;
}

interface Pager {
  readonly alerts: readonly Alert[];
  readonly pagesForEdits: boolean;
  /** Where Fleet's Job fails. */
  readonly blocked?: readonly Share[];
}

const nameOf = ({ gitRepo, stage }: Share) => `${gitRepo}/${stage}`;
const stageOf = ({ key }: Alert) => key.split("/")[3]!;
/** When the alert last named the app of that share; undefined if it never did. */
const namedMs = (alert: Alert, { app, gitRepo, stage }: TrueHealth) =>
  stageOf(alert) === stage ? alert.gitRepos.get(gitRepo)?.get(app) : undefined;
export const isOfJob = ({ key }: Alert) => /\/(?:\+\d+)?$/.test(key);
const firstKeyOf = (alert: Alert | undefined) => alert?.key.replace(/\+worse\d$/, "");
const isOfEdit = ({ summary }: Alert) => /differs in|was changed outside git/.test(summary) && !summary.includes(" degraded");

export function judgePager(healths: readonly TrueHealth[], { alerts, pagesForEdits, blocked = [] }: Pager): string[] {
  const ofApps = alerts.filter((it) => !isOfJob(it));
  const lastOf = (health: TrueHealth) =>
    ofApps
      .filter((it) => namedMs(it, health) !== undefined)
      .toSorted((one, other) => namedMs(one, health)! - namedMs(other, health)!)
      .at(-1);
  const due = healths.filter((it) => it.harm === "down" || (it.harm === "edited" && pagesForEdits));
  const missing = due.flatMap((health) => {
    const [alert, name] = [lastOf(health), `${health.app} in ${nameOf(health)}`];
    if (alert?.isOpen !== true) return `no alert: ${name} is ${health.harm}`;
    const hasCalled = health.harm !== "down" || (alert.openedMs >= health.ranMs && !isOfEdit(alert));
    return hasCalled ? [] : `nobody was called: ${name} is down, under ${alert.key}`;
  });
  // The alert for a manual edit stays open together with the alert for the outage that followed it. An alert also stays open
  // together with its escalation keys.
  const isNeeded = (alert: Alert) =>
    due.some((it) => firstKeyOf(lastOf(it)) === firstKeyOf(alert) || (isOfEdit(alert) && namedMs(alert, it) !== undefined));
  const ofJobs = withJobAlert(alerts, blocked).map(nameOf);
  return [
    ...missing,
    ...ofApps.filter((it) => it.isOpen && !isNeeded(it)).map((it) => `an alert is left open: ${it.key}`),
    ...differences("the Job's alert", { found: ofJobs, due: blocked.map(nameOf) }),
  ];
}

/**
 * The shares in the open alerts for Jobs. Each Job that a trigger counts but does not name is matched to an entry of `blocked`
 * that no trigger has named.
 */
export function withJobAlert(alerts: readonly Alert[], blocked: readonly Share[]): readonly Share[] {
  const open = alerts.filter((it) => it.isOpen && isOfJob(it));
  return [...Map.groupBy(open, stageOf)].flatMap(([stage, own]) => {
    const named = own.flatMap((it) => [...it.gitRepos.keys()]);
    const counted = own.flatMap((it) => [...it.unnamedJobs.values()]).reduce((sum, it) => sum + it, 0);
    const others = blocked.filter((it) => it.stage === stage && !named.includes(it.gitRepo));
    return [...named.map((gitRepo) => ({ gitRepo, stage })), ...others.slice(0, counted)];
  });
}

/** Each of `series` has the form "prod pay down". */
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
