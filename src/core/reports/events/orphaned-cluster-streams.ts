import { hasPaged, isResolveMessage } from "../../delivery/stream/alerted-receivers.ts";
import { setOrphanRule } from "../../delivery/stream/attachment.ts";
import { isCleanupStream } from "../../delivery/stream/cleanup-identity.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import type { OrphanReason } from "../../delivery/stream/orphan-state.ts";
import { closeStream } from "../../delivery/stream/state.ts";
import type { StreamIdentity, StreamState } from "../../delivery/stream/stream.ts";
import { isPager } from "../../destination/receiver.ts";
import { toObjectKey } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import { getEventJoinMode } from "../../notification/presets/joins.ts";
import { type Rule, withOrderEvery } from "../../notification/rule.ts";
import type { CoreState } from "../../state/core-state.ts";
import { findResolveRule } from "../../state/previous-rule.ts";
import { isRuleForStream } from "../../state/rule-for-deleted-git-repo.ts";
import { orphanStream } from "../commits/orphan.ts";
import { findClusterRule } from "./cluster-apps.ts";
import { composeClusterMessage, isBackOnline, isReportedOffline, reportOfflineEnd } from "./cluster-stream.ts";
import { parseClusterSubject, isClusterStream, watchSubject } from "./event-identity.ts";
import type { ClusterLiveness } from "./liveness.ts";

// Runs at the end of each check of the clusters, for the **orphans**: the streams whose cluster or rule is gone or suspended. For
// example, a cluster pages, its destination is removed, and the cluster comes back. The pager must still get the resolve, so
// `findResolveRule` rebuilds a rule from the receivers that the stream has recorded.

interface ClusterCheck {
  /** The keys of the streams that have a cluster and a rule. */
  readonly open: ReadonlySet<string>;
  readonly workspaces: ReadonlyMap<string, readonly ClusterLiveness[]>;
}

/**
 * Handles the streams that lost their rule or cluster. If the rule is suspended or gone, the receiver's position is kept as for
 * GitRepos: otherwise a cluster that came back meanwhile would stay offline for the receiver. If the cluster is gone, the
 * position is kept for a day, because the cluster may be registered again under its name.
 */
export function orphanClusterStreams(state: CoreState, { open, workspaces }: ClusterCheck, now: number): DeliveryEffect[] {
  const effects: DeliveryEffect[] = [];
  let statuses: ReadonlyMap<string, ClusterLiveness> | undefined;
  let deletedCount = 0;
  for (const stream of state.delivery.streams.values()) {
    const { identity, key, head, queue } = stream;
    if (!isClusterStream(identity) || isCleanupStream(identity) || open.has(key)) continue;
    if (identity.subject.startsWith(watchSubject)) {
      const reason = listReceiverRules(state, identity).some((it) => it.suspended) ? "muted" : "unreported";
      if (workspaces.has(identity.gitRepoNamespace)) orphanStream(state.delivery, { stream, reason }, now);
      else closeStream(state.delivery, stream, now);
      continue;
    }
    statuses ??= new Map([...workspaces.values()].flat().map((it) => [toObjectKey(it.cluster.namespace, it.cluster.name), it]));
    const status = statuses.get(toObjectKey(identity.gitRepoNamespace, parseClusterSubject(identity).name));
    if (status !== undefined) {
      effects.push(...reportWithoutRule(state, { stream, status }, now));
      continue;
    }
    // The cluster was deleted. Only `eventStreamsMax` such streams are kept, plus those with queued messages.
    deletedCount += 1;
    if (deletedCount <= limits.eventStreamsMax || queue.length > 0) effects.push(...orphanDeletedCluster(state, stream, now));
    else if (head.phase !== "sending") closeStream(state.delivery, stream, now);
  }
  return effects;
}

/**
 * Reports the cluster's return to a receiver that was notified of its outage, although no rule is in effect for it. A suspended
 * pager keeps that message until it is resumed, so that a later outage pages again.
 */
