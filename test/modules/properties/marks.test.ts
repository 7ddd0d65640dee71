import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { Dice } from "../../../simulator/simulation/dice.ts";
import { FaultPlan } from "../../../simulator/simulation/fault-plan.ts";
import { Ledger } from "../../../simulator/simulation/ledger.ts";
import { Life } from "../../../simulator/simulation/life.ts";
import { botLogin, SimulatedGitHub } from "../../../simulator/simulation/simulated-github.ts";
import type { Ask } from "../../../simulator/simulation/simulated-github-call.ts";
import { octokitTo } from "../../../simulator/simulation/simulated-octokit.ts";
import { limits } from "../../../src/core/limits.ts";
import { buildEventData } from "../../../src/core/message/event-document.ts";
import type { CommitResult, Message } from "../../../src/core/message/message.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { hostKinds } from "../../../src/core/destination/kinds.ts";
import { checkRunDestination } from "../../../src/hosts/github/check-run.ts";
import { deploymentDestination } from "../../../src/hosts/github/deployment.ts";
import type { Attempt, Destination, DestinationIo } from "../../../src/destinations/destination.ts";
import { dispatchDestination } from "../../../src/hosts/github/repository-dispatch.ts";
import { SlotMemories } from "../../../src/engine/slot-memories.ts";
import { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import { attemptOf, neverAborted } from "../github/destination-under-test.ts";
import { hostThrough } from "../github/host-of.ts";
import type { GitHubRepository } from "../../../src/hosts/github/github-host.ts";

/** A stream's messages: the commit's index in a linear history, the outcome, and which request loses its response. */
const walks = fc.array(
  fc.record({
    place: fc.nat({ max: 5 }),
    outcome: fc.constantFrom("deploying", "ready", "failed"),
    lost: fc.option(fc.nat({ max: 5 })),
    restarts: fc.boolean(),
  }),
  { minLength: 1, maxLength: 8 },
);
type Step = typeof walks extends fc.Arbitrary<(infer T)[]> ? T : never;

/** One message, and the fault of its attempt. */
interface PlannedMessage {
  readonly message: Message;
  readonly step: Step;
}

const shaOf = (place: number) => String(place).padEnd(40, "0");
const events = { deploying: "GitRepoDeploying", ready: "GitRepoReady", failed: "GitRepoFailed" } as const;
const resultOf = { deploying: "waiting", ready: "deployed", failed: "failed" } as const;

/**
 * The messages that the core would send along the walk: a rollback once the older commit runs, and the result of each replaced
 * commit. During a step back, only the commit at which it ended is reported.
 */
function messagesOf(walk: readonly Step[]): readonly PlannedMessage[] {
  const open = new Set<number>();
  let [current, epoch, from] = [-1, 0, -1];
  return walk.flatMap((step, index): PlannedMessage[] => {
    const { place, outcome } = step;
    const isBack = place < current;
    if ((isBack && outcome !== "ready") || (place > current && place < from)) return [];
    open.delete(place);
    const commitResults = [...open].map((it): CommitResult => ({
      commit: shaOf(it),
      result: it > place ? "rolledBack" : resultOf[outcome],
    }));
    if (isBack) [epoch, from] = [epoch + 1, current];
    else if (place >= from) from = -1;
    const relation = isBack ? "behind" : place > current ? "ahead" : "same";
    const named = isBack ? { commit: shaOf(current), rolledBackTo: shaOf(place) } : { commit: shaOf(place) };
    const message = createSampleMessage(isBack ? "GitRepoRolledBack" : events[outcome], {
      ...named,
      epoch,
      sequence: index + 1,
      relation,
      rolledBackFrom: isBack || from === -1 ? "" : shaOf(from),
      commitResults: commitResults.filter((it) => it.commit !== named.commit),
      pullRequests: [],
    });
    if (outcome === "deploying") open.add(place);
    else open.clear();
    current = place;
    return [{ message, step }];
  });
}

/** Tries each message until it is delivered. A lost response is followed by a retry, sometimes from another process. */
async function deliver(
  walk: readonly Step[],
  { destination, config }: { destination: Destination<never>; config: Attempt["config"] },
): Promise<SimulatedGitHub> {
  const gitHub = new SimulatedGitHub();
  let slots = new SlotMemories();
  let nowMs = 0;
  for (const { message, step } of messagesOf(walk)) {
    for (let tries = 0; ; tries += 1, nowMs += limits.unknownOutcomeMs) {
      const io = ioOf(gitHub, { slots, nowMs, lost: tries === 0 ? step.lost : null });
      const attempt = attemptOf(config, message, { verify: tries > 0 }) as Attempt<never>;
      const { kind } = await destination.apply(attempt, io, neverAborted);
      if (kind === "delivered") break;
      expect(["unknown", "retry"]).toContain(kind);
      expect(tries).toBeLessThan(10);
      if (step.restarts) slots = new SlotMemories();
    }
  }
  return gitHub;
}

interface Way {
  readonly slots: SlotMemories;
  readonly nowMs?: number;
  /** Which request loses its response. */
  readonly lost: number | null;
  readonly ledger?: Ledger;
}

function ioOf(gitHub: SimulatedGitHub, { slots, lost, nowMs = 0, ledger = new Ledger() }: Way): DestinationIo<GitHubRepository> {
  const life = new Life(new VirtualClock(0), () => {}, 1);
  const never = { save: 0, list: 0, ask: 0, read: 0, write: 0, hook: 0, lease: 0 };
  const faults = new FaultPlan(new Dice(1), never);
  const send = gitHub.askOf({ life, faults, ledger, now: () => 0, sinceMs: 0, stream: "", about: "" });
  let requests = 0;
  const ask: Ask = async (call) => {
    const answer = await send(call);
    requests += 1;
    if (requests - 1 === lost) throw new TypeError("fetch failed", { cause: { code: "ECONNRESET" } });
    return answer;
  };
  const unexpected = () => Promise.reject(new Error("a GitHub destination needs no such thing"));
  return {
    host: hostThrough(async () => octokitTo(ask), botLogin),
    http: unexpected,
    readSecret: unexpected,
    now: () => nowMs,
    withSlot: (slot, work) => slots.withSlot(slot, work),
    getRows: () => [],
  };
}

/** The reference implementation: the final state of each commit. */
function expectedRuns(walk: readonly Step[]): readonly string[] {
  const shown = new Map<string, string>();
  const unlessFinal = (sha: string, state: string) => {
    if ((shown.get(sha) ?? "pending") === "pending") shown.set(sha, state);
  };
  for (const { message } of messagesOf(walk)) {
    const { event, commit, rolledBackTo, rolledBackFrom } = message;
    // An older commit stays marked as deployed.
    const isKept = rolledBackFrom !== "" && shown.get(commit) === "success";
    if (event === "GitRepoDeploying" && !isKept) shown.set(commit, "pending");
    if (event === "GitRepoReady") shown.set(commit, "success");
    if (event === "GitRepoFailed" || event === "GitRepoRolledBack") shown.set(commit, "failure");
    for (const it of message.commitResults) {
      if (it.result === "deployed") unlessFinal(it.commit, "success");
      if (it.result === "failed") unlessFinal(it.commit, "failure");
      if (it.result === "rolledBack") shown.set(it.commit, "failure");
    }
    if (rolledBackTo !== "") shown.set(rolledBackTo, "success");
  }
  return [...shown].map(([sha, state]) => `${sha} ${state}`).toSorted();
}

/**
 * The reference implementation for deployments, oldest first: each rollout has one, those that no longer run are inactive, and
 * only the last one may be pending.
 */
function expectedDeployments(walk: readonly Step[]): readonly string[] {
  const made: { sha: string; epoch: number; state: string }[] = [];
  const close = (sha: string, state: string) => {
    const last = made.findLast((it) => it.sha === sha);
    if (last?.state === "pending") last.state = state;
  };
  const deactivate = (sha: string) => {
    const last = made.findLast((it) => it.sha === sha);
    if (last !== undefined) last.state = "inactive";
  };
  const applyResult = ({ commit, result }: CommitResult) => {
    if (result === "deployed") close(commit, "inactive");
    if (result === "failed") close(commit, "failure");
    if (result === "rolledBack") deactivate(commit);
  };
  for (const { message } of messagesOf(walk)) {
    const { event, commit, rolledBackTo, rolledBackFrom, epoch } = message;
    const sha = rolledBackTo || commit;
    const state = event === "GitRepoDeploying" ? "pending" : event === "GitRepoFailed" ? "failure" : "success";
    if (rolledBackTo !== "") deactivate(commit);
    const last = made.findLast((it) => it.sha === sha && it.epoch === epoch);
    if (state === "pending" && rolledBackFrom !== "" && last?.state === "success") continue;
    if (last === undefined) close(sha, "inactive");
    if (state === "success") for (const it of made) if (it !== last && it.state === "success") it.state = "inactive";
    if (last === undefined) made.push({ sha, epoch, state });
    else last.state = state;
    for (const it of message.commitResults) applyResult(it);
  }
  return made.map(({ sha, state }) => `${sha} ${state}`);
}

describe("what GitHub shows at the end of a random walk over commits, with some responses lost", () => {
  test("one check run on each commit, which shows its outcome", async () => {
    const property = fc.asyncProperty(walks, async (walk) => {
      const gitHub = await deliver(walk, {
        destination: checkRunDestination,
        config: hostKinds.checkRun.config({}),
      });
      const shown = gitHub.latestStatuses().map(({ sha, state }) => `${sha} ${state}`);
      expect(shown.toSorted()).toEqual(expectedRuns(walk));
    });
    await fc.assert(property, { numRuns: 200 });
  });

  test("one deployment for each rollout, and the last one is for the running commit", async () => {
    const config = hostKinds.deployment.config({});
    const property = fc.asyncProperty(walks, async (walk) => {
      const gitHub = await deliver(walk, { destination: deploymentDestination, config });
      const shown = gitHub.latestStatuses().map(({ sha, state }) => `${sha} ${state}`);
      expect(shown.toReversed()).toEqual(expectedDeployments(walk));
    });
    await fc.assert(property, { numRuns: 200 });
  });

  test("the walks cover every final state of a commit", () => {
    const samples = fc.sample(walks, { numRuns: 100, seed: 1 });
    const found = new Set(
      samples.flatMap((it) => [...expectedRuns(it), ...expectedDeployments(it)]).map((it) => it.split(" ")[1]),
    );
    expect(found).toEqual(new Set(["failure", "inactive", "pending", "success"]));
  });
});

test("a workflow gets each message with the documented payload, and a duplicate has the same id", async () => {
  const message = fc.record({ event: fc.constantFrom("GitRepoReady", "GitRepoFailed", "GitRepoRolledBack"), sequence: fc.nat() });
  const property = fc.asyncProperty(message, fc.option(fc.constant(0)), async ({ event, sequence }, lost) => {
    const said = { ...createSampleMessage(event), sequence };
    const gitHub = new SimulatedGitHub();
    const ledger = new Ledger();
    const slots = new SlotMemories();
    for (const each of [lost, null]) {
      const io = ioOf(gitHub, { slots, lost: each, ledger });
      const config = { type: "repositoryDispatch", eventType: "fleet" } as const;
      if ((await dispatchDestination.apply(attemptOf(config, said), io, neverAborted)).kind === "delivered") break;
    }
    const got = ledger.of("hook");
    expect(got.map(({ id }) => id)).toEqual(lost === null ? [said.id] : [said.id, said.id]);
    const timestamp = new Date(said.createdMs).toISOString();
    const payload = { type: event, timestamp, stream: "a stream", sequence, data: buildEventData(said) };
    for (const { body } of got) expect(JSON.parse(body)).toEqual(payload);
  });
  await fc.assert(property, { numRuns: 50 });
});
