import { resume } from "../../delivery/stream/resume.ts";
import type { Message } from "../../message/message.ts";
import { asksFor } from "../../message/asks-for.ts";
import { receivedBy, assumeReceived, forgetPositions } from "../../delivery/stream/received.ts";
import { type Rule, sendingEvery } from "../../notification/rule.ts";
import { type DeliveryEffect, noteUnsent } from "../../delivery/stream/effect.ts";
import { deliveryGroup } from "../../delivery/stream/delivery.ts";
import { enqueue } from "../../delivery/stream/queue.ts";
import { endWithoutReport } from "../commits/running-unreported.ts";
import { type DeliveryState, closeStream, openStream, markUnsaved } from "../../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, streamKey } from "../../delivery/stream/stream.ts";
import { type ReceiverPosition, positionAfter, possiblePositions } from "../../delivery/stream/receiver-position.ts";
import { withdraw } from "../../delivery/stream/withdraw.ts";
import { followGitRepo, followRule } from "../../delivery/stream/attachment.ts";
import { withPagesOf } from "../../message/links/commit-urls.ts";
import type { Stage } from "../../verdict/stage.ts";
import { type Likeness, beginShare, endShare } from "../../delivery/sending/joined-news.ts";
import { noteSharedAlert } from "../../delivery/stream/siblings.ts";
import { joinsOfNews } from "../../notification/presets/joins.ts";
import { repositoryKeyOf } from "../../git/parse-repository.ts";
import type { Part } from "../../delivery/sending/joining.ts";

/**
 * A report that is not about a rollout: about a cluster, one bundle on one cluster, or a GitRepo itself and its polls. There
 * may be 50,000 subjects, so a stream exists only while needed. It is **opened** by the first message, and **kept** while the
 * last reported state is not quiet (`isQuiet`: deployed, online). It is **closed** once the quiet state is reported, or is
 * reached and the rule does not ask for it.
 */
interface News {
  readonly identity: StreamIdentity;
  readonly rule: Rule;
  /** The current state; null if it is uncertain, and then nothing changes. */
  readonly message: Message | null;
  /** True for the normal state, which a receiver assumes without any message. */
  readonly isQuiet: boolean;
  /** Set for news that a preset joins with that of other clusters or GitRepos. */
  readonly likeness?: Likeness | undefined;
}

/** The stages of a GitRepo on all of a rule's targets. News about the GitRepo itself concerns each of them. */
export type StagesOf = (rule: Rule) => readonly Stage[];

/** Each GitRepo meets the trouble of its repository only with its next poll. */
const pollsMaxMs = 3_600_000;

/** The likeness of the GitRepos that have one repository, and one further fact in common. */
export function likenessIn({ repo }: { readonly repo: string }, { fact, sinceMs }: { fact: string; sinceMs: number }): Likeness {
  return { facts: [repositoryKeyOf(repo), fact], sinceMs, togetherMs: pollsMaxMs };
}

/** News whose state is certain. */
interface CertainNews extends Pick<News, "identity" | "rule"> {
  readonly message: Message;
}

/** `isOpen`: the stream still has a message to send or a state to remember. */
interface Reported {
  readonly isOpen: boolean;
  readonly effects: DeliveryEffect[];
}

/** Passes a subject's current state to its stream. */
export function reportNews(state: DeliveryState, news: News, now: number): Reported {
  const { identity, isQuiet } = news;
  const likeness = joinsOfNews(news.rule) && news.likeness;
  // Siblings rely on each other's messages, so none of them is withdrawn.
  const rule = likeness === undefined ? news.rule : sendingEvery(news.rule);
  const known = state.streams.get(streamKey(identity));
  if (known !== undefined) takeRule(state, { stream: known, rule }, now);
  if (news.message === null) return { isOpen: known !== undefined, effects: [] };
  const bare = withPagesOf(rule, news.message);
  if (known === undefined) return tell(state, { identity, rule, message: bare, isQuiet, likeness }, now);
  const endsFailure = isQuiet && (known.sharedAlert !== undefined || receivedBy(known, rule).hasOpenFailure);
  const message: Message = { ...bare, ...(endsFailure && { endsFailure }) };
  if (known.gitRepoUid !== message.gitRepo.uid) forgetFormer(known, message);
  // People hear of a trouble once, however many commits come meanwhile.
  const isKnown = likeness === undefined ? isReported(known, { rule, message }) : lastTold(known)?.event === message.event;
  return isKnown
    ? settle(state, { stream: known, rule, isQuiet }, now)
    : tell(state, { identity, rule, message, isQuiet, likeness }, now);
}

