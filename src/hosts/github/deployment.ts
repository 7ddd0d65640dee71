import { hash } from "node:crypto";
import type { SendOutcome } from "../../core/delivery/stream/outcome.ts";
import { getMessagePosition } from "../../core/delivery/stream/receiver-position.ts";
import { toObject, parseJson } from "../../core/fleet/raw-value.ts";
import { limits } from "../../core/limits.ts";
import { buildTemplateContext } from "../../core/message/event-document.ts";
import { renderUrl } from "../../core/message/webhook/render-url.ts";
import { renderField } from "../../core/template/render-field.ts";
import { formatDefaultContext } from "../../core/destination/kind.ts";
import type { DeploymentConfig } from "../../core/destination/kinds/deployment.ts";
import { truncate } from "../../core/text/truncate.ts";
import { toOneLineName } from "../../core/text/one-line.ts";
import type { WritePriority } from "../../ports/git-host.ts";
import { paginate, requireCompleteList } from "./pagination.ts";
import {
  type CommitMark,
  markCommits,
  noMark,
  getRunningCommit,
  type ShownMark,
  type MarkContent,
} from "../../destinations/commit-marks.ts";
import { formatStatusContext } from "../../core/destination/status-context.ts";
import { type StatusWrite, listStatusWrites } from "../../destinations/commit-status-writes.ts";
import type { Attempt, Destination } from "../../destinations/destination.ts";
import { renderOrPark, createTemplateFailure } from "../../destinations/render-or-park.ts";
import { type GitHubContext, getRepoParams } from "./context.ts";
import { toPriorityHeaders } from "./throttled-fetch.ts";
import type { GitHubRepository } from "./github-host.ts";

/** The number of a stream's deployments that are searched for the last success. So many in a row rarely fail or are replaced. */
const previousDeploymentsMax = 10;

/**
 * GitHub's deployments: one for each rollout × environment, with a status for each stage. We only report, so `auto_merge` is off
 * (GitHub merges by default) and `required_contexts` is empty (github-facts §1.3). The newest deployment of an environment is the
 * active one, so a rollback creates a new deployment for the older commit. Ours are found by the stream and rollout in the
 * payload.
 * `auto_inactive` is off, or GitHub would also deactivate the deployments of other GitRepos that still run in the environment. We
 * deactivate our own previous deployment before the new one succeeds.
 */
export const deploymentDestination: Destination<DeploymentConfig, GitHubRepository> = {
  async apply(attempt, io, signal): Promise<SendOutcome> {
    const environment = resolveEnvironment(attempt);
    if (typeof environment !== "string") return environment;
    const { message, stream, instance, config } = attempt;
    const context = () => buildTemplateContext(message, stream);
    const renderLink = (field: "environmentUrl" | "logUrl") =>
      renderOrPark(`deployment.${field}`, () => renderUrl(config, { source: config[field], context }));
    const [environmentUrl, logUrl] = [renderLink("environmentUrl"), renderLink("logUrl")];
    if (typeof environmentUrl !== "string") return environmentUrl;
    if (typeof logUrl !== "string") return logUrl;
    const key = hash("sha256", [instance.cluster, stream].join("\n"), "base64url");
    const { epoch, commit, rolledBackFrom } = getMessagePosition(message);
    const mark = createDeploymentMark({
      environment,
      config,
      links: { environment_url: environmentUrl, log_url: logUrl },
      key,
      // GitRepoRemoved has no running commit. It only closes deployments, whichever rollout they belong to.
      running: message.event === "GitRepoRemoved" ? "" : getRunningCommit(message),
      rollout: [epoch, commit, rolledBackFrom].join("/"),
      epoch,
    });
    const writes = listStatusWrites(message, { type: "deployment", pullRequestHeads: false });
    return await markCommits(mark, { attempt, io, writes }, signal);
  },
};

/** The `task` of all our deployments. It separates them from the deployments of workflows in a list. */
const task = "fleet";

type State = "in_progress" | "success" | "failure" | "error" | "inactive";

/** The links of a deployment status, under GitHub's field names; "" for none. */
interface Links {
  readonly environment_url: string;
  readonly log_url: string;
}
const noLinks: Links = { environment_url: "", log_url: "" };

interface DeploymentParams {
  readonly environment: string;
  readonly config: DeploymentConfig;
  /** The links for the running commit. Other commits get none, because they no longer run anywhere. */
  readonly links: Links;
  /** Identifies the stream. */
  readonly key: string;
  readonly running: string;
  /** Identifies the rollout of the running commit, because that commit may have been deployed before. */
  readonly rollout: string;
  /** The running commit can have an earlier deployment only if the epoch is above 0. */
  readonly epoch: number;
}

function resolveEnvironment({ message, stream, config, instance }: Attempt<DeploymentConfig>): string | SendOutcome {
  if (config.environment === "") return formatStatusContext({ name: instance.name, markName: formatDefaultContext(message) });
  const context = buildTemplateContext(message, stream);
  const field = { source: config.environment, contentType: "text/plain", context } as const;
  const text = renderOrPark("deployment.environment", () => renderField(config, field));
  if (typeof text !== "string") return text;
  const name = toOneLineName(text).trim();
  return name === ""
    ? createTemplateFailure("deployment.environment", "produces an empty name")
    : truncate(name, limits.environmentMax);
}

