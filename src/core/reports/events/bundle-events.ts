import type { CoreState } from "../../state/core-state.ts";
import { reportBundleGone } from "./failure-gone.ts";
import { applyStreamRule, reportEvent, getLastReported } from "./report-event.ts";
import { buildBundleIdentity, bundlePrefix } from "./event-identity.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { orphanStream } from "../commits/orphan.ts";
import { closeStream } from "../../delivery/stream/state.ts";
import { type ReportingRule, buildStreamIdentity, toStreamKey, type StreamState } from "../../delivery/stream/stream.ts";
import { toAttemptId, listPossiblePositions } from "../../delivery/stream/receiver-position.ts";
import { withdrawStaleMessages } from "../../delivery/stream/withdraw.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { mayAcceptEvent } from "../../message/rule-filter.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import type { Message } from "../../message/message.ts";
import { bundleEvents } from "../../notification/schema/destination-events.ts";
import type { EventType, Rule } from "../../notification/rule.ts";
import { type BundleState, computeBundleStates } from "../../verdict/clusters/bundle-states.ts";
import type { TargetPartition } from "../../verdict/scope.ts";
import type { ReportedBundles } from "../../state/reported-bundles.ts";
import { getNotificationKey } from "../../state/notification-set.ts";

// Reports each bundle on each cluster separately, such as "web failed on prod-1". Each such pair has a stream only while it has
// a queued message or a problem, and a rule has at most `limits.eventStreamsMax` of them for one GitRepo. The other pairs are
// only recorded in `ReportedBundles`.

/** Bundles that wait for a free stream are checked this often. */
export const streamRetryMs = 1_000;

const eventByState = { deployed: "BundleDeployed", failed: "BundleFailed", drifted: "BundleDrifted" } as const;

export function wantsBundleEvents(rule: Rule): boolean {
  return bundleEvents.some((it) => mayAcceptEvent(rule, { type: it }));
}

/**
 * Reports the state of each bundle on each cluster to the rules that subscribe to it (all of one `TargetSet`). Returns when to
 * call again even if nothing changes. Costs O(BundleDeployments + those of the rules' targets for each rule).
 */
export function reportBundles(
  state: CoreState,
  { rules, partition }: { rules: readonly Rule[]; partition: TargetPartition },
  now: number,
): { wakeAtMs: number; effects: DeliveryEffect[] } {
  const { states, wakeAtMs } = computeBundleStates(partition, now);
  const effects: DeliveryEffect[] = [];
  let nextWakeMs = wakeAtMs;
  for (const rule of rules) {
    const reported = getReportedBundles(state, { rule, partition, states: states.get(rule.target) ?? [] });
    const present = new Set<string>();
    let isFull = false;
    for (const bundle of states.get(rule.target) ?? []) {
      const result = reportBundle(state, { rule, partition, reported, bundle, present }, now);
      if (result === "full") isFull = true;
      else effects.push(...result);
    }
    if (isFull) nextWakeMs = Math.min(nextWakeMs, now + streamRetryMs);
    effects.push(...releaseAbsentStreams(state, { rule, reported, present, isFull }, now));
  }
  return { wakeAtMs: nextWakeMs, effects };
}

interface BundleToReport {
  readonly rule: Rule;
  readonly partition: TargetPartition;
  readonly reported: ReportedBundles;
  readonly bundle: BundleState;
  /** Keys of the open streams whose BundleDeployment exists. */
  readonly present: Set<string>;
}

