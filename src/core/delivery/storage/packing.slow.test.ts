import { withoutLandings } from "../../../../test/support/samples/landings.ts";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { sampleGitRepo, sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { step } from "../../../../test/support/samples/step-delivery.ts";
import { limits } from "../../limits.ts";
import { deliveryBytesMax } from "../stream/delivery.ts";
import { reconcileStream } from "../../reports/commits/reconcile-stream.ts";
import type { DeliveryDocument } from "../stream/delivery-document.ts";
import type { DeliveryEffect } from "../stream/effect.ts";
import { type DeliveryState, newDeliveryState } from "../stream/state.ts";
import { type DeliveryInput, getDeliveryDueMs } from "../step.ts";

const rule = sampleRule("webhook", { order: "every" });

/**
 * Fails: a commit fails with an error text of a given size. Answers: the store accepts or rejects the last write.
 * Crashes: a new process knows only the stored state.
 */
const happening = fc.oneof(
  {
    weight: 20,
    arbitrary: fc.record({
      kind: fc.constant("fails" as const),
      gitRepos: fc.integer({ min: 1, max: 40 }),
      first: fc.nat(60),
      letter: fc.constantFrom("x", "é", "語", "😀", '"'),
      size: fc.nat(limits.conditionMessageMax),
    }),
  },
  { weight: 20, arbitrary: fc.record({ kind: fc.constant("stores" as const), isDown: fc.boolean() }) },
  { weight: 1, arbitrary: fc.constant({ kind: "crashes" } as const) },
);
type Happening = typeof happening extends fc.Arbitrary<infer T> ? T : never;

/** core/delivery with a store that responds on demand and receivers that never respond, so messages pile up. */
class PiledUp {
  state: DeliveryState = newDeliveryState("");
  /** The stored Deliveries, by name. */
  readonly stored = new Map<string, DeliveryDocument>();
  /** How often each stream is known to have been stored, according to its last confirmed write. */
  readonly known = new Map<string, number>();
  readonly sizes: number[] = [];
  #open: DeliveryEffect[] = [];
  #now = 1_000_000;
  #commits = 0;

  happen(it: Happening): void {
    if (it.kind === "fails") for (let index = 0; index < it.gitRepos; index += 1) this.#fail(`r${(it.first + index) % 60}`, it);
    if (it.kind === "stores") this.#answer(it.isDown);
    if (it.kind === "crashes") this.restart();
    this.#feed(null);
  }

  /** Accepts every save until nothing is due. */
  settle(): void {
    for (let turn = 0; turn < 100; turn += 1) {
      this.#answer(false);
      this.#now = Math.max(this.#now, Math.min(getDeliveryDueMs(this.state), this.#now + 60_000));
      this.#feed(null);
    }
  }

  restart(): void {
    this.state = newDeliveryState("");
    this.#open = [];
    this.#feed({ kind: "loaded", documents: [...this.stored.values()] });
  }

  #fail(name: string, { letter, size }: { letter: string; size: number }): void {
    this.#commits += 1;
    const gitRepo = sampleGitRepo({ name, uid: `uid-${name}`, commit: `c${this.#commits}` });
    const failure = { kind: "job", message: letter.repeat(size / letter.length), clusters: [] } as const;
    const rollout = sampleRollout(`c${this.#commits}`, "failed", { gitRepo, failure });
    const graph = { relation: () => "ahead" as const, ...withoutLandings };
    this.#take(reconcileStream(this.state, { rule, rollout, memory: "", graph }, this.#now).effects);
  }

  #answer(isDown: boolean): void {
    for (const effect of this.#open.splice(0)) {
      if (effect.kind === "remove") {
        this.stored.delete(effect.name);
        this.#feed({ kind: "saved", namespace: effect.namespace, name: effect.name });
      }
      if (effect.kind !== "save") continue;
      const { namespace, name } = effect.document;
      if (!isDown) this.stored.set(name, effect.document);
      if (!isDown) for (const text of effect.document.spec.streams) this.#note(text);
      this.#feed(isDown ? { kind: "saveFailed", namespace, name, reason: "down" } : { kind: "saved", namespace, name });
    }
  }

  #note(text: string): void {
    const { identity, revision } = JSON.parse(text) as { identity: { gitRepoName: string }; revision: number };
    this.known.set(identity.gitRepoName, Math.max(this.known.get(identity.gitRepoName) ?? 0, revision));
  }

  #feed(input: DeliveryInput | null): void {
    this.#take(step(this.state, input, this.#now));
  }

  #take(effects: readonly DeliveryEffect[]): void {
    for (const effect of effects) {
      if (effect.kind === "save") this.sizes.push(Buffer.byteLength(effect.document.spec.streams.join("")));
      if (effect.kind === "save" || effect.kind === "remove") this.#open.push(effect);
    }
  }
}

const stories = fc.array(happening, { minLength: 5, maxLength: 60 });

describe("the packing of streams into Deliveries", () => {
  test("no Delivery that is written is larger than deliveryBytesMax", () => {
    const property = fc.property(stories, (story) => {
      const piled = new PiledUp();
      for (const it of story) piled.happen(it);
      piled.settle();
      expect(Math.max(0, ...piled.sizes)).toBeLessThanOrEqual(deliveryBytesMax);
    });
    fc.assert(property, { numRuns: 60 });
  });

  test("after a crash at any moment each stream that was stored is there once, as it was stored last", () => {
    const property = fc.property(stories, (story) => {
      const piled = new PiledUp();
      for (const it of story) piled.happen(it);
      piled.restart();
      const revisions = new Map<string, number>();
      for (const delivery of new Set(piled.state.deliveryByStream.values())) {
        for (const stream of delivery.streams.values()) {
          expect(revisions.has(stream.identity.gitRepoName)).toBe(false);
          revisions.set(stream.identity.gitRepoName, stream.revision);
        }
      }
      for (const [name, revision] of piled.known) expect(revisions.get(name)).toBeGreaterThanOrEqual(revision);
    });
    fc.assert(property, { numRuns: 60 });
  });

  test("a duplicate left by a crash is removed from the store, or it would return after its stream has ended", () => {
    let copies = 0;
    const property = fc.property(stories, (story) => {
      const piled = new PiledUp();
      for (const it of story) piled.happen(it);
      const lying = () => [...piled.stored.values()].flatMap(({ spec }) => spec.streams.map(nameIn));
      copies += lying().length - new Set(lying()).size;
      piled.restart();
      piled.settle();
      expect(lying().length).toBe(new Set(lying()).size);
    });
    // Crashes in the midst of a split are rare, so these stories have one. Two stored streams grow, and a third makes a write due.
    const fails = (gitRepos: number, size: number) => ({ kind: "fails", gitRepos, first: 0, letter: "x", size }) as const;
    const times = (length: number, it: Happening) => Array.from({ length }, () => it);
    const stores = { kind: "stores", isDown: false } as const;
    const grown = [fails(2, 0), stores, ...times(8, fails(2, limits.conditionMessageMax)), fails(3, 0)];
    const examples = [1, 2, 3].map((count): [Happening[]] => [[...grown, ...times(count, stores)]]);
    fc.assert(property, { numRuns: 60, examples });
    expect(copies).toBeGreaterThan(0);
  });
});

function nameIn(text: string): string {
  return (JSON.parse(text) as { identity: { gitRepoName: string } }).identity.gitRepoName;
}
