import { isWriteFailing, describeWriteFailure, getReportedFailure } from "../delivery/storage/reported-failure.ts";
import type { DeliveryNote } from "../delivery/stream/effect.ts";
import { type StreamState, hasPendingMessages } from "../delivery/stream/stream.ts";
import { isGroupStream } from "../group/repository-group.ts";
import { limits } from "../limits.ts";
import { formatNameList } from "../message/sentences/names.ts";
import { type Problem, getRuleAuthor } from "../notification/rule.ts";
import type { NotificationReport } from "../state/core-effect.ts";
import type { CoreState, PreflightFailure } from "../state/core-state.ts";
import { type TrackedNotification, getNotificationKey } from "../state/notification-set.ts";
import { truncate } from "../text/truncate.ts";
import { indexByNotification, listShowingNotifications } from "./problem-owners.ts";
import { createStageWarningFinder } from "./stage-warnings.ts";
import { hasOutstandingReport } from "./stuck-reports.ts";

interface ReportInput {
  readonly known: TrackedNotification;
  /** The streams whose errors the status may show (`listShowingNotifications`). */
  readonly shown: readonly StreamState[];
  /** The streams that the status counts. They include the `shown` ones. */
  readonly counted: readonly StreamState[];
  /** The problem that would make the Notification's next message fail. */
  readonly predicted: PreflightFailure | null;
  /** The warnings about a selector or a target that matches nothing. */
  readonly unmatched: readonly Problem[];
}

/** Returns a function that builds a Notification's status. Use it for only one round of status updates. */
export function createReportBuilder(state: CoreState): (input: ReportInput) => NotificationReport {
  const findProblems = createProblemFinder(state);
  const getUndecided = indexByNotification([...state.delivery.undecided.values()], listShowingNotifications);
  const getReferenceProblems = indexByNotification(state.references.problems(), (it) => [getRuleAuthor(it.rule)]);
  return (input) => {
    const { identity } = input.known;
    const references = [...new Set(getReferenceProblems(identity).map((it) => it.problem))].sort();
    return buildReport(state, input, { ...findProblems(input), undecidedStreams: getUndecided(identity), references });
  };
}

type Problems = Record<"problems" | "warnings", readonly Problem[]>;

interface ReportFindings extends Problems, Pick<FailureSources, "undecidedStreams"> {
  readonly references: readonly string[];
}

function buildReport(
  state: CoreState,
  { known, shown, counted, predicted }: ReportInput,
  { problems, warnings, undecidedStreams, references }: ReportFindings,
): NotificationReport {
  const isFailing = (it: StreamState) => getReportedFailure(state.delivery, it) !== "";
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
    isRejected: lastValid === null,
    ...(lastValid !== null && { lastValid }),
    // `problems` begins with those of the rejected spec. The rest belong to the last valid spec.
    ...(hasFallback && { fallback: { problems: problems.slice(known.problems.length).slice(0, limits.problemsMax) } }),
    failing: findWorstFailure(state, { failing, undecidedStreams, predicted }) ?? describeBadReferences(references),
    streams: {
      total: counted.length,
      pending: counted.filter(hasOutstandingReport).length,
      failing: counted.filter(isFailing).length,
    },
    lastSentMs: Math.max(known.lastSentMs, ...counted.map((it) => it.lastSentMs)),
    lastError: first === undefined ? "" : getReportedFailure(state.delivery, first),
  };
}

/**
 * True for notes that change a Notification's status. A withdrawn message no longer waits or fails. A message that waits for a
 * rejected write counts as failing. A `when` that cannot be evaluated is not shown anywhere else.
 */
export function affectsNotificationStatus(note: DeliveryNote): boolean {
  if (note.kind === "saved" || note.kind === "saveFailed" || note.kind === "saveConflicted") return isWriteFailing(note);
  return note.kind === "superseded" || note.kind === "undecided";
}

/**
 * Returns a function that finds the problems of a Notification itself. A warning blocks nothing. Use it for only one round of
 * status updates.
 */
export function createProblemFinder(state: CoreState): (input: Pick<ReportInput, "known" | "unmatched">) => Problems {
  const { resolution, conflicts } = state.notifications;
  const getOtherProblems = indexByNotification([...resolution.problems, ...[...conflicts.values()].flat()], (it) => [
    it.notification,
  ]);
  const findStageWarnings = createStageWarningFinder(state);
  return ({ known, unmatched }) => {
    // Several GitRepos or targets may have the very same problem.
    const found = [...new Map(getOtherProblems(known.identity).map((it) => [JSON.stringify(it.problem), it])).values()];
    const warnings = [
      ...found.filter((it) => it.isWarning).map((it) => it.problem),
      ...(known.notification === null
        ? []
        : [...resolution.getWarnings(known.notification), ...findStageWarnings(known.notification)]),
      ...unmatched,
    ];
    return { problems: [...known.problems, ...found.filter((it) => !it.isWarning).map((it) => it.problem)], warnings };
  };
}

