import { formatMarkName } from "../../core/destination/kinds.ts";
import type { EnvironmentConfig } from "../../core/destination/kinds/environment.ts";
import type { Message } from "../../core/message/message.ts";
import { type CommitMark, markCommits, noMark, getRunningCommit } from "../../destinations/commit-marks.ts";
import { type StatusWrite, listStatusWrites } from "../../destinations/commit-status-writes.ts";
import type { Destination } from "../../destinations/destination.ts";
import { createTemplateFailure } from "../../destinations/render-or-park.ts";
import type { HostedRepository } from "../../ports/git-host.ts";
import { isResponseError } from "../shared/response-error.ts";
import * as responses from "./responses.ts";
import { type GitLabProject, getGitLabRef, fromGitLabState, gitLabStates } from "./project.ts";

/**
 * GitLab's deployments. The newest successful one counts as running, so a rollback creates a new one for the older commit. A
 * finished deployment of a replaced commit is left unchanged, because GitLab has no "inactive" state.
 */
export const environmentDestination: Destination<EnvironmentConfig, HostedRepository & GitLabProject> = {
  // GitLab's deployments have no text.
  getContent: () => [],
  async apply(attempt, io, signal) {
    const { message, config, instance } = attempt;
    const name = formatMarkName(config, message);
    if (name === "") return createTemplateFailure("deployment.environment", "produces an empty name");
    const mark = createDeploymentMark(instance.name === "" ? name : `${instance.name}.${name}`, message);
    const writes = listStatusWrites(message, { type: "environment", pullRequestHeads: false });
    return await markCommits(mark, { attempt, io, writes }, signal);
  },
};

function createDeploymentMark(environment: string, message: Message): CommitMark<HostedRepository & GitLabProject> {
  const isRunning = ({ sha }: StatusWrite) => message.event !== "GitRepoRemoved" && sha === getRunningCommit(message);
  // A success for a commit that was deployed with a later one could make GitLab show it as running.
  const getDesiredState = (write: StatusWrite) =>
    write.state === "success" && !isRunning(write) && write.hasRun !== true ? "error" : write.state;
  return {
    getSlot: () => `environment ${environment}`,
    // Whether a commit's deployment is still the newest depends on other commits, so it is read each time.
    matches: () => false,
    isSingleRequest: true,
    getContent: (write) => ({ state: getDesiredState(write), text: "" }),
    async read(project, write) {
      const { api, root } = project;
      const query = { environment, order_by: "id", sort: "desc", per_page: isRunning(write) ? "1" : "100" };
      const newest = (await nullIfDisabled(project, api.get(`${root}/deployments`, responses.deployments, query))) ?? [];
      const found = newest.find(({ sha }, index) => sha === write.sha && (index === 0 || !isRunning(write)));
      return found === undefined ? noMark : { id: found.id, state: fromGitLabState(found.status), text: "" };
    },
    async write(project, write, { id, state }) {
      const { api, root } = project;
      const status = gitLabStates[getDesiredState(write)];
      if (!isRunning(write) && state !== "pending") return id;
      // A finished deployment cannot run again.
      if (id !== 0 && status !== "running")
        return (await nullIfDisabled(project, api.write("PUT", `${root}/deployments/${id}`, { status }))) ?? 0;
      const body = { environment, sha: write.sha, ...getGitLabRef(project, message.gitRepo), status };
      return (await nullIfDisabled(project, api.write("POST", `${root}/deployments`, body))) ?? 0;
    },
  };
}

/** null if CI/CD or environments are disabled in the project, which then has no deployments. Any other 403 is about the token. */
async function nullIfDisabled<Result>({ api, root }: GitLabProject, request: Promise<Result>): Promise<Result | null> {
  try {
    return await request;
  } catch (error) {
    if (isResponseError(error, 403) && Object.values(await api.get(root, responses.features)).includes("disabled")) return null;
    throw error;
  }
}
