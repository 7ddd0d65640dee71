import { toObject, parseJson } from "../../core/fleet/raw-value.ts";
import { limits } from "../../core/limits.ts";
import type { DeploymentConfig } from "../../core/destination/kinds/deployment.ts";
import type { WritePriority } from "../../ports/git-host.ts";
import { paginate, requireCompleteList } from "./pagination.ts";
import { type GitHubContext, getRepoParams } from "./context.ts";
import { toPriorityHeaders } from "./throttled-fetch.ts";

/** The number of a stream's deployments that are searched for the last success. So many in a row rarely fail or are replaced. */
const previousDeploymentsMax = 10;

/** The `task` of all our deployments. It separates them from the deployments of workflows in a list. */
const task = "fleet";

export type GitHubDeploymentState = "in_progress" | "success" | "failure" | "error" | "inactive";

/** The links of a deployment status, under GitHub's field names; "" for none. */
export interface DeploymentLinks {
  readonly environment_url: string;
  readonly log_url: string;
}
export const noDeploymentLinks: DeploymentLinks = { environment_url: "", log_url: "" };

export interface DeploymentMarkParams {
  readonly environment: string;
  readonly config: DeploymentConfig;
  /** The links for the running commit. Other commits get none, because they no longer run anywhere. */
  readonly links: DeploymentLinks;
  /** Identifies the stream. */
  readonly key: string;
  readonly running: string;
  /** Identifies the rollout of the running commit, because that commit may have been deployed before. */
  readonly rollout: string;
  /** The running commit can have an earlier deployment only if the epoch is above 0. */
  readonly epoch: number;
}

/** The data stored in a deployment to find it again. */
interface Payload {
  readonly stream?: unknown;
  readonly rollout?: unknown;
}

interface Query {
  readonly sha?: string;
  readonly environment?: string;
}

export async function findGitHubDeployment(
  github: GitHubContext,
  query: Query,
  isOurs: (payload: Payload) => boolean,
): Promise<number | null> {
  for await (const id of listDeployments(github, query, isOurs)) return id;
  return null;
}

/** Newest first. */
async function* listDeployments(
  github: GitHubContext,
  query: Query,
  isOurs: (payload: Payload) => boolean,
): AsyncGenerator<number> {
  const deployments = paginate(limits.statusPagesMax, async (paging) => {
    const { data } = await github.octokit.rest.repos.listDeployments({ ...getRepoParams(github), ...query, task, ...paging });
    return data;
  });
  for await (const { id, payload } of deployments)
    if (isOurs(toObject(typeof payload === "string" ? parseJson(payload) : payload))) yield id;
}

/** The newest status of a deployment; null if it has none. */
export async function fetchDeploymentStatus(github: GitHubContext, id: number) {
  const { data } = await github.octokit.rest.repos.listDeploymentStatuses({
    ...getRepoParams(github),
    deployment_id: id,
    per_page: 1,
  });
  return requireCompleteList(data)[0] ?? null;
}

/** Creates a deployment. First closes an earlier deployment of the same commit that is still in progress. */
export async function createGitHubDeployment(
  github: GitHubContext,
  write: { sha: string; priority: WritePriority },
  params: DeploymentMarkParams,
): Promise<number> {
  const { key, rollout, epoch } = params;
  const isEarlier = (payload: Payload) => payload.stream === key && payload.rollout !== rollout;
  const earlier = epoch > 0 ? await findGitHubDeployment(github, { sha: write.sha }, isEarlier) : null;
  if (earlier !== null && ((await fetchDeploymentStatus(github, earlier))?.state ?? "in_progress") === "in_progress")
    await addDeploymentStatus(github, { id: earlier, state: "inactive", description: "" }, write.priority);
  const { production, transient } = params.config;
  const { data } = await github.octokit.rest.repos.createDeployment({
    ...getRepoParams(github),
    ref: write.sha,
    task,
    auto_merge: false,
    required_contexts: [],
    environment: params.environment,
    ...(production !== null && { production_environment: production }),
    ...(transient && { transient_environment: true }),
    payload: { stream: key, rollout },
    headers: toPriorityHeaders(write.priority),
  });
  if (!("id" in data)) throw new Error("GitHub returned a deployment without an ID");
  return data.id;
}

/**
 * Marks this stream's previous deployment as inactive. Searches the environment's few deployments first, then all: the
 * environment may have a new name, because its template was changed or names a branch.
 */
export async function deactivatePreviousDeployment(
  github: GitHubContext,
  { id, environment, key }: { id: number; environment: string; key: string },
  priority: WritePriority,
): Promise<void> {
  const previous =
    (await findPreviousSuccess(github, { environment }, { id, key })) ?? (await findPreviousSuccess(github, {}, { id, key }));
  if (previous !== null) await addDeploymentStatus(github, { id: previous, state: "inactive", description: "" }, priority);
}

/** Finds the last successful deployment before `id`. There may be unsuccessful deployments between them. */
async function findPreviousSuccess(
  github: GitHubContext,
  query: Query,
  { id, key }: { id: number; key: string },
): Promise<number | null> {
  let checked = 0;
  for await (const previous of listDeployments(github, query, (payload) => payload.stream === key)) {
    if (previous === id) continue;
    if ((await fetchDeploymentStatus(github, previous))?.state === "success") return previous;
    checked += 1;
    if (checked >= previousDeploymentsMax) break;
  }
  return null;
}

export async function addDeploymentStatus(
  github: GitHubContext,
  {
    id,
    state,
    description,
    links = noDeploymentLinks,
  }: { id: number; state: GitHubDeploymentState; description: string; links?: DeploymentLinks },
  priority: WritePriority,
): Promise<void> {
  await github.octokit.rest.repos.createDeploymentStatus({
    ...getRepoParams(github),
    deployment_id: id,
    state,
    description,
    ...Object.fromEntries(Object.entries(links).filter(([, url]) => url !== "")),
    auto_inactive: false,
    headers: toPriorityHeaders(priority),
  });
}
