import type * as GitLab from "@gitbeaker/core";
import { z } from "zod";
import type { ResponseFields } from "../shared/response-fields.ts";

/** The fields that are read from GitLab's responses. */
export const user = z.object({ id: z.number(), username: z.string() } satisfies ResponseFields<GitLab.SimpleUserSchema>);

export const project = z.object({
  id: z.number(),
  path_with_namespace: z.string(),
  default_branch: z.string().nullish(),
  visibility: z.string().nullish(),
} satisfies ResponseFields<GitLab.ProjectSchema>);

export const branch = z.object({
  commit: z.object({ id: z.string() } satisfies ResponseFields<GitLab.CommitSchema>),
} satisfies ResponseFields<GitLab.BranchSchema>);

/** GitLab returns no account with a commit. Only a user's private address contains the login: `ID-LOGIN@users.noreply.HOST`. */
const privateAddress = /^\d+-([\w.-]+)@users\.noreply\./;

export const commit = z
  .object({
    id: z.string(),
    parent_ids: z.array(z.string()).nullish(),
    message: z.string(),
    author_name: z.string(),
    author_email: z.string().nullish(),
    committed_date: z.string().nullish(),
  } satisfies ResponseFields<GitLab.CommitSchema>)
  .transform((it) => ({
    sha: it.id,
    parents: it.parent_ids ?? [],
    message: it.message,
    author: it.author_name,
    login: privateAddress.exec(it.author_email ?? "")?.[1],
    committedMs: Date.parse(it.committed_date ?? "") || 0,
  }));
export const commits = z.array(commit);

/** `merge_user` replaces `merged_by`, which is deprecated. The client's type omits it. */
type MergeRequest = GitLab.MergeRequestSchema & { readonly merge_user: GitLab.MergeRequestSchema["merged_by"] };

export const mergeRequest = z.object({
  iid: z.number(),
  title: z.string(),
  web_url: z.string(),
  state: z.string(),
  author: user.nullable(),
  merge_user: user.nullish(),
  source_branch: z.string(),
  target_branch: z.string(),
  source_project_id: z.number().nullable(),
  target_project_id: z.number(),
  sha: z.string().nullable(),
  merge_commit_sha: z.string().nullable(),
  squash_commit_sha: z.string().nullish(),
  merged_at: z.string().nullable(),
  updated_at: z.string().nullish(),
} satisfies ResponseFields<MergeRequest>);
export const mergeRequests = z.array(mergeRequest);

/** Newer releases report why a patch is missing. The client's type omits these fields. */
type Diff = GitLab.CommitDiffSchema & { readonly too_large: boolean; readonly collapsed: boolean };

export const diffs = z.array(
  z.object({
    old_path: z.string(),
    new_path: z.string(),
    diff: z.string(),
    too_large: z.boolean().nullish(),
    collapsed: z.boolean().nullish(),
  } satisfies ResponseFields<Diff>),
);

export const commitStats = z.object({
  stats: z.object({ total: z.number() }).nullish(),
} satisfies ResponseFields<GitLab.ExpandedCommitSchema>);

/** GitLab sends `pipeline_id`, which the client's type omits. */
type Job = GitLab.CommitStatusSchema & { readonly pipeline_id: number };

export const job = z.object({
  id: z.number(),
  name: z.string(),
  status: z.string(),
  ref: z.string(),
  description: z.string().nullish(),
  target_url: z.string().nullish(),
  pipeline_id: z.number().nullish(),
} satisfies ResponseFields<Job>);
export const jobs = z.array(job);

export const notes = z.array(
  z.object({ id: z.number(), body: z.string(), author: user.nullable() } satisfies ResponseFields<GitLab.MergeRequestNoteSchema>),
);

/** "disabled" if the project's settings disable the feature. The client's type omits these fields. */
export const features = z.object({
  builds_access_level: z.string().nullish(),
  environments_access_level: z.string().nullish(),
});

export const deployments = z.array(
  z.object({ id: z.number(), sha: z.string(), status: z.string() } satisfies ResponseFields<GitLab.DeploymentSchema>),
);
