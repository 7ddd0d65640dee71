import { evictOldest } from "../core/git/evict-oldest.ts";
import type { HostStatuses } from "../ports/git-host.ts";

/**
 * The interval between two reads of one kind (before an outcome, or before the next commit) in one repository. A second writer
 * is a configuration error, so detection is not urgent.
 */
export const readBackIntervalMs = 3_600_000;
/**
 * This many commits of a repository are read without that interval, because the owner of a new installation is still watching.
 */
const eagerReadsMax = 3;
/** The maximum number of cached contexts and repositories, at about 300 bytes each. */
const cachedMax = 2_000;

/** A commit status that is about to be written. */
export interface UpcomingWrite {
  /** The repository's key. */
  readonly repository: string;
  readonly context: string;
  readonly sha: string;
  /** True for the commit that the message is about. Another installation writes on that commit too. */
  readonly isOwnCommit: boolean;
  readonly isOutcome: boolean;
  readonly now: number;
}

/**
 * Detects that something else writes our commit statuses, usually a second installation with the same name.
 * The evidence is a status that is newer than the last one that this process wrote in the same context and on the same commit. A
 * previous process, shard or installation leaves only older ones. Ids are compared, because two installations often write the
 * same text. The status is read back at two points: before its outcome, which finds a writer that deploys at the same time, and
 * before the next commit's status, which finds one that deploys later.
 */
export class OtherWriterDetector {
  /** By repository and context. Absent while the result of a write is not known. */
  readonly #lastWritten = new Map<string, { readonly sha: string; readonly id: number }>();
  /** The last read, and the number of reads so far, by kind of read and repository. */
  readonly #reads = new Map<string, { readonly sha: string; readonly ms: number; readonly count: number }>();

  /** Runs `write`, which returns the status's id. Returns the commit on which another writer's status was found, or "". */
  async watch(upcoming: UpcomingWrite, statuses: Pick<HostStatuses, "newestId">, write: () => Promise<number>): Promise<string> {
    const { repository, context, sha, isOwnCommit } = upcoming;
    const key = `${repository} ${context}`.toLowerCase();
    const overwritten = isOwnCommit ? await this.#readBack(key, upcoming, statuses) : "";
    // The recorded id is outdated as soon as this write may have arrived, even if the write then throws.
    if (isOwnCommit || this.#lastWritten.get(key)?.sha === sha) this.#lastWritten.delete(key);
    const id = await write();
    if (isOwnCommit && id > 0) this.#lastWritten.set(key, { sha, id });
    evictOldest(this.#lastWritten, cachedMax);
    return overwritten;
  }

  /** Call this when a GitRepo comes from another shard, whose process may have written over our statuses. */
  reset(): void {
    this.#lastWritten.clear();
  }

  async #readBack(key: string, upcoming: UpcomingWrite, statuses: Pick<HostStatuses, "newestId">): Promise<string> {
    const last = this.#lastWritten.get(key);
    // A further pending status on the same commit is not one of the two points at which the status is read back.
    if (last === undefined || (last.sha === upcoming.sha && !upcoming.isOutcome)) return "";
    const readKey = `${last.sha === upcoming.sha ? "outcome" : "next commit"} ${upcoming.repository}`;
    const { sha = "", ms = 0, count = 0 } = this.#reads.get(readKey) ?? {};
    const isEager = count < eagerReadsMax && sha !== last.sha;
    if (!isEager && upcoming.now < ms + readBackIntervalMs) return "";
    this.#reads.delete(readKey);
    this.#reads.set(readKey, { sha: last.sha, ms: upcoming.now, count: count + 1 });
    evictOldest(this.#reads, cachedMax);
    // A failed read must not stop the report. If the host has a problem, the write shows it.
    const newestId = await statuses.newestId(last.sha, upcoming.context).catch(() => 0);
    // Another of our own streams may have written there during the read.
    return newestId > last.id && this.#lastWritten.get(key) === last ? last.sha : "";
  }
}
