import { Octokit } from "@octokit/rest";
import { noSeams, type Seams } from "../../../simulator/simulation/seams.ts";
import { namespace } from "../../../simulator/simulation/simulated-notification.ts";
import { askOfMessage } from "../../../simulator/simulation/simulated-octokit.ts";
import { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import type { BundleContent } from "../../../simulator/world/fleet-content.ts";
import type { Clock } from "../../../src/clock/clock.ts";
import type { CoreState } from "../../../src/core/state/core-state.ts";
import type { Fetch } from "../../../src/http/guarded-fetch.ts";
import { createThrottledFetch, getThrottleConfig } from "../../../src/hosts/github/throttled-fetch.ts";
import { silentOctokitLog } from "../../../src/hosts/github/new-octokit.ts";
import { settingOf } from "../scenarios/scenario-setting.ts";
import { ScriptedFaults } from "../scenarios/scripted-faults.ts";
import { hostThrough } from "../../modules/github/host-of.ts";

export const answerMs = 200;

interface MonorepoOptions {
  readonly gitRepos: number;
  readonly clusters?: number;
  /** The Notification's `spec`. It is read again at `world.putNotification`. */
  readonly spec: object;
  readonly seams?: Partial<Seams>;
}

/**
 * One repository with a folder for each of the GitRepos app0, app1 and so on, under a virtual clock. Destinations reach the
 * simulated GitHub through the product's own pacing for github.com.
 */
export class Monorepo {
  readonly world: SimulatedWorld;
  readonly #tree = new Map<string, BundleContent>();
  #merges = 0;

  private constructor({ clusters = 1, spec, seams: own }: MonorepoOptions) {
    const given = { ...noSeams, ...own };
    const seams: Seams = {
      ...given,
      notification: (object) => ({ ...(object as object), spec }),
      io: (io, send) => given.io({ ...io, host: hostThrough(async () => octokit, "signalman[bot]") }, send),
    };
    const names = Array.from({ length: clusters }, (_, index) => `c${index + 1}`);
    const gitRepos = [{ name: "app0", repository: "apps" }];
    const setting = settingOf(
      { clusters: names, gitRepos, destinations: [], timing: {}, targets: [], shards: [] },
      new ScriptedFaults(),
    );
    this.world = new SimulatedWorld({ seed: 1, seams, setting });
    const octokit = pacedOctokit(this.world.clock);
  }

  /** Returns when everything is deployed, and Signalman has seen it. */
  static async start(options: MonorepoOptions): Promise<Monorepo> {
    const monorepo = new Monorepo(options);
    const { world } = monorepo;
    const names = Array.from({ length: options.gitRepos }, (_, index) => `app${index}`);
    monorepo.merge(names);
    for (const name of names) {
      world.fleet.addGitRepo({ namespace, name, repo: world.repositories[0]!.url, paths: [name] });
      // Each GitRepo polls at its own time.
      await monorepo.pass(Math.round(world.pollingIntervalMs / names.length));
    }
    await monorepo.pass(120_000);
    await world.start();
    await monorepo.pass(60_000);
    return monorepo;
  }

  get state(): CoreState {
    return this.world.shards[0]!.process!.state;
  }

  async pass(ms: number): Promise<void> {
    await this.world.advance(this.world.nowMs + ms);
  }

  /** Merges a pull request that changes these GitRepos, and returns its merge commit. */
  merge(changed: readonly string[], kind: "ok" | "applyFails" = "ok"): string {
    const { nowMs, repositories } = this.world;
    const repository = repositories[0]!;
    const number = (this.#merges += 1);
    const [headSha, mergeCommit] = [`a${number}`.padEnd(40, "f"), `b${number}`.padEnd(40, "f")];
    for (const name of changed)
      this.#tree.set(name, { manifest: mergeCommit, outcome: { kind, message: kind === "ok" ? "" : "broken" } });
    const former = repository.head === "" ? [] : [repository.head];
    const added = { tree: new Map(this.#tree), pushedMs: nowMs, knownMs: nowMs };
    const pullRequest = { number, headSha, mergeCommit, title: `Change ${number}`, url: `${repository.url}/pull/${number}` };
    repository.add({ ...added, sha: headSha, parents: former, pullRequest: null });
    repository.add({ ...added, sha: mergeCommit, parents: [...former, headSha], pullRequest });
    repository.moveHead(mergeCommit, nowMs);
    return mergeCommit;
  }
}

function pacedOctokit(clock: Clock): Octokit {
  const fetch: Fetch = async (input, init) => {
    const { pathname: path, searchParams: query } = new URL(input instanceof Request ? input.url : input);
    const body = typeof init?.body === "string" ? (JSON.parse(init.body) as Record<string, unknown>) : {};
    const { data, ...response } = await askOfMessage.getStore()!({ method: init?.method ?? "GET", path, query, body });
    await new Promise<void>((resolve) => void clock.wakeAt(clock.now() + answerMs, resolve));
    return Response.json(data, response);
  };
  return new Octokit({
    log: silentOctokitLog,
    request: { fetch: createThrottledFetch({ clock, fetch, throttle: getThrottleConfig("https://api.github.com") }) },
  });
}
