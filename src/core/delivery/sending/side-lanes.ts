import type { Entry } from "../../pull-requests/entry.ts";
import type { EndpointAddress } from "../stream/endpoint.ts";
import { type DeliveryState, markUnsaved } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { deferHeadUntil } from "../stream/queue-head.ts";
import { recordLedger } from "../stream/observed.ts";

/** Messages of one side lane that get an intent at a time: enough to keep the lane busy while the next intents are written. */
const preparedMax = 2;
/**
 * How long a comment row waits for the rows of other GitRepos. This is longer than Fleet's default polling interval, in which
 * every GitRepo of a repository finds a commit.
 */
const gatherMs = 20_000;

/**
 * Throttles "No changes" messages. In a repository with 100 GitRepos, a commit that changes only one can cause 99 such messages.
 * They reach the git host through **side lanes**, separate endpoints that take one request at a time (`getRuleAddress`), so that
 * they do not delay real changes. Each dispatch uses a new instance.
 */
export class SideLanes {
  readonly #state: DeliveryState;
  readonly #now: number;
  /** The number of streams with marks that this dispatch has visited, by endpoint. */
  readonly #prepared = new Map<string, number>();

  constructor(state: DeliveryState, now: number) {
    this.#state = state;
    this.#now = now;
  }

  /**
   * False if the stream's message must stay queued. Only the next few marks get an intent, the stored note that the receiver may
   * see them. Most others will be replaced unsent, and each intent would cost a write to correct a mark that was never made.
   */
  admit(stream: StreamState, address: EndpointAddress): boolean {
    // Under `every` no message is replaced, so each one needs its intent.
    if (stream.rule?.order !== "latest") return true;
    const { marksCommits, keepsRow, repeatsMessage } = getDestinationTraits(stream.destinationType);
    const { phase, notBeforeMs } = stream.head;
    if (!repeatsMessage && this.#state.endpoints.getPauseReason(address)?.isOverBudget === true)
      this.#dropReplacedEntries(stream);
    if (keepsRow && phase === "queued") this.#gather(stream, address);
    // A message that waits for a retry is not counted, so that it blocks no other message.
    if (!marksCommits || notBeforeMs > this.#now) return true;
    return this.#admitMark(stream, address);
  }

  /** Counts the stream in its lane. A queued mark is admitted if it is among the first `preparedMax` of an unpaused lane. */
  #admitMark(stream: StreamState, address: EndpointAddress): boolean {
    const preparedCount = this.#prepared.get(address.endpoint) ?? 0;
    this.#prepared.set(address.endpoint, preparedCount + 1);
    if (stream.head.phase !== "queued") return true;
    const availableMs = this.#state.endpoints.getAvailableMs(address);
    // Infinity is not a pause: the endpoint only waits for a response.
    const isPaused = availableMs > this.#now && availableMs !== Infinity;
    deferHeadUntil(stream, isPaused ? availableMs : 0);
    return !isPaused && preparedCount < preparedMax;
  }

  /**
   * Drops the ledger's entries whose "No changes" was replaced before it was sent. Otherwise the next real change would write all
   * of them, and use up the write budget for real changes.
   */
  #dropReplacedEntries(stream: StreamState): void {
    const { ledger, reportedVersion } = stream;
    const isReplaced = ({ state, version }: Entry) =>
      state.status === "unchanged" && version > reportedVersion && state.commit !== ledger.commit;
    if (!ledger.entries.some(isReplaced)) return;
    recordLedger(stream, { ...ledger, entries: ledger.entries.filter((it) => !isReplaced(it)) });
    markUnsaved(this.#state, stream, { isUrgent: false, now: this.#now });
  }

  /** Lets a row wait for the rows of the repository's other GitRepos, so that one edit shows them all. */
  #gather(stream: StreamState, { repository }: EndpointAddress): void {
    const isSibling = (it: StreamState) => it.destinationType === stream.destinationType && it.gitRepoUid !== stream.gitRepoUid;
    if (this.#state.streamsByRepository.list(repository).some(isSibling)) deferHeadUntil(stream, this.#now + gatherMs);
  }
}
