import { getRepositoryKey } from "../../core/git/parse-repository.ts";
import type { Repository } from "../../core/git/relation.ts";
import { limits } from "../../core/limits.ts";
import type { Clock } from "../../clock/clock.ts";

/** A repository without the App is checked again this often, which costs 60 of GitHub's 5,000 requests an hour. */
const installationPollMs = 60_000;

export interface MissingInstallationsOptions {
  readonly clock: Clock;
  /** Looks up the installation. Rejects if the App is not installed or the request fails. */
  readonly find: (repository: Repository, signal: AbortSignal) => Promise<unknown>;
  /** Called when the App is found on one of the repositories. */
  readonly onFound: () => void;
}

/**
 * Polls the repositories on which the App is not installed. GitHub announces an installation by webhook, but many clusters block
 * webhooks, or a standby may receive them. One repository is checked each minute, in turn, so the cost is constant.
 */
export class MissingInstallations {
  readonly #options: MissingInstallationsOptions;
  /**
   * By repository key, with the time of the last miss. A waiting message causes a new miss within an hour. At most
   * `limits.cachedInstallationsMax`.
   */
  readonly #missed = new Map<string, { readonly repository: Repository; readonly missedMs: number }>();
  #isScheduled = false;

  constructor(options: MissingInstallationsOptions) {
    this.#options = options;
  }

  recordMiss(repository: Repository): void {
    const key = getRepositoryKey(repository);
    if (!this.#missed.has(key) && this.#missed.size >= limits.cachedInstallationsMax) return;
    this.#missed.set(key, { repository, missedMs: this.#options.clock.now() });
    this.#schedulePoll();
  }

  #schedulePoll(): void {
    if (this.#isScheduled || this.#missed.size === 0) return;
    this.#isScheduled = true;
    const { clock } = this.#options;
    clock.wakeAt(clock.now() + installationPollMs, () => void this.#poll());
  }

  async #poll(): Promise<void> {
    const { clock, find, onFound } = this.#options;
    const [next] = this.#missed;
    if (next !== undefined) {
      const [key, { repository, missedMs }] = next;
      this.#missed.delete(key);
      const isFound = await find(repository, AbortSignal.timeout(limits.gitHubRequestMs)).then(
        () => true,
        () => false,
      );
      if (isFound) {
        this.#missed.clear();
        onFound();
      } else if (!this.#missed.has(key) && clock.now() - missedMs < 2 * limits.parkedMs)
        this.#missed.set(key, { repository, missedMs });
    }
    this.#isScheduled = false;
    this.#schedulePoll();
  }
}
