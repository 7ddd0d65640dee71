import { findFailedChanges } from "../../app/changes.ts";
import { type FailedApp, listFailedApps } from "../../app/health.ts";
import { isWebhook } from "../../destination/kinds.ts";
import { limits } from "../../limits.ts";
import { getEntryId } from "../../pull-requests/ledger.ts";
import { isGitRepoFailure } from "../../verdict/bundles/bundle-failure.ts";
import type { Failure } from "../../verdict/failures/failure.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { isFailureEvent } from "../../delivery/stream/event-meaning.ts";
import type { ReceivedState } from "../../delivery/stream/received.ts";
import { hasOnlyAppEvents } from "../../delivery/stream/reported-apps.ts";
import type { MessageParams, ReportContext, FailureFocus } from "../context.ts";

// A webhook posts one message for each reason of failure. If #1 breaks the app `shop`, and #2 later breaks `cart`, the second
// message is only about `cart`. The apps that one message is about are its focus.

type Sources = Pick<MessageParams, "rule" | "rollout" | "ledger" | "received">;

/**
 * Chooses the failed apps that a message names. undefined unless the rollout fails and the rule is a webhook without `perCommit`.
 */
export function selectFailureFocus({ rule: { config }, rollout, ledger, received }: Sources): FailureFocus | undefined {
  const { failure, key } = rollout;
  if (failure === null || !isWebhook(config) || config.perCommit === true) return undefined;
  const failed = listFailedApps(rollout);
  const reported = new Set(listReportedFailing(received, rollout));
  const { acknowledged } = received;
  const isCommitReported = acknowledged?.commit === key.commit && isFailureEvent(acknowledged.event);
  const quotedApp = isGitRepoFailure(failure) ? undefined : failed.find((it) => isQuoted(it, failure));
  const unreportedApp = failed.find((it) => !reported.has(it.name));
  // A commit's own failure is reported first. Any other follows in a separate message.
  const isCommitFailureDue = !isCommitReported && (failure.standingSinceMs === undefined || isGitRepoFailure(failure));
  const first = isCommitFailureDue ? quotedApp : (unreportedApp ?? quotedApp);
  // The failure is that of the whole GitRepo, such as a failed Job, or it quotes none of the failed apps.
  if (first === undefined) return { named: [], isAdditional: false, failing: [...reported] };
  // With a single bundle, there is no other app to leave out.
  if (rollout.bundles < 2) return { named: [], isAdditional: false, failing: [...new Set([...reported, first.name])] };
  // Apps share a message if the same commit and the same changes broke them, and all or none of them were reported.
  const toReasonKey = ({ name, verdict }: FailedApp) =>
    JSON.stringify([reported.has(name), verdict.failure?.causeCommit, findFailedChanges(ledger, name).map(getEntryId)]);
  const reason = toReasonKey(first);
  const named = [first, ...failed.filter((it) => it !== first && toReasonKey(it) === reason)];
  const isAdditional = received.hasOpenFailure && !reported.has(first.name);
  return { named, isAdditional, failing: [...new Set([...reported, ...named.map((it) => it.name)])] };
}

/** True if the rollout's failure quotes the error of this app. */
function isQuoted({ name, verdict }: FailedApp, { clusters: [first], message }: Failure): boolean {
  return first === undefined ? verdict.failure?.message === message : first.bundle === name;
}

/** The bundles whose failure was reported. An earlier version did not store them, so all that fail now count as reported. */
function listReportedFailing({ failing, hasOpenFailure }: ReceivedState, rollout: Rollout): readonly string[] {
  return failing ?? (hasOpenFailure ? listFailedApps(rollout).map((it) => it.name) : []);
}

/**
 * The next value of `ReceivedState.failing`; undefined if it is unchanged. A bundle that has recovered or is gone is removed, so
 * that its next failure is reported.
 */
export function pruneFailingBundles({ stream, rule, rollout }: ReportContext): readonly string[] | undefined {
  const { targetBundles } = rollout;
  if (!stream.hasOpenFailure || !isWebhook(rule.config) || targetBundles === undefined || hasOnlyAppEvents(rule))
    return undefined;
  const failing = listReportedFailing(stream, rollout).filter(
    (it) => (targetBundles.byName.get(it)?.phase ?? "ready") !== "ready",
  );
  return rollout.phase === "ready" || failing.length === stream.failing?.length ? undefined : failing;
}

/** The pause between messages when many bundles fail one after the other, as on an unhealthy cluster. */
const massFailurePauseMs = 60_000;

/** The earliest time for the message about an additional failure; 0 if it need not wait. */
export function getNextFailureDueMs({ stream, rule }: Omit<ReportContext, "rollout">, { failing }: FailureFocus): number {
  const lastMs = (rule.order === "every" ? stream.queue.at(-1)?.createdMs : undefined) ?? stream.lastSentMs;
  return failing.length > limits.namesInDescriptionMax + 1 ? lastMs + massFailurePauseMs : 0;
}

/** Makes the failure of the first named bundle the rollout's main failure. */
export function applyFailureFocus(rollout: Rollout, focus: FailureFocus | undefined): Rollout {
  const { failure, workloadUrl: _workloadUrl, ...rest } = rollout;
  const [first] = focus?.named ?? [];
  const own = first?.verdict;
  if (first === undefined || !own?.failure || failure === null || isQuoted(first, failure)) return rollout;
  const others = own.failure.kind === "cluster" ? failure.clusters.filter((it) => it.bundle !== first.name) : [];
  const clusters = [...own.failure.clusters, ...others].slice(0, limits.listedClustersMax);
  // The verdict on one bundle does not show that the commit's change fails or waits in another bundle.
  const isChangeOpen = failure.standingSinceMs === undefined || failure.hasOpenChange === true;
  const commitFlags = {
    ...(isChangeOpen && { hasOpenChange: true as const }),
    ...(failure.holdsChangeBack && { holdsChangeBack: true as const }),
  };
  return {
    ...rest,
    failure:
      own.failure.standingSinceMs === undefined ? { ...own.failure, clusters } : { ...own.failure, ...commitFlags, clusters },
    // While Fleet cannot apply the commit, the rollout counts no cluster as failed.
    ...(isGitRepoFailure(failure) && { clusters: own.clusters }),
    ...(own.workloadUrl !== undefined && { workloadUrl: own.workloadUrl }),
  };
}
