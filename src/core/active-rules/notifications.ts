import type { CoreEffect } from "../state/core-effect.ts";
import { hasEffect, withoutLostContexts } from "./context-owners.ts";
import { type CoreState, reportSoon } from "../state/core-state.ts";
import type { Note } from "../delivery/stream/effect.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { findStuck } from "./stuck-reports.ts";
import { limits } from "../limits.ts";
import { shortSha } from "../message/sentences/names.ts";
import { levelsAbove } from "../notification/resolving/chains.ts";
import { memoize } from "../notification/resolving/lookup.ts";
import type { Notification, NotificationProblem } from "../notification/schema/notification.ts";
import { attemptByAnnotation } from "../notification/resolving/final-destinations.ts";
import { authorOf, isMutedFor, type NotificationIdentity, type Rule } from "../notification/rule.ts";
import { keyOf } from "../state/notification-set.ts";
import { byNotification, countedBy, overrideOf, placeProblems, shownBy, warnGitRepos } from "./problem-owners.ts";
import { lookAhead } from "./preflight/preflight.ts";
import { findingUnmatched } from "./preflight/unmatched.ts";
import { makingReports, subjectOf } from "./notification-report.ts";

/** A Notification's status is written at most this often. */
const reportMs = 10_000;
const visitOnce = memoize<boolean>();

/** The rules of one GitRepo, suspended ones included. */
export function rulesOf(state: CoreState, gitRepo: GitRepoRecord): readonly Rule[] {
  const own = state.notifications.resolution.rulesOf(gitRepo);
  const { rules, problems: lost } = withoutLostContexts(state, gitRepo, own.rules);
  const unmuted = gitRepo.suspended ? rules.filter((it) => !isMutedFor(it, gitRepo)) : [];
  const attempts = unmuted.map((it) => attemptByAnnotation(it, gitRepo, overrideOf(state, it.notification, gitRepo)));
  const problems = [...own.problems, ...lost, ...attempts].filter((it) => hasEffect(state, gitRepo, it));
  noteConflicts(state, gitRepo.uid, placeProblems(state, gitRepo, problems));
  return rules;
}

/** Records the conflicts between a GitRepo's rules, for the Notifications' conditions. An empty list clears them. */
export function noteConflicts(state: CoreState, uid: string, problems: readonly NotificationProblem[]): void {
  const { conflicts } = state.notifications;
  const before = conflicts.get(uid) ?? [];
  if (before.length === 0 && problems.length === 0) return;
  if (JSON.stringify(before) !== JSON.stringify(problems)) state.isReportDue = true;
  if (problems.length > 0) conflicts.set(uid, problems);
  else conflicts.delete(uid);
}

/** Reports the Notifications whose status changed. Runs every `reportMs` at most, or soon after one was edited. */
export function reportNotifications(state: CoreState, now: number): CoreEffect[] {
  if (now < reportDueMs(state)) return [];
  findStuck(state, now);
  state.isReportDue = false;
  state.reportAtMs = now + reportMs;
  const ownStreams = [...state.delivery.streams.values()].filter((it) => it.orphanedFor !== "moved");
  const shown = byNotification(ownStreams, shownBy);
  const counted = byNotification(ownStreams, (it) => countedBy(state, it));
  const effects = warnGitRepos(state);
  const { preflight } = state;
  if (preflight !== undefined) lookAhead(state, preflight);
  const unmatchedOf = preflight && findingUnmatched(state);
  const reportOf = makingReports(state);
  let left = limits.firstReportsMax;
  for (const [key, known] of state.notifications.known) {
    const foreseen = preflight?.faults.get(key) ?? null;
    // The answer makes another report due.
    if (foreseen === "unchecked") continue;
    if (known.notification !== null && takeFirstVisit(state, known.notification)) left -= 1;
    if (left < 0) {
      reportSoon(state, now, limits.firstReportsPauseMs);
      break;
    }
    const unmatched = (known.notification && unmatchedOf?.(known.notification)) ?? [];
    const report = reportOf({ known, shown: shown(known.identity), counted: counted(known.identity), foreseen, unmatched });
    const text = JSON.stringify(report);
    if (text === known.reported) continue;
    known.reported = text;
    effects.push({ kind: "report", report });
  }
  return effects;
}

