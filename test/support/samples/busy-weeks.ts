import { getSourceKey } from "../../../src/core/history/queries/apps.ts";
import type { LiveStatus } from "../../../src/core/history/queries/live-status.ts";
import type { PastRollout, RolloutHistory, RolloutOutcome, Version } from "../../../src/core/history/rollout-history.ts";
import { sampleCommit, sampleHistory, samplePastRollout, samplePullRequest } from "./rollout-history.ts";

const minuteMs = 60_000;
const hourMs = 3_600_000;
const titles = [
  "Show the delivery date in the basket",
  "Retry a payment that timed out",
  "Update the base image",
  "Cache the price list for a minute",
  "Raise the memory limit to 512Mi",
  "Add gift cards",
  "Log slow queries",
];
const authors = ["octocat", "mona", "hubot"];
const clusters: Readonly<Record<string, readonly string[]>> = { d: ["lab"], s: ["berlin"], p: ["dublin", "lisbon", "tokyo"] };

export interface Plan {
  readonly app: string;
  /** How its stages are distinguished. Apps with folders share the monorepo `deploy`. */
  readonly layout: "targets" | "folders" | "branches" | "helmOps";
  /** The pull request before the first. */
  readonly from: number;
  /** For each stage, one letter for each change, oldest first. A space is a change that was deployed with the next one. */
  readonly stages: Readonly<Record<string, string>>;
  /** The changes, from 0, that a bot pushed without a pull request. */
  readonly pushed?: readonly number[];
  readonly major: number;
  /** The title of its newest change. */
  readonly newest?: string | undefined;
}

const outcomes: Readonly<Record<string, RolloutOutcome>> = {
  ".": "deployed",
  x: "failed",
  r: "recovered",
  ">": "deploying",
  "-": "replaced",
};

const shopStages = { dev: "..x..-...r.....", staging: "..x.. ...r....", production: ". .. .  x.  x" };
const plans: readonly Plan[] = [
  { app: "shop", layout: "targets", from: 400, major: 2, stages: shopStages },
  { app: "payments", layout: "folders", from: 120, major: 1, stages: { dev: "........", stg: ".......>", prd: ". . .." } },
  { app: "search", layout: "folders", from: 82, major: 5, pushed: [5], stages: { staging: "......", prod: ".. .." } },
  { app: "website", layout: "branches", from: 54, major: 3, pushed: [3], stages: { staging: "... .", prod: ". ." } },
  { app: "postgres", layout: "helmOps", from: 200, major: 16, stages: { staging: "....", prod: ".. ." } },
];

/** Sample histories as untidy as real ones: a monorepo, stages as folders, merge commits and a bot. They end shortly before `now`. */
export function busyWeeks(now: number, planned = plans): readonly RolloutHistory[] {
  return planned.flatMap((plan, planIndex) =>
    Object.keys(plan.stages).map((stage, index) => {
      const rollouts = rolloutsOf(plan, stage, now - (40 + 17 * planIndex - 19 * index) * minuteMs);
      const history = recognisable(sampleHistory({ ...placeOf(plan, stage, index), rollouts }), clusters[stage[0] ?? ""] ?? []);
      const { commit, state, sinceMs } = history.current;
      const healthyForMs = 24 * hourMs;
      const times = { healthySinceMs: sinceMs, opensAtMs: sinceMs + healthyForMs };
      const gate = { commit, healthyForMs, state: "pending", ...times } as const;
      const head = { commit: sampleCommit(999), title: "Merge pull request #131 from acme/docs-typo" };
      const { current, running } = history;
      const isAtHead = plan.layout === "folders" && state === "deployed" && running !== undefined;
      return {
        ...history,
        ...(plan.layout === "targets" && stage === "staging" && { gate }),
        ...(isAtHead && { current: { ...current, ...head }, running: { ...running, ...head } }),
      };
    }),
  );
}

/** What Fleet would count for these histories: a cluster is ready unless it is behind, or deploying. */
export function sampleFleetCounts(histories: readonly RolloutHistory[]): LiveStatus["counts"] {
  const counts = [...Map.groupBy(histories, getSourceKey)].map(([place, targets]) => {
    const states = targets.flatMap(({ namespace, current, clusters: own = [] }) =>
      own.map((it) => [`${namespace}/${it.name}`, it.isBehind !== true && current.state !== "deploying"] as const),
    );
    return [place, { total: states.length, ready: states.filter(([, it]) => it).length, isReadyOn: new Map(states) }] as const;
  });
  return new Map(counts);
}

function webOf({ app, layout }: Plan): string {
  return `https://github.com/acme/${layout === "folders" ? "deploy" : app}`;
}

