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
  /** The last pull requests that changed something here. That stays true if they come again, restored or after their copy. */
  readonly touched: readonly number[];
}

const change: Change<Rows> = changeStream;

const rememberedCopiesMax = 50;
const rememberedRevertsMax = 10;
const rememberedTouchedMax = 50;
const rememberedUntouchedMax = 200;

export function acknowledgeRow(stream: Rows, row: CommentRow, { isDeployed }: { isDeployed: boolean }): void {
  change(stream, { row, deployedRow: isDeployed ? row : stream.deployedRow });
}

export function forgetRows(stream: Rows): void {
  change(stream, { row: null, deployedRow: null, copies: [], untouched: [], touched: [] });
}

export function adoptRows(stream: Rows, { row, deployedRow, copies, untouched, touched }: Rows): void {
  change(stream, { row, deployedRow, copies, untouched, touched });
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
export function rememberParts(stream: Rows & Attachment, { pullRequests, untouched = [] }: Message): void {
  if (!traitsOf(stream.destinationType).keepsRow || pullRequests.length + untouched.length === 0) return;
  const judged = new Set([...pullRequests.map((it) => it.number), ...untouched]);
  const touched = pullRequests.filter((it) => it.part === "own").map((it) => it.number);
  change(stream, {
    untouched: [...stream.untouched.filter((it) => !judged.has(it)), ...untouched].slice(-rememberedUntouchedMax),
    touched: [...new Set([...stream.touched, ...touched])].slice(-rememberedTouchedMax),
  });
}
