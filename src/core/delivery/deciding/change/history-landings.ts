import { commitUrls } from "../../../message/commit-urls.ts";
import { reportedText } from "../../../message/compose.ts";
import type { HistoryLandings } from "../../../message/for-history.ts";
import type { Message } from "../../../message/message.ts";
import { mayConcern } from "../../../pull-requests/folders.ts";
import { type Entry, hasLeft, mayHaveChanged } from "../../../pull-requests/ledger.ts";
import type { Knowledge } from "../knowledge.ts";
import type { Draft } from "../pass.ts";
import { namedPullRequests, newsIn, withoutState } from "./pull-request-news.ts";

/** A push whose text is not in memory, as after a restart, costs a question. Older ones go without their title. */
const askedPushesMax = 10;

/** What a history reads from the ledger beside the message's pull requests. null: an answer is missing. */
export function historyLandings(draft: Draft, message: Message, knowledge: Knowledge): HistoryLandings | null {
  const { ledger, rollout, journal } = draft;
  const { listed, others } = newsIn(draft);
  const news = [...listed, ...others];
  // After a gap, Fleet's ids show what all the unlisted commits did together. Only a landing's files say what it did itself.
  const touches = (entry: Entry) => (hasGap(draft) ? mayConcern(entry.place) : mayHaveChanged(entry));
  // The history keeps the last change of the rollout that a commit without a change continues.
  const isQuiet = journal.turns.at(-1)?.change === "none" && !message.rollout.changed && !hasGap(draft);
  const last = isQuiet ? undefined : lastChangeIn(draft);
  const pushed = [...new Set([...news, ...(last ? [last] : [])])].filter((it) => it.number === 0);
  const untitled = pushed.filter((it) => touches(it) && knowledge.commitText?.(it.commit) === null).slice(-askedPushesMax);
  const isAwaited = untitled.map((it) => knowledge.landings("", it.commit)).includes("unknownYet");
  const lastPullRequests = namedPullRequests(last ? [last] : [], knowledge);
  if (isAwaited || lastPullRequests === null) return null;
  const asPush = ({ commit, impact, state }: Entry) => {
    const { firstLine: title, author } = reportedText(knowledge.commitText?.(commit) ?? { firstLine: "", author: "" });
    const url = commitUrls({ ...message, commit }).commitUrl;
    return { number: 0, mergeCommit: commit, headSha: commit, title, url, author, impact, state };
  };
  const merges = news.flatMap(({ number, commit }) => {
    const mergedMs = knowledge.commitText?.(commit)?.mergedMs;
    return number === 0 || mergedMs === undefined ? [] : [[commit, mergedMs] as const];
  });
  const own = ledger.entries.filter((it) => it.commit === rollout.key.commit);
  return {
    pushes: news.filter((it) => it.number === 0).map(asPush),
    lastChange: last && withoutState(lastPullRequests[0] ?? asPush(last)),
    mergedMs: Object.fromEntries(merges),
    isCommitIdle: (own.length > 0 && !own.some(touches)) || undefined,
  };
}

/** True if the ledger has passed commits that it could not list, or has just begun. */
export function hasGap({ ledger, received }: Pick<Draft, "ledger" | "received">): boolean {
  return (ledger.gapVersion ?? 0) > received.toldVersion;
}

/** Among landings that came together, one in the GitRepo's own folders explains the change best. */
function lastChangeIn(draft: Draft): Entry | undefined {
  const { ledger, rollout } = draft;
  if (ledger.commit !== rollout.key.commit) return undefined;
  const present = ledger.entries.filter((it) => !hasLeft(it) && it.copiedAs === undefined);
  if (hasGap(draft)) return present.findLast((it) => it.commit === ledger.commit && it.place === "inside");
  const changing = present.filter(mayHaveChanged);
  const newest = changing.at(-1);
  return changing.findLast((it) => it.cameWith === newest?.cameWith && it.place === "inside") ?? newest;
}
