import { touchClusters } from "../state/cluster-watch.ts";
import type { CoreEffect, NotificationReport } from "../state/core-effect.ts";
import { hasEffect, withoutLostContexts } from "./context-owners.ts";
import type { CoreState } from "../state/core-state.ts";
import type { Note } from "../delivery/stream/effect.ts";
import { refusedWriteOf, reportedFailureOf } from "../delivery/storage/reported-failure.ts";
import { unpark } from "../delivery/sending/unpark.ts";
import { type StreamState, isPending } from "../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { findStuck, owesReport } from "./stuck-reports.ts";
import { isOfGroup } from "../group/repository-group.ts";
import { limits } from "../limits.ts";
import { listNames, shortSha } from "../message/sentences/names.ts";
import { cut } from "../text/cut.ts";
import { parseNotification } from "../notification/schema/parse-notification.ts";
import { readSelection, readStages } from "../notification/schema/read-stages.ts";
import type { Notification, NotificationProblem } from "../notification/schema/notification.ts";
import { resolveRules } from "../notification/resolving/resolve.ts";
import { attemptByAnnotation } from "../notification/resolving/final-destinations.ts";
import { isPlatformNamespace } from "../notification/resolving/repository-policy.ts";
import { authorOf, isMutedFor, notificationsOf, type NotificationIdentity, type Rule } from "../notification/rule.ts";
import { type KnownNotification, keyOf } from "../state/notification-set.ts";
import { followAccounts } from "./git-accounts.ts";
import { byNotification, countedBy, overrideOf, placeProblems, shownBy, warnGitRepos } from "./problem-owners.ts";
import { stageWarningsOf } from "./stage-warnings.ts";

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
  const identity = change.kind === "put" ? put(known, change.object) : change.notification;
  if (identity === null) return;
  if (change.kind === "remove") known.delete(keyOf(identity));
  const valid = resolveAgain(state);
  followAccounts(state, { valid, changed: known.get(keyOf(identity))?.notification ?? null }, now);
  state.delivery.undecided.clear();
  const family = { ...identity, name: known.get(keyOf(identity))?.selection.overrides ?? identity.name };
  unpark(state.delivery, (stream) => isReportedBy(stream, family) || isMadeOf(stream, identity), now);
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
  const all = [...notifications.known.values()];
  const valid = all.flatMap((it) => it.notification ?? []);
  const invalid = all
    .filter((it) => it.notification === null)
    .map(({ identity, stages, selection }) => ({ ...identity, stages, selection }));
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
  for (const [key, known] of state.notifications.known) {
    const report = reportOf(state, { known, shown: shown.get(key) ?? [], counted: counted.get(key) ?? [] });
    const text = JSON.stringify(report);
    if (text === known.reported) continue;
    known.reported = text;
    effects.push({ kind: "report", report });
  }
  return effects;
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

function put(known: Map<string, KnownNotification>, object: unknown): NotificationIdentity | null {
  const parsed = parseNotification(object);
  const isValid = parsed.kind === "valid";
  const identity = isValid ? parsed.notification.identity : parsed.identity;
  if (identity.name === "") return null;
  const key = keyOf(identity);
  known.set(key, {
    identity,
    uid: uidOf(object),
    generation: isValid ? parsed.notification.generation : parsed.generation,
    notification: isValid ? parsed.notification : null,
    stages: readStages(object, identity) ?? known.get(key)?.stages,
    selection: readSelection(object, identity),
    problems: isValid ? [] : parsed.problems,
    reported: known.get(key)?.reported ?? "",
  });
  return identity;
}

