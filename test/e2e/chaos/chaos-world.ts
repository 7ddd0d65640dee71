import { createHash } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { contexts } from "../../../simulator/checkers/contexts.ts";
import { startWebhookReceiver } from "../../../simulator/faces/webhook-receiver.ts";
import { Dice } from "../../../simulator/simulation/dice.ts";
import { Ledger, type Save } from "../../../simulator/simulation/ledger.ts";
import { gitOf, RepositoryTruth, type TrueCommit } from "../../../simulator/simulation/repository-truth.ts";
import { namespace, notificationName } from "../../../simulator/simulation/simulated-notification.ts";
import { TruthTimeline } from "../../../simulator/simulation/truth-timeline.ts";
import { WantedTimeline } from "../../../simulator/simulation/wanted-timeline.ts";
import type { GitRepoOfWorld } from "../../../simulator/simulation/world-setting.ts";
import type { BundleOutcome } from "../../../simulator/world/fleet-content.ts";
import { Fleet } from "../../../simulator/world/fleet.ts";
import { fleetObjectsIn } from "../../../simulator/world/fleet-objects.ts";
import { fastTimings } from "../../../simulator/world/fleet-timings.ts";
import type { GitHubRequest } from "../../../simulator/world/github.ts";
import { RecordedHistory } from "../../../simulator/world/git-recorded-history.ts";
import { createReceiverWorld, type ReceiverWorld } from "../../../simulator/world/receiver.ts";
import { MirroredObjects } from "../mirrored-objects.ts";
import type { Stage } from "../stage.ts";
import { until } from "../until.ts";
import { type Followed, follow } from "../follow.ts";
import { toSave } from "./to-save.ts";

const passMs = 10;
const waitingMax = 10;
const clusters = ["berlin", "lisbon", "oslo"];
/** The number of repositories that have two GitRepos. Each of the others has one. */
const sharedRepositories = 2;

/** The users' actions on a GitRepo, with their relative frequency. */
const actWeights = { push: 5, quickPushes: 2, merge: 3, pushBad: 1, forcePush: 1, pin: 1 };

/**
 * The simulated Fleet, clusters and repositories with a real API server, GitHub and three receivers: `board` is healthy, `log` is
 * slow and must get every message, `chat` is down until `endFaults`.
 */
export class ChaosWorld {
  readonly stage: Stage;
  readonly truth = new TruthTimeline();
  readonly wanted = new WantedTimeline();
  readonly pollingIntervalMs = 1_000;
  /** The log of the users' actions. */
  readonly acts = new Ledger();
  /** The product's writes of Deliveries. */
  readonly saves: Save[] = [];
  /** The finished requests to GitHub, including those whose connection was cut. */
  readonly ended = new Set<GitHubRequest>();
  readonly repositories: readonly RepositoryTruth[];
  readonly gitRepos: readonly GitRepoOfWorld[];
  readonly receivers: Readonly<Record<"board" | "log" | "chat", ReceiverWorld>>;
  readonly mirrored: MirroredObjects;
  readonly fleet: Fleet;
  readonly #faces: { readonly url: string; close(): Promise<void> }[] = [];
  readonly #timer: NodeJS.Timeout;
  /** The outcomes that users wait for, and since when. */
  readonly #awaited = new Map<Promise<void>, number>();
  #deliveries: Followed | null = null;
  #isTouched = true;

