import { basename } from "node:path";
import { startGitHubApi } from "../../../simulator/faces/github-api.ts";
import { tableRows } from "../../../simulator/world/comment-table.ts";
import type { FleetTree } from "../../../simulator/world/fleet-content.ts";
import type { FleetVersion } from "../../../simulator/world/fleet-model.ts";
import { type FleetTimings, recordedTimings } from "../../../simulator/world/fleet-timings.ts";
import { treeOfFiles, workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { createGitHubWorld } from "../../../simulator/world/github.ts";
import { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import type { WorkloadAccess } from "../../../src/core/workloads/access.ts";
import { gitHubTeamHost, gitHubToken } from "../pull-requests/github-team-host.ts";
import { rememberRanges } from "../pull-requests/play-virtually.ts";
import { VirtualStage } from "../pull-requests/virtual-stage.ts";
import { type Asked, askHistory } from "../../support/samples/ask-history.ts";
import { startNeighbour } from "./neighbour.ts";

export interface EstateGitRepo {
  readonly name: string;
  readonly paths?: readonly string[];
  /** Without one, it goes to every cluster of its namespace. */
  readonly cluster?: string;
  readonly branch?: string;
  readonly labels?: Readonly<Record<string, string>>;
  /** fleet-local has the one cluster "local", and a Notification of its own. */
  readonly namespace?: "fleet-local";
}

export interface EstateOptions {
  readonly files: Files;
  /** Default: "house" for the folder `apps`. */
  readonly gitRepos?: readonly EstateGitRepo[];
  /** Reports c1 as the target staging, and c2 as prod. A bundle's staging.yaml and prod.yaml are then their Helm values. */
  readonly hasStages?: boolean;
  /** Without `hasStages`: the clusters still have the label `stage`. Otherwise no label identifies their stage. */
  readonly hasLabels?: boolean;
  /** Other names for those two targets, and additional clusters with their targets. */
  readonly stages?: Readonly<Record<string, string>>;
  /** Adds a second repository whose apps have the same names, and run on the same clusters. */
  readonly hasNeighbour?: boolean;
  /** Adds a webhook that gets the App events as JSON. */
  readonly logsApps?: boolean;
  readonly seed?: number;
  readonly fleetVersion?: FleetVersion;
  readonly fleetTimings?: FleetTimings;
  /** Omits the Notification, so that only the simulators run. */
  readonly isSilent?: boolean;
  /** More fields of the destination for statuses, and of its `commitStatus`. */
  readonly status?: { readonly unchanged?: string; readonly scope?: string };
  readonly workloadAccess?: WorkloadAccess | undefined;
}

/** The files of one bundle for each folder, with that image. */
export function bundles(images: Readonly<Record<string, string>>): Files {
  const files = Object.entries(images).flatMap(([folder, image]) => [
    [`${folder}/fleet.yaml`, "{}\n"],
    [`${folder}/main.yaml`, workload("main", image)],
  ]);
  return Object.fromEntries(files) as Files;
}

/** The change that deletes a folder of `bundles`. */
export function withoutBundle(folder: string): Files {
  return { [`${folder}/fleet.yaml`]: null, [`${folder}/main.yaml`]: null };
}

export type Estate = Awaited<ReturnType<typeof startEstate>>;
export type Part = ReturnType<Estate["partsOf"]>[number];

const usualStages = { c1: "staging", c2: "prod" };

/** A repository of many bundles on a simulated GitHub, with Fleet and Signalman under a virtual clock, as the README installs it. */
export async function startEstate(options: EstateOptions) {
  const { files, gitRepos = [{ name: "house", paths: ["apps"] }] } = options;
  const { seed = 1, workloadAccess, fleetVersion, fleetTimings = recordedTimings } = options;
  const clock = new VirtualClock(Date.UTC(2026, 10, 23, 12));
  const world = createGitHubWorld({ now: () => clock.now() });
  world.addToken(gitHubToken, "signalman-bot");
  const face = await startGitHubApi(world, { validate: false });
  const gitHub = { world, apiUrl: face.url };
  const host = await gitHubTeamHost(gitHub, "house", files);
  const repository = world.repository(host.fullName);
  rememberRanges(host.git);
  const stage = new VirtualStage({ clock, host, seed, workloadAccess, fleetVersion, fleetTimings });
  const [heads, trees] = [new Map<string, string>(), new Map<string, FleetTree>()];
  /** Publishes the head of main to Fleet. `fetched` represents files that Fleet's Job downloads and that are not in git. */
  const publish = async (fetched: Files = {}) => {
    const sha = host.git.head("main")!;
    trees.set(sha, treeOf(new Map([...(await host.git.files(sha)), ...(Object.entries(fetched) as [string, string][])])));
    heads.set("main", sha);
    return sha;
  };
  const first = await publish();
  await host.git.createBranch("production", first);
  heads.set("production", first);
  stage.fleet.serve({ host, heads, trees, tags: new Map() });
  const neighbour = options.hasNeighbour ? await startNeighbour(gitHub, stage.fleet, [...trees.get(first)!.keys()]) : undefined;
  await install(stage, host.url, { ...options, gitRepos });
  const merges: { number: number; sha: string; ms: number }[] = [];
  const comment = (number: number) =>
    world
      .comments(host.fullName, number)
      .map((it) => it.body)
      .join("\n");
  return {
    stage,
    host,
    gitHub: world,
    first,
    neighbour,
    ...layoutOf(stage, { ...options, gitRepos }),
    fleetVersion,
    /** The spec of the Notification "team". */
    spec: specOf(stage.receiverUrl, options),
    /** By commit: the bundles that Fleet reads from it. */
    trees,
    heads,
    merges,
    hasStatusesByApp: options.status?.scope === "apps",
    publish,
    comment,
    now: () => clock.now(),
    /** Squashes a pull request, and lets time pass. The author of #1 is author1. */
    async merge(title: string, changed: Files, passMs = 60_000) {
      const { number, headSha } = await repository.openPullRequest({ title, author: `author${trees.size}` }, changed);
      await repository.mergePullRequest(number, "squash");
      const sha = await publish();
      merges.push({ number, sha, ms: clock.now() });
      if (passMs > 0) await stage.pass(passMs);
      return { number, sha, headSha };
    },
    /** The statuses of a commit, as "success: Deployed to 2/2 clusters". */
    stateOn: async (sha: string) => [...(await host.statuses(sha)).values()].map((it) => `${it.state}: ${it.description}`).join(),
    /** The states in a pull request's comment, each prefixed with its location if there can be several. */
    rows: (number: number) =>
      tableRows(comment(number)).map((it) =>
        [gitRepos.length > 1 && it.gitRepo.split("/")[1], it.target, it.state].filter(Boolean).join(" "),
      ),
    status: (asked?: Asked) => askHistory("status", stage.histories.all, asked),
    history: (asked?: Asked) => askHistory("history", stage.histories.all, asked),
    async [Symbol.asyncDispose]() {
      stage.stop();
      await Promise.all([face.close(), world.close()]);
    },
  };
}

type WithGitRepos = EstateOptions & Required<Pick<EstateOptions, "gitRepos">>;

/** Locates the apps below `apps`, regardless of how the repository is split into GitRepos. */
function layoutOf({ fleet }: VirtualStage, { gitRepos, hasStages, stages = usualStages }: WithGitRepos) {
  const clusters = Object.keys({ ...usualStages, ...stages });
  const targetOf = (cluster: string) => (hasStages && stages[cluster]) || "";
  const placeOf = (app: string, cluster: string) => {
    const path = `apps/${app}`;
    const isAbove = (folder: string) => `${path}/`.startsWith(`${folder}/`);
    const own = gitRepos.find((it) => (it.cluster ?? cluster) === cluster && (it.paths?.some(isAbove) ?? true));
    return { gitRepo: own?.name ?? "house", path, cluster };
  };
  return {
    gitRepos,
    clusters,
    /** The target that has this cluster; "" if there is none. */
    targetOf,
    placeOf,
    /** For each GitRepo: which of these apps it has, its clusters, and the context of its statuses without targets. */
    partsOf: (apps: readonly string[]) =>
      gitRepos.map(({ name, cluster }) => ({
        gitRepo: name,
        context: `fleet/fleet-default/${name}`,
        apps: apps.filter((it) => placeOf(it, cluster ?? "c1").gitRepo === name),
        clusters: cluster === undefined ? clusters : [cluster],
      })),
    /** What a cluster really runs of an app. */
    liveOn: (app: string, cluster: string) => fleet.runs(cluster, placeOf(app, cluster).gitRepo).get(`apps/${app}`),
    /** An app's clusters, divided by GitRepo and target. Each share has messages and an alert of its own. */
    sharesOf: (app: string) =>
      [...Map.groupBy(clusters, (it) => `${placeOf(app, it).gitRepo} ${targetOf(it)}`).values()].map((own) => ({
        app,
        gitRepo: placeOf(app, own[0]!).gitRepo,
        stage: targetOf(own[0]!),
        clusters: own,
      })),
  };
}

async function install(stage: VirtualStage, repo: string, options: WithGitRepos) {
  const { gitRepos, stages = usualStages, isSilent = false } = options;
  const key = options.hasStages === true || options.hasLabels === true ? "stage" : "ring";
  const hasLocal = gitRepos.some((it) => it.namespace !== undefined);
  for (const [name, value] of Object.entries(stages)) {
    if (name in usualStages) stage.fleet.setClusterLabels(name, { [key]: value });
    else stage.fleet.addCluster({ name, labels: { [key]: value } });
  }
  if (hasLocal) stage.fleet.addCluster({ name: "local", namespace: "fleet-local" });
  for (const { cluster, ...it } of gitRepos) {
    const targets = cluster === undefined ? {} : { targets: [{ name: cluster, clusterName: cluster, matchLabels: {} }] };
    stage.fleet.addGitRepo({ repo, branch: "main", ...it, ...targets });
  }
  await stage.rest();
  if (isSilent) return;
  await stage.notify("team", specOf(stage.receiverUrl, options));
  if (hasLocal) await stage.notify("local", specOf(stage.receiverUrl, { ...options, hasStages: false }), "fleet-local");
}

const valuesFile = /\/(?:staging|prod|helm\/values-[\w-]+)\.yaml$/;

/** Fleet excludes values files from the content. A tag that ends in `.l` cannot be pulled. */
function treeOf(files: ReadonlyMap<string, string>): FleetTree {
  const content = new Map([...files].filter(([path]) => !valuesFile.test(path)));
  const ofFolders = Map.groupBy(
    [...files].filter(([path]) => valuesFile.test(path)),
    ([path]) => path.replace(valuesFile, ""),
  );
  return new Map(
    [...treeOfFiles(content, { showsManifests: true })].map(([folder, bundle]) => {
      const own = ofFolders.get(folder) ?? [];
      const options = own.flatMap(([path, values]) => {
        const stage = basename(path, ".yaml").replace("values-", "");
        const outcome = /tag: .*\.l$/m.test(values)
          ? ({ kind: "neverReady", message: "Replicas: 0/1" } as const)
          : ({ kind: "ok" } as const);
        return [{ stage }, { ring: stage }].map((matchLabels) => ({ matchLabels, values, outcome }));
      });
      return [folder, { ...bundle, options }];
    }),
  );
}

function specOf(url: string, { hasStages = false, stages = usualStages, logsApps = false, status = {} }: EstateOptions): object {
  const { unchanged = "skip", ...commitStatus } = status;
  const appEvents = ["AppDeployed", "AppFailed", "AppRecovered", "AppRolledBack", "AppRemoved"];
  const body =
    '{"text": "{{type}}{{#each pullRequests}} #{{number}}{{/each}}{{#each mentions}} @{{login}}{{/each}}", "brief": {{json brief}} }';
  const mentions = { author1: "U1", author2: "U2", author3: "U3" };
  const events = ["GitRepoReady", "GitRepoFailed", "GitRepoDegraded"];
  const targets = [...new Set(Object.values(stages))].map((name) => ({
    name,
    match: { clusterSelector: { matchLabels: { stage: name } } },
  }));
  return {
    destinations: [
      { name: "status", unchanged, github: { commitStatus: { scope: "gitRepo", ...commitStatus } } },
      { name: "comment", unchanged: "skip", github: { pullRequestComment: { announceFailures: true } } },
      { name: "chat", unchanged: "skip", events, webhook: { url, format: "template", body, mentions } },
      { name: "history", history: {} },
      ...(logsApps ? [{ name: "log", events: appEvents, webhook: { url } }] : []),
    ],
    ...(hasStages && { targets }),
  };
}