function createDeploymentMark(params: DeploymentParams): CommitMark<GitHubRepository> {
  const { environment, key, running, rollout } = params;
  const isRunning = ({ sha }: StatusWrite) => sha === running;
  const getRollout = (write: StatusWrite) => (isRunning(write) ? rollout : "");
  const getLinks = (write: StatusWrite) => (isRunning(write) ? params.links : noLinks);
  const getState = (write: StatusWrite) => (isRunning(write) ? runningState[write.state] : getReplacedState(write));
  return {
    getSlot: () => `deployment ${key}`,
    // The commit may have a newer deployment by now, or its deployment may have been closed.
    matches: (shown, write) => (shown.rollout ?? "") === getRollout(write),
    isSingleRequest: false,
    getContent: (write) =>
      toMarkContent({
        state: getState(write),
        description: write.description,
        rollout: getRollout(write),
        links: getLinks(write),
      }),
    read: (github, { sha }) => fetchCurrentMark(github, { sha, params }),
    async write(github, write, { id: existingId }) {
      // Do not create a deployment only to mark it as replaced. But a commit that ran before a failure is still deployed, and
      // needs one.
      if (existingId === 0 && !isRunning(write) && write.hasRun !== true) return 0;
      const state = getState(write);
      const id = existingId === 0 ? await createDeployment(github, write, { ...params, rollout: getRollout(write) }) : existingId;
      if (state === "success") await deactivatePrevious(github, { id, environment, key }, write.priority);
      await addStatus(github, { id, state, description: write.description, links: getLinks(write) }, write.priority);
      return id;
    },
  };
}

const runningState: Readonly<Record<StatusWrite["state"], State>> = {
  pending: "in_progress",
  success: "success",
  failure: "failure",
  error: "error",
};
/**
 * The state for a commit that is not running. If it was deployed with a later commit or rolled back, it is inactive, not failed.
 */
function getReplacedState({ state, overwrites, hasRun = false }: StatusWrite): State {
  if (hasRun) return "success";
  return state === "success" || overwrites === "anything" ? "inactive" : runningState[state];
}

interface DeploymentText {
  readonly state: string;
  readonly description: string;
  readonly rollout: string;
  readonly links: Links;
}

/** "inactive" is a failure for `markCommits`, so that it counts as final. */
const markStates: Readonly<Record<string, StatusWrite["state"]>> = {
  success: "success",
  failure: "failure",
  error: "error",
  inactive: "failure",
};

function toMarkContent({ state, description, rollout, links }: DeploymentText): MarkContent {
  return {
    state: markStates[state] ?? "pending",
    rollout,
    text: [state, description, links.environment_url, links.log_url].join("\n"),
  };
}

const initialStatus = { state: "in_progress", description: "", ...noLinks };

/** Finds this stream's newest deployment of the commit. For the running commit, it must belong to this rollout. */
async function fetchCurrentMark(
  github: GitHubContext,
  { sha, params }: { sha: string; params: DeploymentParams },
): Promise<ShownMark> {
  const isRunning = sha === params.running;
  const found = await findDeployment(github, { sha }, (payload) => {
    return payload.stream === params.key && (!isRunning || payload.rollout === params.rollout);
  });
  if (found === null) return noMark;
  // A deployment without a status counts as in progress.
  const { state, description, environment_url = "", log_url = "" } = (await fetchNewestStatus(github, found)) ?? initialStatus;
  const links = isRunning ? { environment_url, log_url } : noLinks;
  return { id: found, ...toMarkContent({ state, description, links, rollout: isRunning ? params.rollout : "" }) };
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

async function findDeployment(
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

async function fetchNewestStatus(github: GitHubContext, id: number) {
  const { data } = await github.octokit.rest.repos.listDeploymentStatuses({
    ...getRepoParams(github),
    deployment_id: id,
    per_page: 1,
  });
  return requireCompleteList(data)[0] ?? null;
}

/** Creates a deployment. First closes an earlier deployment of the same commit that is still in progress. */
async function createDeployment(
  github: GitHubContext,
  write: { sha: string; priority: WritePriority },
  params: DeploymentParams,
): Promise<number> {
  const { key, rollout, epoch } = params;
  const isEarlier = (payload: Payload) => payload.stream === key && payload.rollout !== rollout;
  const earlier = epoch > 0 ? await findDeployment(github, { sha: write.sha }, isEarlier) : null;
  if (earlier !== null && ((await fetchNewestStatus(github, earlier))?.state ?? "in_progress") === "in_progress")
    await addStatus(github, { id: earlier, state: "inactive", description: "" }, write.priority);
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
async function deactivatePrevious(
  github: GitHubContext,
  { id, environment, key }: { id: number; environment: string; key: string },
  priority: WritePriority,
): Promise<void> {
  const previous =
    (await findPreviousSuccess(github, { environment }, { id, key })) ?? (await findPreviousSuccess(github, {}, { id, key }));
  if (previous !== null) await addStatus(github, { id: previous, state: "inactive", description: "" }, priority);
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
    if ((await fetchNewestStatus(github, previous))?.state === "success") return previous;
    checked += 1;
    if (checked >= previousDeploymentsMax) break;
  }
  return null;
}

async function addStatus(
  github: GitHubContext,
  { id, state, description, links = noLinks }: { id: number; state: State; description: string; links?: Links },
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
