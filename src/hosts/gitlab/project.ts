import type { CommitablePipelineStatus, DeploymentStatus } from "@gitbeaker/core";
import { followedBranch } from "../../core/fleet/followed-branch.ts";
import type { FollowedRef, HostStatus } from "../../ports/git-host.ts";
import type { RestApi } from "../shared/rest-api.ts";

/** One project. `root`: "/projects/acme%2Fshop". */
export interface Project {
  readonly api: RestApi;
  readonly root: string;
  readonly id: number;
  readonly defaultBranch: string;
}

/** The branch or tag of a status or deployment. GitLab needs one, so a pinned commit is shown under the default branch. */
export function refOf({ defaultBranch }: Project, gitRepo: FollowedRef): { readonly ref: string; readonly tag: boolean } {
  const { revision } = gitRepo;
  if (revision === "") return { ref: followedBranch(gitRepo), tag: false };
  return /^[0-9a-f]{7,64}$/.test(revision) ? { ref: defaultBranch, tag: false } : { ref: revision, tag: true };
}

/** GitLab's words for the states of jobs and deployments. Our "error" means: not deployed, but not failed. */
export const words = { pending: "running", success: "success", failure: "failed", error: "canceled" } as const satisfies Record<
  HostStatus["state"],
  CommitablePipelineStatus & DeploymentStatus
>;

export function stateOf(word: string): HostStatus["state"] {
  if (word === words.success) return "success";
  if (word === words.failure) return "failure";
  return word === words.error || word === "skipped" ? "error" : "pending";
}
