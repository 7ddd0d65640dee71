import { namespace } from "../../simulator/simulation/simulated-notification.ts";
import type { FaultPlace } from "../../simulator/simulation/fault-plan.ts";
import { outages } from "../../simulator/simulation/outage-acts.ts";
import { noSeams } from "../../simulator/simulation/seams.ts";
import { shardLabels } from "../../simulator/simulation/shard-acts.ts";
import { SimulatedWorld } from "../../simulator/simulation/simulated-world.ts";
import type { GitRepoOfWorld } from "../../simulator/simulation/world-setting.ts";
import { changeCluster } from "./change-cluster.ts";
import { optionsOf } from "./options-of.ts";
import { Places } from "./places.ts";
import { received } from "./received.ts";
import { type Act, durationMs, receivedMark, type Scenario } from "./scenario.ts";
import { settingOf } from "./scenario-setting.ts";
import { faultAt, ScriptedFaults } from "./scripted-faults.ts";
import { treeOf } from "./tree-of.ts";
import { WrittenAnew } from "./written-anew.ts";

/** How long a scenario continues after its last action. Every grace period, deadline and first retry ends by then. */
const endingMs = 1_200_000;

/** Plays a scenario; the answer is its text with what the receivers got below each act. */
export async function playScenario(scenario: Scenario): Promise<string> {
  const player = new Player(scenario);
  const below = new Map<number, readonly string[]>();
  for (const act of scenario.acts) {
    try {
      below.set(act.line, await player.perform(act));
    } catch (error) {
      throw new Error(`line ${act.line + 1}, "${act.words.join(" ")}": ${(error as Error).message}`, { cause: error });
    }
  }
  const last = await player.end();
  const played = scenario.lines.flatMap((line, index) => [line, ...(below.get(index) ?? [])]);
  return `${[...played, ...last].join("\n")}\n`;
}

class Player {
  readonly #faults = new ScriptedFaults();
  readonly #world: SimulatedWorld;
  /** The scenario's name of each commit, by SHA. */
  readonly #names = new Map<string, string>();
  #shown = 0;
  readonly #places = new Places();
  readonly #written = new WrittenAnew();
  readonly #setting: Scenario["setting"];

