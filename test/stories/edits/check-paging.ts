// Checks that every outage pages once, and that every alert resolves where it was opened. It shares no code with the product.
import { formatTime, type History, listStates, minuteMs, type Outage, type State } from "./history.ts";

const limitsMs = {
  /** No page can come sooner. A cluster can be named with another one when its last check-in is 30 minutes old. */
  earliest: { app: 2 * minuteMs, cluster: 15 * minuteMs },
  /** The grace period or three check-ins, and the wait for other apps or clusters. */
  latest: { app: 13 * minuteMs, cluster: 50 * minuteMs },
  /** After a restart or an edit, Signalman may wait for the agent's next check-in, which comes every 15 minutes. */
  afterChange: { app: 17 * minuteMs, cluster: 20 * minuteMs },
  /** "Within about five minutes" of a corrected key. */
  afterRepair: 7 * minuteMs,
  /** After a 503, the longest pause between two attempts is 15 minutes. */
  afterPagerOutage: 17 * minuteMs,
  resolve: 20 * minuteMs,
  /** A request that was decided before an edit can arrive after it. */
  inFlight: minuteMs,
};

/** As in PagerDuty: a trigger opens an alert and pages, unless its receiver has an open alert with that key. */
interface Alert {
  readonly receiver: string;
  readonly key: string;
  readonly openedMs: number;
  resolvedMs: number;
  /** The outages that its triggers have named. */
  readonly outages: Set<Outage>;
}

export function checkPaging(history: History): readonly string[] {
  const alerts = listAlerts(history);
  const findings = [
    ...history.outages.flatMap((it) => findLostPages(history, it, listPages(alerts, it))),
    ...history.outages.flatMap((it) => findRepeatedPages(history, it, listPages(alerts, it))),
    ...alerts.flatMap((it) => findStrayPage(history, it)),
    ...alerts.flatMap((it) => findPageWhileSuspended(history, it)),
    ...alerts.flatMap((it) => findEarlyResolve(history, it, alerts)),
    ...alerts.flatMap((it) => findOpenAlert(history, it)),
  ];
  return [...new Set(findings)];
}

function listAlerts({ events, outages }: History): readonly Alert[] {
  const alerts: Alert[] = [];
  for (const { ms, receiver, key, action, names } of events) {
    let open = alerts.find((it) => it.receiver === receiver && it.key === key && it.resolvedMs === Infinity);
    if (action === "resolve") {
      if (open !== undefined) open.resolvedMs = ms;
      continue;
    }
    if (open === undefined) alerts.push((open = { receiver, key, openedMs: ms, resolvedMs: Infinity, outages: new Set() }));
    for (const name of names) {
      const outage = outages.findLast((it) => it.name === name && it.fromMs + limitsMs.earliest[it.kind] <= ms);
      if (outage !== undefined) open.outages.add(outage);
    }
  }
  return alerts;
}

/** An alert that was already open when the outage began has paged nobody for it. */
function listPages(alerts: readonly Alert[], outage: Outage): readonly Alert[] {
  return alerts.filter((it) => it.outages.has(outage) && it.openedMs > outage.fromMs);
}

function mustReport(state: State, outage: Outage, receiver: string): boolean {
  return state.findRoutes(outage).some((it) => it.receiver === receiver && it.isRequired && !it.isSuspended);
}

function findLostPages(history: History, outage: Outage, pages: readonly Alert[]): readonly string[] {
  const endMs = Math.min(outage.toMs, history.endMs);
  const states = listStates(history, outage.fromMs, endMs);
  const receivers = new Set(states.flatMap((state) => state.findRoutes(outage).map((it) => it.receiver)));
  return [...receivers].flatMap((receiver) => {
    const dueMs = findDueTime(history, outage, receiver);
    if (dueMs >= endMs) return [];
    // An edit need not page a new receiver for an outage that has paged elsewhere.
    const isNew = !listStates(history, outage.fromMs, dueMs).every((state) =>
      state.findRoutes(outage).some((it) => it.receiver === receiver && it.isRequired),
    );
    if (pages.some((it) => it.openedMs <= dueMs && (it.receiver === receiver || isNew))) return [];
    const late = pages.find((it) => it.receiver === receiver);
    const about = `${describeOutage(outage)} was due at ${receiver} by ${formatTime(dueMs)}`;
    return late === undefined ? `lost page: ${about}` : `late page: ${about}, and came at ${formatTime(late.openedMs)}`;
  });
}

/** The first time at which the receiver has reported the outage, and has worked, for long enough. Infinity if there is none. */
function findDueTime(history: History, outage: Outage, receiver: string): number {
  const { latest, afterChange, afterRepair, afterPagerOutage } = limitsMs;
  const quietMs = afterChange[outage.kind];
  const changesMs = [...history.states.map((it) => it.fromMs), ...history.startsMs];
  const firstMs = outage.fromMs + latest[outage.kind];
  const candidates = [firstMs, ...changesMs.flatMap((ms) => [ms + quietMs, ms + afterRepair, ms + afterPagerOutage])];
  // A new or resumed pager does not evaluate an app on an offline cluster. The cluster's own page covers the app.
  const selectVisible = (ms: number) =>
    outage.kind === "cluster" || listStates(history, outage.fromMs, ms).every((it) => mustReport(it, outage, receiver))
      ? outage
      : { ...outage, clusters: outage.clusters.filter((it) => !wasSilent(history, [it], { fromMs: ms - quietMs, toMs: ms })) };
  const isDue = (ms: number) =>
    ms >= firstMs &&
    !history.startsMs.some((it) => it > ms - quietMs && it <= ms) &&
    listStates(history, ms - quietMs, ms).every((it) => mustReport(it, selectVisible(ms), receiver)) &&
    listStates(history, ms - afterPagerOutage, ms).every((it) => !it.isPagerDown) &&
    listStates(history, ms - afterRepair, ms).every((it) => it.accepts(receiver));
  return Math.min(...candidates.filter(isDue));
}

