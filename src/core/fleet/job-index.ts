import type { JobRecord } from "./record.ts";
import { toObjectKey } from "./record-key.ts";

/** The number of ended Jobs that are kept for each GitRepo. Fleet deletes a successful Job within milliseconds. */
const endedJobsMax = 10;

/** A GitRepo's Jobs in the order in which they were seen to end, deleted ones too. `count` counts all; `recent` is bounded. */
export interface EndedJobs {
  readonly count: number;
  readonly recent: readonly JobRecord[];
}

interface GitRepoJobs {
  /** By uid. */
  readonly present: Map<string, JobRecord>;
  ended: EndedJobs;
}

const noJobs: GitRepoJobs = { present: new Map(), ended: { count: 0, recent: [] } };

/** The Jobs of each GitRepo. Anybody can name a uid as a Job's owner, so the Job's namespace is part of the key. */
export class JobIndex {
  readonly #jobs = new Map<string, GitRepoJobs>();

  get(namespace: string, gitRepoUid: string): Readonly<GitRepoJobs> {
    return this.#jobs.get(toObjectKey(namespace, gitRepoUid)) ?? noJobs;
  }

  put(job: JobRecord): void {
    const key = toObjectKey(job.namespace, job.gitRepoUid);
    const jobs = this.#jobs.get(key) ?? { present: new Map<string, JobRecord>(), ended: noJobs.ended };
    this.#jobs.set(key, jobs);
    jobs.present.set(job.uid, job);
    const { count, recent } = jobs.ended;
    if (job.outcome !== "unfinished" && !recent.some((it) => it.uid === job.uid)) {
      jobs.ended = { count: count + 1, recent: [...recent, job].slice(-endedJobsMax) };
    }
  }

  remove({ namespace, gitRepoUid, uid }: JobRecord): void {
    this.#jobs.get(toObjectKey(namespace, gitRepoUid))?.present.delete(uid);
  }

  /** Drops the ended Jobs of a GitRepo that does not exist. Does nothing while one of its Jobs still exists. */
  deleteEnded(namespace: string, gitRepoUid: string): void {
    if (this.get(namespace, gitRepoUid).present.size === 0) this.#jobs.delete(toObjectKey(namespace, gitRepoUid));
  }
}
