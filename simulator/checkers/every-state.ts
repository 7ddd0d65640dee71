import { parseDuration } from "../../src/core/fields/duration.ts";
import type { NotificationOfWorld } from "../simulation/notification-of-world.ts";
import { namespace } from "../simulation/simulated-notification.ts";
import type { GitRepoOfWorld, SimulatedWorld } from "../simulation/simulated-world.ts";
import type { Wanted } from "../simulation/wanted-timeline.ts";
import { checkinMs, worldTimings } from "../simulation/world-timings.ts";
import { contexts, inPlace } from "./contexts.ts";
import { storedFromMs } from "./first-sight.ts";
import { appsOf } from "./own-apps.ts";
import { repositoryWith } from "./repository-with.ts";
import { type ToldEvent, toldStreams, whoseStream } from "./told-event.ts";
import type { Checker, Violation } from "./violation.ts";

/** The time after a poll in which Fleet replaces and runs the Job, and the agents apply and report the commit. */
const rolloutMs = 15_000;

/** The minimum time from the start of a rollout to a final failure. */
const failedMs = 5_000;

const begun: ReadonlySet<string> = new Set(["GitRepoDeploying"]);
const deployed: ReadonlySet<string> = new Set(["GitRepoReady", "GitRepoRolledBack"]);
const failed: ReadonlySet<string> = new Set(["GitRepoFailed", "GitRepoDegraded"]);

interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** An interval in which one process observed every change. */
interface SeenSpan extends Span {
  /** When the process began. */
  readonly begunMs: number;
}

/** A receiver of a GitRepo's states, in order. */
interface Listener {
  readonly stream: string;
  readonly gitRepo: GitRepoOfWorld;
  readonly by: NotificationOfWorld;
  /** The listener shows a state for each commit, not only for the last one. */
  readonly marksCommits?: true;
  /** The listener receives `GitRepoDeploying`. */
  readonly hearsBeginnings: boolean;
  readonly told: readonly Pick<ToldEvent, "timestampMs" | "at" | "type">[];
}

/** The true state of a commit during an interval. It must be reported if it lasts for `graceMs`. */
interface State extends Span {
  readonly commit: string;
  readonly what: "begins" | "runs" | "fails";
  readonly saidBy: ReadonlySet<string>;
  readonly graceMs: number;
}

/**
 * Checks that intermediate states are reported too: a commit begins, runs, fails, or becomes unhealthy after it ran. A state must
 * be reported if a process saw it for longer than its grace period or hold, whatever came next. Under `latest` this applies only
 * if the receiver was always available; otherwise the message may be superseded.
 */
export const everyState: Checker<SimulatedWorld> = (world) => {
  // Worlds with targets or shards have their own checkers.
  if (world.isDivided || world.shards.length > 1) return [];
  return listenersOf(world).flatMap((listener) =>
    statesOf(world, listener)
      .filter((it) => it.toMs - it.fromMs >= it.graceMs && !isTold(world, listener, it))
      .map(({ what, commit, toMs }): Violation => {
        return { promise: "every state", ms: toMs, text: `${listener.stream} was never told that ${commit} ${what}` };
      }),
  );
};

/**
 * The listeners that exist at the end. Other checkers cover the messages that were due before a destination was last changed,
 * or before its GitRepo was created again.
 */
function listenersOf(world: SimulatedWorld): readonly Listener[] {
  const { notifications, notification, gitRepos, ledger, faults, access } = world;
  const told = toldStreams(ledger.of("hook"));
  const mayBeSuperseded = faults.places.has("hook") || faults.places.has("save") || access.hasParked || access.isMissed;
  const all = notifications.flatMap((by) => {
    const destinations = by === notification ? (mayBeSuperseded ? ["log"] : ["log", "chat"]) : ["audit"];
    const hearsAll = (destination: string) => by.forms.ever(destination).every(({ order }) => order !== "latest");
    return destinations.filter((it) => !mayBeSuperseded || hearsAll(it)).map((destination) => ({ by, destination }));
  });
  const marked = mayBeSuperseded || hasHeldUpGitHub(world) ? [] : markedIn(world);
  const heard = all.flatMap(({ by, destination }) =>
    gitRepos.flatMap((gitRepo): Listener[] => {
      const isHeard = gitRepo.isThere && by.isThere && by.selects(gitRepo.name) && by.forms.now(destination).isThere;
      // After a change of repository, the queued messages are sent first, then only the new repository's current state
      // (docs/reference/guarantees-in-detail.md).
      if (!isHeard || (mayBeSuperseded && gitRepo.formerly !== undefined)) return [];
      const stream = `Notification/${namespace}/${by.name}/${destination}:${namespace}/${gitRepo.name}:`;
      const hearsBeginnings = destination !== "chat" && !by.forms.now(destination).isBrief;
      return [{ stream, gitRepo, by, hearsBeginnings, told: told.get(stream) ?? [] }];
    }),
  );
  return [...heard, ...marked];
}

