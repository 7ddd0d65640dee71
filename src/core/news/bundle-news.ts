import type { CoreState } from "../state/core-state.ts";
import { takeRule, tellNews } from "./news.ts";
import { bundleIdentity, bundlePrefix } from "./news-identity.ts";
import type { DeliveryEffect } from "../delivery/stream/effect.ts";
import { orphan } from "../delivery/deciding/orphan.ts";
import { closeStream } from "../delivery/stream/state.ts";
import { streamKey } from "../delivery/stream/stream.ts";
import { attemptOf, possiblePositions } from "../delivery/stream/receiver-position.ts";
import { takeBack } from "../delivery/deciding/take-back.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { limits } from "../limits.ts";
import { composeNews } from "../message/compose-news.ts";
import type { Message } from "../message/message.ts";
import { bundleEvents } from "../notification/destination-events.ts";
import type { EventType, Rule } from "../notification/rule.ts";
import { type BundleState, bundleStates } from "../rollout/bundle-states.ts";
import type { Division } from "../rollout/scope.ts";
import type { ToldBundles } from "../state/told-bundles.ts";

const eventOf = { deployed: "BundleDeployed", failed: "BundleFailed", drifted: "BundleDrifted" } as const satisfies Record<
  string,
  EventType
>;

export function asksForBundles({ events }: Rule): boolean {
  return bundleEvents.some((it) => events.has(it));
}

/**
 * Reports the state of each bundle on each cluster to the rules that ask for it (all of one `TargetSet`). Returns when to look
 * again even if nothing changes. Costs O(BundleDeployments + those of the rules' targets for each rule).
 */
export function tellBundles(
  state: CoreState,
  { rules, division }: { rules: readonly Rule[]; division: Division },
  now: number,
): { wakeAtMs: number; effects: DeliveryEffect[] } {
  const { states, wakeAtMs } = bundleStates(division, now);
  const effects: DeliveryEffect[] = [];
  let next = wakeAtMs;
  for (const rule of rules) {
    const told = toldBundles(state, { rule, division, states: states.get(rule.target) ?? [] });
    const present = new Set<string>();
    let isFull = false;
    for (const bundle of states.get(rule.target) ?? []) {
      const result = tellBundle(state, { rule, division, told, bundle, present }, now);
      if (result === "full") isFull = true;
      else effects.push(...result);
    }
    if (isFull) next = Math.min(next, now + limits.newsPauseMs);
    effects.push(...leaveOthers(state, { rule, told, present, isFull }, now));
  }
  return { wakeAtMs: next, effects };
}

interface Told {
  readonly rule: Rule;
  readonly division: Division;
  readonly told: ToldBundles;
  readonly bundle: BundleState;
  /** Keys of the open streams whose BundleDeployment is there. */
  readonly present: Set<string>;
}

function tellBundle(state: CoreState, { rule, division, told, bundle, present }: Told, now: number): DeliveryEffect[] | "full" {
  const { deployment } = bundle;
  const { uid } = deployment;
  if (bundle.state === "open" && bundle.isNew && !told.deployed.has(uid)) told.awaited.add(uid);
  const isNew = told.awaited.has(uid) || (bundle.isNew && !told.deployed.has(uid));
  const isNews = bundle.state === "deployed" ? isNew : bundle.state !== "open";
  // A bundle that already ran at first sight is not reported later, not even after it was briefly unhealthy.
  if (bundle.state === "deployed" && !isNew) told.deployed.add(uid);
  if (!isNews && told.open.size === 0) return [];
  const { bundleName, clusterNamespace, clusterName } = deployment;
  const cluster = { namespace: clusterNamespace, name: clusterName };
  const identity = bundleIdentity(rule, { gitRepo: division.view.gitRepo, bundleName, cluster });
  const key = streamKey(identity);
  const isKnown = state.delivery.streams.has(key);
  if (!isKnown && !isNews) return [];
  if (!isKnown && told.open.size >= limits.newsStreamsMax) return "full";
  const message = bundle.state === "open" ? null : messageOf({ rule, division, bundle, event: eventOf[bundle.state] }, now);
  const { isOpen, effects } = tellNews(state.delivery, { identity, rule, message, isQuiet: bundle.state === "deployed" }, now);
  if (bundle.state === "deployed") {
    told.deployed.add(uid);
    told.awaited.delete(uid);
  }
  if (isOpen) {
    told.open.add(key);
    present.add(key);
  } else told.open.delete(key);
  return effects;
}

/**
 * Handles the streams of bundles that are gone, or moved to another target with their cluster. Under `every` the queue is still
 * sent. The receiver's position is kept for a day, as for clusters: otherwise a failed bundle that comes back healthy would stay
 * failed for the receiver. It is dropped if other bundles need the room (`isFull`).
 */