/** Reports one bundle on one cluster. Returns "full" if that needs a new stream, and the rule has reached its limit. */
function reportBundle(
  state: CoreState,
  { rule, partition, reported, bundle, present }: BundleToReport,
  now: number,
): DeliveryEffect[] | "full" {
  const { deployment } = bundle;
  const { uid } = deployment;
  const isReportable = observeBundle(reported, bundle);
  if (!isReportable && reported.open.size === 0) return [];
  const { bundleName, clusterNamespace, clusterName } = deployment;
  const cluster = { namespace: clusterNamespace, name: clusterName };
  const identity = buildBundleIdentity(rule, { gitRepo: partition.view.gitRepo, bundleName, cluster });
  const key = toStreamKey(identity);
  const hasStream = state.delivery.streams.has(key);
  if (!hasStream && !isReportable) return [];
  if (!hasStream && reported.open.size >= limits.eventStreamsMax) return "full";
  // An "open" bundle has no outcome yet, so there is no message.
  const current =
    bundle.state === "open" ? null : buildBundleMessage({ rule, partition, bundle, event: eventByState[bundle.state] }, now);
  const isProblemOfSameContent = !bundle.hasMoved && bundle.state !== "deployed";
  const message = current && isProblemOfSameContent ? keepReportedCommit(current, state.delivery.streams.get(key)) : current;
  const { isOpen, effects } = reportEvent(
    state.delivery,
    { identity, rule, message, isNormal: bundle.state === "deployed" },
    now,
  );
  if (bundle.state === "deployed") {
    reported.deployed.add(uid);
    reported.awaited.delete(uid);
  }
  if (isOpen) {
    reported.open.add(key);
    present.add(key);
  } else reported.open.delete(key);
  return effects;
}

/**
 * Records the bundle's state in `reported`. Returns true if the state is reportable: a failure, a drift, or the success of a
 * change.
 */
function observeBundle({ awaited, deployed }: ReportedBundles, bundle: BundleState): boolean {
  const { uid } = bundle.deployment;
  const hasUnreportedChange = bundle.isNew && !deployed.has(uid);
  if (bundle.state === "open") {
    if (hasUnreportedChange) awaited.add(uid);
    return false;
  }
  if (bundle.state !== "deployed" || hasUnreportedChange || awaited.has(uid)) return true;
  // A bundle that was already running when first observed is not reported later, not even after it was briefly unhealthy.
  deployed.add(uid);
  return false;
}

/**
 * A failure or drift that was reported keeps its commit, so that a commit which does not change the bundle does not repeat the
 * event.
 */
function keepReportedCommit(message: Message, stream: StreamState | undefined): Message {
  const lastReported = stream?.gitRepoUid === message.gitRepo.uid ? getLastReported(stream) : null;
  return lastReported?.event === message.event ? { ...message, commit: lastReported.commit } : message;
}

/**
 * Handles the streams of bundles that are gone, or moved to another target with their cluster. The record of what the receiver
 * shows is kept: otherwise a failed bundle that comes back healthy would stay failed for the receiver. It is dropped if other
 * bundles need a free stream (`isFull`).
 */
function releaseAbsentStreams(
  state: CoreState,
  { rule, reported, present, isFull }: { rule: Rule; reported: ReportedBundles; present: ReadonlySet<string>; isFull: boolean },
  now: number,
): DeliveryEffect[] {
  const effects: DeliveryEffect[] = [];
  for (const key of reported.open) {
    if (present.has(key)) continue;
    const stream = state.delivery.streams.get(key);
    // The response to the request in flight still needs the stream.
    if (stream?.head.phase === "sending") continue;
    if (stream === undefined) {
      reported.open.delete(key);
      continue;
    }
    const removal = reportBundleGone(state.delivery, { stream, rule }, now);
    if (removal !== undefined) {
      // BundleRemoved resolves the failure or drift that the receiver shows.
      effects.push(...removal.effects);
      if (!removal.isOpen) reported.open.delete(key);
    } else if (rule.order === "every" && stream.queue.length > 0) {
      // The queue is still sent. After a restart the stream has no rule yet.
      applyStreamRule(state.delivery, { stream, rule }, now);
    } else if (!isFull && listPossiblePositions(stream).length > 0) {
      // The receiver may have a message about the bundle. The stream stops sending, and is deleted after a day.
      effects.push(...withdrawStaleMessages(state.delivery, { stream, rule }, now));
      orphanStream(state.delivery, { stream, reason: "unreported" }, now);
    } else {
      closeStream(state.delivery, stream, now);
      reported.open.delete(key);
    }
  }
  return effects;
}

/**
 * Drops the state of rules that no longer subscribe to bundle events. If a rule subscribes again, bundles that are deployed by
 * then are not reported.
 */