function placeOf(plan: Plan, stage: string, targetIndex: number): Partial<RolloutHistory> {
  const { app, layout } = plan;
  const [gitRepo, repo] = [`${app}-${stage}`, webOf(plan)];
  if (layout === "targets") return { gitRepo: app, repo, target: stage, targetIndex };
  if (layout === "folders") return { gitRepo, repo, paths: [`envs/${stage}/${app}`] };
  if (layout === "branches") return { gitRepo, repo, branch: stage === "prod" ? "release" : "main" };
  return { gitRepo: `helmop/${gitRepo}`, repo: `oci://registry.example.com/charts/${app}`, branch: "16.x", isPinned: true };
}

function recognisable(history: RolloutHistory, names: readonly string[]): RolloutHistory {
  const { current, running, rollouts } = history;
  const of = (commit: string) => {
    const { versions, lastChange } = rollouts.find((it) => it.commit === commit) ?? {};
    return { versions, lastChange };
  };
  const isFailed = current.state === "failed";
  const counts = { ...current.clusters, total: names.length, ready: names.length - Number(isFailed) };
  return {
    ...history,
    clusters: names.map((name, index) => ({ name, ...(isFailed && index === 1 && { isBehind: true }) })),
    current: { ...current, ...of(current.commit), clusters: counts, cause: current.cause.replace("c1", names[1] ?? "") },
    running: running && { ...running, ...of(running.commit) },
  };
}

/** Change number `index` of an app. If stages are folders, a later stage gets its own pull request. */
function changeOf(plan: Plan, stage: string, index: number) {
  const { app, layout, from, major, pushed } = plan;
  const version = `${major}.${index}.0`;
  const isPromotion = layout === "folders" && stage.startsWith("p");
  const number = from + index + 1 + (isPromotion ? 20 : 0);
  const commit = sampleCommit(number);
  const isPush = pushed?.includes(index) === true && !isPromotion;
  const isNewest = Object.values(plan.stages).every((it) => it.length <= index + 1);
  const own = isPromotion
    ? `Promote ${app} ${version}`
    : ((isNewest ? plan.newest : undefined) ?? titles[number % titles.length] ?? "");
  const title = isPush ? `Bump ${app} to ${version}` : own;
  const author = isPush ? "renovate[bot]" : (authors[number % authors.length] ?? "");
  const url = `${webOf(plan)}/${isPush ? `commit/${commit}` : `pull/${number}`}`;
  const versions: Version[] = [{ kind: layout === "helmOps" ? "chart" : "image", name: `ghcr.io/acme/${app}`, version }];
  if (app === "search") versions.push({ kind: "image", name: "valkey/valkey", version: "8.1.3" });
  return { number, version, versions, lastChange: { ...(!isPush && { number }), commit, title, author, url } };
}

function rolloutsOf(plan: Plan, stage: string, lastMs: number): PastRollout[] {
  const count = Math.max(...Object.values(plan.stages).map((it) => it.length));
  const rollouts: PastRollout[] = [];
  let deployed = 0;
  for (const [index, letter] of (plan.stages[stage] ?? "").split("").entries()) {
    const outcome = outcomes[letter];
    if (outcome === undefined) continue;
    const left = count - 1 - index;
    const startedMs = lastMs - (left * 19 + ((left * left) % 7) * 2) * hourMs;
    const brought = Array.from({ length: index + 1 - deployed }, (_, it) => changeOf(plan, stage, deployed + it).lastChange);
    const { number, version, versions, lastChange } = changeOf(plan, stage, index);
    // A pull request is merged earlier for each later one that is deployed with it.
    const mergedMsOf = (own: number) => startedMs - (2 + (number - own) * 19 * 60) * minuteMs;
    const ofGit = {
      title: lastChange.number === undefined ? lastChange.title : `Merge pull request #${number} from acme/work-${number}`,
      lastChange,
      pullRequests: brought.flatMap(({ number: own, title, author, url }) =>
        own === undefined ? [] : samplePullRequest(own, { title, author, url, mergedMs: mergedMsOf(own) }),
      ),
      pushes: brought.filter((it) => it.number === undefined),
      commitUrl: `${webOf(plan)}/commit/${lastChange.commit}`,
    };
    const ofChart = { commit: version, title: "", author: "", commitUrl: "", compareUrl: "", pullRequests: [] };
    const rollout = samplePastRollout(number, { outcome, startedMs, versions, ...(plan.layout === "helmOps" ? ofChart : ofGit) });
    const { deployedMs } = rollout;
    for (const [place, older] of rollouts.entries())
      if (older.failure && deployedMs !== undefined)
        rollouts[place] = { ...older, failure: { untilMs: deployedMs, ...older.failure } };
    if (deployedMs !== undefined) deployed = index + 1;
    rollouts.unshift(rollout);
  }
  return rollouts;
}
