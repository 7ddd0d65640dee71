import type { CoreState } from "../../state/core-state.ts";
import { reportBundleGone } from "./failure-gone.ts";
import { takeRule, reportNews, lastTold } from "./news.ts";
import { bundleIdentity, bundlePrefix } from "./news-identity.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { orphan } from "../commits/orphan.ts";
import { closeStream } from "../../delivery/stream/state.ts";
import { type ReportingRule, identityOf, streamKey, type StreamState } from "../../delivery/stream/stream.ts";
import { attemptOf, possiblePositions } from "../../delivery/stream/receiver-position.ts";
import { withdraw } from "../../delivery/stream/withdraw.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { mayAskFor } from "../../message/asks-for.ts";
import { composeNews } from "../../message/compose-news.ts";
import type { Message } from "../../message/message.ts";
import { bundleEvents } from "../../notification/schema/destination-events.ts";
import type { EventType, Rule } from "../../notification/rule.ts";
import { type BundleState, bundleStates } from "../../verdict/clusters/bundle-states.ts";
import type { Division } from "../../verdict/scope.ts";
import type { ReportedBundles } from "../../state/reported-bundles.ts";
import { keyOf } from "../../state/notification-set.ts";

/** Subjects that wait for a free stream are checked this often. */
export const newsPauseMs = 1_000;

const eventOf = { deployed: "BundleDeployed", failed: "BundleFailed", drifted: "BundleDrifted" } as const;

export function asksForBundles(rule: Rule): boolean {
  return bundleEvents.some((it) => mayAskFor(rule, { type: it }));
}

/**
 * Reports the state of each bundle on each cluster to the rules that ask for it (all of one `TargetSet`). Returns when to call
 * again even if nothing changes. Costs O(BundleDeployments + those of the rules' targets for each rule).
 */
export function reportBundles(
  state: CoreState,
  { rules, division }: { rules: readonly Rule[]; division: Division },
  now: number,
): { wakeAtMs: number; effects: DeliveryEffect[] } {
  const { states, wakeAtMs } = bundleStates(division, now);
  const effects: DeliveryEffect[] = [];
  let next = wakeAtMs;
  for (const rule of rules) {
    const reported = reportedBundles(state, { rule, division, states: states.get(rule.target) ?? [] });
    const present = new Set<string>();
    let isFull = false;
    for (const bundle of states.get(rule.target) ?? []) {
      const result = reportBundle(state, { rule, division, reported, bundle, present }, now);
      if (result === "full") isFull = true;
      else effects.push(...result);
    }
    if (isFull) next = Math.min(next, now + newsPauseMs);
    effects.push(...leaveOthers(state, { rule, reported, present, isFull }, now));
  }
  return { wakeAtMs: next, effects };
}

interface BundleToReport {
  readonly rule: Rule;
  readonly division: Division;
  readonly reported: ReportedBundles;
  readonly bundle: BundleState;
  /** Keys of the open streams whose BundleDeployment exists. */
  readonly present: Set<string>;
}

