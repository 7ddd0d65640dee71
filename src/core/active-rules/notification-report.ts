import { isRefused, refusedWriteOf, reportedFailureOf } from "../delivery/storage/reported-failure.ts";
import type { Note } from "../delivery/stream/effect.ts";
import { type StreamState, isPending } from "../delivery/stream/stream.ts";
import { isOfGroup } from "../group/repository-group.ts";
import { limits } from "../limits.ts";
import { listNames } from "../message/sentences/names.ts";
import { type Problem, authorOf } from "../notification/rule.ts";
import type { NotificationReport } from "../state/core-effect.ts";
import type { CoreState, ForeseenFailure } from "../state/core-state.ts";
import { type KnownNotification, keyOf } from "../state/notification-set.ts";
import { cut } from "../text/cut.ts";
import { byNotification, shownBy } from "./problem-owners.ts";
import { findingStageWarnings } from "./stage-warnings.ts";
import { owesReport } from "./stuck-reports.ts";

interface Reported {
  readonly known: KnownNotification;
  readonly shown: readonly StreamState[];
  readonly counted: readonly StreamState[];
  /** What would make its next message fail. */
  readonly foreseen: ForeseenFailure | null;
  /** The warnings about a selector or a target that matches nothing. */
  readonly unmatched: readonly Problem[];
}

/** Returns a function that builds a Notification's status. It is for one report on all Notifications. */
export function makingReports(state: CoreState): (reported: Reported) => NotificationReport {
  const findProblems = findingProblems(state);
  const newsOf = byNotification([...state.delivery.undecided.values()], shownBy);
  const referencesOf = byNotification(state.references.problems(), (it) => [authorOf(it.rule)]);
  return (reported) => {
    const { identity } = reported.known;
    const references = [...new Set(referencesOf(identity).map((it) => it.problem))].sort();
    return reportOf(state, reported, { ...findProblems(reported), news: newsOf(identity), references });
  };
}

type Problems = Record<"problems" | "warnings", readonly Problem[]>;

/** Of the `counted` streams, only the `shown` ones may give their errors (`shownBy`). */
function reportOf(
  state: CoreState,
  { known, shown, counted, foreseen }: Reported,
  { problems, warnings, news, references }: Problems & Pick<Failing, "news"> & { readonly references: readonly string[] },
): NotificationReport {
  const isFailing = (it: StreamState) => reportedFailureOf(state.delivery, it) !== "";
  const failing = shown.filter(isFailing);
  const [first] = failing;
  const { lastValid } = known;
  const hasFallback = lastValid !== null && known.problems.length > 0;
  return {
    notification: known.identity,
    uid: known.uid,
    generation: known.generation,
    problems: problems.slice(0, limits.problemsMax),
    ...(warnings.length > 0 && { warnings: warnings.slice(0, limits.problemsMax) }),
    isRefused: lastValid === null,
    ...(lastValid !== null && { lastValid }),
    ...(hasFallback && { fallback: { problems: problems.slice(known.problems.length).slice(0, limits.problemsMax) } }),
    failing: failingOf(state, { failing, news, foreseen }) ?? badReferences(references),
    streams: { total: counted.length, pending: counted.filter(owesReport).length, failing: counted.filter(isFailing).length },
    lastSentMs: Math.max(known.lastSentMs, ...counted.map((it) => it.lastSentMs)),
    lastError: first === undefined ? "" : reportedFailureOf(state.delivery, first),
  };
}

/**
 * True for notes that change a Notification's status. A withdrawn message no longer waits or fails. A message that waits for a
 * refused write counts as failing. A `when` that cannot be evaluated shows nowhere else.
 */
export function isReported(note: Note): boolean {
  if (note.kind === "saved" || note.kind === "saveFailed" || note.kind === "saveConflicted") return isRefused(note);
  return note.kind === "superseded" || note.kind === "undecided";
}

/** Returns a function that finds what is wrong with a Notification itself. A warning blocks nothing. It is for one report. */
export function findingProblems(state: CoreState): (reported: Pick<Reported, "known" | "unmatched">) => Problems {
  const { resolution, conflicts } = state.notifications;
  const othersOf = byNotification([...resolution.problems, ...[...conflicts.values()].flat()], (it) => [it.notification]);
  const stageWarningsOf = findingStageWarnings(state);
  return ({ known, unmatched }) => {
    // Several GitRepos or targets may have the very same problem.
    const found = [...new Map(othersOf(known.identity).map((it) => [JSON.stringify(it.problem), it])).values()];
    const warnings = [
      ...found.filter((it) => it.isWarning).map((it) => it.problem),
      ...(known.notification === null
        ? []
        : [...resolution.warningsOf(known.notification), ...stageWarningsOf(known.notification)]),
      ...unmatched,
    ];
    return { problems: [...known.problems, ...found.filter((it) => !it.isWarning).map((it) => it.problem)], warnings };
  };
}

/** The number of invalid Notifications, by what is in effect instead. The keys are labels of a metric, so they must not change. */
export function countInvalid({ notifications, isSynced }: CoreState): ReadonlyMap<string, number> {
  const known = isSynced ? [...notifications.known.values()] : [];
  const rejected = known.filter((it) => it.problems.length > 0);
  // An override may do without the platform's secrets on purpose.
  const problems = notifications.resolution.problems.filter((it) => it.problem.code !== "SecretNotInherited");
  const incomplete = new Set(problems.map((it) => keyOf(it.notification)));
  return new Map([
    ["lastValid", rejected.filter((it) => it.lastValid !== null).length],
    ["validParts", known.filter((it) => it.problems.length === 0 && incomplete.has(keyOf(it.identity))).length],
    ["nothing", rejected.filter((it) => it.lastValid === null).length],
  ]);
}

interface Failing extends Pick<Reported, "foreseen"> {
  readonly failing: readonly StreamState[];
  readonly news: readonly Pick<StreamState, "identity" | "conditionError">[];
}

/** The worst reason why messages are not sent. Reasons that only a person can fix come first. */
function failingOf(state: CoreState, { failing, news, foreseen }: Failing): NotificationReport["failing"] {
  const { delivery } = state;
  const about = (stream: StreamState, reason: string) => {
    const place = ` (${subjectOf(state, stream)}, destination "${stream.identity.destination}")`;
    return cut(reason, limits.conditionMessageMax - place.length) + place;
  };
  // A message that fails as foreseen is no news. Other words for it would cause a second event.
  const parked = failing.find((it) => isPending(it) && it.front.phase === "parked" && !foreseen?.reasons.has(it.lastError));
  if (parked !== undefined) return { code: parked.front.parkedFor, message: about(parked, parked.lastError) };
  if (foreseen !== null) return { code: foreseen.code, message: cut(foreseen.message, limits.conditionMessageMax) };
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
    const message = `The report to destination "${waiting.identity.destination}" for ${subjectOf(state, waiting)} is stuck: ${waiting.stuck.reason}`;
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
export function subjectOf(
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
