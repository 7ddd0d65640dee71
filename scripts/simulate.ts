import { once } from "node:events";
import { setImmediate } from "node:timers/promises";
import { isMainThread, parentPort, Worker, workerData } from "node:worker_threads";
import type { Violation } from "../simulator/checkers/violation.ts";
import { type JudgedWorld, judgeWorld } from "../simulator/simulation/judge-world.ts";
import { knownFaultOf, sortOutKnown } from "../simulator/simulation/known-faults.ts";
import { storyOf } from "../simulator/simulation/play.ts";
import { sabotageSeeds } from "../simulator/simulation/sabotage-seeds.ts";
import { sabotages } from "../simulator/simulation/sabotages.ts";
import { noSeams, type Seams } from "../simulator/simulation/seams.ts";
import { shrink } from "../simulator/simulation/shrink.ts";
import type { SimulatedWorld } from "../simulator/simulation/simulated-world.ts";
import { storyLine } from "../simulator/simulation/story-line.ts";
import { simulateOptions } from "./simulate/simulate-options.ts";

/**
 * `npm run simulate -- --runs N --seed S` runs N random worlds with the seeds S, S+1, … and prints a summary line (see `--help`).
 * Exits with 1 if a guarantee was violated or a sabotage was not detected, and with 2 on a usage error.
 */
const call = simulateOptions(process.argv.slice(2), (Date.now() % 1_000_000_000) + 1);
if (call.kind !== "options") {
  (call.kind === "help" ? process.stdout : process.stderr).write(call.text);
  process.exit(call.kind === "help" ? 0 : 2);
}
const { seed, runs, failuresMax, jobs, sabotage, isTraced, allowsKnownFaults } = call.options;

/** The seeds that one thread runs: `from`, `from + step`, … below `end`. */
interface Share {
  readonly from: number;
  readonly end: number;
  readonly step: number;
}

/** The totals of several simulated worlds. */
interface Sum {
  worlds: number;
  messages: number;
  faults: number;
  violations: number;
  broken: number;
}

if (isMainThread) process.exitCode = sabotage === "" ? await simulate() : await sabotaged(sabotage);
// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread's port has no origins
else parentPort?.postMessage(await playShare(workerData as Share));

async function simulate(): Promise<number> {
  const begunMs = performance.now();
  const end = seed + runs;
  console.log(`seeds ${seed} to ${end - 1}`);
  const shares = Array.from({ length: jobs }, (_, job): Share => ({ from: seed + job, end, step: jobs }));
  const sums = await Promise.all(shares.map(async (share) => await (jobs === 1 ? playShare(share) : playInThread(share))));
  const total = (field: keyof Sum) => sums.reduce((all, sum) => all + sum[field], 0);
  const perSecond = (total("worlds") / (performance.now() - begunMs)) * 1_000;
  console.log(
    `${total("worlds")} worlds, ${total("messages")} messages, ${total("faults")} faults injected, ${total("violations")} violations, ${perSecond.toFixed(1)} worlds/s`,
  );
  return total("violations") === 0 ? 0 : 1;
}

/** Rejects with the thread's error. */
async function playInThread(share: Share): Promise<Sum> {
  const worker = new Worker(new URL(import.meta.url), { argv: process.argv.slice(2), workerData: share });
  const [sum] = (await once(worker, "message")) as [Sum];
  return sum;
}

async function playShare({ from, end, step }: Share): Promise<Sum> {
  const seams = noSeams;
  const sum: Sum = { worlds: 0, messages: 0, faults: 0, violations: 0, broken: 0 };
  for (let each = from; each < end && sum.broken < failuresMax; each += step) {
    const judged = await judgeWorld({
      seed: each,
      seams,
      onWorld: ({ ledger }) => {
        if (isTraced) ledger.onEntry = (entry) => tell(storyLine(entry));
      },
    });
    const { world } = judged;
    const violations = allowsKnownFaults ? withoutKnownFaults(judged, each) : judged.violations;
    sum.worlds += 1;
    sum.messages += world === null ? 0 : messagesOf(world);
    sum.faults += world === null ? 0 : faultsOf(world);
    sum.violations += violations.length;
    const [first] = violations;
    if (first === undefined) continue;
    sum.broken += 1;
    await explain({ seed: each, seams, violations, first });
    // Running worlds never yields to the event loop. Yield here, or a thread's output appears only when the thread ends.
    await setImmediate();
  }
  return sum;
}

