import { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import { type StartHost, rememberRanges } from "./play-virtually.ts";
import type { Method } from "./story.ts";
import { Team } from "./team.ts";
import { VirtualStage } from "./virtual-stage.ts";
import { tableRows } from "../../../simulator/world/comment-table.ts";

interface Hook {
  readonly type: string;
  readonly stream: string;
  readonly data: {
    readonly commit: string;
    readonly summary: string;
    readonly pullRequests: readonly { readonly number: number }[];
    readonly pullRequestsPending?: boolean;
  };
}

const stepMs = 5_000;

/** One app with a status, a comment, a history, a webhook and a pager. Records when each outcome first appears. */
export class TroubledHost {
  readonly stage: VirtualStage;
  readonly team: Team;
  /** By receiver, merge and outcome, such as "pager #2 GitRepoFailed". */
  readonly shownMs = new Map<string, number>();
  /** The time since the first merge. */
  elapsedMs = 0;

  private constructor(stage: VirtualStage, team: Team) {
    this.stage = stage;
    this.team = team;
  }

  static async start(startHost: StartHost): Promise<TroubledHost> {
    const clock = new VirtualClock(Date.UTC(2026, 10, 23, 12));
    const host = await startHost(() => clock.now());
    const { name } = host;
    rememberRanges(host.git);
    const [stage, team] = [new VirtualStage({ clock, host, seed: 1 }), new Team(host)];
    await team.begin({ flow: "trunk" });
    stage.fleet.serve(team);
    const account = name === "github" ? {} : { apiUrl: host.apiUrl, auth: { tokenSecretRef: { name: "team", key: "token" } } };
    const webhook = { url: stage.receiverUrl };
    await stage.notify("team", {
      destinations: [
        { name: "status", unchanged: "skip", [name]: { ...account, commitStatus: {} } },
        { name: "comment", unchanged: "skip", [name]: { ...account, pullRequestComment: {} } },
        { name: "history", history: {} },
        { name: "hook", order: "every", webhook },
      ],
    });
    const pager = { name: "pager", when: "rollout.failure != null || endsFailure", webhook };
    await stage.notify("pager", { timing: { maxHold: "30s" }, destinations: [pager] });
    stage.fleet.addGitRepo({ name: "cart", repo: host.url, paths: ["cart"], pollingIntervalMs: stage.pollingIntervalMs });
    await stage.rest();
    stage.webhooks.length = 0;
    return new TroubledHost(stage, team);
  }

  /** No cluster can apply an image whose name begins with "broken-". */
  async merge(image: string, method: Method | "push" = "squash"): Promise<void> {
    await this.team.perform({ kind: "bump", name: image, app: "cart", method });
  }

  async pass(ms: number): Promise<void> {
    for (let leftMs = ms; leftMs > 0; leftMs -= stepMs) {
      const before = this.stage.requests;
      await this.stage.pass(stepMs);
      this.elapsedMs += stepMs;
      for (const shown of await this.#outcomes(this.stage.requested.slice(before).join()))
        if (!this.shownMs.has(shown)) this.shownMs.set(shown, this.elapsedMs);
    }
  }

  hooks(destination: "hook" | "pager"): readonly Hook[] {
    const all = this.stage.webhooks.map((it) => JSON.parse(it) as Hook);
    return all.filter((it) => it.stream.includes(`/${destination}:`) && it.type !== "GitRepoDeploying");
  }

  /** The status in each pull request's comment, and the pull requests of each rollout in the history. Oldest first. */
  async told(): Promise<{ readonly words: readonly string[]; readonly listed: readonly string[] }> {
    const comments = await Promise.all(this.team.merged.map((it) => this.team.host.comments(it.number)));
    const rollouts = this.stage.histories.lines(0).slice(1, -1).reverse();
    return {
      words: comments.map(
        (it) => /Deployed|Failed|Superseded|Not confirmed/.exec(tableRows(it.join("\n"))[0]?.state ?? "")?.[0] ?? "",
      ),
      listed: rollouts.map((it) => it.match(/\+#\d+|may lack some/g)?.join(" ") ?? ""),
    };
  }

  async close(): Promise<void> {
    this.stage.stop();
    await this.team.host.close();
  }

  /** A real host is slow, so only the statuses of the commits in `requested` are read. */
  async #outcomes(requested: string): Promise<readonly string[]> {
    const shown: string[] = [];
    for (const { commit, number } of this.team.merged) {
      for (const { state } of requested.includes(commit) ? (await this.team.host.statuses(commit)).values() : [])
        if (state !== "pending") shown.push(`status #${number} ${state}`);
      for (const name of ["hook", "pager"] as const)
        for (const { type, data } of this.hooks(name)) if (data.commit === commit) shown.push(`${name} #${number} ${type}`);
      const line = this.stage.histories.lines(0).find((it) => it.trimStart().startsWith(commit.slice(0, 7)));
      const [outcome] = /deployed|failed/.exec(line ?? "") ?? [];
      if (outcome !== undefined) shown.push(`history #${number} ${outcome}`);
    }
    return shown;
  }
}