export function pruneReportedBundles(
  { reportedBundles }: CoreState,
  { gitRepo, rules }: { gitRepo: GitRepoRecord; rules: readonly Rule[] },
): void {
  const known = reportedBundles.get(gitRepo.uid);
  if (known === undefined) return;
  const names = new Set(rules.map(getRuleKey));
  for (const [name, { attempt, deployed }] of known) {
    if (names.has(name)) continue;
    known.delete(name);
    // The destination's other targets get the clusters of one that is gone, and must not report their bundles again.
    const hasSameDestination = (it: Rule) => name.startsWith(getRuleKey({ ...it, target: "" }));
    const successors = rules.filter(hasSameDestination).flatMap((it) => known.get(getRuleKey(it)) ?? []);
    for (const successor of successors.filter((it) => it.attempt === attempt))
      for (const uid of deployed) successor.deployed.add(uid);
  }
}

/**
 * Bundles that were already deployed when the rule first subscribed are not reported
 * (docs/reference/guarantees-in-detail.md#discovery).
 */
function getReportedBundles(
  state: CoreState,
  { rule, partition, states }: { rule: Rule; partition: TargetPartition; states: readonly BundleState[] },
): ReportedBundles {
  const { uid } = partition.view.gitRepo;
  const ofGitRepo = state.reportedBundles.get(uid) ?? new Map<string, ReportedBundles>();
  state.reportedBundles.set(uid, ofGitRepo);
  const name = getRuleKey(rule);
  const attempt = partition.memory.key === null ? "" : toAttemptId(partition.memory.key);
  const reported = ofGitRepo.get(name) ?? {
    attempt,
    deployed: new Set(states.filter((it) => it.state === "deployed").map((it) => it.deployment.uid)),
    awaited: new Set(),
    open: new Set(listOpenStreamKeys(state, { rule, partition })),
  };
  ofGitRepo.set(name, reported);
  if (reported.attempt !== attempt) {
    reported.attempt = attempt;
    reported.deployed.clear();
  }
  for (const uids of [reported.deployed, reported.awaited]) dropAbsent(uids, partition.view.bundleDeployments);
  return reported;
}

/** Drops the uids of deleted BundleDeployments: clusters come and go while a commit stays. */
function dropAbsent(uids: Set<string>, present: { readonly size: number; has(uid: string): boolean }): void {
  if (uids.size > present.size) for (const it of uids) if (!present.has(it)) uids.delete(it);
}

/** Continues the bundle streams that the previous Lease holder stored late, like those loaded at the start. Costs O(streams). */
export function adoptOpenBundleStreams({ delivery, reportedBundles, toEvaluate }: CoreState): void {
  for (const { identity, key, gitRepoUid } of delivery.streams.values()) {
    if (!identity.subject.startsWith(bundlePrefix)) continue;
    reportedBundles.get(gitRepoUid)?.get(getRuleKey(identity))?.open.add(key);
    toEvaluate.add(gitRepoUid);
  }
}

/** The rule's key in `CoreState.reportedBundles`. */
function getRuleKey({ notification, destination, target }: ReportingRule): string {
  return `${getNotificationKey(notification)}/${destination}/${target}`;
}

/** Keys of the bundle streams that an earlier process left open. */
function listOpenStreamKeys(state: CoreState, { rule, partition }: { rule: Rule; partition: TargetPartition }): string[] {
  const prefix = toStreamKey(buildStreamIdentity(rule, partition.view.gitRepo, bundlePrefix));
  return [...state.delivery.streams.keys()].filter((it) => it.startsWith(prefix));
}

function buildBundleMessage(
  { rule, partition, bundle, event }: Omit<BundleToReport, "reported" | "present"> & { event: EventType },
  now: number,
): Message {
  const { view, memory, stageResolver: resolver } = partition;
  const { deployment, message } = bundle;
  return composeEventMessage(
    {
      event,
      target: rule.target,
      gitRepo: view.gitRepo,
      key: memory.key && { ...memory.key, commit: deployment.chartVersion ?? memory.key.commit },
      startedMs: memory.startedMs,
      stages: resolver && [resolver.getStage(deployment, rule.target)],
      cluster: {
        namespace: deployment.clusterNamespace,
        name: view.getCluster(deployment)?.displayName ?? deployment.clusterName,
      },
      bundle: { namespace: deployment.bundleNamespace, name: deployment.bundleName },
      failure: message,
    },
    now,
  );
}