/** True if a write to GitHub may have waited until a newer message replaced it. */
function hasHeldUpGitHub({ faults, gitHub, hasClusterNews }: SimulatedWorld): boolean {
  // Worlds with cluster events last for hours, and a status is not rewritten more than an hour after its success.
  return (
    hasClusterNews ||
    faults.places.has("write") ||
    faults.places.has("read") ||
    faults.places.has("ask") ||
    gitHub.rateLimit.untilMs > 0
  );
}

/** Treats commit statuses as listeners, like webhooks. They too must report a commit that became unhealthy after deployment. */
function markedIn({ notification: by, gitRepos, ledger }: SimulatedWorld): readonly Listener[] {
  const { isThere, place } = by.forms.now("status");
  if (!isThere || by.forms.ever("status").some((it) => it.place !== place || !it.isThere)) return [];
  return gitRepos.flatMap((gitRepo): Listener[] => {
    if (!gitRepo.isThere || !by.isThere || !by.selects(gitRepo.name) || gitRepo.formerly !== undefined) return [];
    const stream = `Notification/${namespace}/${by.name}/status:${namespace}/${gitRepo.name}:`;
    const ours = ledger.of("status").filter((it) => it.context === inPlace(contexts.status(gitRepo.name), place));
    const told = ours.map(({ ms, sha, state }) => ({ timestampMs: ms, at: sha, type: typeOf[state] ?? "GitRepoDeploying" }));
    return [{ stream, gitRepo, by, marksCommits: true, hearsBeginnings: false, told }];
  });
}

const typeOf: Readonly<Record<string, string>> = { success: "GitRepoReady", failure: "GitRepoFailed" };

function statesOf(world: SimulatedWorld, listener: Listener): readonly State[] {
  const {
    by,
    gitRepo: { name, addedMs = -Infinity },
  } = listener;
  const seen = seenSpans(world, name);
  return world.wanted.of(name).flatMap((wanted) =>
    seen.flatMap((span) => {
      const during = {
        ...wanted,
        begunMs: span.begunMs,
        fromMs: Math.max(wanted.fromMs, span.fromMs, by.changedMs, addedMs),
        toMs: Math.min(wanted.toMs, span.toMs),
      };
      if (during.fromMs >= during.toMs) return [];
      // The start of a rollout need not be reported if it happened before the first observation.
      const isBeginning = listener.hearsBeginnings && wanted.fromMs > Math.max(span.fromMs, by.changedMs, addedMs);
      return [...(isBeginning ? [beginning(world, listener, during)] : []), ...outcomes(world, listener, during)];
    }),
  );
}

/**
 * The intervals in which one process observed a GitRepo, with no watch cut and no act on that GitRepo. If saves failed, ended
 * terms are skipped, because unstored state is lost with its process (docs/reference/guarantees-in-detail.md).
 */
function seenSpans({ ledger, shards, faults, nowMs }: SimulatedWorld, gitRepo: string): readonly SeenSpan[] {
  const touched = ledger.of("told").flatMap(({ ms, text }) => (text.includes(gitRepo) ? [ms] : []));
  return shards.flatMap(({ terms, watch }) =>
    terms
      .filter((it) => it.toMs === Infinity || !faults.places.has("save"))
      .flatMap((term) => {
        const endMs = Math.min(term.toMs, nowMs);
        const breaks = [...touched, ...watch.breaks].filter((ms) => term.fromMs < ms && ms < endMs);
        const inOrder = [term.fromMs, ...breaks, endMs].sort((one, other) => one - other);
        return inOrder.slice(1).map((toMs, index) => ({ fromMs: inOrder[index] ?? toMs, toMs, begunMs: term.fromMs }));
      }),
  );
}

/** False if the commit is older than, or diverged from, an earlier wanted commit. Such a step must be confirmed first. */
function isForward(world: SimulatedWorld, gitRepo: GitRepoOfWorld, { sha: commit, fromMs }: Wanted): boolean {
  const { contains } = repositoryWith(gitRepo, commit).commit(commit);
  return world.wanted.of(gitRepo.name).every((it) => it.fromMs > fromMs || contains.has(it.sha));
}

/** A rollout's start. If the stream waits for a confirmation or for GitHub until the outcome, it reports only the outcome. */
function beginning(world: SimulatedWorld, { gitRepo, by }: Listener, wanted: Wanted): State {
  const { sha: commit, fromMs, toMs } = wanted;
  const { isGood, tree } = repositoryWith(gitRepo, commit).commit(commit);
  const seenMs = pollMaxMs(world) + rolloutMs;
  // A resource that was changed by hand makes the next commit fail, even a good commit.
  const isDrifted = world.truth
    .spells({ gitRepo: gitRepo.name, tree })
    .some((it) => it.kind === "drifted" && it.fromMs < toMs && it.toMs > fromMs);
  // If an earlier commit's Job cloned this one, the grace period of its error has already passed.
  const isCloned = world.fleet.strayClones.some((it) => it.gitRepo === gitRepo.name && it.sha === commit);
  const endedMs = isGood && !isDrifted ? timeOf(by, "settle") : isCloned ? 0 : failedMs;
  const waitedMs = world.questions.waitedMs(commit, [fromMs, fromMs + seenMs + endedMs]);
  const graceMs = isForward(world, gitRepo, wanted) && waitedMs <= endedMs ? seenMs + waitedMs : Infinity;
  return { fromMs, toMs, commit, what: "begins", saidBy: begun, graceMs };
}

