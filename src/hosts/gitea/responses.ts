import type * as Gitea from "gitea-js";
import { z } from "zod";
import type { ResponseFields } from "../shared/response-fields.ts";

/** The fields that are read from Gitea's responses. */
export const user = z.object({ id: z.number(), login: z.string() } satisfies ResponseFields<Gitea.User>);

export const repository = z.object({
  full_name: z.string(),
  default_branch: z.string(),
  private: z.boolean().nullish(),
} satisfies ResponseFields<Gitea.Repository>);

export const branch = z.object({
  commit: z.object({ id: z.string() } satisfies ResponseFields<Gitea.PayloadCommit>),
} satisfies ResponseFields<Gitea.Branch>);

const parent = z.object({ sha: z.string() } satisfies ResponseFields<Gitea.CommitMeta>);
const author = z.object({ name: z.string() } satisfies ResponseFields<Gitea.CommitUser>);
const account = user.partial();
const committer = z.object({ date: z.string() } satisfies ResponseFields<Gitea.CommitUser>);
const content = z.object({
  message: z.string(),
  author,
  committer: committer.nullish(),
} satisfies ResponseFields<Gitea.RepoCommit>);

export const commit = z
  .object({
    sha: z.string(),
    parents: z.array(parent),
    commit: content,
    author: account.nullish(),
  } satisfies ResponseFields<Gitea.Commit>)
  .transform(({ sha, parents, commit, author }) => ({
    sha,
    parents: parents.map((it) => it.sha),
    message: commit.message,
    author: commit.author.name,
    login: author?.login,
    committedMs: Date.parse(commit.committer?.date ?? "") || 0,
  }));
export const commits = z.array(commit);

const side = z.object({ ref: z.string(), sha: z.string(), repo_id: z.number() } satisfies ResponseFields<Gitea.PRBranchInfo>);

export const pullRequest = z.object({
  number: z.number(),
  title: z.string(),
  html_url: z.string(),
  merge_commit_sha: z.string().nullish(),
  user: user.nullable(),
  merged_by: user.nullish(),
  merged_at: z.string().nullable(),
  updated_at: z.string().nullish(),
  head: side,
  base: side,
} satisfies ResponseFields<Gitea.PullRequest>);
export const pullRequests = z.array(pullRequest);

const target = z.object({ sha: z.string() } satisfies ResponseFields<Gitea.GitObject>);
const reference = z.object({ object: target } satisfies ResponseFields<Gitea.Reference>);

/** Gitea lists the references that have a given prefix. It may return a single match as an object instead of a list. */
export const references = z.union([z.array(reference), reference.transform((it) => [it])]);

const status = z.object({
  id: z.number(),
  context: z.string(),
  status: z.string(),
  description: z.string(),
  target_url: z.string(),
} satisfies ResponseFields<Gitea.CommitStatus>);

export const statusHistory = z.array(status);

/** The combined status. Its own `state` covers only one page, so it is not read. */
export const statuses = z
  .object({ statuses: z.array(status).nullable() } satisfies ResponseFields<Gitea.CombinedStatus>)
  .transform((it) => it.statuses ?? []);

export const comments = z.array(
  z.object({ id: z.number(), body: z.string(), user: user.nullable() } satisfies ResponseFields<Gitea.Comment>),
);