/** True once for each spec and each set of levels above it. */
function takeFirstVisit({ notifications }: CoreState, own: Notification): boolean {
  let isFirst = false;
  visitOnce([own, ...levelsAbove(own, notifications.resolution.levels.all)], () => (isFirst = true));
  return isFirst;
}

/** Records the time of each delivered message for the statuses that count its stream. */
export function noteDelivered(state: CoreState, effects: readonly CoreEffect[], now: number): void {
  for (const effect of effects) {
    if (effect.kind !== "note" || effect.note.kind !== "delivered") continue;
    const stream = state.delivery.streams.get(effect.note.stream);
    for (const identity of stream === undefined ? [] : countedBy(state, stream)) {
      const known = state.notifications.known.get(keyOf(identity));
      if (known !== undefined) known.lastSentMs = now;
    }
  }
}

/** Makes a Warning event about the Notification for messages that were given up, because no later status shows them. */
export function warnOfAbandoned(state: CoreState, effects: readonly CoreEffect[]): CoreEffect[] {
  return effects.flatMap((effect) => {
    const lost = effect.kind === "note" ? lostBy(state, effect.note) : null;
    const known = lost === null ? undefined : state.notifications.known.get(keyOf(lost.notification));
    if (lost === null || known === undefined) return [];
    const { identity: notification, uid } = known;
    return [{ kind: "warn", warning: { notification, uid, code: "Abandoned", message: lost.message } }];
  });
}

/** Makes a Warning event for each status that shares its context with another writer. */
export function warnOfOtherWriters(state: CoreState, effects: readonly CoreEffect[]): CoreEffect[] {
  return effects.flatMap((effect) => {
    if (effect.kind !== "note" || effect.note.kind !== "delivered" || effect.note.otherWriter === undefined) return [];
    const { context, sha } = effect.note.otherWriter;
    const known = state.notifications.known.get(keyOf(authorOf(effect.note.rule)));
    const stream = state.delivery.streams.get(effect.note.stream);
    if (known === undefined || stream === undefined) return [];
    const message =
      `Another client also writes the status "${context}" for ${subjectOf(state, stream)}: it overwrote the status from Signalman on commit ${shortSha(sha)}. ` +
      `If two installations of Signalman report to this repository, set a different SIGNALMAN_NAME for each (chart value "name").`;
    return [{ kind: "warn", warning: { notification: known.identity, uid: known.uid, code: "OtherWriter", message } }];
  });
}

/**
 * The warning for a note about messages that were given up; null for any other note. The text names no GitRepo, so that a dead
 * receiver causes one event and not one for each GitRepo.
 */
function lostBy({ delivery }: CoreState, note: Note): { notification: NotificationIdentity; message: string } | null {
  if (note.kind === "abandoned") {
    const { destination } = note.rule;
    const message = `Destination "${destination}" did not accept a message for ${limits.giveUpMs / 3_600_000} h, so the message was dropped: ${note.reason}`;
    return { notification: authorOf(note.rule), message };
  }
  const stream = note.kind === "fellOff" ? delivery.streams.get(note.stream) : undefined;
  if (stream === undefined) return null;
  const { notification, destination } = stream.identity;
  return {
    notification: stream.rule === null ? notification : authorOf(stream.rule),
    message: `The queue of destination "${destination}" is full, so the oldest messages were dropped`,
  };
}

/** The time of the next update of the Notifications' statuses; Infinity if nothing has happened and no stream waits. */
export function reportDueMs(state: CoreState): number {
  return state.isReportDue ? state.reportAtMs : Math.max(state.reportAtMs, state.waits.dueMs);
}