/** Prints the names of the known faults that a world shows, and returns its other violations. */
function withoutKnownFaults({ world, violations }: JudgedWorld, worldSeed: number): readonly Violation[] {
  const { known, others } = sortOutKnown(violations, world);
  for (const name of known) console.log(`seed ${worldSeed}: known fault: ${name}`);
  return others;
}

function messagesOf({ ledger }: SimulatedWorld): number {
  return ledger.of("hook").length + ledger.of("status").length + ledger.of("comment").length;
}

function faultsOf({ faults, shards, objects }: SimulatedWorld): number {
  return faults.injected + shards.reduce((deaths, it) => deaths + it.deaths, 0) + objects.disturbances;
}

async function sabotaged(name: string): Promise<number> {
  if (name === "list") {
    for (const [known, { breaks }] of Object.entries(sabotages)) console.log(`${known.padEnd(26)} ${breaks}`);
    return 0;
  }
  const names = name === "all" ? Object.keys(sabotages) : [name];
  let missed = 0;
  for (const each of names) missed += (await findSabotage(each)) ? 0 : 1;
  console.log(`${names.length - missed} of ${names.length} sabotages found`);
  return missed === 0 ? 0 : 1;
}

/** Runs worlds until the sabotage is detected in one of them. */
async function findSabotage(name: string): Promise<boolean> {
  const known = sabotages[name];
  if (known === undefined) {
    console.error(`--sabotage ${JSON.stringify(name)}: there is none of that name. "list" tells which there are.`);
    process.exit(2);
  }
  for (const each of new Set([sabotageSeeds[name] ?? seed, ...Array.from({ length: runs }, (_, index) => seed + index)])) {
    const { world, violations } = await judgeWorld({ seed: each, seams: known.seams });
    // A known fault must not be able to hide a broken rule.
    const first = violations.find((it) => world === null || knownFaultOf(it, world) === null);
    // A world that also fails without the sabotage proves nothing.
    if (first === undefined || (await judgeWorld({ seed: each })).violations.length > 0) continue;
    console.log(`${name.padEnd(26)} seed ${String(each).padStart(5)}  ${first.promise}`);
    return true;
  }
  console.log(`${name.padEnd(26)} NOT FOUND in ${runs} worlds: ${known.breaks}`);
  return false;
}

/** Prints the seed, the violations, and the shortest story that still violates the guarantee. */
async function explain(failure: {
  seed: number;
  seams: Seams;
  violations: readonly Violation[];
  first: Violation;
}): Promise<void> {
  const { violations, first, seams } = failure;
  console.log(
    `\nseed ${failure.seed}: ${violations.length} violations. Replay it with: npm run simulate -- --seed ${failure.seed} --trace`,
  );
  for (const { promise, text } of violations.slice(0, 10)) tell(`  ${promise}: ${text}`);
  if (isTraced) return;
  const kept = await shrink({ seed: failure.seed, seams, promise: first.promise });
  console.log(`Needs ${kept.size} of ${storyOf(failure.seed).length} acts:`);
  await judgeWorld({
    seed: failure.seed,
    seams,
    keeps: (index) => kept.has(index),
    onWorld: ({ ledger }) => {
      ledger.onEntry = (entry) => tell(entry.kind === "save" ? null : storyLine(entry));
    },
  });
}

function tell(line: string | null): void {
  if (line !== null) console.log(line);
}
