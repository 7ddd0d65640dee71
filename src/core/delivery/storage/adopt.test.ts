import { listing } from "../../../../test/support/samples/landings.ts";
import { describe, expect, test } from "vitest";
import { sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { step } from "../../../../test/support/samples/step-delivery.ts";
import type { PullRequest, Relation } from "../../git/relation.ts";
import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { reconcileStream } from "../../reports/commits/reconcile-stream.ts";
import type { DeliveryDocument } from "../stream/delivery-document.ts";
import type { DeliveryEffect } from "../stream/effect.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { newDeliveryState } from "../stream/state.ts";
import { type DeliveryInput, getDeliveryDueMs } from "../step.ts";

/** A commit is named after its ancestors: "abc" descends from "ab", "ac" is its sibling. */
function relation(base: string, head: string): Relation {
  if (base === head) return "same";
  if (head.startsWith(base)) return "ahead";
  return base.startsWith(head) ? "behind" : "diverged";
}

/** Each commit merges one pull request. */
const pullRequest = (title: string): PullRequest => ({
  number: title.charCodeAt(0),
  mergeCommit: "",
  headSha: "",
  title,
  url: "",
});

/** One process. Its saves wait until the test completes them: a write may reach the store late. */
class Holder {
  readonly sent: Message[] = [];
  readonly sentMs: number[] = [];
  readonly saves: DeliveryDocument[] = [];
  readonly #state = newDeliveryState("");
  readonly #rule: Rule;
  #commit = "";
  #phase: Rollout["phase"] = "failed";
  isGitKnown = true;
  now = 1_000_000;

  constructor(rule: Rule, documents: readonly DeliveryDocument[]) {
    this.#rule = rule;
    this.feed({ kind: "loaded", documents });
  }

  look(commit: string, phase: Rollout["phase"] = "failed"): void {
    this.#commit = commit;
    this.#phase = phase;
    this.#judge();
    this.feed(null);
  }

  feed(input: DeliveryInput | null): void {
    this.#take(step(this.#state, input, this.now));
    if (this.#state.toEvaluate.size === 0) return;
    this.#state.toEvaluate.clear();
    this.#judge();
    this.feed(null);
  }

  #judge(): void {
    const graph: CommitGraph = {
      relation: (base, head) => (this.isGitKnown ? relation(base, head) : "unknownYet"),
      ...listing((base, head) => (relation(base, head) === "ahead" ? head.slice(base.length).split("").map(pullRequest) : [])),
    };
    const rollout = sampleRollout(this.#commit, this.#phase);
    this.#take(reconcileStream(this.#state, { rule: this.#rule, rollout, memory: "", graph }, this.now).effects);
  }

  /** The save conflicts: another process has stored something else, or the Delivery was deleted (null). */
  conflict(stored: DeliveryDocument | null): void {
    const [last] = this.saves.splice(0);
    if (last === undefined) throw new Error("nothing is to be saved");
    this.feed({ kind: "saveConflicted", namespace: last.namespace, name: last.name, stored });
  }

  /** Runs until nothing is due, delivering every message and accepting every save. Returns the saves. */
  finish(): readonly DeliveryDocument[] {
    const taken: DeliveryDocument[] = [];
    for (let turn = 0; turn < 50 && (this.saves.length > 0 || getDeliveryDueMs(this.#state) < Infinity); turn += 1) {
      for (const document of this.saves.splice(0)) {
        taken.push(document);
        this.feed({ kind: "saved", namespace: document.namespace, name: document.name });
      }
      const next = getDeliveryDueMs(this.#state);
      if (next < Infinity) this.now = Math.max(this.now, next);
      this.feed(null);
    }
    return taken;
  }

  #take(effects: readonly DeliveryEffect[]): void {
    for (const effect of effects) {
      if (effect.kind === "save") this.saves.push(effect.document);
      if (effect.kind !== "send") continue;
      this.sent.push(effect.send.message);
      this.sentMs.push(this.now);
      this.feed({ kind: "sent", stream: effect.send.stream, outcome: { kind: "delivered" } });
    }
  }
}

/** Both holders have "a" as reported. The previous holder stores `stored` after the next has loaded and has seen `found`. */
function handOver(
  rule: Rule,
  { stored, found, isGitKnown = true }: { stored: string; found: string; isGitKnown?: boolean },
): { former: Holder; next: Holder } {
  const former = new Holder(rule, []);
  former.look("a");
  const documents = former.finish();
  const next = new Holder(rule, documents.slice(-1));
  former.look(stored);
  const written = former.saves.at(-1);
  if (written === undefined) throw new Error("the former holder stores nothing");
  next.look(found);
  next.isGitKnown = isGitKnown;
  next.conflict(written);
  return { former, next };
}

describe("a previous holder's last write arrives after its successor has started", () => {
  const every = sampleRule("webhook", { order: "every" });
  const latest = sampleRule("webhook");
  /** The stream's first message was made in second 1000. */
  const begunAt = 1_000;
  const reported = ({ sent }: Holder) => sent.map((it) => `${it.sequence - begunAt} ${it.event} ${it.commit} ${it.relation}`);

  test("under `every`, its message is sent with the same sequence number and id, before newer ones", () => {
    const { former, next } = handOver(every, { stored: "ab", found: "abc" });
    next.finish();
    expect(reported(next)).toEqual(["2 GitRepoFailed ab ahead", "3 GitRepoFailed abc ahead"]);
    expect(former.saves.at(-1)?.spec.streams.join()).toContain(next.sent[0]?.id ?? "none");
  });

  test("under `every`, each message names the pull requests merged since the previous one", () => {
    const former = new Holder(every, []);
    former.look("a", "ready");
    const next = new Holder(every, former.finish());
    former.look("ab", "ready");
    next.look("abc", "ready");
    next.conflict(former.saves.at(-1) ?? null);
    next.finish();
    expect(next.sent.map((it) => [it.commit, ...it.pullRequests.map(({ title }) => title)])).toEqual([
      ["ab", "b"],
      ["abc", "c"],
    ]);
  });

  test.each([every, latest])("the successor's message gets its relation to the late one from history ($order)", (rule) => {
    const { next } = handOver(rule, { stored: "ab", found: "ac" });
    next.finish();
    expect(reported(next).at(-1)).toBe("3 GitRepoFailed ac diverged");
  });

  test.each([every, latest])("a commit that turns out to be older is reported as a rollback ($order)", (rule) => {
    const { next } = handOver(rule, { stored: "abc", found: "ab" });
    next.finish();
    expect(reported(next).at(-1)).toBe("3 GitRepoFailed ab behind");
    expect(next.sent.at(-1)).toMatchObject({ rolledBackFrom: "abc" });
  });

  test("a message whose relation is unknown waits, and is not lost when more are decided", () => {
    const { next } = handOver(every, { stored: "ab", found: "ac", isGitKnown: false });
    next.look("acd");
    next.finish();
    expect(reported(next)).toEqual(["2 GitRepoFailed ab ahead"]);
    next.isGitKnown = true;
    next.look("acd");
    next.finish();
    expect(reported(next).slice(1)).toEqual(["3 GitRepoFailed ac diverged", "4 GitRepoFailed acd ahead"]);
  });

  test("the next message continues from the last one that the previous holder delivered", () => {
    const former = new Holder(every, []);
    former.look("a");
    former.finish();
    former.look("ab");
    const [stored] = former.saves;
    if (stored === undefined) throw new Error("the former holder stores nothing");
    const next = new Holder(every, [stored]);
    const written = former.finish().at(-1) ?? null;
    next.look("abc");
    next.conflict(written);
    next.finish();
    expect(reported(next)).toEqual(["3 GitRepoFailed abc ahead"]);
    expect(next.sent[0]?.previousCommit).toBe("ab");
  });

  test("under `latest`, its sequence number is not reused for another message", () => {
    const { next } = handOver(latest, { stored: "ab", found: "abc" });
    next.finish();
    expect(reported(next)).toEqual(["3 GitRepoFailed abc ahead"]);
  });

  test("under `latest`, the same event is repeated as the same message", () => {
    const { former, next } = handOver(latest, { stored: "ab", found: "ab" });
    next.finish();
    expect(reported(next)).toEqual(["2 GitRepoFailed ab ahead"]);
    expect(former.saves.at(-1)?.spec.streams.join()).toContain(next.sent[0]?.id ?? "none");
  });

  test("the previous holder's attempts from before the acknowledged position are ignored", () => {
    const former = new Holder(latest, []);
    former.look("a");
    former.finish();
    former.look("ab");
    const [first] = former.saves.splice(0);
    former.look("ac");
    former.feed({ kind: "saved", namespace: first?.namespace ?? "", name: first?.name ?? "" });
    const [second] = former.saves;
    if (second === undefined) throw new Error("the former holder stores nothing");
    const next = new Holder(latest, [second]);
    next.look("ac");
    next.finish();
    next.look("acd");
    const streams = second.spec.streams.map((it) => it.replace(/"revision":\d+/, '"revision":99'));
    next.conflict({ ...second, spec: { ...second.spec, streams } });
    next.finish();
    expect(reported(next)).toEqual(["3 GitRepoFailed ac diverged", "4 GitRepoFailed acd ahead"]);
  });

  test("a loaded intent allows no send, because a late write could still change the receiver's position", () => {
    const status = sampleRule("commitStatus");
    const former = new Holder(status, []);
    former.look("a", "deploying");
    const documents = former.finish();
    former.look("a", "ready");
    expect(reported(former)).toEqual(["1 GitRepoDeploying a first", "2 GitRepoReady a same"]);
    const next = new Holder(status, documents.slice(-1));
    next.look("a");
    next.now += limits.unknownOutcomeMs;
    next.feed(null);
    expect(reported(next)).toEqual([]);
    next.finish();
    expect(reported(next)).toEqual(["2 GitRepoFailed a same"]);
  });

  test("nothing is sent until the previous holder's possible request has settled", () => {
    const { next } = handOver(every, { stored: "ab", found: "abc" });
    const beganMs = next.now;
    next.finish();
    expect(next.sentMs[0]).toBeGreaterThanOrEqual(beganMs + limits.unknownOutcomeMs);
  });
});

test("a Delivery that is deleted while the process runs is written again: nothing is lost, and nothing reported twice", () => {
  const holder = new Holder(sampleRule("webhook"), []);
  holder.look("a");
  holder.finish();
  holder.look("ab");
  holder.conflict(null);
  const [written] = holder.finish();
  expect(holder.sent.map((it) => it.commit)).toEqual(["a", "ab"]);
  expect(written?.spec.streams.join()).toContain('"acknowledged":{"epoch":0,"commit":"a"');
});

test("a previous holder's late write is adopted even if a save of the next holder failed before", () => {
  const former = new Holder(sampleRule("webhook"), []);
  former.look("a");
  const next = new Holder(sampleRule("webhook"), former.finish().slice(-1));
  former.look("abc");
  const late = former.saves.at(-1) ?? null;
  next.look("ab");
  const { namespace = "", name = "" } = next.saves.pop() ?? {};
  next.feed({ kind: "saveFailed", namespace, name, reason: "503" });
  next.look("ab", "ready");
  next.now += 60_000;
  next.feed(null);
  next.conflict(late);
  next.finish();
  expect(next.sent[0]).toMatchObject({ event: "GitRepoRolledBack", commit: "abc" });
});
