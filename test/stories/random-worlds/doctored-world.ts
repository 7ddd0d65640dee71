import { RepositoryTruth } from "../../../simulator/simulation/repository-truth.ts";
import type { Hook } from "../../../simulator/simulation/ledger.ts";
import { namespace, receivers } from "../../../simulator/simulation/simulated-notification.ts";
import { noSeams } from "../../../simulator/simulation/seams.ts";
import { SimulatedWorld, startMs } from "../../../simulator/simulation/simulated-world.ts";
import { randomSetting } from "../../../simulator/simulation/world-setting.ts";

interface HookFields extends Partial<Pick<Hook, "id" | "sequence" | "isLate">> {
  /** Seconds since the beginning. */
  readonly at?: number;
  readonly type?: string;
  readonly commit: string;
  readonly previousCommit?: string;
  readonly pullRequests?: readonly { readonly number: number }[];
  readonly relation?: string;
  readonly rolledBackTo?: string;
  readonly rolledBackFrom?: string;
  readonly summary?: string;
}

const someCommits = { a: [], b: ["a"], c: ["b"], d: ["a"] };

/**
 * A world that is constructed, not simulated. One GitRepo points to the commits a, b (after a), c (after b) and d (after a) for a
 * minute each, unless `parents` specifies others. Tests add the received messages, to show that a checker can fail.
 */
export function doctoredWorld(parents: Readonly<Record<string, readonly string[]>> = someCommits): SimulatedWorld {
  const repository = new RepositoryTruth("repo0");
  const gitRepo = { name: "shop0", repository, isThere: true, absences: [], branch: "main", revision: "", movedMs: -Infinity };
  const setting = {
    ...randomSetting(1, false),
    repositories: [repository],
    gitRepos: [gitRepo],
    replicas: [],
    shards: [""],
    absent: [],
  };
  const world = new SimulatedWorld({ seed: 1, seams: noSeams, setting });
  for (const [index, [sha, after]] of Object.entries(parents).entries()) {
    const ms = startMs + index * 60_000;
    repository.add({ sha, parents: after, tree: new Map(), pushedMs: ms, knownMs: ms, pullRequest: null });
    repository.moveHead(sha, ms);
    world.wanted.look([gitRepo], ms);
  }
  return world;
}

/** Records a message that the `latest` (or `every`) webhook accepted. */
export function addHook(world: SimulatedWorld, fields: HookFields, destination: "chat" | "log" = "chat"): void {
  const {
    at = 0,
    type = "GitRepoReady",
    relation = "ahead",
    sequence = 1,
    isLate = false,
    id = `id ${sequence}`,
    ...data
  } = fields;
  const ms = startMs + at * 1_000;
  const gitRepo = { name: "shop0", uid: "uid", repo: "https://github.com/acme/repo0" };
  const told = { previousCommit: "", rolledBackTo: "", rolledBackFrom: "", relation, gitRepo, target: { name: "" }, ...data };
  world.ledger.add({
    kind: "hook",
    ms,
    sinceMs: ms,
    process: 1,
    receiver: destination === "chat" ? receivers.latest : receivers.every,
    isMoved: false,
    stream: `Notification/${namespace}/${world.notification.name}/${destination}:${namespace}/shop0:`,
    sequence,
    id,
    body: JSON.stringify({ type, timestamp: new Date(ms).toISOString(), data: told }),
    isTaken: true,
    isLate,
  });
}