/** The number of invalid Notifications, by what is in effect instead. The keys are labels of a metric, so they must not change. */
export function countInvalidNotifications({ notifications, isSynced }: CoreState): ReadonlyMap<string, number> {
  const known = isSynced ? [...notifications.byKey.values()] : [];
  const rejected = known.filter((it) => it.problems.length > 0);
  // An override may intentionally not inherit the platform's secrets.
  const problems = notifications.resolution.problems.filter((it) => it.problem.code !== "SecretNotInherited");
  const incomplete = new Set(problems.map((it) => getNotificationKey(it.notification)));
  return new Map([
    ["lastValid", rejected.filter((it) => it.lastValid !== null).length],
    ["validParts", known.filter((it) => it.problems.length === 0 && incomplete.has(getNotificationKey(it.identity))).length],
    ["nothing", rejected.filter((it) => it.lastValid === null).length],
  ]);
}

interface FailureSources extends Pick<ReportInput, "predicted"> {
  readonly failing: readonly StreamState[];
  readonly undecidedStreams: readonly Pick<StreamState, "identity" | "conditionError">[];
}

/** The worst reason why messages are not sent. Reasons that only a person can fix come first. */
function findWorstFailure(
  state: CoreState,
  { failing, undecidedStreams, predicted }: FailureSources,
): NotificationReport["failing"] {
  const { delivery } = state;
  const describe = (stream: StreamState, reason: string) => {
    const suffix = ` (${describeStreamSubject(state, stream)}, destination "${stream.identity.destination}")`;
    return truncate(reason, limits.conditionMessageMax - suffix.length) + suffix;
  };
  // A failure that the preflight predicted is already reported. A different text for it would cause a second event.
  const parked = failing.find(
    (it) => hasPendingMessages(it) && it.head.phase === "parked" && !predicted?.reasons.has(it.lastError),
  );
  if (parked !== undefined) return { code: parked.head.parkedFor, message: describe(parked, parked.lastError) };
  if (predicted !== null) return { code: predicted.code, message: truncate(predicted.message, limits.conditionMessageMax) };
  const undecided = [...failing, ...undecidedStreams].find((it) => it.conditionError !== "");
  if (undecided !== undefined) {
    const message = `The when expression of destination "${undecided.identity.destination}" failed for ${describeStreamSubject(state, undecided)}: ${undecided.conditionError}.`;
    return { code: "ConditionFailed", message };
  }
  const unstored = failing.find((it) => describeWriteFailure(delivery, it) !== "");
  if (unstored !== undefined) return { code: "NotStored", message: describe(unstored, describeWriteFailure(delivery, unstored)) };
  const rejected = failing.find((it) => hasPendingMessages(it) && it.head.failures > 0 && it.lastError !== "");
  const waiting = failing.find((it) => it.stuck !== undefined);
  if (rejected === undefined && waiting?.stuck !== undefined) {
    const message = `The report to destination "${waiting.identity.destination}" for ${describeStreamSubject(state, waiting)} is stuck: ${waiting.stuck.reason}`;
    return { code: "HeldBack", message };
  }
  const retrying = rejected ?? failing[0];
  return retrying === undefined ? null : { code: "Retrying", message: describe(retrying, retrying.lastError) };
}

function describeBadReferences(problems: readonly string[]): NotificationReport["failing"] {
  if (problems.length === 0) return null;
  return { code: "BadReference", message: `${problems.slice(0, limits.problemsMax).join(" ")} All other reports are delivered.` };
}

/** Describes what a stream is about. A group is named after its repository, so its GitRepos are listed too. */
export function describeStreamSubject(
  { inventory }: CoreState,
  { identity, memberUids = [] }: Pick<StreamState, "identity"> & Partial<Pick<StreamState, "memberUids">>,
): string {
  const { gitRepoNamespace, gitRepoName, subject } = identity;
  if (gitRepoName === "") return `${subject} in ${gitRepoNamespace}`;
  if (!isGroupStream(identity)) return `GitRepo ${gitRepoNamespace}/${gitRepoName}`;
  const names = memberUids.flatMap((uid) => inventory.view(uid)?.gitRepo.name ?? []).toSorted();
  const members = formatNameList(
    names.slice(0, 3).map((it) => `${gitRepoNamespace}/${it}`),
    names.length,
  );
  return names.length === 0 ? `the GitRepos of ${gitRepoName} in ${gitRepoNamespace}` : `the group of GitRepo ${members}`;
}