  constructor(stage: Stage, { gitRepoCount, seed }: { gitRepoCount: number; seed: number }) {
    this.stage = stage;
    stage.github.onRequest((request) => this.ended.add(request));
    const names = Array.from({ length: gitRepoCount }, (_, index) => `shop-${String(index).padStart(2, "0")}`);
    this.repositories = names.slice(0, -sharedRepositories).map((name) => new RepositoryTruth(name));
    this.gitRepos = names.map((name, index) => {
      const repository = this.repositories[index % this.repositories.length];
      if (repository === undefined) throw new Error(`${gitRepoCount} GitRepos are too few: more than ${sharedRepositories}`);
      return { name, repository, isThere: true, absences: [], branch: "main", revision: "", movedMs: -Infinity };
    });
    const now = () => Date.now();
    this.receivers = {
      board: createReceiverWorld({ now }),
      log: createReceiverWorld({ now }),
      chat: createReceiverWorld({ now }),
    };
    this.mirrored = new MirroredObjects(stage.client, namespace);
    this.mirrored.objects.subscribe(() => (this.#isTouched = true));
    const objects = fleetObjectsIn(this.mirrored.objects, now);
    const { random } = new Dice(seed).fork("fleet");
    this.fleet = new Fleet({ startMs: now(), git: gitOf(this.repositories), timings: fastTimings, objects, random });
    for (const name of clusters) this.fleet.addCluster({ name });
    this.#timer = setInterval(() => this.#advance(), passMs);
  }

  /** Creates the first commits, the receivers and the Notification. */
  async prepare(): Promise<void> {
    for (const receiver of Object.values(this.receivers)) this.#faces.push(await startWebhookReceiver(receiver));
    this.receivers.log.behave({ kind: "slow", latencyMs: 150 });
    this.receivers.chat.behave({ kind: "refuse" });
    for (const repository of this.repositories) {
      await this.stage.github.createRepository(`acme/${repository.name}`, { history: new RecordedHistory([], {}) });
      await this.#push(repository, { outcome: { kind: "ok" }, parents: [] });
    }
    await this.mirrored.written();
    const [board, log, chat] = this.#faces.map(({ url }) => `${url}/hook`);
    const destinations = [
      { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
      { name: "pr", github: { pullRequestComment: { announceFailures: false } } },
      { name: "board", webhook: { url: board } },
      { name: "log", order: "every", events: hookEvents, webhook: { url: log } },
      { name: "chat", webhook: { url: chat } },
    ];
    const timing = { settle: "1500ms", errorGrace: "2s", notReadyDeadline: "20s" };
    const path = `/apis/signalman.dev/v1alpha1/namespaces/${namespace}/notifications`;
    const body = {
      apiVersion: "signalman.dev/v1alpha1",
      kind: "Notification",
      metadata: { name: notificationName },
      spec: { timing, destinations },
    };
    const answer = await this.stage.client.request("POST", path, { body });
    if (answer.code !== 201) throw new Error(JSON.stringify(answer.body));
    const deliveries = `/apis/signalman.dev/v1alpha1/namespaces/${namespace}/deliveries`;
    this.#deliveries = follow({ client: this.stage.client, path: deliveries }, (object) => this.saves.push(toSave(object)));
  }

  /** Adds the GitRepos. Once their first commits are reported, every later change must be reported too. */
  async begin(): Promise<void> {
    for (const { name, repository } of this.gitRepos)
      this.#now.addGitRepo({ namespace, name, repo: repository.url, pollingIntervalMs: this.pollingIntervalMs });
    const isTold = (it: GitRepoOfWorld) => this.#shown(it, it.repository.head) === "success";
    await until("every first commit is reported", () => this.gitRepos.every(isTold));
  }

  /**
   * Performs `count` rollouts, as users would. Most wait for the clusters, every second one waits until GitHub shows the outcome,
   * and some do not wait.
   */
  async rollOut(gitRepo: GitRepoOfWorld, { count, dice }: { count: number; dice: Dice }): Promise<void> {
    for (let rollout = 1; rollout < count; rollout += 1) {
      await this.#deployed(gitRepo);
      if (rollout % 2 === 0) {
        const told = this.#told(gitRepo);
        this.#awaited.set(told, Date.now());
        await told.finally(() => this.#awaited.delete(told));
      }
      await delay(dice.between(500, 6_000));
      // The last rollout must be able to succeed.
      const act = rollout === count - 1 ? "push" : dice.weighted(actWeights);
      await this.#act(gitRepo, act, dice);
    }
  }

  /** Resolves when GitHub shows every outcome that users are waiting for now. */
  async reported(): Promise<void> {
    await Promise.allSettled(this.#awaited.keys());
  }

  /** The longest time for which any user has been waiting for an outcome; 0 if nobody is waiting. */
  get longestWaitMs(): number {
    return Math.max(0, ...[...this.#awaited.values()].map((sinceMs) => Date.now() - sinceMs));
  }

  /** Makes GitHub and the receivers reachable again. */
  endFaults(): void {
    this.stage.github.faults.clear();
    this.stage.github.setOutage("up");
    for (const receiver of Object.values(this.receivers)) receiver.behave({ kind: "ok" });
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await this.mirrored.written();
    await this.#deliveries?.stop();
    await Promise.all(this.#faces.map((it) => it.close()));
  }

  get #now(): Fleet {
    this.#advance();
    return this.fleet;
  }

  /** On a busy machine Fleet's clock falls behind, and catches up in steps. So the API server lags by only a few writes. */
  #advance(): void {
    const nowMs = Date.now();
    while (this.fleet.nowMs < nowMs && this.mirrored.waiting <= waitingMax) {
      this.fleet.advance(Math.min(this.fleet.nowMs + passMs, nowMs));
      if (!this.#isTouched) continue;
      this.#isTouched = false;
      this.truth.look(this.fleet, { offline: new Set(), gitRepos: new Set(this.gitRepos.map(({ name }) => name)) }, nowMs);
    }
  }

  async #act(gitRepo: GitRepoOfWorld, act: keyof typeof actWeights, dice: Dice): Promise<void> {
    const { repository } = gitRepo;
    const { head } = repository;
    if (gitRepo.revision !== "" && act !== "pin") this.#pin(gitRepo, "");
    switch (act) {
      case "push":
        await this.#push(repository, { outcome: { kind: "ok" }, parents: [head] });
        break;
      case "quickPushes":
        for (const _ of [1, 2]) await this.#push(repository, { outcome: { kind: "ok" }, parents: [repository.head] });
        break;
      case "pushBad":
        await this.#push(repository, { outcome: dice.pick(badOutcomes), parents: [head] });
        break;
      case "merge": {
        const change = await this.#push(repository, { outcome: null, parents: [head] });
        await this.#push(repository, { outcome: { kind: "ok" }, parents: [head, change.sha], number: repository.commits.size });
        break;
      }
      case "forcePush": {
        // Keep the first commit: histories without a common ancestor cannot be compared, so their new commits are unknown.
        const [parent = head] = repository.commit(head).parents;
        await this.#push(repository, { outcome: { kind: "ok" }, parents: [parent] });
        break;
      }
      case "pin":
        this.#pin(
          gitRepo,
          dice.pick([...repository.commit(head).contains].filter((sha) => repository.commit(sha).isGood).slice(-4)),
        );
        break;
    }
  }

  #pin(gitRepo: GitRepoOfWorld, revision: string): void {
    gitRepo.revision = revision;
    this.acts.tell(Date.now(), `${gitRepo.name} ${revision === "" ? "follows its branch again" : `is pinned to ${revision}`}`);
    this.wanted.look(this.gitRepos, Date.now());
    this.#now.setRevision(gitRepo.name, revision);
  }

  /** If the outcome is null, the branch does not move: the commit is a pull request's head. */
  async #push(repository: RepositoryTruth, { outcome, parents, number }: Pushed): Promise<TrueCommit> {
    const text = `${repository.name} ${repository.commits.size}`;
    const sha = createHash("sha1").update(text).digest("hex");
    const tree = new Map([["app", { manifest: text, outcome: outcome ?? { kind: "ok" } }]]);
    const nowMs = Date.now();
    const hosted = this.stage.github.repository(`acme/${repository.name}`);
    const history = hosted.history as RecordedHistory;
    history.add({ sha, parents, message: text });
    const [, headSha] = parents;
    const merged =
      number === undefined || headSha === undefined ? null : { number, headSha, title: "Change", mergeCommitSha: sha };
    if (merged !== null) hosted.recordMergedPullRequest(merged);
    const pullRequest =
      merged === null ? null : { number: merged.number, headSha: merged.headSha, mergeCommit: sha, title: "Change", url: "" };
    const commit = repository.add({ sha, parents, tree, pushedMs: nowMs, knownMs: nowMs, pullRequest });
    for (const { path, patch } of repository.lines.diff(sha)) history.addLines(sha, { path, patch: patch ?? "" });
    if (outcome === null) return commit;
    await history.setBranch("main", sha);
    repository.moveHead(sha, nowMs);
    this.wanted.look(this.gitRepos, nowMs);
    this.acts.tell(nowMs, `${repository.name}: ${sha} is pushed after ${parents.join(" and ") || "nothing"}: ${outcome.kind}`);
    return commit;
  }

  /** The state of the commit's status; "" if it has none. */
  #shown({ name, repository }: GitRepoOfWorld, sha: string): string {
    return this.stage.github.latestStatuses(`acme/${repository.name}`, sha).get(contexts.status(name))?.state ?? "";
  }

  /** Waits until GitHub shows an outcome, so that the fraction of reported commits does not depend on the machine's speed. */
  async #told(gitRepo: GitRepoOfWorld): Promise<void> {
    const { repository, revision } = gitRepo;
    const sha = revision === "" ? repository.head : revision;
    const isOver = () => (revision === "" && repository.head !== sha) || !["", "pending"].includes(this.#shown(gitRepo, sha));
    await until(`${gitRepo.name}'s ${sha} is reported`, isOver, patienceMs);
  }

  /** Waits until the clusters run the desired commit or, if they cannot, until Fleet has had time to notice. */
  async #deployed({ name, repository, revision }: GitRepoOfWorld): Promise<void> {
    const sha = revision === "" ? repository.head : revision;
    const { tree, isGood } = repository.commit(sha);
    // Another GitRepo of the repository may push meanwhile: then there is nothing left to wait for.
    const isOver = () =>
      (revision === "" && repository.head !== sha) || this.truth.wasTrue({ gitRepo: name, tree }, [Date.now(), Date.now()]);
    if (isGood) await until(`${name} runs ${sha}`, isOver, patienceMs);
    else await delay(badMs);
  }
}

interface Pushed {
  readonly outcome: BundleOutcome | null;
  readonly parents: readonly string[];
  /** The number of the pull request that it merges. */
  readonly number?: number;
}

/** The time for Fleet's polling, the Job and the steps after it. */
const badMs = 5_000;
/** A wait usually takes seconds. It is longer on a busy machine, where Fleet waits for the API server. */
const patienceMs = 300_000;
const badOutcomes: readonly BundleOutcome[] = [
  { kind: "jobFails", message: "invalid fleet.yaml" },
  { kind: "applyFails", message: "spec.selector: field is immutable" },
];
const hookEvents = ["GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack", "GitRepoDegraded"];
