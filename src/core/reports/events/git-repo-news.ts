import type { CoreState } from "../../state/core-state.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { type StagesOf, reportNews, takeRule } from "./news.ts";
import { showsRollout } from "./failure-gone.ts";
import { gitRepoIdentity, gitRepoSubject } from "./news-identity.ts";
import { receivedBy } from "../../delivery/stream/received.ts";
import { type StreamState, streamKey } from "../../delivery/stream/stream.ts";
import { withdraw } from "../../delivery/stream/withdraw.ts";
import { possiblePositions } from "../../delivery/stream/receiver-position.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { mayAskFor, withStages } from "../../message/asks-for.ts";
import { composeNews } from "../../message/compose-news.ts";
import { authorOf, isCreatedSince, type Rule } from "../../notification/rule.ts";
import { keyOf } from "../../state/notification-set.ts";
import { restoredMemory } from "../../state/restored-memory.ts";
import { ruleForDeletedGitRepo } from "../../state/rule-for-deleted-git-repo.ts";
import { withAllRemoved } from "../changes/since-last-run.ts";
import { isHistory } from "../../notification/resolving/context-conflicts.ts";

/** A GitRepo that is older than this when it is first seen is not reported as added. */
const addedMsMax = 86_400_000;

/**
 * Reports `GitRepoAdded` for a GitRepo that was created with or after the Notification. This concerns the whole GitRepo, so only
 * the unnamed target's rule reports it. The stream stays open, or each restart would report it again.
 */
export function reportAdded(
  state: CoreState,
  { rule, gitRepo, stagesOf }: { rule: Rule; gitRepo: GitRepoRecord; stagesOf: StagesOf },
  now: number,
): DeliveryEffect[] {
  if (rule.target !== "" || !asksForGitRepos(rule)) return [];
  const identity = gitRepoIdentity(rule, gitRepo);
  const known = state.delivery.streams.get(streamKey(identity));
  // A waiting message is sent by the current rule, whether that asks for `GitRepoAdded` or `GitRepoRemoved`.
  if (known !== undefined) takeRule(state.delivery, { stream: known, rule }, now);
  if (!mayAskFor(rule, { type: "GitRepoAdded" }))
    return known?.queue.at(-1)?.event === "GitRepoAdded" ? withdraw(state.delivery, { stream: known, rule }, now) : [];
  const isNews = isCreatedSince(rule, gitRepo) && (now - gitRepo.creationMs <= addedMsMax || known !== undefined);
  if (!isNews) return [];
  const message = composeNews(
    { event: "GitRepoAdded", target: "", gitRepo, key: null, startedMs: gitRepo.creationMs, failure: "" },
    now,
  );
  return reportNews(state.delivery, { identity, rule, message: withStages(rule, message, stagesOf(rule)), isQuiet: false }, now)
    .effects;
}

/**
 * Reports `GitRepoRemoved` once, when the first stream loses its GitRepo, by the unnamed target's rule (`ruleForDeletedGitRepo`).
 * The message waits while the Notification is suspended.
 */
export function reportRemoved(state: CoreState, stream: StreamState, now: number): void {
  const { identity } = stream;
  if (identity.subject !== "" && identity.subject !== gitRepoSubject) return;
  const named = { namespace: identity.gitRepoNamespace, name: identity.gitRepoName };
  const rule = ruleForRemoval(state, stream);
  if (rule === null || endsLivingMessage(state, stream, rule)) return;
  const own = { uid: stream.gitRepoUid, ...named, repo: stream.repo };
  const last = restoredMemory(state, own);
  const gitRepo = { ...own, branch: "", revision: "", app: stream.app, ...last?.followed };
  const existing = state.delivery.streams.get(streamKey(gitRepoIdentity(rule, gitRepo)));
  if (existing !== undefined && hasReportedRemoval(existing, gitRepo.uid)) return;
  const commit = last?.key?.commit ?? possiblePositions(receivedBy(stream, rule)).at(-1)?.commit ?? "";
  const key = { gitRepoUid: stream.gitRepoUid, commit, generation: 0, forceSyncGeneration: 0 };
  const bare = composeNews({ event: "GitRepoRemoved", target: "", gitRepo, key, startedMs: 0, failure: "" }, now);
  // The message is about the whole GitRepo, and a stream knows only the bundles of its target.
  const whole = rule.targets.targets.length === 1 && state.delivery.streams.get(streamKey({ ...identity, subject: "" }));
  const message = whole ? withAllRemoved(bare, whole.journal) : bare;
  reportNews(state.delivery, { identity: gitRepoIdentity(rule, gitRepo), rule, message, isQuiet: false }, now);
}

/** The rule that reports the deletion of the stream's GitRepo; null if the destination gets no such report. */
function ruleForRemoval(state: CoreState, stream: StreamState): Rule | null {
  const { identity } = stream;
  const rule =
    identity.target === ""
      ? stream.rule
      : ruleForDeletedGitRepo(state, { ...stream, identity: { ...identity, target: "" }, rule: null });
  // A history gets the removal in the stream of each target (`reportFailureGone`).
  if (rule === null || isHistory(rule) || !mayAskFor(rule, { type: "GitRepoRemoved" })) return null;
  const isSuspendedForGood = rule.suspended && !state.notifications.known.has(keyOf(authorOf(rule)));
  return isSuspendedForGood ? null : rule;
}

/**
 * True if a chat message shows the whole GitRepo as deploying. `reportFailureGone` edits that message, so no new one is needed.
 */
function endsLivingMessage({ delivery }: CoreState, { identity }: StreamState, rule: Rule): boolean {
  const unnamed = delivery.streams.get(streamKey({ ...identity, target: "", subject: "" }));
  return unnamed !== undefined && (showsRollout(unnamed, rule) || unnamed.queue.at(-1)?.endsRollout === "gitRepo");
}

/** True if the removal of the GitRepo with this uid is queued or delivered. */
function hasReportedRemoval({ gitRepoUid, queue, acknowledged }: StreamState, uid: string): boolean {
  return gitRepoUid === uid && (queue.at(-1) ?? acknowledged)?.event === "GitRepoRemoved";
}

export function asksForGitRepos(rule: Rule): boolean {
  return mayAskFor(rule, { type: "GitRepoAdded" }) || mayAskFor(rule, { type: "GitRepoRemoved" });
}