  constructor({ setting }: Scenario) {
    this.#setting = setting;
    const seams = { ...noSeams, notification: (object: unknown) => this.#written.apply(object) };
    this.#world = new SimulatedWorld({ seed: 1, seams, setting: settingOf(setting, this.#faults) });
    // No checker reads the timeline of a scenario, and on a large fleet it would take most of the time.
    this.#world.lookAtTruth = () => {};
  }

  async perform({ words: [verb = "", ...rest] }: Act): Promise<readonly string[]> {
    const act = this.#acts[verb];
    if (act === undefined) throw new Error(`no such act. Allowed: ${Object.keys(this.#acts).join(", ")}`);
    await act(rest);
    // A death is followed by a start in virtual time: only what happens at this very moment belongs to the act.
    await this.#world.advance(this.#world.nowMs);
    return this.#fresh();
  }

  async end(): Promise<readonly string[]> {
    await this.#world.advance(this.#world.nowMs + endingMs);
    for (const { process } of this.#world.shards) process?.engine.stop();
    return this.#fresh();
  }

  readonly #acts: Readonly<Record<string, (words: readonly string[]) => void | Promise<void>>> = {
    start: () => this.#world.start(),
    wait: ([duration = ""]) => this.#world.advance(this.#world.nowMs + durationMs(duration)),
    push: ([name = "", ...words]) => this.#push(name, words),
    merge: ([name = "", ...words]) => this.#merge(name, words),
    commit: ([name = "", ...words]) => void this.#add(name, optionsOf(words)),
    branch: ([, name = ""]) => this.#repository(name).moveHead(this.#sha(name), this.#world.nowMs),
    tag: ([tag = "", , name = ""]) => void this.#repository(name).tags.set(tag, this.#sha(name)),
    switch: ([name = "", , branch = ""]) => this.#world.fleet.changeGitRepo(name, { branch }),
    repo: ([name = "", , repository = ""]) => {
      const gitRepo = this.#world.find(name);
      gitRepo.repository = this.#repositoryNamed(repository);
      if (gitRepo.isThere) this.#world.fleet.changeGitRepo(name, { repo: gitRepo.repository.url });
    },
    rollback: ([, name = ""]) => this.#pin(this.#isTag(name) ? name : this.#sha(name)),
    unpin: () => this.#pin(""),
    hold: ([name = "", , commit = ""]) => this.#hold(this.#world.find(name), this.#sha(commit)),
    add: ([name = ""]) => this.#addGitRepo(this.#world.find(name)),
    remove: ([name = ""]) => {
      this.#world.find(name).isThere = false;
      this.#world.fleet.removeGitRepo(name);
    },
    move: ([name = "", , shard = ""]) =>
      this.#world.fleet.changeGitRepo(name, { labels: shardLabels(shard === "unsharded" ? "" : shard) }),
    hook: ([name = "", commit = ""]) => this.#world.fleet.webhook(name, this.#sha(commit)),
    pause: ([name = ""]) => this.#world.fleet.setPaused(name, true),
    unpause: ([name = ""]) => this.#world.fleet.setPaused(name, false),
    forcesync: ([name = ""]) => this.#world.fleet.forceSync(name),
    cluster: (words) => changeCluster(this.#world, words),
    crash: () => this.#world.kill("by the scenario"),
    delete: () => {
      for (const name of this.#world.deliveries.documents.keys()) this.#world.deliveries.delete(name, { isKept: false });
    },
    suspend: () => this.#suspend(true),
    resume: () => this.#suspend(false),
    context: ([context = ""]) => this.#write("status", { github: { commitStatus: { context } } }),
    destination: ([name = "", ...json]) => this.#write(name, JSON.parse(json.join(" ")) as object),
    untarget: () => this.#writeSpec("targets", undefined),
    maxOffline: ([value = ""]) => this.#writeSpec("maxOffline", value.endsWith("%") ? value : Number(value)),
    unnotify: () => {
      this.#world.notification.isThere = false;
      this.#world.removeNotification(this.#world.notification);
    },
    notify: () => {
      this.#world.notification.isThere = true;
      this.#world.putNotification(this.#world.notification);
    },
    next: ([place = "", fault = ""]) => this.#faults.meetNext(place as FaultPlace, faultAt(place as FaultPlace, fault)),
    ...Object.fromEntries(
      Object.entries(outages).map(([name, ways]) => [name, ([, duration = ""]: readonly string[]) => this.#down(ways, duration)]),
    ),
  };

  /** `NAME down DURATION`: uses the first fault that NAME supports. */
  #down(ways: (typeof outages)[string], duration: string): void {
    for (const [place, [fault]] of Object.entries(ways)) {
      const restore = this.#faults.takeDown({ place: place as FaultPlace, fault, host: "" });
      this.#world.clock.wakeAt(this.#world.nowMs + durationMs(duration), restore);
    }
  }

  /** `push NAME [onto NAME,…] [on BRANCH] [in REPOSITORY] [unknown DURATION|ever] [OUTCOME]`. */
  #push(name: string, words: readonly string[]): void {
    const options = optionsOf(words);
    const repository = this.#add(name, options);
    const branch = options.get("on");
    if (branch === undefined) repository.moveHead(this.#sha(name), this.#world.nowMs);
    else repository.branches.set(branch, this.#sha(name));
  }

  /** A commit, and no branch moves. */
  #add(name: string, options: ReadonlyMap<string, string>): GitRepoOfWorld["repository"] {
    const repository = this.#repositoryNamed(options.get("in"));
    const head = repository.headOf(options.get("on") ?? "main") ?? repository.head;
    const onto = options.get("onto")?.split(",") ?? [];
    const parents = onto.length > 0 ? onto.map((it) => this.#sha(it)) : head === "" ? [] : [head];
    this.#commit(name, { repository, parents, options });
    return repository;
  }

  /** `merge NAME as 7 [in REPOSITORY] [OUTCOME]`: pull request 7, by a merge commit. */
  #merge(name: string, words: readonly string[]): void {
    const options = optionsOf(words);
    const repository = this.#repositoryNamed(options.get("in"));
    const number = Number(options.get("as"));
    const onto = repository.head;
    const head = `${name}-head`;
    this.#commit(head, { repository, parents: [onto], options: new Map([...options].filter(([it]) => it !== "reverts")) });
    this.#commit(name, {
      repository,
      parents: [onto, this.#sha(head)],
      options,
      pullRequest: { number, headSha: this.#sha(head) },
    });
    repository.moveHead(this.#sha(name), this.#world.nowMs);
  }

  #commit(
    name: string,
    {
      repository,
      parents,
      options,
      pullRequest,
    }: {
      repository: GitRepoOfWorld["repository"];
      parents: readonly string[];
      options: ReadonlyMap<string, string>;
      pullRequest?: { number: number; headSha: string };
    },
  ): void {
    if ([...this.#names.values()].includes(name)) throw new Error(`there is a commit "${name}" already`);
    const sha = (this.#names.size + 1).toString(16).padStart(7, "c").padEnd(40, "0");
    this.#names.set(sha, name);
    const nowMs = this.#world.nowMs;
    const reverts = options.get("reverts");
    const reverted = reverts === undefined ? null : repository.commit(this.#sha(reverts));
    const unknown = options.get("unknown");
    const ownMs = unknown === "ever" ? Infinity : nowMs + (unknown === undefined ? 0 : durationMs(unknown));
    repository.add({
      sha,
      parents,
      tree: treeOf(repository, { sha, parents, options, reverted }),
      message: reverted === null ? name : `Revert "${reverts}"\n\nThis reverts commit ${reverted.sha}.`,
      pushedMs: nowMs,
      knownMs: Math.max(ownMs, ...parents.map((parent) => repository.commit(parent).knownMs)),
      pullRequest:
        pullRequest === undefined
          ? null
          : {
              ...pullRequest,
              mergeCommit: sha,
              title: `Change ${pullRequest.number}`,
              url: `${repository.url}/pull/${pullRequest.number}`,
            },
    });
  }

  #pin(revision: string): void {
    for (const gitRepo of this.#world.gitRepos) {
      const { isThere, repository } = gitRepo;
      if (!isThere || (revision !== "" && !repository.commits.has(revision) && !repository.tags.has(revision))) continue;
      this.#hold(gitRepo, revision);
    }
  }

  #hold(gitRepo: GitRepoOfWorld, revision: string): void {
    gitRepo.revision = revision;
    this.#world.fleet.setRevision(gitRepo.name, revision);
  }

  #write(destination: string, fields: object): void {
    this.#written.destinations.set(destination, fields);
    this.#world.putNotification(this.#world.notification);
  }

  #writeSpec(field: string, value: unknown): void {
    this.#written.spec[field] = value;
    this.#world.putNotification(this.#world.notification);
  }

  #addGitRepo(gitRepo: GitRepoOfWorld): void {
    gitRepo.isThere = true;
    const paths = this.#setting.gitRepos.find(({ name }) => name === gitRepo.name)?.paths ?? [];
    this.#world.fleet.addGitRepo({
      namespace,
      name: gitRepo.name,
      repo: gitRepo.repository.url,
      ...(paths.length > 0 && { paths }),
    });
  }

  #suspend(isSuspended: boolean): void {
    this.#world.notification.isSuspended = isSuspended;
    this.#world.putNotification(this.#world.notification);
  }

