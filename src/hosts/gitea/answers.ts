import { z } from "zod";

/** The parts of Gitea's answers that are read. */
export const user = z.object({ id: z.number(), login: z.string() });

export const repository = z.object({ full_name: z.string(), default_branch: z.string() });

export const branch = z.object({ commit: z.object({ id: z.string() }) });

export const commit = z
  .object({
    sha: z.string(),
    parents: z.array(z.object({ sha: z.string() })),
    commit: z.object({ message: z.string(), author: z.object({ name: z.string() }) }),
  })
  .transform(({ sha, parents, commit }) => ({
    sha,
    parents: parents.map((it) => it.sha),
    message: commit.message,
    author: commit.author.name,
  }));
export const commits = z.array(commit);

const side = z.object({ ref: z.string(), sha: z.string(), repo_id: z.number() });

export const pullRequest = z.object({
  number: z.number(),
  title: z.string(),
  html_url: z.string(),
  user: user.nullable(),
  merged_at: z.string().nullable(),
  head: side,
  base: side,
});
export const pullRequests = z.array(pullRequest);

const status = z.object({ context: z.string(), status: z.string(), description: z.string(), target_url: z.string() });

/** The combined status. Its own `state` covers only one page, so it is not read. */
export const statuses = z.object({ statuses: z.array(status).nullable() }).transform((it) => it.statuses ?? []);

export const comments = z.array(z.object({ id: z.number(), body: z.string(), user: user.nullable() }));
