import type { z } from "zod";
import type { HostStatus, HostStatuses } from "../../ports/git-host.ts";
import { isResponseError } from "../shared/response-error.ts";
import { encodePath } from "../shared/path.ts";
import type { RestQuery } from "../shared/rest-api.ts";
import * as responses from "./responses.ts";
import { type GitLabProject, getGitLabRef, fromGitLabState, gitLabStates } from "./project.ts";

type Job = z.output<typeof responses.job>;

/** GitLab rejects a status with a longer link, so such a link is omitted. */
const linkMax = 255;

/** A status on GitLab is a job in a pipeline of the commit. */
export function createGitLabStatuses(project: GitLabProject): HostStatuses {
  const { api, root } = project;
  /** The result of the last `history`, newest first. The write that follows it then needs no read of its own. */
  let lastRead: { readonly sha: string; readonly name: string; readonly jobs: readonly Job[] } | null = null;
  const listJobsToWrite = async (sha: string, name: string) => {
    const read = lastRead;
    lastRead = null;
    return read?.sha === sha && read.name === name ? read.jobs : await listNewestJobs(project, sha, { name });
  };
  return {
    async *list(sha) {
      yield* (await listNewestJobs(project, sha, {})).map(toStatus);
    },
    async find(sha, name) {
      return (await listNewestJobs(project, sha, { name })).map(toStatus)[0] ?? null;
    },
    newestId: async (sha, name) => (await listNewestJobs(project, sha, { name }))[0]?.id ?? 0,
    async *history(sha, name) {
      const jobs = (await listJobs(project, sha, { name, all: "true" })).toSorted((one, other) => other.id - one.id);
      lastRead = { sha, name, jobs };
      yield* jobs.map((job) => ({ id: job.id, status: toStatus(job) }));
    },
    linkMax,
    // GitLab locks the whole commit for a write, whatever its name.
    write: (sha, { state, context: name, description, targetUrl }, { gitRepo }) =>
      api.withLock(sha, async () => {
        const [job] = await listJobsToWrite(sha, name);
        const link = targetUrl.length > linkMax ? "" : targetUrl;
        // The text of a running job cannot change, and a repeated outcome would add a job.
        // A write without a link would leave the job's link as it is.
        const hasText = job?.description === description && (link === "" || job.target_url === link);
        if (job?.status === gitLabStates[state] && (state === "pending" || hasText)) return job.id;
        const body = {
          state: gitLabStates[state],
          name,
          description,
          ...(link !== "" && { target_url: link }),
          // Without its ref and pipeline, the write could go to a newer pipeline and leave the job open forever.
          ref: job?.ref ?? getGitLabRef(project, gitRepo).ref,
          ...(job?.pipeline_id && { pipeline_id: job.pipeline_id }),
        };
        try {
          return await api.write("POST", root + encodePath`/statuses/${sha}`, body);
        } catch (error) {
          throw refineError(error);
        }
      }),
  };
}

/** The newest job of each name. GitLab lists one for each pipeline. */
async function listNewestJobs(project: GitLabProject, sha: string, query: RestQuery): Promise<readonly Job[]> {
  const newest = new Map<string, Job>();
  for (const job of await listJobs(project, sha, query)) if (job.id > (newest.get(job.name)?.id ?? 0)) newest.set(job.name, job);
  return [...newest.values()];
}

async function listJobs({ api, root }: GitLabProject, sha: string, query: RestQuery): Promise<readonly Job[]> {
  const jobs: Job[] = [];
  try {
    for await (const job of api.list(root + encodePath`/repository/commits/${sha}/statuses`, responses.jobs, query))
      jobs.push(job);
  } catch (error) {
    throw refineError(error);
  }
  return jobs;
}

/** A 400 is permanent only if it is about the fields. GitLab also uses it for a lock that timed out, and for a lost race. */
function refineError(error: unknown): unknown {
  if (isResponseError(error, 404, /Commit Not Found/i)) return error.withMeaning("unknownCommit");
  if (isResponseError(error, 400, /^\{|Validation failed|taken/)) return error;
  return isResponseError(error, 409) || isResponseError(error, 400) ? error.withMeaning("transient") : error;
}

function toStatus({ name, status, description, target_url }: Job): HostStatus {
  return { context: name, state: fromGitLabState(status), description: description ?? "", targetUrl: target_url ?? "" };
}