  #repositoryNamed(name: string | undefined): GitRepoOfWorld["repository"] {
    const found = this.#world.repositories.find((it) => name === undefined || it.name === name);
    if (found === undefined) throw new Error(`no repository "${name}"`);
    return found;
  }

  #repository(commit: string): GitRepoOfWorld["repository"] {
    const sha = this.#sha(commit);
    return this.#world.repositories.find((it) => it.commits.has(sha))!;
  }

  #isTag(name: string): boolean {
    return this.#world.repositories.some(({ tags }) => tags.has(name));
  }

  #sha(name: string): string {
    for (const [sha, given] of this.#names) if (given === name) return sha;
    throw new Error(`no commit "${name}" yet. There are: ${[...this.#names.values()].join(", ")}`);
  }

  #fresh(): readonly string[] {
    const { entries } = this.#world.ledger;
    const fresh = entries.slice(this.#shown).flatMap((entry) => {
      const line = received(entry, { nameOf: (text) => this.#named(text), places: this.#places });
      return line === null ? [] : [receivedMark + line];
    });
    this.#shown = entries.length;
    return fresh;
  }

  #named(text: string): string {
    let named = text;
    for (const [sha, name] of this.#names) named = named.replaceAll(sha, name).replaceAll(sha.slice(0, 7), name);
    return named;
  }
}
