import { withoutLandings } from "../../../test/support/samples/landings.ts";
import { describe, expect, test } from "vitest";
import { sampleRollout, sampleRule } from "../../../test/support/samples/rollout.ts";
import { step } from "../../../test/support/samples/step-delivery.ts";
import type { Rule } from "../notification/rule.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { reconcileStream } from "../reports/commits/reconcile-stream.ts";
import type { DeliveryEffect } from "./stream/effect.ts";
import { orphanStream, sweepOrphans, orphanKeptMs } from "../reports/commits/orphan.ts";
import type { SendOutcome } from "./stream/outcome.ts";
import { newDeliveryState } from "./stream/state.ts";
import { type DeliveryInput, getDeliveryDueMs } from "./step.ts";
import { unparkStreams } from "./sending/unpark.ts";
import { changeStream } from "./stream/change.ts";

const delivered: SendOutcome = { kind: "delivered" };
const refused: SendOutcome = { kind: "retry", reason: "503", notBeforeMs: 0, endpointUntilMs: 0 };

/** Drives core/delivery by hand: every save succeeds at once, and sends are collected until they get an outcome. */
class Driver {
  readonly state = newDeliveryState("");
  readonly sends: Extract<DeliveryEffect, { kind: "send" }>["send"][] = [];
  readonly saved: string[] = [];
  readonly rule: Rule;
  now = 1_000_000;
  isStoreDown = false;

  constructor(rule: Rule) {
    this.rule = rule;
  }

  look(rollout: Rollout): void {
    const graph = { relation: () => "ahead" as const, ...withoutLandings };
    this.#perform(reconcileStream(this.state, { rule: this.rule, rollout, memory: "", graph }, this.now).effects);
    this.feed(null);
  }

  feed(input: DeliveryInput | null): void {
    this.#perform(step(this.state, input, this.now));
  }

  answer(outcome: SendOutcome): void {
    const send = this.sends.at(-1);
    if (send !== undefined) this.feed({ kind: "sent", stream: send.stream, outcome });
  }

  /** Lets the next due thing happen. */
  tick(): void {
    this.now = getDeliveryDueMs(this.state);
    this.feed(null);
  }

  get reported(): string[] {
    return this.sends.map(({ message }) => `${message.event} ${message.commit}`);
  }

  #perform(effects: readonly DeliveryEffect[]): void {
    for (const effect of effects) {
      if (effect.kind === "send") this.sends.push(effect.send);
      if (effect.kind !== "save") continue;
      const { namespace, name } = effect.document;
      this.saved.push(name);
      this.feed(this.isStoreDown ? { kind: "saveFailed", namespace, name, reason: "down" } : { kind: "saved", namespace, name });
    }
  }
}

