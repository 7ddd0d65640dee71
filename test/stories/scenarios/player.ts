import { namespace } from "../../../simulator/simulation/simulated-notification.ts";
import type { FaultPlace } from "../../../simulator/simulation/fault-plan.ts";
import { outages } from "../../../simulator/simulation/outage-acts.ts";
import { noSeams } from "../../../simulator/simulation/seams.ts";
import { shardLabels } from "../../../simulator/simulation/shard-acts.ts";
import { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import type { GitRepoOfWorld } from "../../../simulator/simulation/world-setting.ts";
import type { NotificationReport } from "../../../src/core/state/core-effect.ts";
import { changeCluster } from "./change-cluster.ts";
import { Commits } from "./commits.ts";
import { KeptHistories } from "./kept-histories.ts";
import { optionsOf } from "./options-of.ts";
import { Places } from "./places.ts";
import { byReceiver, received } from "./received.ts";
import { type Act, durationMs, receivedMark, type Scenario } from "./scenario.ts";
import { settingOf } from "./scenario-setting.ts";
import { faultAt, ScriptedFaults } from "./scripted-faults.ts";
import { WrittenAnew } from "./written-anew.ts";
import { pauseGitRepo } from "../../../simulator/simulation/pause-git-repo.ts";

/** How long a scenario continues after its last action. Every grace period, deadline and first retry ends by then. */
const endingMs = 1_200_000;

/** Runs a scenario. Returns its text, with the received messages below each act. */
export async function playScenario(scenario: Scenario, onEnd: (world: SimulatedWorld) => void = () => {}): Promise<string> {
  const player = new Player(scenario);
  const below = new Map<number, readonly string[]>();
  for (const act of scenario.acts) {
    try {
      below.set(act.line, await player.perform(act));
    } catch (error) {
      throw new Error(`line ${act.line + 1}, "${act.words.join(" ")}": ${(error as Error).message}`, { cause: error });
    }
  }
  const last = await player.end(onEnd);
  const played = scenario.lines.flatMap((line, index) => [line, ...(below.get(index) ?? [])]);
  return `${[...played, ...last].join("\n")}\n`;
}

class Player {
  readonly #faults = new ScriptedFaults();
  readonly #world: SimulatedWorld;
  readonly #commits: Commits;
  readonly #printed: string[] = [];
  #shown = 0;
  readonly #places = new Places();
  readonly #written = new WrittenAnew();
  readonly #histories = new KeptHistories();
  readonly #startMs: number;
  readonly #setting: Scenario["setting"];

  constructor({ setting }: Scenario) {
    this.#setting = setting;
    const seams = { ...noSeams, ...this.#histories.seams, notification: (object: unknown) => this.#written.apply(object) };
    this.#world = new SimulatedWorld({ seed: 1, seams, setting: settingOf(setting, this.#faults) });
    this.#startMs = this.#world.nowMs;
    this.#commits = new Commits(this.#world);
    // No checker reads the timeline of a scenario, and on a large fleet it would take most of the time.
    this.#world.lookAtTruth = () => {};
  }

  async perform({ words: [verb = "", ...rest] }: Act): Promise<readonly string[]> {
    const act = this.#acts[verb];
    if (act === undefined) throw new Error(`no such act. Allowed: ${Object.keys(this.#acts).join(", ")}`);
    await act(rest);
    // After a crash, the process restarts later in virtual time. Only what happens at this instant belongs to the act.
    await this.#world.advance(this.#world.nowMs);
    return this.#fresh();
  }

  async end(onEnd: (world: SimulatedWorld) => void): Promise<readonly string[]> {
    await this.#world.advance(this.#world.nowMs + endingMs);
    for (const { process } of this.#world.shards) process?.engine.stop();
    onEnd(this.#world);
    return this.#fresh();
  }

  readonly #acts: Readonly<Record<string, (words: readonly string[]) => void | Promise<void>>> = {
    start: () => this.#world.start(),
    wait: ([duration = ""]) => this.#world.advance(this.#world.nowMs + durationMs(duration)),
    push: ([name = "", ...words]) => this.#commits.push(name, optionsOf(words)),
    merge: ([name = "", ...words]) => this.#commits.merge(name, optionsOf(words)),
    open: ([number, , branch = ""]) => this.#commits.open(Number(number), branch),
    close: ([number]) => void this.#commits.repositoryNamed(undefined).open.delete(Number(number)),
    condition: () => this.#condition(),
    commit: ([name = "", ...words]) => this.#commits.add(name, optionsOf(words)),
    branch: ([, name = ""]) => this.#commits.repositoryOf(name).moveHead(this.#commits.sha(name), this.#world.nowMs),
    tag: ([tag = "", , name = ""]) => void this.#commits.repositoryOf(name).tags.set(tag, this.#commits.sha(name)),
    switch: ([name = "", , branch = ""]) => this.#world.fleet.changeGitRepo(name, { branch }),
    repo: ([name = "", , repository = ""]) => {
      const gitRepo = this.#world.find(name);
      gitRepo.repository = this.#commits.repositoryNamed(repository);
      if (gitRepo.isThere) this.#world.fleet.changeGitRepo(name, { repo: gitRepo.repository.url });
    },
    rollback: ([, name = ""]) => this.#pin(this.#isTag(name) ? name : this.#commits.sha(name)),
    unpin: () => this.#pin(""),
    hold: ([name = "", , commit = ""]) => this.#hold(this.#world.find(name), this.#commits.sha(commit)),
    add: ([name = "", , branch]) => this.#addGitRepo(this.#world.find(name), branch),
    remove: ([name = ""]) => {
      this.#world.find(name).isThere = false;
      this.#world.fleet.removeGitRepo(name);
    },
    move: ([name = "", , shard = ""]) =>
      this.#world.fleet.changeGitRepo(name, { labels: shardLabels(shard === "unsharded" ? "" : shard) }),
    hook: ([name = "", commit = ""]) => this.#world.fleet.webhook(name, this.#commits.sha(commit)),
    poll: ([name = "", how = "", interval = ""]) =>
      how === "stops"
        ? this.#world.fleet.stopPolling(name)
        : this.#world.fleet.changeGitRepo(name, { pollingIntervalMs: durationMs(interval) }),
    questions: () => void this.#printed.push(`${receivedMark}routine questions so far: ${this.#world.questions.routineCount}`),
    rollouts: () =>
      void this.#printed.push(...this.#histories.lines(this.#startMs).map((it) => receivedMark + this.#commits.named(it))),
    where: (numbers) =>
      void this.#printed.push(...this.#histories.whereabouts(numbers).map((it) => receivedMark + this.#commits.named(it))),
    writes: () => void this.#printed.push(`${receivedMark}${this.#histories.takeWrites()} writes for the history`),
    pause: ([name = ""]) => pauseGitRepo(this.#world, this.#world.find(name), true),
    unpause: ([name = ""]) => pauseGitRepo(this.#world, this.#world.find(name), false),
    forcesync: ([name = ""]) => this.#world.fleet.forceSync(name),
    cluster: (words) => changeCluster(this.#world, words),
    uninstall: () => void (this.#world.access.isInstalled = false),
    install: () => {
      this.#world.access.isInstalled = true;
      this.#world.feed({ kind: "installed" });
    },
    crash: () => this.#world.kill("by the scenario"),
    delete: () => {
      for (const name of this.#world.deliveries.documents.keys()) this.#world.deliveries.delete(name, { isKept: false });
    },
    suspend: () => this.#suspend(true),
    resume: () => this.#suspend(false),
    context: ([context = ""]) => this.#write("status", { github: { commitStatus: { scope: "gitRepo", context } } }),
    destination: ([name = "", ...json]) => this.#write(name, JSON.parse(json.join(" ")) as object),
    target: (names) =>
      this.#writeSpec(
        "targets",
        names.map((name) => ({ name, match: { clusterSelector: { matchLabels: { stage: name } } } })),
      ),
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
    question: ([kind = "", , duration = ""]) => this.#down({ ask: ["unavailable"] }, duration, kind),
    next: ([place = "", fault = ""]) => this.#faults.meetNext(place as FaultPlace, faultAt(place as FaultPlace, fault)),
    ...Object.fromEntries(
      Object.entries(outages).map(([name, ways]) => [name, ([, duration = ""]: readonly string[]) => this.#down(ways, duration)]),
    ),
  };

  /** `NAME down DURATION`: uses the first fault that NAME supports. */
  #down(ways: (typeof outages)[string], duration: string, host = ""): void {
    for (const [place, [fault]] of Object.entries(ways)) {
      const restore = this.#faults.takeDown({ place: place as FaultPlace, fault, host });
      this.#world.clock.wakeAt(this.#world.nowMs + durationMs(duration), restore);
    }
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

  #addGitRepo(gitRepo: GitRepoOfWorld, branch: string | undefined): void {
    gitRepo.isThere = true;
    const paths = this.#setting.gitRepos.find(({ name }) => name === gitRepo.name)?.paths ?? [];
    this.#world.fleet.addGitRepo({
      namespace,
      name: gitRepo.name,
      repo: gitRepo.repository.url,
      ...(branch !== undefined && { branch }),
      ...(paths.length > 0 && { paths }),
    });
  }

  #suspend(isSuspended: boolean): void {
    this.#world.notification.isSuspended = isSuspended;
    this.#world.putNotification(this.#world.notification);
  }

  #isTag(name: string): boolean {
    return this.#world.repositories.some(({ tags }) => tags.has(name));
  }

  /** `condition`: prints the last reported reason why the Notification is not delivering. */
  #condition(): void {
    const [known] = this.#world.shards[0]!.process!.state.notifications.byKey.values();
    const { failing } = JSON.parse(known!.reported) as NotificationReport;
    this.#printed.push(
      `${receivedMark}${failing === null ? "Delivering" : `${failing.code}: ${this.#commits.named(failing.message)}`}`,
    );
  }

  #fresh(): readonly string[] {
    const { entries } = this.#world.ledger;
    const fresh = byReceiver(entries.slice(this.#shown)).flatMap((entry) => {
      const line = received(entry, { nameOf: (text) => this.#commits.named(text), places: this.#places });
      return line === null ? [] : [receivedMark + line];
    });
    this.#shown = entries.length;
    return [...fresh, ...this.#printed.splice(0)];
  }
}
