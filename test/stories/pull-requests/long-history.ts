import { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import { parseRepository } from "../../../src/core/git/parse-repository.ts";
import { rememberRanges, type StartHost } from "./play-virtually.ts";
import { namespace } from "./staged-fleet.ts";
import type { App, Method } from "./story.ts";
import { Team } from "./team.ts";
import type { TeamHost } from "./team-host.ts";
import { VirtualStage } from "./virtual-stage.ts";

export interface Cost {
  /** The method and path of each request to the git host. */
  readonly requests: readonly string[];
  /** See `AncestryCache.visitedCount`. */
  readonly visited: number;
}

const gitRepos = ["cart", "pay", "search", "mail"];
/** Enough for a poll, the rollout and the settle time. */
const mergeMs = 60_000;

/** One repository with a folder for each of four GitRepos, reported by a status and a comment through the real clients. */
export class LongHistory {
  readonly #stage: VirtualStage;
  readonly #team: Team;
  #merges = 0;

  private constructor(stage: VirtualStage, host: TeamHost) {
    this.#stage = stage;
    this.#team = new Team(host);
  }

  static async start(startHost: StartHost, unchanged: "skip" | "report"): Promise<LongHistory> {
    const clock = new VirtualClock(Date.UTC(2026, 10, 23, 12));
    const host = await startHost(() => clock.now());
    rememberRanges(host.git);
    const stage = new VirtualStage({ clock, host, seed: 1 });
    const history = new LongHistory(stage, host);
    await host.git.commit(Object.fromEntries(gitRepos.map((it) => [`${it}/fleet.yaml`, "{}\n"])), { message: "Add the apps" });
    await history.#team.begin({ flow: "trunk" });
    stage.fleet.serve(history.#team);
    const account =
      host.name === "github" ? {} : { apiUrl: host.apiUrl, auth: { tokenSecretRef: { name: "team", key: "token" } } };
    await stage.notify("team", {
      destinations: [
        { name: "status", unchanged, [host.name]: { ...account, commitStatus: {} } },
        { name: "comment", unchanged, [host.name]: { ...account, pullRequestComment: {} } },
      ],
    });
    for (const name of gitRepos) {
      stage.fleet.addGitRepo({ name, repo: host.url, paths: [name], pollingIntervalMs: stage.pollingIntervalMs });
      // Each GitRepo polls at its own time.
      await stage.pass(stage.pollingIntervalMs / gitRepos.length);
    }
    await stage.rest();
    return history;
  }

  /** Merges a pull request that changes the next GitRepo. */
  async merge(method: Method): Promise<Cost> {
    const app = gitRepos[this.#merges % gitRepos.length] as App;
    this.#merges += 1;
    await this.#team.perform({ kind: "bump", name: `bump-${this.#merges}`, app, method });
    return await this.#costOf(() => this.#stage.pass(mergeMs));
  }

  async restart(): Promise<Cost> {
    await this.#stage.rest();
    const { requests } = await this.#costOf(() => this.#stage.restart());
    return { requests, visited: this.#visited() };
  }

  /** Pins the first GitRepo to the commit of an earlier merge. Returns the statuses of its later merges. */
  async rollBack(merges: number): Promise<readonly string[]> {
    const { merged, host } = this.#team;
    const [name = ""] = gitRepos;
    this.#stage.fleet.setRevision(name, merged.at(-merges - 1)!.commit);
    await this.#stage.rest();
    const statuses = await Promise.all(merged.slice(-merges).map((it) => host.statuses(it.commit)));
    return statuses.flatMap((it) =>
      [...it].flatMap(([context, { description }]) => (context.endsWith(name) ? [description] : [])),
    );
  }

  async close(): Promise<void> {
    this.#stage.stop();
    await this.#team.host.close();
  }

  async #costOf(work: () => Promise<void>): Promise<Cost> {
    const [requests, visited] = [this.#stage.requests, this.#visited()];
    await work();
    return { requests: this.#stage.requested.slice(requests), visited: this.#visited() - visited };
  }

  #visited(): number {
    const { gitCaches } = this.#stage.state;
    return gitCaches.get(namespace).visitedCount(parseRepository(this.#team.host.url)!);
  }
}
