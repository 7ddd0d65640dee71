import type { Entry } from "../../pull-requests/entry.ts";
import type { Address } from "../stream/endpoint.ts";
import { type DeliveryState, markUnsaved } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { traitsOf } from "../../destination/traits.ts";
import { deferUntil } from "../stream/front.ts";
import { recordLedger } from "../stream/observed.ts";

/** Messages of one side lane that get an intent at a time: enough to keep the lane busy while the next intents are written. */
const preparedMax = 2;
/**
 * How long a comment row waits for the rows of other GitRepos. This is longer than Fleet's default polling interval, in which
 * every GitRepo of a repository finds a commit.
 */
const gatherMs = 20_000;

/**
 * Paces the messages that say "No changes". They reach a git host through side lanes (see `addressOf`), so that they do not delay
 * real changes. One instance serves one pass over the streams.
 */
export class SideLanes {
  readonly #state: DeliveryState;
  readonly #now: number;
  /** The number of streams with marks that this pass has visited, by endpoint. */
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
    if (!repeatsMessage && this.#state.endpoints.hindranceOf(address)?.isOverBudget === true) this.#dropReplacedEntries(stream);
    if (keepsRow && phase === "queued") this.#gather(stream, address);
    // A message that waits for a retry is not counted, so that it blocks no other message.
    if (!marksCommits || notBeforeMs > this.#now) return true;
    const before = this.#prepared.get(address.endpoint) ?? 0;
    this.#prepared.set(address.endpoint, before + 1);
    if (phase !== "queued") return true;
    const roomMs = this.#state.endpoints.roomFromMs(address);
    const isPaused = roomMs > this.#now && roomMs !== Infinity;
    deferUntil(stream, isPaused ? roomMs : 0);
    return !isPaused && before < preparedMax;
  }

  /**
   * Drops the ledger's entries whose "No changes" was replaced before it was sent. Otherwise the next real change would write all
   * of them, and use up the write budget for real changes.
   */
  #dropReplacedEntries(stream: StreamState): void {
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
