import type { Copy } from "../../history/copies.ts";
import type { CommentRow } from "../../message/comment-row.ts";
import type { Revert } from "../../history/reverts.ts";
import { type Change, changeStream } from "./change.ts";
import type { Attachment } from "./attachment.ts";
import type { Message } from "../../message/message.ts";
import { traitsOf } from "../../destination/traits.ts";

/** What a stream shows in pull requests' comments. `deployedRow` is `row` or an earlier one. */
export interface Rows {
  /** The row of the last acknowledged message in a pull request's comment; null if there is none. */
  readonly row: CommentRow | null;
  /** The row of the last acknowledged message that reported a commit as deployed. */
  readonly deployedRow: CommentRow | null;
  /** The last few reverts, so that the row stays true when a slower stream edits the reverted pull request's comment. */
  readonly reverts: readonly Revert[];
  /** The last cherry-picks, so that the row stays when another stream edits the original pull request's comment. */
  readonly copies: readonly Copy[];
  /** The last pull requests that changed nothing here, so that another stream's edit does not give them this stream's row. */
  readonly untouched: readonly number[];
  /**
   * The pull requests that were told of a change here, with the highest numbers, in ascending order. That stays true if they come
   * again, restored or after their copy.
   */
  readonly touched: readonly number[];
  /** The commit after which `touched` begins, because an earlier version did not keep it. "": it begins with the stream. */
  readonly touchedSince: string;
}

const change: Change<Rows> = changeStream;

const rememberedCopiesMax = 50;
const rememberedRevertsMax = 10;
const rememberedTouchedMax = 200;
const rememberedUntouchedMax = 200;

export function acknowledgeRow(stream: Rows, row: CommentRow, { isDeployed }: { isDeployed: boolean }): void {
  change(stream, { row, deployedRow: isDeployed ? withEarlierPartialReverts(row, stream.deployedRow) : stream.deployedRow });
}

/** A later success does not name a pull request again. Without this, another stream's edit would turn that one's row green. */
function withEarlierPartialReverts(row: CommentRow, earlier: CommentRow | null): CommentRow {
  const { named = [] } = row;
  const kept = revertedInPartOf(earlier).filter((it) => named.every(({ number }) => number !== it.number));
  return kept.length === 0 ? row : { ...row, named: [...kept.slice(-rememberedRevertsMax), ...named] };
}

/** The pull requests of which a row says that a part was reverted. */
export function revertedInPartOf(row: CommentRow | null): NonNullable<CommentRow["named"]> {
  return row?.named?.filter((it) => it.revertedInPartBy !== undefined) ?? [];
}

export function forgetRows(stream: Rows): void {
  change(stream, { row: null, deployedRow: null, copies: [], untouched: [], touched: [], touchedSince: "" });
}

export function adoptRows(stream: Rows, { row, deployedRow, copies, untouched, touched, touchedSince }: Rows): void {
  change(stream, { row, deployedRow, copies, untouched, touched, touchedSince });
}

/** Updates `reverts`. A pull request that a success names again is restored. */
export function rememberReverts(stream: Rows & Attachment, { event, reverts = [], pullRequests }: Message): void {
  if (!traitsOf(stream.destinationType).keepsRow) return;
  const restored = event === "GitRepoReady" ? pullRequests : [];
  if (reverts.length + restored.length === 0) return;
  const named = new Set([...reverts.map((it) => it.commit), ...restored.map((it) => it.mergeCommit)]);
  const added = reverts.map(({ commit, by, byName }) => ({ commit, by, byName }));
  change(stream, { reverts: [...stream.reverts.filter((it) => !named.has(it.commit)), ...added].slice(-rememberedRevertsMax) });
}

export function rememberCopies(stream: Rows, { pullRequests, arrivedPullRequests = [], reverts = [] }: Message): void {
  const added = [...pullRequests, ...arrivedPullRequests, ...reverts.map((it) => it.pullRequest)].flatMap((it) => it?.copy ?? []);
  if (added.length === 0) return;
  const kept = stream.copies.filter(({ of, commit }) => !added.some((it) => it.of === of && it.commit === commit));
  change(stream, { copies: [...kept, ...added].slice(-rememberedCopiesMax) });
}

/** Updates `touched` and `untouched`. */
export function rememberParts(stream: Rows & Attachment, message: Message): void {
  if (!traitsOf(stream.destinationType).keepsRow) return;
  const { pullRequests, arrivedPullRequests = [], reverts = [], untouched = [], isUnchanged } = message;
  // The change of a rollback says nothing new about a pull request that comes back with it.
  const named = [...pullRequests, ...arrivedPullRequests.filter((it) => !stream.untouched.includes(it.number))];
  const { none = [], own = [] } = Object.groupBy(named, ({ part }) => part ?? (isUnchanged === true ? "none" : "own"));
  const idle = new Set([...untouched, ...none.map((it) => it.number)]);
  const reverted = reverts.flatMap((it) => it.pullRequest ?? []).filter((it) => !idle.has(it.number));
  const touched = new Set([...own, ...reverted].map((it) => it.number));
  if (idle.size + touched.size === 0) return;
  change(stream, {
    untouched: [...stream.untouched.filter((it) => !idle.has(it) && !touched.has(it)), ...idle].slice(-rememberedUntouchedMax),
    touched: [...new Set([...stream.touched, ...touched])].sort((one, other) => one - other).slice(-rememberedTouchedMax),
  });
}

/** False if `touched` is full, and may have had this pull request. */
export function wouldRemember({ touched }: Rows, number: number): boolean {
  return touched.length < rememberedTouchedMax || number > (touched[0] ?? 0);
}
