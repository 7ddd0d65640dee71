import { Readable, Writable } from "node:stream";
import { waitCommand } from "../../../src/commands/wait.ts";
import { below } from "./files.ts";
import { type Merged, type Rest, rowsIn, type Said, type Tree, type Webhook } from "./record.ts";
import { clusters, namespace } from "./staged-fleet.ts";
import { changeIn } from "./standing.ts";
import type { StoryGitRepo } from "./story.ts";
import type { Team } from "./team.ts";
import type { Status } from "./team-host.ts";
import type { VirtualStage } from "./virtual-stage.ts";

interface Event {
  readonly type: string;
  readonly data: { gitRepo: { name: string }; commit: string; pullRequests: readonly { number: number }[] };
}

export interface Moment {
  readonly stage: VirtualStage;
  readonly team: Team;
  /** The tag that pinned GitRepos point to. */
  readonly pin: string;
  /** The commits that each GitRepo has pointed to in this round, by GitRepo name. The last is the current one. */
  readonly offered: ReadonlyMap<string, readonly string[]>;
  /** The number of webhooks from earlier rounds. */
  readonly webhooksBefore: number;
}

/** Reads the deployed files and everything that Signalman has reported. An instance is valid for one point in time. */
export class Observer {
  readonly #moment: Moment;
  readonly #comments = new Map<number, readonly string[]>();
  readonly #statuses = new Map<string, ReadonlyMap<string, Status>>();

  constructor(moment: Moment) {
    this.#moment = moment;
  }

  async restOf(place: StoryGitRepo, before: Rest | undefined): Promise<Rest> {
    const { stage, team } = this.#moment;
    const offered = this.#moment.offered.get(place.name) ?? [];
    const commit = offered.at(-1) ?? "";
    const treesOf = (commits: readonly string[]) => Promise.all(commits.map((it) => this.#tree(place, it)));
    const said = new Map<string, Said>();
    for (const it of team.merged) if (it.number !== 0) said.set(it.name, await this.#said(place, it));
    const live = stage.fleet.runs(clusters[0], place.name).get(place.app);
    const hasLeft = before !== undefined && !this.#ancestors(commit).has(before.commit);
    return {
      commit,
      wanted: await this.#tree(place, commit),
      offered: await treesOf(offered),
      running: live === undefined ? { markers: new Set(), arrived: new Set() } : await this.#tree(place, live.sha),
      ran: await treesOf(stage.fleet.ran(place.name)),
      left: hasLeft ? { status: await this.#status(place, before.commit) } : undefined,
      said,
      webhooks: await this.#webhooks(place),
    };
  }

  #ancestors(commit: string): ReadonlySet<string> {
    const ancestors = new Set([commit]);
    for (const sha of ancestors)
      for (const parent of this.#moment.team.host.git.lookup(sha)?.parents ?? []) ancestors.add(parent);
    return ancestors;
  }

  async #tree({ app }: StoryGitRepo, commit: string): Promise<Tree> {
    const { team } = this.#moment;
    const ancestors = this.#ancestors(commit);
    return {
      markers: new Set(below(app, await team.markers(commit))),
      arrived: new Set(team.merged.filter((it) => ancestors.has(it.commit)).map((it) => it.name)),
    };
  }

  async #said(place: StoryGitRepo, merged: Merged): Promise<Said> {
    const { team } = this.#moment;
    const comments = this.#comments.get(merged.number) ?? (await team.host.comments(merged.number));
    this.#comments.set(merged.number, comments);
    const hasOwnCommit = merged.kind !== "stacked";
    const isAsked = hasOwnCommit && Object.values(changeIn(place.app, merged)).flat().length > 0;
    return {
      rows: rowsIn(comments, place.name),
      onHead: await this.#status(place, merged.head),
      onCommit: hasOwnCommit ? await this.#status(place, merged.commit) : undefined,
      exitCode: isAsked ? await this.#wait(place, merged.commit) : undefined,
    };
  }

  async #status({ name }: StoryGitRepo, sha: string): Promise<Status | undefined> {
    const statuses = this.#statuses.get(sha) ?? (await this.#moment.team.host.statuses(sha));
    this.#statuses.set(sha, statuses);
    return statuses.get(`fleet/${namespace}/${name}`);
  }

  /**
   * Runs `waitCommand` and aborts it at its first output. Everything has settled, so waiting longer would not change the result.
   */
  async #wait({ name, branch }: StoryGitRepo, commit: string): Promise<number> {
    const { team, pin } = this.#moment;
    const { name: host, fullName, apiUrl, token } = team.host;
    const abort = new AbortController();
    const output = new Writable({ write: (_text, _encoding, done) => (abort.abort(), done()) });
    const where = ["--repository", fullName, "--commit", commit, "--context", `fleet/${namespace}/${name}`];
    const followed = ["--branch", branch || `release-${Number.parseInt(pin.slice(1), 10)}`];
    return await waitCommand({
      args: [...where, ...followed, ...(host === "github" ? [] : ["--git-host", host, "--api-url", apiUrl])],
      env: host === "github" ? { GITHUB_API_URL: apiUrl, GITHUB_TOKEN: token } : { GIT_HOST_TOKEN: token },
      stdin: Readable.from([]),
      stdout: output,
      stderr: output,
      signal: abort.signal,
    });
  }

  async #webhooks(place: StoryGitRepo): Promise<readonly Webhook[]> {
    const { stage, webhooksBefore } = this.#moment;
    const events = stage.webhooks.slice(webhooksBefore).map((it) => JSON.parse(it) as Event);
    const found: Webhook[] = [];
    for (const { type, data } of events.filter((it) => it.data.gitRepo.name === place.name)) {
      const pullRequests = data.pullRequests.map((it) => it.number);
      found.push({ type, commit: data.commit, tree: await this.#tree(place, data.commit), pullRequests });
    }
    return found;
  }
}
