import type { z } from "zod";
import type { HostStatus, HostStatuses } from "../../ports/git-host.ts";
import { isAnswer } from "../shared/answer-error.ts";
import { path } from "../shared/path.ts";
import type { Query } from "../shared/rest-api.ts";
import * as answers from "./answers.ts";
import { type Project, refOf, stateOf, words } from "./project.ts";

type Job = z.output<typeof answers.job>;

/** GitLab refuses a status with a longer link. The status matters more than its link. */
const linkMax = 255;

/** A status on GitLab is a job in a pipeline of the commit. */
export function gitLabStatuses(project: Project): HostStatuses {
  const { api, root } = project;
  return {
    async *list(sha) {
      yield* (await newestJobs(project, sha, {})).map(toStatus);
    },
    async find(sha, name) {
      return (await newestJobs(project, sha, { name })).map(toStatus)[0] ?? null;
    },
    newestId: async (sha, name) => (await newestJobs(project, sha, { name }))[0]?.id ?? 0,
    // GitLab locks the whole commit for a write, whatever its name.
    write: (sha, { state, context: name, description, targetUrl }, { gitRepo }) =>
      api.alone(sha, async () => {
        const [job] = await newestJobs(project, sha, { name });
        const link = targetUrl.length > linkMax ? "" : targetUrl;
        // The text of a running job cannot change, and a repeated outcome would add a job.
        // A write without a link would leave the job's link as it is.
        const hasText = job?.description === description && (link === "" || job.target_url === link);
        if (job?.status === words[state] && (state === "pending" || hasText)) return job.id;
        const body = {
          state: words[state],
          name,
          description,
          ...(link !== "" && { target_url: link }),
          // Without its ref and pipeline, the write could land in a newer pipeline and leave the job open for ever.
          ref: job?.ref ?? refOf(project, gitRepo).ref,
          ...(job?.pipeline_id && { pipeline_id: job.pipeline_id }),
        };
        try {
          return await api.write("POST", root + path`/statuses/${sha}`, body);
        } catch (error) {
          throw explained(error);
        }
      }),
  };
}

/** The newest job of each name. GitLab lists one for each pipeline. */
async function newestJobs({ api, root }: Project, sha: string, query: Query): Promise<readonly Job[]> {
  const newest = new Map<string, Job>();
  try {
    for await (const job of api.list(root + path`/repository/commits/${sha}/statuses`, answers.jobs, query))
      if (job.id > (newest.get(job.name)?.id ?? 0)) newest.set(job.name, job);
  } catch (error) {
    throw explained(error);
  }
  return [...newest.values()];
}

/** A 400 is permanent only if it is about the fields. GitLab also uses it for a lock that timed out, and for a lost race. */
function explained(error: unknown): unknown {
  if (isAnswer(error, 404, /Commit Not Found/i)) return error.meant("unknownCommit");
  if (isAnswer(error, 400, /^\{|Validation failed|taken/)) return error;
  return isAnswer(error, 409) || isAnswer(error, 400) ? error.meant("passing") : error;
}

function toStatus({ name, status, description, target_url }: Job): HostStatus {
  return { context: name, state: stateOf(status), description: description ?? "", targetUrl: target_url ?? "" };
}