/** A commit that was already running at the first observation has no status that could stay green. */
function fellIllUntold({ marksCommits, told }: Listener, { commit, ranBefore }: { commit: string; ranBefore: boolean }): boolean {
  return marksCommits === true && ranBefore && !told.some(({ at, type }) => at === commit && type === "GitRepoReady");
}

function outcomes(world: SimulatedWorld, listener: Listener, { sha: commit, ...wanted }: Wanted & SeenSpan): readonly State[] {
  const { gitRepo, by } = listener;
  // Two later polls confirm a rollback if GitHub does not (core/verdict/desired-commit.ts).
  const confirmedMs = isForward(world, gitRepo, { ...wanted, sha: commit }) ? 0 : 2 * pollMaxMs(world);
  const repository = repositoryWith(gitRepo, commit);
  // A status by app has the states of the commit's own apps, and none if there are no such apps.
  const apps = world.isByApp && listener.marksCommits === true ? appsOf(repository, commit) : undefined;
  if (apps?.length === 0) return [];
  const spells = world.truth.spells({ gitRepo: gitRepo.name, tree: repository.commit(commit).tree, apps });
  return spells.flatMap((spell): State[] => {
    const span = { fromMs: Math.max(spell.fromMs, wanted.fromMs), toMs: Math.min(spell.toMs, wanted.toMs) };
    if (span.fromMs >= span.toMs || spell.kind === "unknown") return [];
    const seenMs = pollMaxMs(world) + rolloutMs + confirmedMs + world.questions.waitedMs(commit, [span.fromMs, span.toMs]);
    // While the GitRepo is paused, a commit neither runs nor fails, regardless of what is on the clusters.
    if (gitRepo.pauses?.some((it) => it.fromMs < span.toMs && it.toMs > span.fromMs) === true) return [];
    if (spell.kind !== "held") {
      if (fellIllUntold(listener, { commit, ranBefore: spells.some((it) => it.kind === "held" && it.toMs <= spell.fromMs) }))
        return [];
      // A pre-existing problem counts only after the agent has checked in.
      const graceMs = seenMs + checkinMs + timeOf(by, spell.kind === "drifted" ? "errorGrace" : "notReadyDeadline");
      return [{ ...span, commit, what: "fails", saidBy: failed, graceMs }];
    }
    if (!isKnown(world, listener, { ...span, begunMs: wanted.begunMs })) return [];
    // One more poll is needed to confirm the commit.
    const graceMs = seenMs + pollMaxMs(world) + timeOf(by, "settle");
    return [{ ...span, commit, what: "runs", saidBy: deployed, graceMs }];
  });
}

/**
 * A commit that is already running at the first observation is not reported. There is a new first observation if a GitRepo is
 * recreated, or if a previous process's write of the stream arrived after its successor had read the store
 * (docs/reference/guarantees-in-detail.md#discovery).
 */
function isKnown(world: SimulatedWorld, { stream, gitRepo, told }: Listener, { fromMs, begunMs }: SeenSpan): boolean {
  const { addedMs = -Infinity } = gitRepo;
  const before = told.filter((it) => it.timestampMs >= addedMs + world.skewMs && it.timestampMs <= fromMs - world.skewMs);
  if (before.length === 0) return false;
  return before.some((it) => it.timestampMs >= begunMs + world.skewMs) || storedFromMs(world, whoseStream(stream)) < begunMs;
}

/** One `timing` setting of a Notification, in milliseconds. */
function timeOf({ object }: NotificationOfWorld, name: string): number {
  const { timing } = (object as { spec: { timing: Readonly<Record<string, string>> } }).spec;
  return parseDuration(timing[name] ?? "") ?? Infinity;
}

/** The longest time between two polls, including jitter (fleet-timings.ts, pollJitter). */
function pollMaxMs({ pollingIntervalMs }: SimulatedWorld): number {
  return pollingIntervalMs * (1 + worldTimings.pollJitter);
}

/**
 * True if the state was reported during its interval or by the last message before it. An unchanged state is not reported again.
 */
function isTold({ skewMs }: SimulatedWorld, listener: Listener, { fromMs, toMs, commit, saidBy }: State): boolean {
  const told = listener.marksCommits === true ? listener.told.filter(({ at }) => at === commit) : listener.told;
  const before = told.findLast((it) => it.timestampMs <= fromMs - skewMs);
  const during = told.filter((it) => it.timestampMs > fromMs - skewMs && it.timestampMs <= toMs + skewMs);
  return [...(before === undefined ? [] : [before]), ...during].some((it) => it.at === commit && saidBy.has(it.type));
}
