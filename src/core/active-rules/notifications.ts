import { touchClusters } from "../state/cluster-watch.ts";
import type { CoreEffect } from "../state/core-effect.ts";
import { hasEffect, withoutLostContexts } from "./context-owners.ts";
import type { CoreState } from "../state/core-state.ts";
import type { Note } from "../delivery/stream/effect.ts";
import { unpark } from "../delivery/sending/unpark.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { findStuck } from "./stuck-reports.ts";
import { limits } from "../limits.ts";
import { shortSha } from "../message/sentences/names.ts";
import { chooseSpecs, readCandidates, splitByValidity } from "../notification/resolving/spec-in-effect.ts";
import type { Notification, NotificationProblem } from "../notification/schema/notification.ts";
import { resolveRules } from "../notification/resolving/resolve.ts";
import { familyNameOf } from "../notification/resolving/chains.ts";
import { attemptByAnnotation } from "../notification/resolving/final-destinations.ts";
import { isPlatformNamespace } from "../notification/resolving/repository-policy.ts";
import { authorOf, isMutedFor, notificationsOf, type NotificationIdentity, type Rule } from "../notification/rule.ts";
import { type KnownNotification, keyOf } from "../state/notification-set.ts";
import { followAccounts } from "./git-accounts.ts";
import { byNotification, countedBy, overrideOf, placeProblems, shownBy, warnGitRepos } from "./problem-owners.ts";
import { lookAhead } from "./preflight/preflight.ts";
import { findingUnmatched } from "./preflight/unmatched.ts";
import { reportOf, subjectOf } from "./notification-report.ts";

/** A Notification's status is written at most this often. */
const reportMs = 10_000;

/** A Notification or ClusterNotification as the user wrote it, or its removal. */
export type NotificationChange =
  | { readonly kind: "put"; readonly object: unknown }
  | { readonly kind: "remove"; readonly notification: NotificationIdentity };

/**
 * Applies a change of a Notification: resolves the rules again and unparks its streams. No message is sent until its GitRepo is
 * judged again, because the stream has the old rule until then.
 */
export function changeNotification(state: CoreState, change: NotificationChange, now: number): void {
  const { known } = state.notifications;
  if (state.isSynced) forgetReplacedSpecs(known);
  const identity = change.kind === "put" ? put(known, change.object) : change.notification;
  if (identity === null) return;
  if (change.kind === "remove") known.delete(keyOf(identity));
  const valid = chooseAndResolve(state, { isComplete: state.isSynced });
  const changed = known.get(keyOf(identity))?.notification ?? null;
  followAccounts(state, { valid, changed }, now);
  state.delivery.undecided.clear();
  const family = { ...identity, name: changed === null ? identity.name : familyNameOf(changed) };
  unpark(state.delivery, (stream) => isReportedBy(stream, family) || isMadeOf(stream, identity), now);
}

/** Call it when all Notifications are read. Only then can an edit be checked against the other levels. */
export function completeNotifications(state: CoreState, now: number): void {
  followAccounts(state, { valid: chooseAndResolve(state, { isComplete: true }), changed: null }, now);
}

function chooseAndResolve(state: CoreState, options: { isComplete: boolean }): readonly Notification[] {
  const { known } = state.notifications;
  for (const it of chooseSpecs([...known.values()], options)) known.set(keyOf(it.identity), it);
  return resolveAgain(state);
}

/** Notes a namespace that has a Cluster or a GitRepo. Status contexts that name the namespace are then reserved for it. */
export function noteWorkspace(state: CoreState, namespace: string): void {
  const { workspaces } = state.notifications;
  if (workspaces.has(namespace) || isPlatformNamespace(namespace)) return;
  workspaces.add(namespace);
  resolveAgain(state);
}