/** Builds a Notification's status. Of the `counted` streams, only the `shown` ones may give their errors (`shownBy`). */
function reportOf(
  state: CoreState,
  { known, shown, counted }: { known: KnownNotification } & Record<"shown" | "counted", readonly StreamState[]>,
): NotificationReport {
  const isOurs = (it: { notification: NotificationIdentity }) => keyOf(it.notification) === keyOf(known.identity);
  const others = [...state.notifications.resolution.problems, ...[...state.notifications.conflicts.values()].flat()];
  // Several GitRepos or targets may have the very same problem.
  const found = [...new Map(others.filter(isOurs).map((it) => [JSON.stringify(it.problem), it])).values()];
  const warnings = [
    ...found.filter((it) => it.isWarning).map((it) => it.problem),
    ...state.notifications.resolution.warnings.filter(isOurs).map((it) => it.problem),
    ...(known.notification === null ? [] : stageWarningsOf(state, known.notification)),
  ];
  const isFailing = (it: StreamState) => reportedFailureOf(state.delivery, it) !== "";
  const failing = shown.filter(isFailing);
  const news = [...state.delivery.undecided.values()].filter((it) =>
    shownBy(it).some((notification) => isOurs({ notification })),
  );
  const [first] = failing;
  return {
    notification: known.identity,
    uid: known.uid,
    generation: known.generation,
    problems: [...known.problems, ...found.filter((it) => !it.isWarning).map((it) => it.problem)].slice(0, limits.problemsMax),
    ...(warnings.length > 0 && { warnings: warnings.slice(0, limits.problemsMax) }),
    isRefused: known.notification === null,
    failing:
      failingOf(state, { failing, news }) ??
      badReferences(state.references.problemsOf((it) => isOurs({ notification: authorOf(it) }))),
    streams: { total: counted.length, pending: counted.filter(owesReport).length, failing: counted.filter(isFailing).length },
    lastSentMs: Math.max(0, ...counted.map((it) => it.lastSentMs)),
    lastError: first === undefined ? "" : reportedFailureOf(state.delivery, first),
  };
}

/** The worst reason why messages are not sent. Reasons that only a person can fix come first. */
function failingOf(
  state: CoreState,
  { failing, news }: { failing: readonly StreamState[]; news: readonly Pick<StreamState, "identity" | "conditionError">[] },
): NotificationReport["failing"] {
  const { delivery } = state;
  const about = (stream: StreamState, reason: string) => {
    const place = ` (${subjectOf(state, stream)}, destination "${stream.identity.destination}")`;
    return cut(reason, limits.conditionMessageMax - place.length) + place;
  };
  const parked = failing.find((it) => isPending(it) && it.front.phase === "parked");
  if (parked !== undefined) return { code: parked.front.parkedFor, message: about(parked, parked.lastError) };
  const undecided = [...failing, ...news].find((it) => it.conditionError !== "");
  if (undecided !== undefined) {
    const message = `The when expression of destination "${undecided.identity.destination}" failed for ${subjectOf(state, undecided)}: ${undecided.conditionError}.`;
    return { code: "ConditionFailed", message };
  }
  const unstored = failing.find((it) => refusedWriteOf(delivery, it) !== "");
  if (unstored !== undefined) return { code: "NotStored", message: about(unstored, refusedWriteOf(delivery, unstored)) };
  const refused = failing.find((it) => isPending(it) && it.front.failures > 0 && it.lastError !== "");
  const waiting = failing.find((it) => it.stuck !== undefined);
  if (refused === undefined && waiting?.stuck !== undefined) {
    const message = `The report of destination "${waiting.identity.destination}" about ${subjectOf(state, waiting)} is stuck: ${waiting.stuck.reason}`;
    return { code: "HeldBack", message };
  }
  const retrying = refused ?? failing[0];
  return retrying === undefined ? null : { code: "Retrying", message: about(retrying, retrying.lastError) };
}

function badReferences(problems: readonly string[]): NotificationReport["failing"] {
  if (problems.length === 0) return null;
  return { code: "BadReference", message: `${problems.slice(0, limits.problemsMax).join(" ")} All other reports are delivered.` };
}

/** What a stream is about, in words. A group has its repository's name, so its GitRepos are named too. */
function subjectOf(
  { inventory }: CoreState,
  { identity, memberUids = [] }: Pick<StreamState, "identity"> & Partial<Pick<StreamState, "memberUids">>,
): string {
  const { gitRepoNamespace, gitRepoName, subject } = identity;
  if (gitRepoName === "") return `${subject} in ${gitRepoNamespace}`;
  if (!isOfGroup(identity)) return `GitRepo ${gitRepoNamespace}/${gitRepoName}`;
  const names = memberUids.flatMap((uid) => inventory.view(uid)?.gitRepo.name ?? []).toSorted();
  const members = listNames(
    names.slice(0, 3).map((it) => `${gitRepoNamespace}/${it}`),
    names.length,
  );
  return names.length === 0 ? `the GitRepos of ${gitRepoName} in ${gitRepoNamespace}` : `the group of GitRepo ${members}`;
}

function uidOf(object: unknown): string {
  const { metadata } = (object ?? {}) as { metadata?: { uid?: unknown } };
  return typeof metadata?.uid === "string" ? metadata.uid : "";
}