function findRepeatedPages(history: History, outage: Outage, pages: readonly Alert[]): readonly string[] {
  return [...Map.groupBy(pages, (it) => it.receiver)].flatMap(([receiver, own]) => {
    // A receiver may resolve what it no longer reports. If an edit then brings the outage back, it may page again.
    const wasHandedOver = ({ openedMs, resolvedMs }: Alert) =>
      resolvedMs < outage.toMs && listStates(history, openedMs, resolvedMs + 1).some((it) => !mustReport(it, outage, receiver));
    const counted = own.filter((it, index) => index === own.length - 1 || !wasHandedOver(it));
    // Each stage may have an alert of its own, and an outage that spreads may escalate.
    if (counted.length <= outage.clusters.length) return [];
    const pagesText = counted
      .map((it) => `${formatTime(it.openedMs)}${/\+worse\d$/.test(it.key) ? " (escalation)" : ""}`)
      .join(", ");
    const between = { fromMs: counted[0]!.openedMs, toMs: counted.at(-1)!.openedMs };
    return `repeated page: ${describeOutage(outage)} paged ${receiver} at ${pagesText}${noteSilence(history, [outage], between)}`;
  });
}

function findStrayPage(history: History, alert: Alert): readonly string[] {
  const isReported = (outage: Outage) =>
    listStates(history, outage.fromMs, alert.openedMs + 1).some((state) =>
      state.findRoutes(outage).some((it) => it.receiver === alert.receiver),
    );
  return [...alert.outages].some(isReported) ? [] : [`stray page: ${describeAlert(alert)} is for no outage that it reports`];
}

function findPageWhileSuspended(history: History, alert: Alert): readonly string[] {
  const isSuspended = listStates(history, alert.openedMs - limitsMs.inFlight, alert.openedMs + 1).every((state) => {
    const routes = [...alert.outages].flatMap((it) => state.findRoutes(it)).filter((it) => it.receiver === alert.receiver);
    return routes.length > 0 && routes.every((it) => it.isSuspended);
  });
  return isSuspended ? [`page while suspended: ${describeAlert(alert)} was not wanted then`] : [];
}

function findEarlyResolve(history: History, alert: Alert, alerts: readonly Alert[]): readonly string[] {
  const { receiver, resolvedMs } = alert;
  const hasOtherAlert = (outage: Outage) =>
    alerts.some(
      (it) => it.receiver === receiver && it.outages.has(outage) && it.openedMs <= resolvedMs && it.resolvedMs > resolvedMs,
    );
  const abandoned = [...alert.outages].filter(
    (outage) =>
      resolvedMs < outage.toMs &&
      listStates(history, resolvedMs - limitsMs.inFlight, resolvedMs + 1).every((it) => mustReport(it, outage, receiver)) &&
      !hasOtherAlert(outage),
  );
  if (abandoned.length === 0) return [];
  const names = abandoned.map((it) => it.name).join(", ");
  const silence = noteSilence(history, abandoned, { fromMs: resolvedMs, toMs: resolvedMs });
  return [
    `early resolve: ${describeAlert(alert)} was resolved at ${formatTime(resolvedMs)}, during the outage of ${names}${silence}`,
  ];
}

/**
 * Checks the end of each state: if everything has been healthy and the receiver has worked for a while, the alert must be
 * resolved.
 */
function findOpenAlert(history: History, alert: Alert): readonly string[] {
  const isOverdue = (ms: number) =>
    alert.openedMs < ms &&
    ms < alert.resolvedMs &&
    history.outages.every((it) => it.fromMs >= ms || it.toMs <= ms - limitsMs.resolve) &&
    listStates(history, ms - limitsMs.resolve, ms).every(
      (it) => !it.isSuspended && !it.isPagerDown && it.accepts(alert.receiver),
    );
  const ms = [...history.states.map((it) => it.fromMs), history.endMs].find(isOverdue);
  if (ms === undefined || hasLostKey(history, alert, ms)) return [];
  return [`open alert: ${describeAlert(alert)} is still open at ${formatTime(ms)}, when all is healthy`];
}

/** True if the alert's Secret is used with another URL and has a new value. That key must not be sent to the previous URL. */
function hasLostKey(history: History, { receiver, openedMs, outages }: Alert, ms: number): boolean {
  const service = receiver.split("/")[1]!;
  const states = listStates(history, openedMs, ms);
  const routes = states.flatMap((state) => [...outages].flatMap((it) => state.findUnfilteredRoutes(it)));
  const hasMoved = routes.some((it) => it.receiver !== receiver && it.receiver.endsWith(`/${service}`));
  return hasMoved && new Set(states.map((it) => it.secrets.get(service))).size > 1;
}

type Span = Pick<Outage, "fromMs" | "toMs">;

function wasSilent({ outages }: History, clusters: readonly string[], { fromMs, toMs }: Span): boolean {
  return outages.some((it) => it.kind === "cluster" && clusters.includes(it.name) && it.fromMs <= toMs && it.toMs > fromMs);
}

/** A known fault is recognised by this note. */
function noteSilence(history: History, outages: readonly Outage[], span: Span): string {
  return outages.every((it) => it.kind === "app" && wasSilent(history, it.clusters, span)) ? "; its cluster was silent" : "";
}

function describeOutage({ kind, name, fromMs }: Outage): string {
  return `the ${kind} ${name}, down since ${formatTime(fromMs)},`;
}

function describeAlert({ key, receiver, openedMs }: Alert): string {
  return `${key} at ${receiver}, opened at ${formatTime(openedMs)},`;
}
