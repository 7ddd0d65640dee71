import type { CommitablePipelineStatus, DeploymentStatus } from "@gitbeaker/core";
import { getTrackedRef } from "../../core/fleet/tracked-ref.ts";
import type { FollowedRef, HostStatus } from "../../ports/git-host.ts";
import type { RestApi } from "../shared/rest-api.ts";

/** One project. `root`: "/projects/acme%2Fshop". */
export interface GitLabProject {
  readonly api: RestApi;
  readonly root: string;
  readonly id: number;
  readonly defaultBranch: string;
}

/** The branch or tag of a status or deployment. GitLab requires one, so a pinned commit is shown under the default branch. */
export function getGitLabRef(
  { defaultBranch }: GitLabProject,
  gitRepo: FollowedRef,
): { readonly ref: string; readonly tag: boolean } {
  const { revision } = gitRepo;
  if (revision === "") return { ref: getTrackedRef(gitRepo), tag: false };
  return /^[0-9a-f]{7,64}$/.test(revision) ? { ref: defaultBranch, tag: false } : { ref: revision, tag: true };
}

/** GitLab's names for the states of jobs and deployments. Our "error" means: not deployed, but not failed. */
export const gitLabStates = {
  pending: "running",
  success: "success",
  failure: "failed",
  error: "canceled",
} as const satisfies Record<HostStatus["state"], CommitablePipelineStatus & DeploymentStatus>;

export function fromGitLabState(state: string): HostStatus["state"] {
  if (state === gitLabStates.success) return "success";
  if (state === gitLabStates.failure) return "failure";
  return state === gitLabStates.error || state === "skipped" ? "error" : "pending";
}
