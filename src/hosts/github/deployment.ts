import { hash } from "node:crypto";
import type { Outcome } from "../../core/delivery/stream/outcome.ts";
import { positionOf } from "../../core/delivery/stream/receiver-position.ts";
import { objectOf, parseJson } from "../../core/fleet/raw-value.ts";
import { limits } from "../../core/limits.ts";
import { templateContext } from "../../core/message/event-document.ts";
import { renderUrl } from "../../core/message/webhook/render-url.ts";
import { renderField } from "../../core/template/render-field.ts";
import { plainContext } from "../../core/destination/kind.ts";
import type { DeploymentConfig } from "../../core/destination/kinds/deployment.ts";
import { cut } from "../../core/text/cut.ts";
import { oneLineName } from "../../core/text/one-line.ts";
import type { Worth } from "../../ports/git-host.ts";
import { pagedList, wholeList } from "./whole-list.ts";
import {
  type CommitMark,
  markCommits,
  nothingShown,
  runningCommit,
  type Shown,
  type MarkContent,
} from "../../destinations/commit-marks.ts";
import { statusContext } from "../../core/destination/status-context.ts";
import { type StatusWrite, statusWrites } from "../../destinations/commit-status-writes.ts";
import type { Attempt, Destination } from "../../destinations/destination.ts";
import { rendered, templateFailed } from "../../destinations/rendered.ts";
import { type Access, parametersOf } from "./access.ts";
import { worth } from "./paced-fetch.ts";
import type { GitHubRepository } from "./github-host.ts";

/** Deployments of a stream that are searched for the last success. It is rare that so many in a row fail or are replaced. */
const formerDeploymentsMax = 10;

/**
 * GitHub's deployments: one for each rollout × environment, with a status for each stage. We only report, so `auto_merge` is off
 * (GitHub merges by default) and `required_contexts` is empty (github-facts §1.3). The newest deployment of an environment is the
 * active one, so a rollback creates a new deployment for the older commit. Ours are found by the stream and rollout in the
 * payload.
 *
 * `auto_inactive` is off, or GitHub would also retire the deployments of other GitRepos that still run in the environment. We
 * retire our own earlier deployment before the new one succeeds.
 */