/** Resolves all rules again, and schedules every GitRepo for a new verdict. Returns the valid Notifications. */
function resolveAgain(state: CoreState): readonly Notification[] {
  const { notifications, repositoryPolicy: policy, isOwnHost, ownSite, boardUrl, installation } = state;
  const { valid, invalid } = splitByValidity([...notifications.known.values()]);
  const isWorkspace = (namespace: string) => notifications.workspaces.has(namespace);
  notifications.resolution = resolveRules(valid, { policy, isOwnHost, ownSite, boardUrl, installation, isWorkspace }, invalid);
  notifications.contextOwners.clear();
  state.clusterClaims.forget();
  state.stagings.forget();
  state.checksAllForOrphans = true;
  touchClusters(state);
  for (const { uid } of state.inventory.gitRepos()) state.toJudge.add(uid);
  return valid;
}

/** True if the stream belongs to the Notification `by`, or to the ClusterNotification of the same name that `by` overrides. */
function isReportedBy({ identity: { notification, gitRepoNamespace } }: StreamState, by: NotificationIdentity): boolean {
  const isOverridden = notification.kind === "ClusterNotification" && gitRepoNamespace === by.namespace;
  return keyOf(notification) === keyOf(by) || (isOverridden && notification.name === by.name);
}

/** True if the stream's last rule has this level, which may be deleted by now. */
function isMadeOf({ rule }: StreamState, level: NotificationIdentity): boolean {
  return rule !== null && notificationsOf(rule).some((it) => keyOf(it) === keyOf(level));
}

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
  for (const [key, known] of state.notifications.known) {
    const foreseen = preflight?.faults.get(key) ?? null;
    // The answer makes another report due.
    if (foreseen === "unchecked") continue;
    const unmatched = (known.notification && unmatchedOf?.(known.notification)) ?? [];
    const report = reportOf(state, { known, shown: shown.get(key) ?? [], counted: counted.get(key) ?? [], foreseen, unmatched });
    const text = JSON.stringify(report);
    if (text === known.reported) continue;
    known.reported = text;
    effects.push({ kind: "report", report });
  }
  return effects;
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
      `Something else also writes the status "${context}" of ${subjectOf(state, stream)}: it replaced ours on commit ${shortSha(sha)}. ` +
      `If two installations of Signalman follow this repository, give each its own SIGNALMAN_NAME (the chart's value "name").`;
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
    const message = `Destination "${destination}" did not accept a message for ${limits.giveUpMs / 3_600_000} h, so the message was given up: ${note.reason}`;
    return { notification: authorOf(note.rule), message };
  }
  const stream = note.kind === "fellOff" ? delivery.streams.get(note.stream) : undefined;
  if (stream === undefined) return null;
  const { notification, destination } = stream.identity;
  return {
    notification: stream.rule === null ? notification : authorOf(stream.rule),
    message: `The queue of destination "${destination}" is full, so the oldest messages were given up`,
  };
}

/** The time of the next update of the Notifications' statuses; Infinity if nothing has happened and no stream waits. */
export function reportDueMs(state: CoreState): number {
  return state.isReportDue ? state.reportAtMs : Math.max(state.reportAtMs, state.waits.dueMs);
}

/** Adds the object, for which `chooseSpecs` has yet to choose. A Notification that was created again inherits nothing. */
function put(known: Map<string, KnownNotification>, object: unknown): NotificationIdentity | null {
  const read = readCandidates(object, (identity) => known.get(keyOf(identity))?.lastValid ?? null);
  if (read.identity.name === "") return null;
  const key = keyOf(read.identity);
  const before = known.get(key);
  const { reported = "", lastSentMs = 0 } = before?.uid === read.uid ? before : {};
  known.set(key, { ...read, notification: null, lastValid: null, problems: [], reported, lastSentMs });
  return read.identity;
}

/**
 * An edit that has taken effect is final, as it would be after a restart: a later change of another Notification does not bring
 * the previous spec back. This must wait until all Notifications are read, because the choice depends on the others.
 */
function forgetReplacedSpecs(known: Map<string, KnownNotification>): void {
  for (const [key, it] of known) if (it.problems.length === 0) known.set(key, { ...it, previous: it.current });
}