/** Queues a message that is news, if the rule asks for it. */
function tell(state: DeliveryState, news: News & CertainNews, now: number): Reported {
  const { identity, rule, message, isQuiet, likeness } = news;
  const known = state.streams.get(streamKey(identity));
  const endsShare = isQuiet && known?.sharedAlert !== undefined;
  // A changed filter must not leave an alert open.
  const answer = asksFor(endsShare ? { ...rule, when: null } : rule, message);
  if (answer.kind !== "yes") {
    const undecided = answer.kind === "error" ? noteUndecided(state, { identity, rule, message, error: answer.error }) : [];
    if (known === undefined) return { isOpen: false, effects: undecided };
    if (endsShare) noteSharedAlert(known, undefined);
    if (isQuiet && endWithoutReport(known, rule, message.event)) markUnsaved(state, known, { isUrgent: false, now });
    const { isOpen, effects } = settle(state, { stream: known, rule, isQuiet }, now);
    return { isOpen, effects: [...undecided, ...effects] };
  }
  const stream = known ?? begin(state, { identity, rule, message }, now);
  const sharedNews = sharedNewsOf(state, { stream, rule, message }, { isQuiet, likeness });
  const { kind, superseded, overflowed } = enqueue(stream, rule, { ...message, ...(sharedNews && { sharedNews }) });
  if (kind === "enqueued") markUnsaved(state, stream, { isUrgent: false, now });
  state.active.add(stream);
  return { isOpen: true, effects: noteUnsent(overflowed > 0 ? "fellOff" : "superseded", stream.key, superseded + overflowed) };
}

function sharedNewsOf(state: DeliveryState, part: Part, { isQuiet, likeness }: Pick<News, "isQuiet" | "likeness">) {
  if (!isQuiet) return likeness && beginShare(state, part, likeness);
  return (likeness ?? part.stream.sharedAlert) && endShare(part);
}

/** Like `reportNews`. But if the rule asks only for the end of a state, the state is remembered, so that its end is news. */
export function reportOrRemember(state: DeliveryState, news: News, now: number): DeliveryEffect[] {
  const { identity, rule, message, isQuiet } = news;
  if (state.streams.has(streamKey(identity))) return reportNews(state, news, now).effects;
  if (message === null || isQuiet) return [];
  if (asksFor(rule, message).kind !== "no") return reportNews(state, news, now).effects;
  rememberNews(state, { identity, rule, message }, now);
  return [];
}

/** Records an error of `when`. One for each destination and namespace is enough to show the user the problem. */
export function noteUndecided(
  state: DeliveryState,
  { identity, rule, message, error }: CertainNews & { error: string },
): DeliveryEffect[] {
  const key = deliveryGroup({ ...identity, namespace: identity.gitRepoNamespace, shard: state.shard });
  if (state.undecided.has(key)) return [];
  state.undecided.set(key, { identity, rule, conditionError: error });
  return [{ kind: "note", note: { kind: "undecided", stream: streamKey(identity), message, rule, reason: error } }];
}

/** Records a state that is not quiet without sending it, so that its end is news. */
export function rememberNews(state: DeliveryState, { identity, rule, message }: CertainNews, now: number): void {
  const stream = begin(state, { identity, rule, message }, now);
  assumeReceived(stream, message);
  markUnsaved(state, stream, { isUrgent: false, now });
}

function begin(state: DeliveryState, { identity, rule, message }: CertainNews, now: number): StreamState {
  const stream = openStream(state, identity);
  followGitRepo(stream, message.gitRepo);
  takeRule(state, { stream, rule }, now);
  return stream;
}

/** Gives the stream its current rule, and resumes it if it was an orphan. */
export function takeRule(state: DeliveryState, { stream, rule }: { stream: StreamState; rule: Rule }, now: number): void {
  followRule(stream, rule);
  resume(state, stream, now);
}

/** Forgets the receiver's positions: they concern a former GitRepo of this name, whose deletion was missed. */
function forgetFormer(stream: StreamState, { gitRepo }: Message): void {
  followGitRepo(stream, gitRepo);
  forgetPositions(stream);
}

/**
 * True if the receiver has this news, or will get it from messages that cannot be withdrawn. Without an acknowledgement it may
 * have nothing: a message that is being stored or sent is only possible, and would be lost if it left the queue.
 */
function isReported(stream: StreamState, { rule, message }: { rule: Rule; message: Message }): boolean {
  const isSameNews = (it: Pick<ReceiverPosition, "event" | "commit">) =>
    it.event === message.event && it.commit === message.commit;
  const last = stream.queue.at(-1);
  const isQueued = last !== undefined && last.gitRepo.uid === message.gitRepo.uid && isSameNews(positionAfter(last));
  // Under `latest` an equal waiting message stays: the acknowledged position may be of a former GitRepo of that name.
  if (last !== undefined && (isQueued || rule.order === "every")) return isQueued && rule.order === "every";
  return (
    stream.acknowledged !== null &&
    (rule.order === "every" ? possiblePositions(stream).slice(-1) : possiblePositions(stream)).every(isSameNews)
  );
}

/** Withdraws messages that are no longer true, and closes the stream if nothing is left to send or to remember. */
function settle(
  state: DeliveryState,
  { stream, rule, isQuiet }: { stream: StreamState; rule: Rule; isQuiet: boolean },
  now: number,
): Reported {
  const effects = withdraw(state, { stream, rule }, now);
  const isOpen = stream.queue.length > 0 || !isQuiet;
  if (!isOpen) closeStream(state, stream, now);
  return { isOpen, effects };
}

/** The last news that the receiver has, may have, or is about to get; null if there is none. */
export function lastTold(stream: StreamState): ReceiverPosition | null {
  const last = stream.queue.at(-1);
  return last === undefined ? (possiblePositions(stream).at(-1) ?? null) : positionAfter(last);
}
