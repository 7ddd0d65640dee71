import type { Copy } from "../../history/copies.ts";
import type { Revert } from "../../history/reverts.ts";
import { limits } from "../../limits.ts";
import type { CommentRow } from "../../message/comment-row.ts";
import type { Message, MessageRollout, NamedPullRequest } from "../../message/message.ts";
import { listNames, shortSha } from "../../message/names.ts";
import { progress } from "../../message/progress.ts";
import { asSeenByPullRequest } from "../../message/pull-request-view.ts";
import { writeSentence } from "../../message/sentence.ts";
import { standingOpening } from "../../message/standing-failure.ts";
import { signOf } from "../deciding/change/parts.ts";
import { sinceLastRun } from "../stream/journal.ts";
import { revertedInPartOf } from "../stream/rows.ts";
import type { StreamState } from "../stream/stream.ts";

// A stream's row is about its newest commit. These functions make it say what one pull request did.

/** True if `commit` contains `part`, which is by default the pull request. */
type IsIn = (commit: string, part?: string) => boolean;

/** The fields of a row that says more than its state. */
export function headlineOf(message: Message): Pick<CommentRow, "headline" | "causeCommit"> {
  const { event, rollout } = message;
  if (event === "GitRepoWaiting") return { headline: `Waiting: ${writeSentence(progress(rollout), limits.summaryMax)}` };
  if (event === "GitRepoRemoved") return keptHeadline(rollout);
  const headline = standingOpening(message);
  return headline === "" ? {} : { headline, causeCommit: rollout.failure?.causeCommit };
}

/** With `keepResources`, Fleet leaves a bundle's resources running when its GitRepo or target goes. */
function keptHeadline({ changes }: MessageRollout): Pick<CommentRow, "headline"> {
  const kept = changes?.removed.filter((it) => it.keepsResources).map((it) => it.name) ?? [];
  if (kept.length === 0) return {};
  if (kept.length === changes?.removedCount) return { headline: "No longer managed; its resources stay" };
  return { headline: `Removed; no longer managed: ${listNames(kept, kept.length)}` };
}

/** The value of `CommentRow.named`. */
export function namedIn({ event, pullRequests }: Message): Pick<CommentRow, "named"> {
  const named = pullRequests
    .filter((it) => event === "GitRepoFailed" || (event === "GitRepoReady" && (it.sharedWith ?? it.revertedInPartBy)))
    .map(({ number, sharedWith, revertedInPartBy }) => ({
      number,
      ...(sharedWith && { sharedWith }),
      ...(revertedInPartBy && { revertedInPartBy }),
    }));
  return named.length === 0 ? {} : { named };
}

/** What a row adds for one pull request. One that was told of an earlier failure shares this one with those that came since. */
export function wordsFor(
  { state, named = [], owners = [] }: CommentRow,
  stream: StreamState,
  number: number,
): Pick<CommentRow, "sharedWith" | "revertedInPartBy"> {
  const earlier = state === "deployed" ? revertedInPartOf(stream.deployedRow) : [];
  const own = [...named, ...earlier].find((it) => it.number === number);
  if (own !== undefined) return { sharedWith: own.sharedWith, revertedInPartBy: own.revertedInPartBy };
  if (state !== "failed" || owners.length === 0 || !stream.touched.includes(number)) return {};
  return {
    sharedWith: listNames(
      owners.map((it) => `${signOf(stream)}${it}`),
      owners.length,
    ),
  };
}

/** The values of `CommentRow.owners` and `changes`. */
export function ownersIn(message: Message): Pick<CommentRow, "owners" | "changes"> {
  const owners = message.pullRequests.filter((it) => isOwner(it, message)).map((it) => it.number);
  const { changes } = message.rollout;
  if (owners.length === 0) return {};
  // The changes of a rollback or of a GitRepo's removal are not what its pull requests did.
  return changes === undefined || undoing.has(message.event) ? { owners } : { owners, changes };
}

const undoing: ReadonlySet<Message["event"]> = new Set<Message["event"]>(["GitRepoRolledBack", "GitRepoRemoved"]);

