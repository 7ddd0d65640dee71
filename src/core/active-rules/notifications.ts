import type { CoreEffect } from "../state/core-effect.ts";
import { isProblemRelevant, removeLostContexts } from "./context-owners.ts";
import { type CoreState, scheduleStatusReport } from "../state/core-state.ts";
import type { DeliveryNote } from "../delivery/stream/effect.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { updateStuckStreams } from "./stuck-reports.ts";
import { limits } from "../limits.ts";
import { shortenSha } from "../message/sentences/names.ts";
import { findLevelsAbove } from "../notification/resolving/chains.ts";
import { memoize } from "../notification/resolving/lookup.ts";
import type { Notification, NotificationProblem } from "../notification/schema/notification.ts";
import { buildFinalMuteProblem } from "../notification/resolving/final-destinations.ts";
import { getRuleAuthor, isMutedFor, type NotificationIdentity, type Rule } from "../notification/rule.ts";
import { getNotificationKey } from "../state/notification-set.ts";
import {
  indexByNotification,
  listCountingNotifications,
  findLowestOverride,
  routeProblems,
  listShowingNotifications,
  takeGitRepoWarnings,
} from "./problem-owners.ts";
import { runPreflight } from "./preflight/preflight.ts";
import { createUnmatchedFinder } from "./preflight/unmatched.ts";
import { createReportBuilder, describeStreamSubject } from "./notification-report.ts";

/** A Notification's status is written at most this often. */
const reportIntervalMs = 10_000;
const visitOnce = memoize<boolean>();

/** The rules of one GitRepo, suspended ones included. */
export function resolveGitRepoRules(state: CoreState, gitRepo: GitRepoRecord): readonly Rule[] {
  const own = state.notifications.resolution.getRules(gitRepo);
  const { rules, problems: lost } = removeLostContexts(state, gitRepo, own.rules);
  const unmuted = gitRepo.suspended ? rules.filter((it) => !isMutedFor(it, gitRepo)) : [];
  const muteProblems = unmuted.map((it) =>
    buildFinalMuteProblem(it, gitRepo, findLowestOverride(state, it.notification, gitRepo)),
  );
  const problems = [...own.problems, ...lost, ...muteProblems].filter((it) => isProblemRelevant(state, gitRepo, it));
  recordConflicts(state, gitRepo.uid, routeProblems(state, gitRepo, problems));
  return rules;
}

/** Records the conflicts between a GitRepo's rules, for the Notifications' conditions. An empty list clears them. */
export function recordConflicts(state: CoreState, uid: string, problems: readonly NotificationProblem[]): void {
  const { conflicts } = state.notifications;
  const before = conflicts.get(uid) ?? [];
  if (before.length === 0 && problems.length === 0) return;
  if (JSON.stringify(before) !== JSON.stringify(problems)) state.isReportDue = true;
  if (problems.length > 0) conflicts.set(uid, problems);
  else conflicts.delete(uid);
}

/** Reports the Notifications whose status changed. Runs at most every `reportIntervalMs`, or soon after an edit. */
export function reportNotifications(state: CoreState, now: number): CoreEffect[] {
  if (now < getReportDueMs(state)) return [];
  updateStuckStreams(state, now);
  state.isReportDue = false;
  state.reportAtMs = now + reportIntervalMs;
  const ownStreams = [...state.delivery.streams.values()].filter((it) => it.orphanedFor !== "moved");
  const shown = indexByNotification(ownStreams, listShowingNotifications);
  const counted = indexByNotification(ownStreams, (it) => listCountingNotifications(state, it));
  const effects = takeGitRepoWarnings(state);
  const { preflight } = state;
  if (preflight !== undefined) runPreflight(state, preflight);
  const findUnmatched = preflight && createUnmatchedFinder(state);
  const buildReport = createReportBuilder(state);
  // One step checks only this many new or edited specs. The others follow after a pause.
  let remaining = limits.firstReportsMax;
  for (const [key, known] of state.notifications.byKey) {
    const predicted = preflight?.failures.get(key) ?? null;
    // A Secret has not been read yet. The result of that read will trigger another report.
    if (predicted === "unchecked") continue;
    if (known.notification !== null && takeFirstVisit(state, known.notification)) remaining -= 1;
    if (remaining < 0) {
      scheduleStatusReport(state, now, limits.firstReportsPauseMs);
      break;
    }
    const unmatched = (known.notification && findUnmatched?.(known.notification)) ?? [];
    const report = buildReport({ known, shown: shown(known.identity), counted: counted(known.identity), predicted, unmatched });
    const text = JSON.stringify(report);
    if (text === known.reported) continue;
    known.reported = text;
    effects.push({ kind: "report", report });
  }
  return effects;
}

