import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { gitRepoOf } from "../../simulator/checkers/contexts.ts";
import { checkVisible } from "../../simulator/checkers/index.ts";
import type { ObservedWorld } from "../../simulator/checkers/observed-world.ts";
import { oneSender } from "../../simulator/checkers/one-sender.ts";
import { Dice } from "../../simulator/simulation/dice.ts";
import { type Entry, type Hook, Ledger, type Status } from "../../simulator/simulation/ledger.ts";
import { deliveryBytesMax } from "../../src/core/delivery/stream/delivery.ts";
import { ChaosWorld } from "./chaos/chaos-world.ts";
import { observe, storyOf } from "./chaos/observe.ts";
import { Replicas } from "./chaos/replicas.ts";
import { Stage } from "./stage.ts";
import { until } from "./until.ts";

const gitRepoCount = 20;
const rolloutsOfEach = 10;
/** The seed fixes the users' actions and which replica is killed when. Their exact timing still differs in each run. */
const seed = Number(process.env["CHAOS_SEED"] ?? 1);
/** Allows for the retry pauses of receivers that were down, and for a Lease to expire. */
const quietMs = 90_000;
/** The longest time for which GitHub's faults may delay an outcome that a user waits for. */
const troubledMs = 60_000;
/** This limit only ends a run that hangs. */
const chaosMs = 1_200_000;

let stage: Stage;
let world: ChaosWorld;
let replicas: Replicas;
beforeAll(async () => {
  stage = await Stage.start();
  world = new ChaosWorld(stage, { gitRepoCount, seed });
  await world.prepare();
  replicas = await Replicas.start(stage);
});
afterAll(async () => {
  await replicas?.stop();
  await world?.stop();
  await stage?.stop();
});

/**
 * Cycles GitHub through rate limits, outages, hangs and lost responses until the run ends. When few GitRepos are left, the faults
 * that count requests would hit every retry, forever. So GitHub recovers for a while if an outcome is late.
 */
async function troubleGitHub(dice: Dice, isOver: () => boolean): Promise<void> {
  const { github } = stage;
  const write = { method: "POST" } as const;
  while (!isOver()) {
    if (world.longestWaitMs > troubledMs) {
      github.faults.clear();
      await world.reported();
    }
    github.fault({ kind: "resetAfter", match: write, times: 3 });
    await delay(dice.between(5_000, 10_000));
    const endMs = Date.now() + 4_000;
    const trouble = dice.pick(["primary", "secondary", "refused", "503", "hang"] as const);
    if (trouble === "primary") github.fault({ kind: "primaryLimit", resetInSeconds: 4, untilMs: endMs });
    if (trouble === "secondary") github.fault({ kind: "secondaryLimit", retryAfterSeconds: 2, untilMs: endMs });
    if (trouble === "hang") github.fault({ kind: "hang", times: 2 });
    if (trouble === "refused" || trouble === "503") github.setOutage(trouble);
    await delay(4_000);
    github.setOutage("up");
  }
}

/** Describes a problem, with the events of the GitRepo that it names and the last lines of the replicas' logs. */
function explained(problem: string): string {
  const concerned = world.gitRepos.find(({ name }) => problem.includes(name));
  const story = concerned === undefined ? "" : storyOf(observe(world, replicas.startsMs), concerned.name);
  return `${problem}\n${story}\n${replicas.lastWords}`;
}