function reportBundle(
  state: CoreState,
  { rule, division, reported, bundle, present }: BundleToReport,
  now: number,
): DeliveryEffect[] | "full" {
  const { deployment } = bundle;
  const { uid } = deployment;
  const isNews = observeBundle(reported, bundle);
  if (!isNews && reported.open.size === 0) return [];
  const { bundleName, clusterNamespace, clusterName } = deployment;
  const cluster = { namespace: clusterNamespace, name: clusterName };
  const identity = bundleIdentity(rule, { gitRepo: division.view.gitRepo, bundleName, cluster });
  const key = streamKey(identity);
  const isKnown = state.delivery.streams.has(key);
  if (!isKnown && !isNews) return [];
  if (!isKnown && reported.open.size >= limits.newsStreamsMax) return "full";
  const current = bundle.state === "open" ? null : messageOf({ rule, division, bundle, event: eventOf[bundle.state] }, now);
  const message =
    current && !bundle.hasMoved && bundle.state !== "deployed" ? asTold(current, state.delivery.streams.get(key)) : current;
  const { isOpen, effects } = reportNews(state.delivery, { identity, rule, message, isQuiet: bundle.state === "deployed" }, now);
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
 * Notes the bundle's state in `reported`. Returns true if the state can be news: a failure, a drift, or the success of a change.
 */
function observeBundle({ awaited, deployed }: ReportedBundles, bundle: BundleState): boolean {
  const { uid } = bundle.deployment;
  const hasUnreportedChange = bundle.isNew && !deployed.has(uid);
  if (bundle.state === "open") {
    if (hasUnreportedChange) awaited.add(uid);
    return false;
  }
  if (bundle.state !== "deployed" || hasUnreportedChange || awaited.has(uid)) return true;
  // A bundle that already ran at first sight is not reported later, not even after it was briefly unhealthy.
  deployed.add(uid);
  return false;
}

/** A failure or drift that was reported keeps its commit, so that a commit which leaves the bundle alone is no news. */
function asTold(message: Message, stream: StreamState | undefined): Message {
  const told = stream?.gitRepoUid === message.gitRepo.uid ? lastTold(stream) : null;
  return told?.event === message.event ? { ...message, commit: told.commit } : message;
}

/**
 * Handles the streams of bundles that are gone, or moved to another target with their cluster. Under `every` the queue is still
 * sent. The receiver's position is kept for a day, as for clusters: otherwise a failed bundle that comes back healthy would stay
 * failed for the receiver. It is dropped if other bundles need a free stream (`isFull`).
 */
function leaveOthers(
  state: CoreState,
  { rule, reported, present, isFull }: { rule: Rule; reported: ReportedBundles; present: ReadonlySet<string>; isFull: boolean },
  now: number,
): DeliveryEffect[] {
  const effects: DeliveryEffect[] = [];
  for (const key of reported.open) {
    if (present.has(key)) continue;
    const stream = state.delivery.streams.get(key);
    if (stream?.front.phase === "sending") continue;
    const removal = stream && reportBundleGone(state.delivery, { stream, rule }, now);
    if (removal !== undefined) {
      effects.push(...removal.effects);
      if (!removal.isOpen) reported.open.delete(key);
      continue;
    }
    if (stream !== undefined && rule.order === "every" && stream.queue.length > 0) {
      // After a restart the stream has no rule yet.
      takeRule(state.delivery, { stream, rule }, now);
      continue;
    }
    if (stream !== undefined && !isFull && possiblePositions(stream).length > 0) {
      effects.push(...withdraw(state.delivery, { stream, rule }, now));
      orphan(state.delivery, { stream, reason: "unreported" }, now);
      continue;
    }
    if (stream !== undefined) closeStream(state.delivery, stream, now);
    reported.open.delete(key);
  }
  return effects;
}

/** Forgets the rules that no longer ask for bundles. If a rule asks again, bundles that are deployed by then are not news. */
export function forgetBundles(
  { reportedBundles }: CoreState,
  { gitRepo, rules }: { gitRepo: GitRepoRecord; rules: readonly Rule[] },
): void {
  const known = reportedBundles.get(gitRepo.uid);
  if (known === undefined) return;
  const names = new Set(rules.map(nameOf));
  for (const [name, { attempt, deployed }] of known) {
    if (names.has(name)) continue;
    known.delete(name);
    // The destination's other targets get the clusters of one that is gone, and must not report their bundles again.
    const heirs = rules
      .filter((it) => name.startsWith(nameOf({ ...it, target: "" })))
      .flatMap((it) => known.get(nameOf(it)) ?? []);
    for (const heir of heirs.filter((it) => it.attempt === attempt)) for (const uid of deployed) heir.deployed.add(uid);
  }
}

/**
 * Bundles that were already deployed when the rule first asked are not news (docs/reference/guarantees-in-detail.md#discovery).
 */
function reportedBundles(
  state: CoreState,
  { rule, division, states }: { rule: Rule; division: Division; states: readonly BundleState[] },
): ReportedBundles {
  const { uid } = division.view.gitRepo;
  const ofGitRepo = state.reportedBundles.get(uid) ?? new Map<string, ReportedBundles>();
  state.reportedBundles.set(uid, ofGitRepo);
  const name = nameOf(rule);
  const attempt = division.memory.key === null ? "" : attemptOf(division.memory.key);
  const reported = ofGitRepo.get(name) ?? {
    attempt,
    deployed: new Set(states.filter((it) => it.state === "deployed").map((it) => it.deployment.uid)),
    awaited: new Set(),
    open: new Set(openStreams(state, { rule, division })),
  };
  ofGitRepo.set(name, reported);
  if (reported.attempt !== attempt) {
    reported.attempt = attempt;
    reported.deployed.clear();
  }
  for (const uids of [reported.deployed, reported.awaited]) keepPresent(uids, division.view.bundleDeployments);
  return reported;
}

/** Drops the uids of deleted BundleDeployments: clusters come and go while a commit stays. */
function keepPresent(uids: Set<string>, present: { readonly size: number; has(uid: string): boolean }): void {
  if (uids.size > present.size) for (const it of uids) if (!present.has(it)) uids.delete(it);
}

/** Continues the bundle streams that the former Lease holder stored late, like those loaded at the start. Costs O(streams). */
export function takeOpenBundles({ delivery, reportedBundles, toJudge }: CoreState): void {
  for (const { identity, key, gitRepoUid } of delivery.streams.values()) {
    if (!identity.subject.startsWith(bundlePrefix)) continue;
    reportedBundles.get(gitRepoUid)?.get(nameOf(identity))?.open.add(key);
    toJudge.add(gitRepoUid);
  }
}

/** The rule's key in `CoreState.reportedBundles`. */
function nameOf({ notification, destination, target }: ReportingRule): string {
  return `${keyOf(notification)}/${destination}/${target}`;
}

/** Keys of the bundle streams that an earlier process left open. */
function openStreams(state: CoreState, { rule, division }: { rule: Rule; division: Division }): string[] {
  const prefix = streamKey(identityOf(rule, division.view.gitRepo, bundlePrefix));
  return [...state.delivery.streams.keys()].filter((it) => it.startsWith(prefix));
}

function messageOf(
  { rule, division, bundle, event }: Omit<BundleToReport, "reported" | "present"> & { event: EventType },
  now: number,
): Message {
  const { view, memory, staging } = division;
  const { deployment, message } = bundle;
  return composeNews(
    {
      event,
      target: rule.target,
      gitRepo: view.gitRepo,
      key: memory.key && { ...memory.key, commit: deployment.chartVersion ?? memory.key.commit },
      startedMs: memory.startedMs,
      stages: staging && [staging.stageOn(deployment, rule.target)],
      cluster: {
        namespace: deployment.clusterNamespace,
        name: view.clusterOf(deployment)?.displayName ?? deployment.clusterName,
      },
      bundle: { namespace: deployment.bundleNamespace, name: deployment.bundleName },
      failure: message,
    },
    now,
  );
}
