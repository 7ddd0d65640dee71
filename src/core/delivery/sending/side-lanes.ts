import type { Entry } from "../../pull-requests/entry.ts";
import type { Address } from "../stream/endpoint.ts";
import { type DeliveryState, markUnsaved } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { traitsOf } from "../../destination/traits.ts";
import { deferUntil } from "../stream/front.ts";
import { recordLedger } from "../stream/observed.ts";

/** Enough to keep a lane busy while the next intents are written. */
const preparedMax = 2;
/** Longer than Fleet's default polling interval, in which every GitRepo of a repository finds a commit. */
const gatherMs = 20_000;

/** How messages that say "No changes" wait for a git host (see `addressOf`). One instance serves one pass over the streams. */
export class SideLanes {
  readonly #state: DeliveryState;
  readonly #now: number;
  /** By endpoint. */
  readonly #prepared = new Map<string, number>();

  constructor(state: DeliveryState, now: number) {
    this.#state = state;
    this.#now = now;
  }

  /**
   * False if the stream's message must stay queued. Only the next few marks get an intent. Most others will be replaced unsent,
   * and each intent would cost a write later, to correct a mark that was never made.
   */
  admit(stream: StreamState, address: Address): boolean {
    if (stream.rule?.order !== "latest") return true;
    const { marksCommits, keepsRow, repeatsMessage } = traitsOf(stream.destinationType);
    const { phase, notBeforeMs } = stream.front;
    if (!repeatsMessage && this.#state.endpoints.hindranceOf(address)?.isOverBudget === true) this.#keepPullRequests(stream);
    if (keepsRow && phase === "queued") this.#gather(stream, address);
    // A message that waits for its own retry keeps no other from being sent.
    if (!marksCommits || notBeforeMs > this.#now) return true;
    const before = this.#prepared.get(address.endpoint) ?? 0;
    this.#prepared.set(address.endpoint, before + 1);
    if (phase !== "queued") return true;
    const roomMs = this.#state.endpoints.roomFromMs(address);
    const isPaused = roomMs > this.#now && roomMs !== Infinity;
    deferUntil(stream, isPaused ? roomMs : 0);
    return !isPaused && before < preparedMax;
  }

  /** Leaves out a "No changes" that was replaced unsent. A real change would pay for all of them from its own budget. */
  #keepPullRequests(stream: StreamState): void {
    const { ledger, toldVersion } = stream;
    const isReplaced = ({ state, version }: Entry) =>
      state.word === "unchanged" && version > toldVersion && state.commit !== ledger.commit;
    if (!ledger.entries.some(isReplaced)) return;
    recordLedger(stream, { ...ledger, entries: ledger.entries.filter((it) => !isReplaced(it)) });
    markUnsaved(this.#state, stream, { isUrgent: false, now: this.#now });
  }

  /** Lets a row wait for the rows of the repository's other GitRepos, so that one edit shows them all. */
  #gather(stream: StreamState, { repository }: Address): void {
    const isSibling = (it: StreamState) => it.destinationType === stream.destinationType && it.gitRepoUid !== stream.gitRepoUid;
    if (this.#state.streamsIn.of(repository).some(isSibling)) deferUntil(stream, this.#now + gatherMs);
  }
}