export const deployment: Destination<DeploymentConfig, GitHubRepository> = {
  async apply(attempt, io, signal): Promise<Outcome> {
    const environment = environmentOf(attempt);
    if (typeof environment !== "string") return environment;
    const { message, stream, instance, config } = attempt;
    const context = () => templateContext(message, stream);
    const linkOf = (field: "environmentUrl" | "logUrl") =>
      rendered(`deployment.${field}`, () => renderUrl(config, { source: config[field], context }));
    const [environmentUrl, logUrl] = [linkOf("environmentUrl"), linkOf("logUrl")];
    if (typeof environmentUrl !== "string") return environmentUrl;
    if (typeof logUrl !== "string") return logUrl;
    const key = hash("sha256", [instance.cluster, stream].join("\n"), "base64url");
    const { epoch, commit, rolledBackFrom } = positionOf(message);
    const mark = deploymentMark({
      environment,
      config,
      links: { environment_url: environmentUrl, log_url: logUrl },
      key,
      // GitRepoRemoved has no running commit. It only closes deployments, whichever rollout they belong to.
      running: message.event === "GitRepoRemoved" ? "" : runningCommit(message),
      rollout: [epoch, commit, rolledBackFrom].join("/"),
      epoch,
    });
    const writes = statusWrites(message, { type: "deployment", pullRequestHeads: false });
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

interface Marked {
  readonly environment: string;
  readonly config: DeploymentConfig;
  /** The links for the running commit. Other commits get none, because they no longer run anywhere. */
  readonly links: Links;
  /** Names the stream. */
  readonly key: string;
  readonly running: string;
  /** Names the rollout of the running commit: that commit may have been deployed before. */
  readonly rollout: string;
  /** The running commit can have an earlier deployment only if the epoch is above 0. */
  readonly epoch: number;
}

function environmentOf({ message, stream, config, instance }: Attempt<DeploymentConfig>): string | Outcome {
  if (config.environment === "") return statusContext({ name: instance.name, place: plainContext(message) });
  const context = templateContext(message, stream);
  const field = { source: config.environment, contentType: "text/plain", context } as const;
  const text = rendered("deployment.environment", () => renderField(config, field));
  if (typeof text !== "string") return text;
  const name = oneLineName(text).trim();
  return name === "" ? templateFailed("deployment.environment", "produces an empty name") : cut(name, limits.environmentMax);
}

function deploymentMark(marked: Marked): CommitMark<GitHubRepository> {
  const { environment, key, running, rollout } = marked;
  const isRunning = ({ sha }: StatusWrite) => sha === running;
  const rolloutOf = (write: StatusWrite) => (isRunning(write) ? rollout : "");
  const linksOf = (write: StatusWrite) => (isRunning(write) ? marked.links : noLinks);
  const stateOf = (write: StatusWrite) => (isRunning(write) ? runningState[write.state] : formerState(write));
  return {
    slotOf: () => `deployment ${key}`,
    // The commit may have a newer deployment by now, or its deployment may have been closed.
    isAbout: (shown, write) => (shown.rollout ?? "") === rolloutOf(write),
    writesOnce: false,
    contentOf: (write) =>
      contentOf({ state: stateOf(write), description: write.description, rollout: rolloutOf(write), links: linksOf(write) }),
    ask: (place, { sha }) => fetchShown(place, { sha, marked }),
    async write(place, write, { id: known }) {
      // Create no deployment only to mark it as replaced. But a commit that ran before a failure is still deployed, and needs
      // one.
      if (known === 0 && !isRunning(write) && write.hasRun !== true) return 0;
      const state = stateOf(write);
      const id = known === 0 ? await begin(place, write, { ...marked, rollout: rolloutOf(write) }) : known;
      if (state === "success") await retireFormer(place, { id, environment, key }, write.worth);
      await addStatus(place, { id, state, description: write.description, links: linksOf(write) }, write.worth);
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
function formerState({ state, over, hasRun = false }: StatusWrite): State {
  if (hasRun) return "success";
  return state === "success" || over === "anything" ? "inactive" : runningState[state];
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

function contentOf({ state, description, rollout, links }: DeploymentText): MarkContent {
  return {
    state: markStates[state] ?? "pending",
    rollout,
    text: [state, description, links.environment_url, links.log_url].join("\n"),
  };
}

const justBegun = { state: "in_progress", description: "", ...noLinks };

/** Finds this stream's newest deployment of the commit. For the running commit, it must belong to this rollout. */
async function fetchShown(place: Access, { sha, marked }: { sha: string; marked: Marked }): Promise<Shown> {
  const isRunning = sha === marked.running;
  const found = await findDeployment(place, { sha }, (payload) => {
    return payload.stream === marked.key && (!isRunning || payload.rollout === marked.rollout);
  });
  if (found === null) return nothingShown;
  // A deployment without a status counts as in progress.
  const { state, description, environment_url = "", log_url = "" } = (await newestStatus(place, found)) ?? justBegun;
  const links = isRunning ? { environment_url, log_url } : noLinks;
  return { id: found, ...contentOf({ state, description, links, rollout: isRunning ? marked.rollout : "" }) };
}

/** What we keep in a deployment to find it again. */
interface Payload {
  readonly stream?: unknown;
  readonly rollout?: unknown;
}

interface Query {
  readonly sha?: string;
  readonly environment?: string;
}

async function findDeployment(place: Access, query: Query, isOurs: (payload: Payload) => boolean): Promise<number | null> {
  for await (const id of deploymentsOf(place, query, isOurs)) return id;
  return null;
}

/** Newest first. */
async function* deploymentsOf(place: Access, query: Query, isOurs: (payload: Payload) => boolean): AsyncGenerator<number> {
  const deployments = pagedList(limits.statusPagesMax, async (paging) => {
    const { data } = await place.octokit.rest.repos.listDeployments({ ...parametersOf(place), ...query, task, ...paging });
    return data;
  });
  for await (const { id, payload } of deployments)
    if (isOurs(objectOf(typeof payload === "string" ? parseJson(payload) : payload))) yield id;
}

async function newestStatus(place: Access, id: number) {
  const { data } = await place.octokit.rest.repos.listDeploymentStatuses({
    ...parametersOf(place),
    deployment_id: id,
    per_page: 1,
  });
  return wholeList(data)[0] ?? null;
}

/** Creates a deployment. First closes an earlier deployment of the same commit that is still in progress. */
async function begin(place: Access, write: { sha: string; worth: Worth }, marked: Marked): Promise<number> {
  const { key, rollout, epoch } = marked;
  const isEarlier = (payload: Payload) => payload.stream === key && payload.rollout !== rollout;
  const earlier = epoch > 0 ? await findDeployment(place, { sha: write.sha }, isEarlier) : null;
  if (earlier !== null && ((await newestStatus(place, earlier))?.state ?? "in_progress") === "in_progress")
    await addStatus(place, { id: earlier, state: "inactive", description: "" }, write.worth);
  const { production, transient } = marked.config;
  const { data } = await place.octokit.rest.repos.createDeployment({
    ...parametersOf(place),
    ref: write.sha,
    task,
    auto_merge: false,
    required_contexts: [],
    environment: marked.environment,
    ...(production !== null && { production_environment: production }),
    ...(transient && { transient_environment: true }),
    payload: { stream: key, rollout },
    headers: worth(write.worth),
  });
  if (!("id" in data)) throw new Error("GitHub returned a deployment without an ID");
  return data.id;
}

/**
 * Marks this stream's previous deployment as inactive. Searches the environment's few deployments first, then all: the
 * environment may have a new name, because its template was changed or names a branch.
 */
async function retireFormer(
  place: Access,
  { id, environment, key }: { id: number; environment: string; key: string },
  priority: Worth,
): Promise<void> {
  const former = (await findFormer(place, { environment }, { id, key })) ?? (await findFormer(place, {}, { id, key }));
  if (former !== null) await addStatus(place, { id: former, state: "inactive", description: "" }, priority);
}

/** Finds the last successful deployment before `id`. Unsuccessful deployments may lie between them. */
async function findFormer(place: Access, query: Query, { id, key }: { id: number; key: string }): Promise<number | null> {
  let looks = 0;
  for await (const former of deploymentsOf(place, query, (payload) => payload.stream === key)) {
    if (former === id) continue;
    if ((await newestStatus(place, former))?.state === "success") return former;
    looks += 1;
    if (looks >= formerDeploymentsMax) break;
  }
  return null;
}

async function addStatus(
  place: Access,
  { id, state, description, links = noLinks }: { id: number; state: State; description: string; links?: Links },
  priority: Worth,
): Promise<void> {
  await place.octokit.rest.repos.createDeploymentStatus({
    ...parametersOf(place),
    deployment_id: id,
    state,
    description,
    ...Object.fromEntries(Object.entries(links).filter(([, url]) => url !== "")),
    auto_inactive: false,
    headers: worth(priority),
  });
}
