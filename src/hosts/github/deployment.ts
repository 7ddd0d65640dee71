import { hash } from "node:crypto";
import type { SendOutcome } from "../../core/delivery/stream/outcome.ts";
import { getMessagePosition } from "../../core/delivery/stream/receiver-position.ts";
import { limits } from "../../core/limits.ts";
import { buildTemplateContext } from "../../core/message/event-document.ts";
import { renderUrl } from "../../core/message/webhook/render-url.ts";
import { isTemplate } from "../../core/template/is-template.ts";
import { renderField } from "../../core/template/render-field.ts";
import { formatDefaultContext } from "../../core/destination/kind.ts";
import type { DeploymentConfig } from "../../core/destination/kinds/deployment.ts";
import { truncate } from "../../core/text/truncate.ts";
import { toOneLineName } from "../../core/text/one-line.ts";
import { type CommitMark, markCommits, noMark, getRunningCommit, type ShownMark } from "../../destinations/commit-marks.ts";
import type { MarkContent } from "../../destinations/write-rules.ts";
import { formatStatusContext } from "../../core/destination/status-context.ts";
import { type StatusWrite, listStatusWrites } from "../../destinations/commit-status-writes.ts";
import type { Attempt, Destination } from "../../destinations/destination.ts";
import { renderOrPark, createTemplateFailure } from "../../destinations/render-or-park.ts";
import type { GitHubContext } from "./context.ts";
import type { GitHubRepository } from "./github-host.ts";
import {
  type GitHubDeploymentState,
  type DeploymentLinks,
  type DeploymentMarkParams,
  noDeploymentLinks,
  addDeploymentStatus,
  createGitHubDeployment,
  deactivatePreviousDeployment,
  fetchDeploymentStatus,
  findGitHubDeployment,
} from "./deployment-api.ts";

/**
 * GitHub's deployments: one for each rollout × environment, with a status for each stage. We only report, so `auto_merge` is off
 * (GitHub merges by default) and `required_contexts` is empty (github-facts §1.3). The newest deployment of an environment is the
 * active one, so a rollback creates a new deployment for the older commit. Ours are found by the stream and rollout in the
 * payload.
 * `auto_inactive` is off, or GitHub would also deactivate the deployments of other GitRepos that still run in the environment. We
 * deactivate our own previous deployment before the new one succeeds.
 */
export const deploymentDestination: Destination<DeploymentConfig, GitHubRepository> = {
  getContent({ message, config: { environment, environmentUrl, logUrl } }) {
    if ([environment, environmentUrl, logUrl].some(isTemplate)) return message;
    return listStatusWrites(message, { type: "deployment", pullRequestHeads: false }).map((it) => it.description);
  },
  async apply(attempt, io, signal): Promise<SendOutcome> {
    const environment = resolveEnvironment(attempt);
    if (typeof environment !== "string") return environment;
    const { message, stream, instance, config } = attempt;
    const context = () => buildTemplateContext(message, stream);
    const renderLink = (field: "environmentUrl" | "logUrl") =>
      renderOrPark(`deployment.${field}`, () => renderUrl(config, { source: config[field], context }));
    const environmentUrl = renderLink("environmentUrl");
    const logUrl = renderLink("logUrl");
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

function createDeploymentMark(params: DeploymentMarkParams): CommitMark<GitHubRepository> {
  const { environment, key, running, rollout } = params;
  const isRunning = ({ sha }: StatusWrite) => sha === running;
  const getRollout = (write: StatusWrite) => (isRunning(write) ? rollout : "");
  const getLinks = (write: StatusWrite) => (isRunning(write) ? params.links : noDeploymentLinks);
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
      const id =
        existingId === 0 ? await createGitHubDeployment(github, write, { ...params, rollout: getRollout(write) }) : existingId;
      if (state === "success") await deactivatePreviousDeployment(github, { id, environment, key }, write.priority);
      await addDeploymentStatus(github, { id, state, description: write.description, links: getLinks(write) }, write.priority);
      return id;
    },
  };
}

const runningState: Readonly<Record<StatusWrite["state"], GitHubDeploymentState>> = {
  pending: "in_progress",
  success: "success",
  failure: "failure",
  error: "error",
};
/**
 * The state for a commit that is not running. If it was deployed with a later commit or rolled back, it is inactive, not failed.
 */
function getReplacedState({ state, overwrites, hasRun = false }: StatusWrite): GitHubDeploymentState {
  if (hasRun) return "success";
  return state === "success" || overwrites === "anything" ? "inactive" : runningState[state];
}

interface DeploymentText {
  readonly state: string;
  readonly description: string;
  readonly rollout: string;
  readonly links: DeploymentLinks;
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

const initialStatus = { state: "in_progress", description: "", ...noDeploymentLinks };

/** Finds this stream's newest deployment of the commit. For the running commit, it must belong to this rollout. */
async function fetchCurrentMark(
  github: GitHubContext,
  { sha, params }: { sha: string; params: DeploymentMarkParams },
): Promise<ShownMark> {
  const isRunning = sha === params.running;
  const found = await findGitHubDeployment(github, { sha }, (payload) => {
    return payload.stream === params.key && (!isRunning || payload.rollout === params.rollout);
  });
  if (found === null) return noMark;
  // A deployment without a status counts as in progress.
  const {
    state,
    description,
    environment_url = "",
    log_url = "",
  } = (await fetchDeploymentStatus(github, found)) ?? initialStatus;
  const links = isRunning ? { environment_url, log_url } : noDeploymentLinks;
  return { id: found, ...toMarkContent({ state, description, links, rollout: isRunning ? params.rollout : "" }) };
}