describe(`${gitRepoCount * rolloutsOfEach} rollouts of ${gitRepoCount} GitRepos while replicas are killed and other services fail (CHAOS_SEED=${seed})`, () => {
  test(
    "no message is lost, out of order, duplicated or false, and two processes never send at once",
    { timeout: chaosMs },
    async () => {
      const dice = new Dice(seed);
      await world.begin();
      let isOver = false;
      const haunted = [
        replicas.haunt(dice.fork("kills"), { isOver: () => isOver, reported: () => world.reported() }),
        troubleGitHub(dice.fork("github"), () => isOver),
      ];
      await Promise.all(world.gitRepos.map((it) => world.rollOut(it, { count: rolloutsOfEach, dice: dice.fork(it.name) })))
        .catch((error: unknown) => expect.fail(explained(String(error))))
        .finally(() => (isOver = true));
      await Promise.all(haunted);
      world.endFaults();
      await replicas.killAll();
      const violations = () => checkVisible(observe(world, replicas.startsMs)).map(({ promise, text }) => `${promise}: ${text}`);
      await until("everything is reported", () => violations().length === 0, quietMs).catch(() => {});
      // Wait until no process is left that could send more.
      expect(await replicas.end()).toEqual([0, 0]);
      expect(violations(), explained(violations()[0] ?? "")).toEqual([]);
      expect(oneSender(replicas)).toEqual([]);
      expect(stage.github.violations).toEqual([]);
      expect(new Set(replicas.exitCodes)).toEqual(new Set([0]));
      // Check that the faults took effect: both replicas sent, and many requests were repeated or lost.
      expect(replicas.kills).toBeGreaterThan(5);
      expect(new Set(replicas.sendings.map((it) => it.process)).size).toBe(2);
      // A replica that is killed repeatedly might have reported only the last commits.
      const outcomes = observe(world, replicas.startsMs)
        .ledger.of("status")
        .filter((it) => it.state !== "pending");
      const told = new Set(outcomes.map((it) => `${it.sha} ${it.context}`)).size;
      expect(told).toBeGreaterThan((gitRepoCount * rolloutsOfEach) / 2);
    },
  );

  // Runs the checkers on the records with one change, which simulates a product that violates a guarantee.
  const found = (change: (world: ObservedWorld) => ObservedWorld) => checkVisible(change(observe(world, replicas.startsMs)));
  const doctored = (change: (world: ObservedWorld) => ObservedWorld) => new Set(found(change).map((it) => it.promise));
  const withEntries = (change: (entries: readonly Entry[]) => readonly Entry[]) => (observed: ObservedWorld) => {
    const ledger = new Ledger();
    const kept = (["look", "save", "hook", "status"] as const).flatMap((kind): Entry[] => observed.ledger.of(kind));
    for (const entry of change(kept.toSorted((a, b) => a.ms - b.ms))) ledger.add(entry);
    return { ...observed, ledger };
  };
  const lastOf = (entries: readonly Entry[], destination: string) =>
    entries.findLast((it): it is Hook => it.kind === "hook" && it.isTaken && it.stream.includes(`/${destination}:`));

  test("counter-test: the checkers find a missing webhook, a missing comment and a late success", () => {
    for (const destination of ["board", "log", "chat"]) {
      const isOurs = (it: Entry) => it.kind === "hook" && it.stream.includes(`/${destination}:`);
      const lost = found(withEntries((entries) => entries.filter((it) => !isOurs(it))));
      const promises = lost.filter((it) => it.text.includes(`/${destination}:`)).map((it) => it.promise);
      expect(
        promises.filter((it) => it === "nothing lost"),
        destination,
      ).toHaveLength(gitRepoCount);
      // Only `log` must get every message. The others need only the last.
      expect(promises.includes("every message"), destination).toBe(destination === "log");
    }
    const withoutComments = (observed: ObservedWorld): ObservedWorld => ({
      ...observed,
      gitHub: { ...observed.gitHub, comments: () => [] },
    });
    expect(doctored(withoutComments)).toContain("conversations");
    const late = (observed: ObservedWorld) =>
      withEntries((entries) =>
        entries.map((it) => (it.kind === "status" && it.state === "success" ? postedLate(observed, it) : it)),
      )(observed);
    expect(doctored(late)).toContain("truth");
  });

  /** The same status, as if it had been posted three seconds after the clusters moved on to other content. */
  function postedLate(observed: ObservedWorld, status: Status): Status {
    const { truth, nowMs } = observed;
    const gitRepo = gitRepoOf(status.context);
    const { tree } = observed.find(gitRepo).repository.commit(status.sha);
    let endMs = status.ms;
    while (endMs < nowMs && truth.wasTrue({ gitRepo, tree }, [endMs, endMs])) endMs += 50;
    const laterMs = endMs < nowMs ? endMs + 3_000 - status.ms : 0;
    return { ...status, ms: status.ms + laterMs, sinceMs: status.sinceMs + laterMs };
  }

  test("counter-test: the checkers find lost, repeated, reordered, false or still pending messages in an edited record", () => {
    expect(doctored((observed) => observed)).toEqual(new Set());
    const without = (destination: string) =>
      withEntries((entries) => {
        const last = lastOf(entries, destination);
        return entries.filter((it) => it.kind !== "hook" || it.stream !== last?.stream || it.sequence !== last.sequence);
      });
    expect(doctored(without("log"))).toContain("nothing lost");
    const gap = withEntries((entries) => {
      const { stream, sequence } = lastOf(entries, "log") ?? { sequence: 0 };
      return entries.filter((it) => it.kind !== "hook" || it.stream !== stream || it.sequence !== sequence - 1);
    });
    expect(doctored(gap)).toContain("webhook identity");
    const first = (entries: readonly Entry[]) => entries.find((it): it is Hook => it.kind === "hook" && it.isTaken);
    const lateRetry = withEntries((entries) => {
      const old = first(entries);
      return old === undefined ? entries : [...entries, { ...old, ms: Date.now() }];
    });
    expect(doctored(lateRetry)).toContain("order");
    const otherBody = withEntries((entries) => {
      const old = first(entries);
      return old === undefined ? entries : [...entries, { ...old, body: old.body.replace("}", " }") }];
    });
    expect(doctored(otherBody)).toContain("webhook identity");
    const twice = withEntries((entries) => entries.flatMap((it): Entry[] => (it.kind === "status" ? [it, it] : [it])));
    expect(doctored(twice)).toContain("no duplicates");
    const early = withEntries((entries) =>
      entries.map((it) =>
        it.kind === "status" && it.state === "success" ? { ...it, ms: it.ms - 60_000, sinceMs: it.sinceMs - 60_000 } : it,
      ),
    );
    expect(doctored(early)).toContain("truth");
    const open = (observed: ObservedWorld): ObservedWorld => {
      const shown = observed.gitHub.latestStatuses().map((it) => ({ ...it, state: "pending" }));
      return { ...observed, gitHub: { ...observed.gitHub, latestStatuses: () => shown } };
    };
    expect(doctored(open)).toContain("pendings");
    const comments = (observed: ObservedWorld): ObservedWorld => {
      const doubled = observed.gitHub.comments().map((it) => ({ ...it, bodies: [...it.bodies, ...it.bodies] }));
      return { ...observed, gitHub: { ...observed.gitHub, comments: () => doubled } };
    };
    expect(doctored(comments)).toContain("no duplicates");
    const large = withEntries((entries) =>
      entries.map((it) => (it.kind === "save" ? { ...it, bytes: deliveryBytesMax + 1 } : it)),
    );
    expect(doctored(large)).toContain("bounds");
    const backToFirst = withEntries((entries) => {
      const old = entries.find((it): it is Hook => it.kind === "hook" && it.stream.includes("/board:"));
      const [ms, body] = [Date.now(), old?.body.replace('"relation":"first"', '"relation":"diverged"') ?? ""];
      return old === undefined ? entries : [...entries, { ...old, ms, sinceMs: ms, body }];
    });
    expect(doctored(backToFirst)).toContain("desired");
    const unsure = withEntries((entries) =>
      entries.map((it) =>
        it.kind === "hook" ? { ...it, body: it.body.replace('"relation":"ahead"', '"relation":"unknown"') } : it,
      ),
    );
    expect(found(unsure).map((it) => it.text)).toContainEqual(expect.stringContaining("as unknown: GitHub had told"));
    const other = { "replica-a": "replica-b", "replica-b": "replica-a" } as Readonly<Record<string, string>>;
    const swapped = replicas.sendings.map((it) => ({ ...it, process: other[it.process] ?? "" }));
    expect(oneSender({ sendings: swapped, holdings: replicas.holdings })).not.toEqual([]);
  });
});
