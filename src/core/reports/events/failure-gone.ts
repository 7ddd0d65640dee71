import { buildClosingMessage } from "../commits/orphan.ts";
import { isUnsettledEvent } from "../../delivery/stream/event-meaning.ts";
import { listPossiblePositions } from "../../delivery/stream/receiver-position.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import type { Message } from "../../message/message.ts";
import { editsMessageInPlace } from "../../message/webhook/webhook-thread.ts";
import { addToQueue } from "../../delivery/stream/enqueue.ts";
import { predictReceived } from "../../delivery/stream/received.ts";
import { type DeliveryState, markUnsaved } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { evaluateRuleFilter, mayAcceptEvent } from "../../message/rule-filter.ts";
import type { Rule } from "../../notification/rule.ts";
import { isOnHost } from "../../destination/kinds.ts";
import { setOrphanRule } from "../../delivery/stream/attachment.ts";
import { isHistoryRule } from "../../notification/resolving/context-conflicts.ts";
import { bundlePrefix } from "./event-identity.ts";
import { getLastReported, reportEvent } from "./report-event.ts";

interface RemovedStream {
  readonly stream: StreamState;
  readonly rule: Rule | null;
  readonly isDeleted?: boolean;
  /** Only the Notification's targets have changed. */
  readonly isStillDeployed?: boolean;
}

/**
 * Resolves the failure, or finishes the edited-in-place chat message, of a GitRepo or target that is gone. Otherwise an alert
 * would stay open, or a message would show "deploying" for ever. The message goes into the rollout's own stream, where it cannot
 * overtake what it ends. A history gets every real removal, but no change of the targets. Idempotent.
 */
export function reportFailureGone(
  state: DeliveryState,
  { stream, rule, isDeleted = false, isStillDeployed = false }: RemovedStream,
  now: number,
): void {
  // orphan.ts closes the marks and comments on a git host. A stream with a subject is not the rollout's own stream.
  if (rule === null || isOnHost(rule.config) || stream.identity.subject !== "") return;
  if (isStillDeployed && isHistoryRule(rule)) return;
  const ends = findWhatRemovalEnds(stream, rule, isDeleted ? "gitRepo" : "target");
  if (ends === null) return;
  const { endsFailure, endsRollout } = ends;
  // `when` accepted the failure. It is not evaluated on the GitRepo again, because the GitRepo's labels are gone.
  if (!mayAcceptEvent(rule, { type: "GitRepoRemoved", endsFailure })) return;
  const message = buildClosingMessage(stream, { commitResults: [], pullRequests: [] }, now);
  // A receiver that subscribes to every deletion gets this one from `reportGitRepoRemoved`, and must not get it twice.
  const isPlainGitRepoDeletion = isDeleted && !isHistoryRule(rule) && rule.target === "" && endsRollout === undefined;
  if (isPlainGitRepoDeletion && evaluateRuleFilter(rule, message).kind === "yes") return;
  setOrphanRule(stream, rule);
  state.active.add(stream);
  const { kind } = addToQueue(stream, rule, {
    ...message,
    ...(endsFailure && { endsFailure }),
    ...(endsRollout && { endsRollout }),
  });
  if (kind === "enqueued") markUnsaved(state, stream, { isUrgent: false, now });
}

/** What a GitRepoRemoved would end at the receiver. null if nothing is open there, and no GitRepoRemoved waits to be sent. */
function findWhatRemovalEnds(
  stream: StreamState,
  rule: Rule,
  gone: "gitRepo" | "target",
): { readonly endsFailure: boolean; readonly endsRollout: Message["endsRollout"] } | null {
  const last = stream.queue.at(-1);
  const { hasOpenFailure, acknowledged } = predictReceived(stream, rule);
  // A history gets every removal, so any state that it has received counts as an open failure.
  const isOpenHistory = isHistoryRule(rule) && acknowledged !== null && acknowledged.event !== "GitRepoRemoved";
  const isFailureQueued = last?.rollout.phase === "failed";
  const isRemovalQueued = last?.event === "GitRepoRemoved";
  const endsFailure = hasOpenFailure || isOpenHistory || isFailureQueued || (isRemovalQueued && last.endsFailure === true);
  const endsRollout = showsRollout(stream, rule) ? gone : last?.endsRollout;
  return endsFailure || isRemovalQueued || endsRollout ? { endsFailure, endsRollout } : null;
}

/** True if the stream's edited-in-place message shows, or is about to show, a rollout in progress. */
export function showsRollout(stream: StreamState, rule: Rule): boolean {
  const last = stream.queue.at(-1) ?? listPossiblePositions(stream).at(-1);
  return editsMessageInPlace(rule.config) && last !== undefined && isUnsettledEvent(last.event);
}

/**
 * Resolves the failure or drift of a bundle that has left its cluster; undefined if there is none, or the rule does not subscribe
 * to the removal.
 */
export function reportBundleGone(
  state: DeliveryState,
  { stream, rule }: { stream: StreamState; rule: Rule },
  now: number,
): ReturnType<typeof reportEvent> | undefined {
  const { identity, gitRepoUid: uid, repo, app, shownCluster } = stream;
  const reported = getLastReported(stream);
  const needsResolve = reported?.event === "BundleRemoved" || predictReceived(stream, rule).hasOpenFailure;
  if (!needsResolve || !mayAcceptEvent(rule, { type: "BundleRemoved", endsFailure: true })) return undefined;
  const { gitRepoNamespace: namespace, gitRepoName: name, target, subject } = identity;
  const [bundleName = "", clusterNamespace = "", clusterName = ""] = subject.slice(bundlePrefix.length).split("/");
  const message = composeEventMessage(
    {
      event: "BundleRemoved",
      target,
      gitRepo: { uid, namespace, name, repo, branch: "", revision: "", app },
      key: { gitRepoUid: uid, commit: reported?.commit ?? "", generation: 0, forceSyncGeneration: 0 },
      startedMs: now,
      cluster: { namespace: clusterNamespace, name: shownCluster ?? clusterName },
      bundle: { namespace, name: bundleName },
      failure: "",
    },
    now,
  );
  // `when` accepted the failure. It is not evaluated on the GitRepo again, because the GitRepo's labels may be gone.
  return reportEvent(state, { identity, rule: { ...rule, when: null }, message, isNormal: true }, now);
}
