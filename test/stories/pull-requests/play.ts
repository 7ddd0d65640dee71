import { isBroken } from "./files.ts";
import { type Finding, judge } from "./judge.ts";
import { Observer } from "./observer.ts";
import { areSame, type GitRepoRecord } from "./record.ts";
import { neverMs } from "./staged-fleet.ts";
import { type Act, firstRelease, type StoryGitRepo, placesOf, type Story, storyLines } from "./story.ts";
import { Team } from "./team.ts";
import type { TeamHost } from "./team-host.ts";
import type { VirtualStage } from "./virtual-stage.ts";

export interface Played {
  /** The story up to the first round with a finding. */
  readonly story: Story;
  readonly records: readonly GitRepoRecord[];
  readonly findings: readonly Finding[];
  /** How many requests Signalman sent to the host in each round. */
  readonly requests: readonly number[];
}

/** Runs a story on a stage, and checks it after each round. Stops at the first round that has a finding. */
export async function play(story: Story, setting: Setting): Promise<Played> {
  const performance = new Performance(story, setting);
  let records = await performance.begin();
  const requests: number[] = [];
  for (const [index, acts] of story.rounds.entries()) {
    const requestsBefore = setting.stage.requests;
    records = await performance.round(acts, records);
    requests.push(setting.stage.requests - requestsBefore);
    const findings = setting.isJudged === false ? [] : records.flatMap(judge);
    if (findings.length > 0)
      return { story: { ...story, rounds: story.rounds.slice(0, index + 1) }, records, findings, requests };
  }
  return { story, records, findings: [], requests };
}

/** Formats the story, the commits and the findings. Empty if there is no finding. */
export function complaintLines({ story, records, findings }: Played): readonly string[] {
  if (findings.length === 0) return [];
  const commits = (records[0]?.merged ?? []).map(
    (it) => `${it.name}${it.number === 0 ? "" : ` #${it.number}`} ${it.commit.slice(0, 7)}`,
  );
  return [...storyLines(story), `merged: ${commits.join(", ")}`, ...findings.map((it) => `✗ ${it.rule}: ${it.text}`)];
}

interface Setting {
  readonly stage: VirtualStage;
  readonly host: TeamHost;
  /** If false, the story is only recorded, so it runs to its end. */
  readonly isJudged?: boolean;
}

class Performance {
  readonly #story: Story;
  readonly #stage: VirtualStage;
  readonly #team: Team;
  readonly #places: readonly StoryGitRepo[];
  readonly #offered = new Map<string, readonly string[]>();
  #pin: string = firstRelease.tag;
  #webhooksBefore = 0;

  constructor(story: Story, { stage, host }: Setting) {
    this.#story = story;
    this.#stage = stage;
    this.#team = new Team(host);
    this.#places = placesOf(story);
  }

  async begin(): Promise<readonly GitRepoRecord[]> {
    const [story, stage, team] = [this.#story, this.#stage, this.#team];
    await team.begin(story);
    this.#noteOffers();
    stage.fleet.serve(team);
    // The Notification is created first, so the first commit is reported. The story begins after that report.
    await stage.notify("team", this.#spec());
    const pollingIntervalMs = story.webhookMs === null ? stage.pollingIntervalMs : neverMs;
    for (const { name, app, branch } of this.#places) {
      const source = branch === "" ? { revision: this.#pin } : { branch };
      stage.fleet.addGitRepo({ name, repo: team.host.url, paths: [app], pollingIntervalMs, ...source });
    }
    await stage.rest();
    return await this.#observe([]);
  }

  async round(acts: readonly Act[], before: readonly GitRepoRecord[]): Promise<readonly GitRepoRecord[]> {
    this.#webhooksBefore = this.#stage.webhooks.length;
    await this.#team.prepare(acts);
    this.#offered.clear();
    for (const act of acts) {
      await this.#perform(act);
      this.#noteOffers();
    }
    if (this.#team.merged.some((it) => it.brokenApps.length > 0)) await this.#stage.checkIn();
    await this.#stage.rest();
    const records = await this.#observe(before);
    const behind = records.find((it) => !hasCaughtUp(it));
    if (behind !== undefined) throw new Error(`The simulated Fleet has not deployed ${behind.name}.`);
    return records;
  }

  async #perform(act: Act): Promise<void> {
    const { fleet } = this.#stage;
    if (act.kind === "pause") return await this.#stage.pass(act.ms);
    if (act.kind === "pin") {
      if (!this.#team.tags.has(act.tag)) throw new Error(`The story names the tag ${act.tag}, which was not made before.`);
      this.#pin = act.tag;
      for (const { name, branch } of this.#places) if (branch === "") fleet.setRevision(name, act.tag);
      return;
    }
    const moved = await this.#team.perform(act);
    const { webhookMs } = this.#story;
    if (webhookMs === null) return;
    const sha = this.#team.heads.get(moved) ?? "";
    for (const { name, branch } of this.#places)
      if (branch !== "" && branch === moved) this.#stage.after(webhookMs, () => fleet.webhook(name, sha));
  }

  #noteOffers(): void {
    const { tags, heads } = this.#team;
    for (const { name, branch } of this.#places) {
      const commit = (branch === "" ? tags.get(this.#pin) : heads.get(branch)) ?? "";
      this.#offered.set(name, [...(this.#offered.get(name) ?? []).filter((it) => it !== commit), commit]);
    }
  }

  async #observe(before: readonly GitRepoRecord[]): Promise<readonly GitRepoRecord[]> {
    const team = this.#team;
    const observer = new Observer({
      stage: this.#stage,
      team,
      pin: this.#pin,
      offered: this.#offered,
      webhooksBefore: this.#webhooksBefore,
    });
    const common = { unchanged: this.#story.unchanged, hasHeadStatuses: team.host.name !== "gitlab", merged: [...team.merged] };
    const records: GitRepoRecord[] = [];
    for (const [index, place] of this.#places.entries()) {
      const rests = before[index]?.rests ?? [];
      records.push({
        ...common,
        ...place,
        rests: [...rests, await observer.restOf(place, rests.at(-1))],
      });
    }
    return records;
  }

  #spec(): object {
    const { unchanged, scope } = this.#story;
    const { name: host, apiUrl } = this.#team.host;
    const account = host === "github" ? {} : { apiUrl, auth: { tokenSecretRef: { name: "team", key: "token" } } };
    const cherryPicks = this.#story.flow === "cherry-pick" || this.#story.flow === "release";
    return {
      gitRepos: { names: this.#places.map((it) => it.name) },
      destinations: [
        { name: "status", unchanged, [host]: { ...account, commitStatus: { scope } } },
        { name: "comment", unchanged, [host]: { ...account, pullRequestComment: { cherryPicks } } },
        { name: "chat", unchanged, webhook: { url: this.#stage.receiverUrl } },
      ],
    };
  }
}

/** Whether the clusters run the desired commit, or are unable to run it. */
function hasCaughtUp({ rests }: GitRepoRecord): boolean {
  const { wanted, running } = rests.at(-1)!;
  return isBroken(wanted.markers) || areSame(wanted.markers, running.markers);
}
