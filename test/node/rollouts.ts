import { expect } from "vitest";
import { until } from "../e2e/until.ts";
import type { Stage } from "./stage.ts";

/** Pushes commits to GitRepos, and checks that each is reported once and in order, whatever happens to Signalman. */
export class Rollouts {
  readonly #stage: Stage;
  readonly #commits = new Map<string, string[]>();

  private constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** Deploys a first commit of each. */
  static async start(stage: Stage, names: readonly string[]): Promise<Rollouts> {
    const rollouts = new Rollouts(stage);
    for (const name of names) rollouts.#commits.set(name, [await stage.deploy(name)]);
    return rollouts;
  }

  /** Pushes the next commit of each. */
  async next(): Promise<void> {
    for (const [name, commits] of this.#commits) commits.push(await this.#stage.fleet.commit(name));
  }

  /** Waits until every commit is reported, then checks all messages since the start. */
  async areTold(): Promise<void> {
    await until("every commit is reported", () => this.#missing().length === 0, 90_000).catch((error: unknown) => {
      throw new Error(`${String(error)}. Missing:\n${this.#missing().join("\n")}`);
    });
    for (const [name, commits] of this.#commits) {
      const hooks = this.#stage.hooks(name);
      expect(hooks.map(eventOf), name).toEqual(commits.map((sha) => `GitRepoReady ${sha}`));
      const sequences = hooks.map((it) => Number(it.headers["signalman-sequence"]));
      expect(sequences, name).toEqual(commits.map((_, index) => (sequences[0] ?? 0) + index));
    }
    expect(this.#stage.github.violations).toEqual([]);
  }

  #missing(): readonly string[] {
    return [...this.#commits].flatMap(([name, commits]) => {
      const events = new Set(this.#stage.hooks(name).map(eventOf));
      const silent = commits.filter((sha) => !events.has(`GitRepoReady ${sha}`)).map((sha) => `${name} ${sha}: no webhook`);
      const shown = commits.map((sha) => [sha, this.#stage.status(name, sha)] as const);
      return [
        ...silent,
        ...shown.filter(([, it]) => !/^success (\w+ )?deployed/i.test(it)).map((it) => `${name} ${it.join(": ")}`),
      ];
    });
  }
}

function eventOf({ body }: { readonly body: string }): string {
  const { type, data } = JSON.parse(body) as { type: string; data: { commit: string } };
  return `${type} ${data.commit}`;
}