function isOwner(pullRequest: NamedPullRequest, message: Message): boolean {
  const { changed, applied, failure } = asSeenByPullRequest(pullRequest, message).rollout;
  if (pullRequest.part === "none" || failure?.standingSinceMs !== undefined || failsElsewhere(message.rollout)) return false;
  // A commit that Fleet cannot apply changes no cluster.
  return changed || (failure !== null && !applied);
}

/** True if the failure is known to be in bundles that the rollout left alone. A removal can break any bundle. */
function failsElsewhere({ failure, changes }: MessageRollout): boolean {
  if (failure === null || failure.clusters.length === 0 || changes === undefined) return false;
  const own = new Set([...changes.added, ...changes.changed].map((it) => it.name));
  const isWhole = own.size > 0 && own.size === changes.addedCount + changes.changedCount + changes.removedCount;
  // A message lists only a few failures. If they are all of one cluster, further bundles may fail there.
  const mayHideOwn = failure.clusters[limits.namesInDescriptionMax - 1]?.cluster === failure.clusters[0]?.cluster;
  return isWhole && !mayHideOwn && failure.clusters.every((it) => !own.has(it.bundle));
}

/** Keeps `changes` only for an owner, and sets `isAlarming`. */
export function withOwnChange({ changes, ...row }: CommentRow, { rule }: StreamState, number: number): CommentRow {
  const { state, isDrift, owners = [] } = row;
  if (!owners.includes(number)) return row;
  const isAnnounced = rule !== null && "announceFailures" in rule.config && rule.config.announceFailures === true;
  const isAlarming = isAnnounced && (state === "rolledBack" || (state === "failed" && isDrift !== true));
  return { ...row, ...(changes && (state === "deployed" || isOpen(row)) && { changes }), ...(isAlarming && { isAlarming }) };
}

/** A pull request as one stream has it: merged, or as a copy. */
export interface Arrival {
  /** The copy's commit, if there is a copy. */
  readonly mergeCommit: string;
  readonly copy: Copy | undefined;
  readonly isIn: IsIn;
}

/**
 * `message` is the one that is being sent. It may know of a revert that the row's stream has forgotten. But a row that names the
 * pull request knows better: its commit has undone that revert.
 */
export function rowOnPullRequest(
  row: CommentRow,
  { reverts, journal }: StreamState,
  { mergeCommit, copy, message, number, isIn }: Arrival & { message: Message; number: number },
): CommentRow {
  // A cherry-picked revert names the original.
  const undoes = ({ commit, by }: Revert) => commit === mergeCommit || (commit === copy?.of && isIn(by));
  const heard = row.owners?.includes(number) === true ? [] : (message.reverts ?? []);
  const isBack = row.named?.some((it) => it.number === number) === true;
  const known = row.state === "deployed" ? [...reverts, ...heard] : isOpen(row) && !isBack ? reverts : [];
  const revert = known.find((it) => undoes(it) && isIn(row.commit, it.by));
  if (revert !== undefined) {
    // A change and its revert together may change nothing. The row that said "failed" or "waiting" must not be folded then.
    const changed = row.changed || journal.turns.some((it) => it.commit === mergeCommit && it.change !== "none");
    const headline = `Reverted by ${revert.byName}${isOpen(row) ? ", which does not run everywhere yet" : ""}`;
    return { ...row, state: "reverted", headline, changed };
  }
  const mayBeCause = row.changed || row.mayHaveChangedEarlier === true;
  if (mayBeCause && row.causeCommit !== undefined && isIn(row.causeCommit)) return { ...row, headline: undefined };
  if (row.state !== "inProgress" || row.headline !== undefined) return row;
  // If the newer commit fails too, this pull request is left alone. Its row must stay true then.
  const failed = sinceLastRun(journal.turns).findLast((it) => it.shows === "ended" && isIn(it.commit));
  return failed === undefined ? row : { ...row, headline: `${shortSha(failed.commit)} failed; Fleet went on to a newer commit` };
}

export function isOpen({ state }: CommentRow): boolean {
  return state === "inProgress" || state === "failed";
}