/** True at the first call for a spec, and again after a Notification that it overrides has changed. */
function takeFirstVisit({ notifications }: CoreState, own: Notification): boolean {
  let isFirst = false;
  visitOnce([own, ...findLevelsAbove(own, notifications.resolution.levels.all)], () => (isFirst = true));
  return isFirst;
}

/** Records the time of each delivered message for the statuses that count its stream. */
export function recordLastSent(state: CoreState, effects: readonly CoreEffect[], now: number): void {
  for (const effect of effects) {
    if (effect.kind !== "note" || effect.note.kind !== "delivered") continue;
    const stream = state.delivery.streams.get(effect.note.stream);
    for (const identity of stream === undefined ? [] : listCountingNotifications(state, stream)) {
      const known = state.notifications.byKey.get(getNotificationKey(identity));
      if (known !== undefined) known.lastSentMs = now;
    }
  }
}

/** Builds a Warning event on the Notification for abandoned messages, because no later status shows them. */
export function buildAbandonedWarnings(state: CoreState, effects: readonly CoreEffect[]): CoreEffect[] {
  return effects.flatMap((effect) => {
    const dropped = effect.kind === "note" ? describeDroppedMessages(state, effect.note) : null;
    const known = dropped === null ? undefined : state.notifications.byKey.get(getNotificationKey(dropped.notification));
    if (dropped === null || known === undefined) return [];
    const { identity: notification, uid } = known;
    return [{ kind: "warn", warning: { notification, uid, code: "Abandoned", message: dropped.message } }];
  });
}

/** Builds a Warning event for each status that shares its context with another writer. */
export function buildOtherWriterWarnings(state: CoreState, effects: readonly CoreEffect[]): CoreEffect[] {
  return effects.flatMap((effect) => {
    if (effect.kind !== "note" || effect.note.kind !== "delivered" || effect.note.otherWriter === undefined) return [];
    const { context, sha } = effect.note.otherWriter;
    const known = state.notifications.byKey.get(getNotificationKey(getRuleAuthor(effect.note.rule)));
    const stream = state.delivery.streams.get(effect.note.stream);
    if (known === undefined || stream === undefined) return [];
    const message =
      `Another client also writes the status "${context}" for ${describeStreamSubject(state, stream)}: it overwrote the status from Signalman on commit ${shortenSha(sha)}. ` +
      `If two installations of Signalman report to this repository, set a different SIGNALMAN_NAME for each (chart value "name").`;
    return [{ kind: "warn", warning: { notification: known.identity, uid: known.uid, code: "OtherWriter", message } }];
  });
}

/**
 * The warning for a note about dropped messages; null for any other note. The text omits the GitRepo, so that an unreachable
 * receiver causes one event and not one for each GitRepo.
 */
function describeDroppedMessages(
  { delivery }: CoreState,
  note: DeliveryNote,
): { notification: NotificationIdentity; message: string } | null {
  if (note.kind === "abandoned") {
    const { destination } = note.rule;
    const message = `Destination "${destination}" did not accept a message for ${limits.giveUpMs / 3_600_000} h, so the message was dropped: ${note.reason}`;
    return { notification: getRuleAuthor(note.rule), message };
  }
  const stream = note.kind === "fellOff" ? delivery.streams.get(note.stream) : undefined;
  if (stream === undefined) return null;
  const { notification, destination } = stream.identity;
  return {
    notification: stream.rule === null ? notification : getRuleAuthor(stream.rule),
    message: `The queue of destination "${destination}" is full, so the oldest messages were dropped`,
  };
}

/** The time of the next update of the Notifications' statuses; Infinity if nothing has happened and no stream waits. */
export function getReportDueMs(state: CoreState): number {
  return state.isReportDue ? state.reportAtMs : Math.max(state.reportAtMs, state.waits.dueMs);
}