function leaveOthers(
  state: CoreState,
  { rule, told, present, isFull }: { rule: Rule; told: ToldBundles; present: ReadonlySet<string>; isFull: boolean },
  now: number,
): DeliveryEffect[] {
  const effects: DeliveryEffect[] = [];
  for (const key of told.open) {
    if (present.has(key)) continue;
    const stream = state.delivery.streams.get(key);
    if (stream?.head.phase === "sending") continue;
    if (stream !== undefined && rule.order === "every" && stream.queue.length > 0) {
      // After a restart the stream has no rule yet.
      takeRule(state.delivery, { stream, rule }, now);
      continue;
    }
    if (stream !== undefined && !isFull && possiblePositions(stream).length > 0) {
      effects.push(...takeBack(state.delivery, { stream, rule }, now));
      orphan(state.delivery, { stream, reason: "unreported" }, now);
      continue;
    }
    if (stream !== undefined) closeStream(state.delivery, stream, now);
    told.open.delete(key);
  }
  return effects;
}

/** Forgets the rules that no longer ask for bundles. If a rule asks again, bundles that are deployed by then are not news. */
export function forgetBundles(
  { toldBundles }: CoreState,
  { gitRepo, rules }: { gitRepo: GitRepoRecord; rules: readonly Rule[] },
): void {
  const known = toldBundles.get(gitRepo.uid);
  if (known === undefined) return;
  const names = new Set(rules.map(nameOf));
  for (const name of known.keys()) if (!names.has(name)) known.delete(name);
}

/** Bundles that were already deployed when the rule first asked are not news (docs/guarantees.md#first-sight). */
function toldBundles(
  state: CoreState,
  { rule, division, states }: { rule: Rule; division: Division; states: readonly BundleState[] },
): ToldBundles {
  const { uid } = division.view.gitRepo;
  const ofGitRepo = state.toldBundles.get(uid) ?? new Map<string, ToldBundles>();
  state.toldBundles.set(uid, ofGitRepo);
  const name = nameOf(rule);
  const attempt = division.memory.key === null ? "" : attemptOf(division.memory.key);
  const told = ofGitRepo.get(name) ?? {
    attempt,
    deployed: new Set(states.filter((it) => it.state === "deployed").map((it) => it.deployment.uid)),
    awaited: new Set(),
    open: new Set(openStreams(state, { rule, division })),
  };
  ofGitRepo.set(name, told);
  if (told.attempt !== attempt) {
    told.attempt = attempt;
    told.deployed.clear();
  }
  for (const uids of [told.deployed, told.awaited]) keepPresent(uids, division.view.bundleDeployments);
  return told;
}

/** Drops the uids of deleted BundleDeployments: clusters come and go while a commit stays. */
function keepPresent(uids: Set<string>, present: { readonly size: number; has(uid: string): boolean }): void {
  if (uids.size > present.size) for (const it of uids) if (!present.has(it)) uids.delete(it);
}

/** Continues the bundle streams that the former Lease holder stored late, like those loaded at the start. Costs O(streams). */
export function takeOpenBundles({ delivery, toldBundles, toJudge }: CoreState): void {
  for (const { identity, key, gitRepoUid } of delivery.streams.values()) {
    if (!identity.subject.startsWith(bundlePrefix)) continue;
    toldBundles.get(gitRepoUid)?.get(nameOf(identity))?.open.add(key);
    toJudge.add(gitRepoUid);
  }
}

/** The rule's key in `CoreState.toldBundles`. */
function nameOf({
  notification: { kind, namespace, name },
  destination,
  target,
}: Pick<Rule, "notification" | "destination" | "target">): string {
  return [kind, namespace, name, destination, target].join("/");
}

/** Keys of the bundle streams that an earlier process left open. */
function openStreams(state: CoreState, { rule, division }: { rule: Rule; division: Division }): string[] {
  const { namespace, name } = division.view.gitRepo;
  const named = { gitRepoNamespace: namespace, gitRepoName: name, target: rule.target };
  const { notification, destination } = rule;
  const prefix = streamKey({ notification, destination, ...named, subject: bundlePrefix });
  return [...state.delivery.streams.keys()].filter((it) => it.startsWith(prefix));
}

function messageOf(
  { rule, division, bundle, event }: Omit<Told, "told" | "present"> & { event: EventType },
  now: number,
): Message {
  const { view, memory } = division;
  const { deployment, message } = bundle;
  return composeNews(
    {
      event,
      target: rule.target,
      gitRepo: view.gitRepo,
      key: memory.key,
      startedMs: memory.startedMs,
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