describe("delivery", () => {
  test("first sight: a settled rollout only sets the cursor", () => {
    const driver = new Driver(sampleRule("webhook"));
    driver.look(sampleRollout("a", "ready"));
    expect(driver.reported).toEqual([]);
    driver.look(sampleRollout("b", "ready"));
    expect(driver.reported).toEqual(["GitRepoReady b"]);
  });

  test("first sight: one in progress or failed is reported", () => {
    const driver = new Driver(sampleRule("commitStatus"));
    driver.look(sampleRollout("a", "deploying"));
    expect(driver.reported).toEqual(["GitRepoDeploying a"]);
  });

  test("first sight: a rollout that only waits for the poll or the settle time is not in progress", () => {
    const driver = new Driver(sampleRule("commitStatus"));
    const all = sampleRollout("a", "ready").clusters;
    driver.look(
      sampleRollout("a", "deploying", {
        waitingFor: [{ code: "Settling", bundle: "", cluster: "", message: "", sinceMs: 0 }],
        clusters: all,
      }),
    );
    driver.look(sampleRollout("a", "ready"));
    expect(driver.reported).toEqual([]);
  });

  test("first sight: the outcome of a rollout seen in progress is reported, even if its start was not", () => {
    const driver = new Driver(sampleRule("webhook"));
    driver.look(sampleRollout("a", "deploying"));
    driver.look(sampleRollout("a", "ready"));
    expect(driver.reported).toEqual(["GitRepoReady a"]);
  });

  test("stored before sent: when the write fails, nothing is sent", () => {
    const driver = new Driver(sampleRule("webhook"));
    driver.isStoreDown = true;
    driver.look(sampleRollout("a", "failed"));
    driver.tick();
    expect(driver.saved.length).toBeGreaterThan(1);
    expect(driver.reported).toEqual([]);
    driver.isStoreDown = false;
    driver.tick();
    expect(driver.reported).toEqual(["GitRepoFailed a"]);
  });

  test("on GitHub the outcome is sent without a save: the pending status's intent covers it", () => {
    const driver = new Driver(sampleRule("commitStatus"));
    driver.look(sampleRollout("a", "deploying"));
    driver.answer(delivered);
    const writes = driver.saved.length;
    driver.look(sampleRollout("a", "ready"));
    expect(driver.reported).toEqual(["GitRepoDeploying a", "GitRepoReady a"]);
    expect(driver.saved.length).toBe(writes);
  });

  test("one message at a time for each stream: the next one waits for the acknowledgement", () => {
    const driver = new Driver(sampleRule("webhook"));
    driver.look(sampleRollout("a", "failed"));
    driver.look(sampleRollout("b", "ready"));
    expect(driver.reported).toEqual(["GitRepoFailed a"]);
    driver.answer(delivered);
    expect(driver.reported).toEqual(["GitRepoFailed a", "GitRepoReady b"]);
  });

  test("order latest: an unsent message is superseded by the newest state", () => {
    const driver = new Driver(sampleRule("webhook"));
    driver.look(sampleRollout("a", "failed"));
    driver.look(sampleRollout("b", "failed"));
    driver.look(sampleRollout("c", "ready"));
    driver.answer(delivered);
    expect(driver.reported).toEqual(["GitRepoFailed a", "GitRepoReady c"]);
  });

  test("order every: each message is kept and sent in order", () => {
    const driver = new Driver(sampleRule("webhook", { order: "every" }));
    for (const [commit, phase] of [
      ["a", "failed"],
      ["b", "failed"],
      ["c", "ready"],
    ] as const)
      driver.look(sampleRollout(commit, phase));
    for (let turn = 0; turn < 3; turn += 1) driver.answer(delivered);
    expect(driver.sends.map(({ message }) => `${message.sequence} ${message.commit}`)).toEqual(["1001 a", "1002 b", "1003 c"]);
  });

  test("order every: messages dropped from a full queue leave a gap in the sequence", () => {
    const driver = new Driver(sampleRule("webhook", { order: "every" }));
    for (let commit = 0; commit < 100; commit += 1) driver.look(sampleRollout(`c${commit}`, "failed"));
    const [stream] = driver.state.streams.values();
    expect(stream?.dropped).toBeGreaterThan(0);
    const total = (stream?.queue.length ?? 0) + (stream?.dropped ?? 0);
    expect(total).toBe(100);
    driver.answer(delivered);
    const [first, second] = driver.sends.map(({ message }) => message.sequence);
    expect(second).toBe((first ?? 0) + 1 + (stream?.dropped ?? 0));
  });

  test("a retry repeats the webhook-id and the message", () => {
    const driver = new Driver(sampleRule("webhook"));
    driver.look(sampleRollout("a", "failed"));
    driver.answer(refused);
    while (driver.sends.length < 2) driver.tick();
    expect(driver.sends[1]?.message).toEqual(driver.sends[0]?.message);
  });

  test("if a changed template changes the body, the message gets a new id and keeps its sequence number", () => {
    const driver = new Driver(sampleRule("webhook"));
    driver.look(sampleRollout("a", "failed"));
    driver.answer(refused);
    const [stream] = driver.state.streams.values();
    const rule = sampleRule("webhook");
    if (stream !== undefined && rule.config.type === "webhook")
      changeStream(stream, { rule: { ...rule, config: { ...rule.config, format: "template", body: "{}" } } });
    while (driver.sends.length < 2) driver.tick();
    const [first, second] = driver.sends;
    expect(second?.message.id).not.toBe(first?.message.id);
    expect(second?.message.sequence).toBe(first?.message.sequence);
  });

  test("an unknown outcome is verified before the next write, no sooner than 10 s after the attempt began", () => {
    const driver = new Driver(sampleRule("commitStatus"));
    driver.look(sampleRollout("a", "deploying"));
    const startedMs = driver.now;
    driver.answer({ kind: "unknown", reason: "reset" });
    while (driver.sends.length < 2) driver.tick();
    expect(driver.now).toBeGreaterThanOrEqual(startedMs + 10_000);
    expect(driver.sends[1]?.verify).toBe(true);
  });

  test("a permanent failure is parked, and retried when something changes", () => {
    const driver = new Driver(sampleRule("webhook"));
    driver.look(sampleRollout("a", "failed"));
    driver.answer({ kind: "park", code: "SecretMissing", reason: "no such Secret" });
    expect(driver.sends).toHaveLength(1);
    unparkStreams(driver.state, () => true, driver.now);
    driver.feed(null);
    expect(driver.sends).toHaveLength(2);
  });

  test("a stream stays parked for new messages about the same commit, until something changes", () => {
    const driver = new Driver(sampleRule("commitStatus"));
    driver.look(sampleRollout("a", "deploying"));
    driver.answer({ kind: "park", code: "NotInstalled", reason: "no App there" });
    driver.look(sampleRollout("a", "failed"));
    driver.tick();
    expect(driver.sends).toHaveLength(1);
    unparkStreams(driver.state, () => true, driver.now);
    driver.feed(null);
    expect(driver.sends.map((it) => it.message.event)).toEqual(["GitRepoDeploying", "GitRepoFailed"]);
  });

  test("another commit than the one that was parked gets a try of its own", () => {
    const driver = new Driver(sampleRule("commitStatus"));
    driver.look(sampleRollout("a", "deploying"));
    driver.answer({ kind: "park", code: "NotFound", reason: "no such commit" });
    driver.look(sampleRollout("b", "deploying"));
    expect(driver.sends).toHaveLength(2);
  });

  test("a missing Secret is looked for again after 5 min", () => {
    const driver = new Driver(sampleRule("webhook"));
    driver.look(sampleRollout("a", "failed"));
    const parkedMs = driver.now;
    driver.answer({ kind: "park", code: "SecretMissing", reason: "no such Secret" });
    while (driver.sends.length < 2) driver.tick();
    expect(driver.now - parkedMs).toBe(300_000);
  });

  test("a commit that was replaced before it settled shares its descendant's outcome", () => {
    const driver = new Driver(sampleRule("commitStatus"));
    driver.look(sampleRollout("a", "deploying"));
    driver.answer(delivered);
    driver.look(sampleRollout("b", "deploying"));
    driver.answer(delivered);
    expect(driver.sends.at(-1)?.message.commitResults).toEqual([{ commit: "a", result: "waiting" }]);
    driver.look(sampleRollout("b", "ready"));
    driver.answer(delivered);
    expect(driver.sends.at(-1)?.message.commitResults).toEqual([{ commit: "a", result: "deployed", isRevised: true }]);
    expect([...driver.state.streams.values()][0]?.journal.commits.map((it) => it.shows)).toEqual(["deployed", "ended"]);
  });

  test("a GitRepo that is deleted leaves nothing pending, and its stream is dropped after a day", () => {
    const driver = new Driver(sampleRule("commitStatus"));
    driver.look(sampleRollout("a", "deploying"));
    driver.answer(delivered);
    const [stream] = driver.state.streams.values();
    if (stream !== undefined) orphanStream(driver.state, { stream, reason: "removed" }, driver.now);
    driver.feed(null);
    expect(driver.sends.at(-1)?.message.commitResults).toEqual([{ commit: "a", result: "removed" }]);
    driver.answer(delivered);
    sweepOrphans(driver.state, () => false, driver.now + orphanKeptMs - 60_000);
    expect(driver.state.streams.size).toBe(1);
    sweepOrphans(driver.state, () => false, driver.now + orphanKeptMs);
    expect(driver.state.streams.size).toBe(0);
  });

  test("a commit closed as deleted is reported as deployed for a recreated GitRepo, even if never seen in progress", () => {
    const driver = new Driver(sampleRule("commitStatus"));
    driver.look(sampleRollout("a", "deploying"));
    driver.answer(delivered);
    const [stream] = driver.state.streams.values();
    if (stream !== undefined) orphanStream(driver.state, { stream, reason: "removed" }, driver.now);
    driver.feed(null);
    driver.answer(delivered);
    sweepOrphans(driver.state, () => false, driver.now);
    const { gitRepo, key } = sampleRollout("a", "ready");
    driver.look(sampleRollout("a", "ready", { gitRepo: { ...gitRepo, uid: "another" }, key: { ...key, gitRepoUid: "another" } }));
    expect(driver.sends.at(-1)?.message).toMatchObject({ event: "GitRepoReady", commit: "a" });
  });

  test("after Ready a failure of the same attempt is a degradation, of a new attempt a failure", () => {
    const driver = new Driver(sampleRule("webhook"));
    driver.look(sampleRollout("a", "failed"));
    driver.answer(delivered);
    driver.look(sampleRollout("a", "ready"));
    driver.answer(delivered);
    driver.look(sampleRollout("a", "failed"));
    driver.answer(delivered);
    driver.look(sampleRollout("a", "ready"));
    driver.answer(delivered);
    const key = { gitRepoUid: "uid-shop", commit: "a", generation: 2, forceSyncGeneration: 0 };
    driver.look(sampleRollout("a", "failed", { key }));
    expect(driver.reported.map((it) => it.split(" ")[0])).toEqual([
      "GitRepoFailed",
      "GitRepoReady",
      "GitRepoDegraded",
      "GitRepoReady",
      "GitRepoFailed",
    ]);
  });
});