function reportWithoutRule(state: CoreState, { stream, status }: { stream: StreamState; status: ClusterLiveness }, now: number) {
  const { identity } = stream;
  const { cluster } = status;
  const current = findClusterRule(state, { rules: listReceiverRules(state, identity), cluster }, now);
  const suspendedRule = current?.suspended === true ? current : undefined;
  const rule = suspendedRule ?? findResolveRule(state, stream);
  const isDue =
    rule !== undefined && (!rule.suspended || isPager(rule.config)) && isReportedOffline(stream) && isBackOnline(status, stream);
  const message = isDue ? composeClusterMessage(state, { rule, cluster, event: "ClusterOnline" }, now) : null;
  const effects = isDue ? reportOfflineEnd(state, { identity, rule, message }, now) : [];
  if (!state.delivery.streams.has(stream.key)) return effects;
  const canSend = rule?.suspended === false;
  if (canSend) setOrphanRule(stream, rule);
  const idleReason = suspendedRule === undefined ? "unreported" : "muted";
  orphanStream(state.delivery, { stream, reason: canSend ? getResolvingReason(stream) : idleReason }, now);
  return effects;
}

/** The orphan reason of a stream that has a rule only to send its resolve. The reason decides whether the stream sends. */
function getResolvingReason(stream: StreamState): OrphanReason {
  // The resolve is queued. A "vacant" orphan still sends its queue (`isStreamMuted`).
  if (isResolveMessage(stream.queue.at(-1))) return "vacant";
  // The cluster is still offline. A "muted" orphan is kept as long as its cluster exists, and does not keep a shared alert open.
  if (isReportedOffline(stream)) return "muted";
  return "unreported";
}

/**
 * Orphans a deleted cluster's stream. Its queue is still sent under `order: every`, which also applies to a removal and to joined
 * events. After a restart, such a stream gets its rule only here.
 */
function orphanDeletedCluster(state: CoreState, stream: StreamState, now: number): DeliveryEffect[] {
  const effects = resolveMissedDeletion(state, stream, now);
  if (!state.delivery.streams.has(stream.key)) return effects;
  const configured =
    listReceiverRules(state, stream.identity).find((it) => it.target === stream.queue[0]?.target) ??
    findResolveRule(state, stream);
  const reportsRemoval = stream.queue.at(-1)?.event === "ClusterRemoved";
  const needsOrderEvery = configured !== undefined && (reportsRemoval || getEventJoinMode(configured) !== undefined);
  const rule = needsOrderEvery ? withOrderEvery(configured) : configured;
  if (rule !== undefined) setOrphanRule(stream, rule);
  const sendsQueue = rule?.order === "every" && !rule.suspended;
  orphanStream(state.delivery, { stream, reason: sendsQueue ? "vacant" : "unreported" }, now);
  return effects;
}

/** Resolves the alert of a cluster that was deleted while no process or no rule was watching. Only its name in Fleet is known. */
function resolveMissedDeletion(state: CoreState, stream: StreamState, now: number): DeliveryEffect[] {
  const { identity } = stream;
  const rule = isReportedOffline(stream) ? findRuleOfOpenAlert(state, stream) : undefined;
  if (rule === undefined) return [];
  const cluster = { namespace: identity.gitRepoNamespace, name: parseClusterSubject(identity).name };
  const content = { target: rule.target, gitRepo: null, key: null, startedMs: now, cluster, failure: "" };
  return reportOfflineEnd(
    state,
    { identity, rule, message: composeEventMessage({ ...content, event: "ClusterRemoved" }, now) },
    now,
  );
}

/** The rule that can resolve the stream's alert. Only a pager's alert and an alert that several clusters share need a resolve. */
function findRuleOfOpenAlert(state: CoreState, stream: StreamState): Rule | undefined {
  const rules = listReceiverRules(state, stream.identity);
  if (hasPaged(stream) && !rules.some((it) => it.suspended)) {
    const previous = findResolveRule(state, stream);
    if (previous?.suspended === false && isPager(previous.config)) return previous;
  }
  return stream.sharedAlert === undefined ? undefined : rules.findLast((it) => !it.suspended);
}

/** The rules of the stream's receiver, in each target. */
function listReceiverRules({ notifications }: CoreState, identity: StreamIdentity): readonly Rule[] {
  const receivers = notifications.resolution.getClusterReceivers(identity.gitRepoNamespace).flat();
  const own = receivers.filter((it) => it.override === parseClusterSubject(identity).override).flatMap((it) => it.rules);
  return own.filter((it) => isRuleForStream(it, { ...identity, target: it.target }));
}
