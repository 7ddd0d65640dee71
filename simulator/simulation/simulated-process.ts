import { newCoreState, type CoreState } from "../../src/core/state/core-state.ts";
import { allowAnyRepository } from "../../src/core/notification/resolving/repository-policy.ts";
import { getAccountKey } from "../../src/core/destination/account.ts";
import type { Send } from "../../src/core/delivery/stream/effect.ts";
import { getRunningCommit } from "../../src/destinations/commit-marks.ts";
import type { DestinationIo } from "../../src/destinations/destination.ts";
import { Actor } from "../../src/engine/actor.ts";
import { Engine, shutdownTimeoutMs } from "../../src/engine/engine.ts";
import { RateLimits } from "../../src/hosts/github/rate-limits.ts";
import type { Clock } from "../../src/clock/clock.ts";
import { SlotMemories } from "../../src/engine/slot-memories.ts";
import { type Asker, askConsiderately } from "./considerate-ask.ts";
import type { FaultPlan } from "./fault-plan.ts";
import type { Ledger } from "./ledger.ts";
import { Life } from "./life.ts";
import type { QuestionTimeline } from "./question-timeline.ts";
import type { RepositoryTruth } from "./repository-truth.ts";
import type { Seams } from "./seams.ts";
import type { SimulatedAccess } from "./simulated-access.ts";
import { botLogin, type SimulatedGitHub } from "./simulated-github.ts";
import { SimulatedHost } from "./simulated-host.ts";
import { askOfMessage, newOctokit } from "./simulated-octokit.ts";
import { receive } from "./simulated-receiver.ts";
import type { StoredDeliveries } from "./stored-deliveries.ts";
import { createGitHubHost } from "../../src/hosts/github/github-host.ts";

/** The environment in which a process runs. It outlives the process. */
export interface Surroundings {
  readonly clock: Clock;
  readonly faults: FaultPlan;
  readonly ledger: Ledger;
  readonly gitHub: SimulatedGitHub;
  readonly access: SimulatedAccess;
  readonly deliveries: StoredDeliveries;
  readonly repositories: readonly RepositoryTruth[];
  readonly questions: QuestionTimeline;
  readonly seams: Seams;
  /** "" for the unnamed shard. */
  readonly shard: string;
  /** Schedules a turn of the engine. */
  readonly schedule: (turn: () => void) => void;
  /** The time since which the product's view may be out of date. */
  readonly staleSinceMs: () => number;
  readonly onDeath: (why: string) => void;
  /** The clock of the machine that it runs on. */
  readonly clockOf: (life: Life) => Clock;
  /** Later processes have higher numbers. */
  readonly number: number;
}

/** One process of the product: its own core, engine, actor and destinations, with simulated ports. */
export class SimulatedProcess {
  readonly life: Life;
  readonly state: CoreState;
  readonly engine: Engine;

  constructor(surroundings: Surroundings) {
    const { clock, deliveries, faults, ledger, repositories, access, onDeath, seams, number, schedule, shard } = surroundings;
    const { questions } = surroundings;
    this.life = new Life(clock, onDeath, number);
    this.state = newCoreState({ shard, repositoryPolicy: allowAnyRepository });
    const { life } = this;
    const now = () => clock.now();
    const slots = new SlotMemories();
    const machine = surroundings.clockOf(life);
    const asker: Asker = { rates: seams.rates(new RateLimits()), now: () => machine.now() };
    const { rateLimit } = surroundings.gitHub;
    const actor = new Actor({
      clock: machine,
      store: seams.store(deliveries.storeOf({ life, faults, ledger, now, shard })),
      host: seams.host(new SimulatedHost({ life, faults, repositories, questions, access, rateLimit, asker, now })),
      io: (send) => seams.io(ioOf({ ...surroundings, life, slots, asker }, send), send),
      slots,
      instance: { name: "", cluster: "simulated", shard },
      note: (effect) => {
        if (effect.kind === "note" && effect.note.kind === "defect") schedule(throwing(effect.note.reason));
      },
      signal: life.abort.signal,
    });
    this.engine = new Engine({ state: this.state, clock: seams.clock(machine, this.state), actor, schedule });
  }

  kill(why: string): void {
    this.life.die(why);
  }

  /** Handles SIGTERM like commands/run/leader-term.ts: stores decisions, lets requests in flight finish, and sends nothing more. */
  async drain(): Promise<void> {
    this.engine.drain();
    await Promise.race([this.engine.idle(), this.life.sleep(shutdownTimeoutMs)]);
  }

  /** Ends the process when it no longer holds the Lease (commands/run/leader-term.ts). */
  end(): void {
    this.engine.stop();
    this.life.end();
  }
}

/** The product continues after a defect, but a simulation must fail. */
function throwing(reason: string): () => never {
  return () => {
    throw new Error(reason);
  };
}

type Io = Omit<DestinationIo, "getRows" | "now">;

/** Makes the `Io` for one message's destination. `sinceMs` is fixed now, when the sending begins. */
function ioOf(
  {
    clock,
    faults,
    ledger,
    gitHub,
    access,
    seams,
    staleSinceMs,
    life,
    slots,
    asker,
  }: Surroundings & { life: Life; slots: SlotMemories; asker: Asker },
  { stream, rule, message }: Send,
): Io {
  const options = { life, faults, ledger, access, now: () => clock.now(), sinceMs: staleSinceMs() };
  // Rejections are recorded per account, because GitHub may deny one account and allow another.
  const as = rule.account === null ? "" : ` as ${getAccountKey(rule.account)}`;
  const ask = gitHub.askOf({ ...options, stream, about: `${message.event} ${getRunningCommit(message)}${as}` });
  askOfMessage.enterWith(async (call) => await askConsiderately(asker, { isQuestion: false, send: async () => await ask(call) }));
  return {
    host: createGitHubHost(async () => {
      access.enter(rule.account);
      return { forRepository: async () => octokit, botLogin: async () => botLogin };
    }),
    http: async (request) => await receive({ ...options, accept: seams.receiver }, request),
    readSecret: async (reference) => access.read(reference),
    withSlot: (slot, work) => slots.withSlot(slot, work),
  };
}

const octokit = newOctokit();

export type { Io, Send };
