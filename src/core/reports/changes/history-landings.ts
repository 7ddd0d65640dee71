import { commitUrls } from "../../message/links/commit-urls.ts";
import { reportedText } from "../../message/compose.ts";
import type { HistoryLandings } from "../../message/history/for-history.ts";
import type { Message } from "../../message/message.ts";
import { mayConcern } from "../../pull-requests/folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { changesNoBundle, copiedAs, hasLeft, impactOf, isCertain, isOpen, mayHaveChanged } from "../../pull-requests/ledger.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import type { Draft } from "../pass.ts";
import { namedPullRequests, newsIn, withoutState } from "./pull-request-news.ts";
import type { BundlesReport } from "../../message/history/bundles-report.ts";

/** The most pushes whose title is fetched, as after a restart. Each costs a request, so older pushes go without a title. */
const askedPushesMax = 10;

/** What a history reads from the ledger beside the message's pull requests. null: an answer is missing. */
export function historyLandings(
  draft: Draft,
  message: Message,
  knowledge: Knowledge,
): (HistoryLandings & { readonly ofBundles: BundlesReport["landings"] }) | null {
  const { ledger, rollout, journal } = draft;
  const { listed, others } = newsIn(draft);
  const news = [...listed, ...others];
  // After a gap, Fleet's ids show what all the unlisted commits did together. Only a landing's files say what it did itself.
  const touches = (entry: Entry) => (hasGap(draft) ? mayConcern(entry.place) : mayHaveChanged(entry) && !changesNoBundle(entry));
  // A commit without a change continues the previous rollout, so the history keeps that rollout's last change.
  const isQuiet = journal.turns.at(-1)?.change === "none" && !message.rollout.changed && !hasGap(draft);
  const last = isQuiet ? undefined : lastChangeIn(draft);
  const ofBundles = entriesForBundles(draft);
  const unapplied = ledger.entries.filter((it) => it.state.jobError !== undefined && !hasLeft(it));
  const pushed = [...new Set([...ofBundles, ...news, ...unapplied, ...(last ? [last] : [])])].filter((it) => it.number === 0);
  const untitled = pushed.filter((it) => touches(it) && knowledge.commitText?.(it.commit) === null).slice(-askedPushesMax);
  const isAwaited = untitled.map((it) => knowledge.landings("", it.commit)).includes("unknownYet");
  const lastPullRequests = namedPullRequests(last ? [last] : [], knowledge);
  const matched = namedPullRequests([...new Set([...ofBundles, ...unapplied])], knowledge);
  if (isAwaited || lastPullRequests === null || matched === null) return null;
  const asPush = ({ commit, impact, state }: Entry) => {
    const { firstLine: title, author } = reportedText(knowledge.commitText?.(commit) ?? { firstLine: "", author: "" });
    const url = commitUrls({ ...message, commit }).commitUrl;
    return { number: 0, mergeCommit: commit, headSha: commit, title, url, author, impact: impactOf({ impact, state }), state };
  };
  const merges = news.flatMap(({ number, commit }) => {
    const mergedMs = knowledge.commitText?.(commit)?.mergedMs;
    return number === 0 || mergedMs === undefined ? [] : [[commit, mergedMs] as const];
  });
  const own = ledger.entries.filter((it) => it.commit === rollout.key.commit);
  const landings = ofBundles.map((entry) => ({
    ...(matched.find((it) => it.number === entry.number) ?? asPush(entry)),
    state: entry.state,
    bundles: entry.bundles,
    isShared: !isCertain(entry) || undefined,
  }));
  return {
    ofBundles: landings,
    unapplied: unapplied.map((entry) => matched.find((it) => it.number === entry.number) ?? asPush(entry)),
    pushes: news.filter((it) => it.number === 0).map(asPush),
    lastChange: last && withoutState(lastPullRequests[0] ?? asPush(last)),
    mergedMs: Object.fromEntries(merges),
    isCommitIdle: (own.length > 0 && !own.some(touches)) || undefined,
  };
}

/**
 * The entries that the bundles' histories list. A change that has failed and lost lines is left out until it has its final state,
 * so that no bundle lists it as running.
 */
function entriesForBundles({ ledger, received, rollout }: Draft): readonly Entry[] {
  if (rollout.bundles < 2) return [];
  return ledger.entries.filter((it) => {
    const { state, version, content } = it;
    if (!mayHaveChanged(it) || changesNoBundle(it)) return false;
    if (isOpen(state)) return !hasLeft(it) && (content === "whole" || (content === "partial" && state.hasFailed !== true));
    return version > received.toldVersion || state.commit === rollout.key.commit;
  });
}

/** True if the ledger has passed commits that it could not list, or has just begun. */
export function hasGap({ ledger, received }: Pick<Draft, "ledger" | "received">): boolean {
  return (ledger.gapVersion ?? 0) > received.toldVersion;
}

/** The newest landing that changed the target. Among landings that came together, one in the GitRepo's folders is preferred. */
function lastChangeIn(draft: Draft): Entry | undefined {
  const { ledger, rollout } = draft;
  if (ledger.commit !== rollout.key.commit) return undefined;
  const present = ledger.entries.filter((it) => !hasLeft(it) && copiedAs(it) === undefined);
  if (hasGap(draft)) return present.findLast((it) => it.commit === ledger.commit && it.place === "inside");
  const changing = present.filter((it) => mayHaveChanged(it) && !changesNoBundle(it));
  const newest = changing.at(-1);
  return changing.findLast((it) => it.cameWith === newest?.cameWith && it.place === "inside") ?? newest;
}
