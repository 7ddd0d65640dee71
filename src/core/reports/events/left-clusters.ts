import { hasPaged, isEnd } from "../../delivery/stream/alerted.ts";
import { finishByRule } from "../../delivery/stream/attachment.ts";
import { isCleanup } from "../../delivery/stream/cleanup-identity.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { closeStream } from "../../delivery/stream/state.ts";
import type { StreamIdentity, StreamState } from "../../delivery/stream/stream.ts";
import { isPager } from "../../destination/receiver.ts";
import { keyOf } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import { composeNews } from "../../message/compose-news.ts";
import { joinsOfNews } from "../../notification/presets/joins.ts";
import { type Rule, sendingEvery } from "../../notification/rule.ts";
import type { CoreState } from "../../state/core-state.ts";
import { ruleForEnd } from "../../state/former-rule.ts";
import { isRuleOf } from "../../state/rule-for-deleted-git-repo.ts";
import { orphan } from "../commits/orphan.ts";
import { ruleOn } from "./cluster-apps.ts";
import { composeClusterMessage, isBack, knowsSilence, reportEnd } from "./cluster-stream.ts";
import { clusterIn, isOfCluster, watchSubject } from "./news-identity.ts";
import type { Hearing } from "./silences.ts";

interface Checked {
  /** The keys of the streams that have a cluster and a rule. */
  readonly open: ReadonlySet<string>;
  readonly workspaces: ReadonlyMap<string, readonly Hearing[]>;
}

/**
 * Handles the streams that lost their rule or cluster. If the rule is suspended or gone, the receiver's position is kept as for
 * GitRepos: otherwise a cluster that came back meanwhile would stay offline for the receiver. If the cluster is gone, the
 * position is kept for a day, because the cluster may be registered again under its name.
 */
export function leaveOthers(state: CoreState, { open, workspaces }: Checked, now: number): DeliveryEffect[] {
  const effects: DeliveryEffect[] = [];
  let hearings: ReadonlyMap<string, Hearing> | undefined;
  let gone = 0;
  for (const stream of state.delivery.streams.values()) {
    const { identity, key, front, queue } = stream;
    if (!isOfCluster(identity) || isCleanup(identity) || open.has(key)) continue;
    if (identity.subject.startsWith(watchSubject)) {
      const reason = rulesFor(state, identity).some((it) => it.suspended) ? "muted" : "unreported";
      if (workspaces.has(identity.gitRepoNamespace)) orphan(state.delivery, { stream, reason }, now);
      else closeStream(state.delivery, stream, now);
      continue;
    }
    hearings ??= new Map([...workspaces.values()].flat().map((it) => [keyOf(it.cluster.namespace, it.cluster.name), it]));
    const hearing = hearings.get(keyOf(identity.gitRepoNamespace, clusterIn(identity).name));
    if (hearing === undefined) gone += 1;
    if (hearing !== undefined) effects.push(...followWithoutRule(state, { stream, hearing }, now));
    else if (gone <= limits.newsStreamsMax || queue.length > 0) effects.push(...leaveGone(state, stream, now));
    else if (front.phase !== "sending") closeStream(state.delivery, stream, now);
  }
  return effects;
}

/**
 * Reports the cluster's return where its silence was reported, although no rule is in effect for it. A suspended pager keeps that
 * message until it is resumed, so that a later silence pages again.
 */
function followWithoutRule(state: CoreState, { stream, hearing }: { stream: StreamState; hearing: Hearing }, now: number) {
  const { identity } = stream;
  const { cluster } = hearing;
  const present = ruleOn(state, { rules: rulesFor(state, identity), cluster }, now);
  const rule = present?.suspended === true ? present : ruleForEnd(state, stream);
  const isDue =
    rule !== undefined && (!rule.suspended || isPager(rule.config)) && knowsSilence(stream) && isBack(hearing, stream);
  const message = isDue ? composeClusterMessage(state, { rule, cluster, event: "ClusterOnline" }, now) : null;
  const effects = isDue ? reportEnd(state, { identity, rule, message }, now) : [];
  if (!state.delivery.streams.has(stream.key)) return effects;
  const isActive = rule?.suspended === false;
  if (isActive) finishByRule(stream, rule);
  // A muted stream is kept as long as its cluster, and holds no shared alert open.
  const isMuted = present?.suspended === true || (isActive && knowsSilence(stream));
  const reason = isActive && isEnd(stream.queue.at(-1)) ? "vacant" : isMuted ? "muted" : "unreported";
  orphan(state.delivery, { stream, reason }, now);
  return effects;
}

/** Orphans a deleted cluster's stream. Its queue is still sent if that stays true; after a restart the rule is set only here. */
function leaveGone(state: CoreState, stream: StreamState, now: number): DeliveryEffect[] {
  const effects = endUnseen(state, stream, now);
  if (!state.delivery.streams.has(stream.key)) return effects;
  const written =
    rulesFor(state, stream.identity).find((it) => it.target === stream.queue[0]?.target) ?? ruleForEnd(state, stream);
  const saysGone = stream.queue.at(-1)?.event === "ClusterRemoved";
  const rule = written && (saysGone || joinsOfNews(written) !== undefined ? sendingEvery(written) : written);
  if (rule !== undefined) finishByRule(stream, rule);
  const sendsQueue = rule?.order === "every" && !rule.suspended;
  orphan(state.delivery, { stream, reason: sendsQueue ? "vacant" : "unreported" }, now);
  return effects;
}

/** Ends the alert of a cluster that was deleted while no process or no rule watched. Only its name in Fleet is known. */
function endUnseen(state: CoreState, stream: StreamState, now: number): DeliveryEffect[] {
  const { identity, sharedAlert } = stream;
  if (!knowsSilence(stream)) return [];
  const rules = rulesFor(state, identity);
  const former = hasPaged(stream) && !rules.some((it) => it.suspended) ? ruleForEnd(state, stream) : undefined;
  const pager = former?.suspended === false && isPager(former.config) ? former : undefined;
  const rule = pager ?? (sharedAlert && rules.findLast((it) => !it.suspended));
  if (rule === undefined) return [];
  const cluster = { namespace: identity.gitRepoNamespace, name: clusterIn(identity).name };
  const content = { target: rule.target, gitRepo: null, key: null, startedMs: now, cluster, failure: "" };
  return reportEnd(state, { identity, rule, message: composeNews({ ...content, event: "ClusterRemoved" }, now) }, now);
}

/** The rules of the stream's receiver, in each target. */
function rulesFor({ notifications }: CoreState, identity: StreamIdentity): readonly Rule[] {
  const receivers = notifications.resolution.clusterReceiversOf(identity.gitRepoNamespace).flat();
  const own = receivers.filter((it) => it.override === clusterIn(identity).override).flatMap((it) => it.rules);
  return own.filter((it) => isRuleOf(it, { ...identity, target: it.target }));
}
