import { placeName } from "../../core/destination/kinds.ts";
import type { EnvironmentConfig } from "../../core/destination/kinds/environment.ts";
import type { Message } from "../../core/message/message.ts";
import { type CommitMark, markCommits, nothingShown, runningCommit } from "../../destinations/commit-marks.ts";
import { type StatusWrite, statusWrites } from "../../destinations/commit-status-writes.ts";
import type { Destination } from "../../destinations/destination.ts";
import { templateFailed } from "../../destinations/rendered.ts";
import type { HostedRepository } from "../../ports/git-host.ts";
import { isAnswer } from "../shared/answer-error.ts";
import * as answers from "./answers.ts";
import { type Project, refOf, stateOf, words } from "./project.ts";

/**
 * GitLab's deployments. The newest successful one counts as what runs, so a rollback makes a new one for the older commit. A
 * finished deployment of a replaced commit stays as it is: GitLab has no "inactive".
 */
export const environment: Destination<EnvironmentConfig, HostedRepository & Project> = {
  async apply(attempt, io, signal) {
    const { message, config, instance } = attempt;
    const name = placeName(config, message);
    if (name === "") return templateFailed("deployment.environment", "produces an empty name");
    const mark = deploymentMark(instance.name === "" ? name : `${instance.name}.${name}`, message);
    const writes = statusWrites(message, { type: "environment", pullRequestHeads: false });
    return await markCommits(mark, { attempt, io, writes }, signal);
  },
};

function deploymentMark(environment: string, message: Message): CommitMark<HostedRepository & Project> {
  const isRunning = ({ sha }: StatusWrite) => message.event !== "GitRepoRemoved" && sha === runningCommit(message);
  // A success for a commit that was deployed with a later one could make GitLab show it as running.
  const wanted = (write: StatusWrite) =>
    write.state === "success" && !isRunning(write) && write.hasRun !== true ? "error" : write.state;
  return {
    slotOf: () => `environment ${environment}`,
    // Whether a commit's deployment is still the newest depends on other commits, so it is read each time.
    isAbout: () => false,
    writesOnce: true,
    contentOf: (write) => ({ state: wanted(write), text: "" }),
    async ask(project, write) {
      const { api, root } = project;
      const query = { environment, order_by: "id", sort: "desc", per_page: isRunning(write) ? "1" : "100" };
      const newest = (await unlessSwitchedOff(project, api.get(`${root}/deployments`, answers.deployments, query))) ?? [];
      const found = newest.find(({ sha }, index) => sha === write.sha && (index === 0 || !isRunning(write)));
      return found === undefined ? nothingShown : { id: found.id, state: stateOf(found.status), text: "" };
    },
    async write(project, write, { id, state }) {
      const { api, root } = project;
      const status = words[wanted(write)];
      if (!isRunning(write) && state !== "pending") return id;
      // A finished deployment cannot run again.
      if (id !== 0 && status !== "running")
        return (await unlessSwitchedOff(project, api.write("PUT", `${root}/deployments/${id}`, { status }))) ?? 0;
      const body = { environment, sha: write.sha, ...refOf(project, message.gitRepo), status };
      return (await unlessSwitchedOff(project, api.write("POST", `${root}/deployments`, body))) ?? 0;
    },
  };
}

/** null if the project has CI/CD or environments switched off, and so has no deployments. Any other 403 is about the token. */
async function unlessSwitchedOff<Answer>({ api, root }: Project, request: Promise<Answer>): Promise<Answer | null> {
  try {
    return await request;
  } catch (error) {
    if (isAnswer(error, 403) && Object.values(await api.get(root, answers.features)).includes("disabled")) return null;
    throw error;
  }
}
