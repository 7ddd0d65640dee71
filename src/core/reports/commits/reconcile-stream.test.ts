import { listing, withoutLandings } from "../../../../test/support/samples/landings.ts";
import { expect, test } from "vitest";
import { sampleGitRepo, sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { step } from "../../../../test/support/samples/step-delivery.ts";
import { ahead, streamPlayer } from "../../../../test/support/samples/stream-player.ts";
import { sampleWebhook } from "../../../../test/support/samples/webhook.ts";
import { reconcileStream } from "./reconcile-stream.ts";
import type { DeliveryDocument } from "../../delivery/stream/delivery-document.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { orphanStream } from "./orphan.ts";
import { newDeliveryState } from "../../delivery/stream/state.ts";

const maxHoldMs = sampleRule("webhook").timing.maxHoldMs;
const unknown: CommitGraph = { relation: () => "unknownYet", ...listing(() => null) };

/** Reconciles an outcome while history is unknown, and again after `laterMs`. Returns the next wake-up time. */
function wakes(type: "webhook" | "commitStatus", laterMs: number): number {
  const state = newDeliveryState("");
  const rule = sampleRule(type);
  const look = (now: number) =>
    reconcileStream(state, { rule, rollout: sampleRollout("a", "failed"), memory: "", graph: unknown }, now).wakeAtMs;
  reconcileStream(state, { rule, rollout: sampleRollout("first", "ready"), memory: "", graph: unknown }, 999_000);
  look(1_000_000);
  return look(1_000_000 + laterMs);
}

test("a status waits for the order without a deadline", () => {
  expect(wakes("commitStatus", 1)).toBe(Infinity);
  expect(wakes("commitStatus", maxHoldMs + 1)).toBe(Infinity);
});

test("a webhook that waits for the order continues after maxHold", () => {
  expect(wakes("webhook", 1)).toBe(1_000_000 + maxHoldMs);
});

test("on first observation, a settled rollout is reported if its GitRepo was just created, with or after the Notification", () => {
  const isReported = ({ ageMs, notificationAgeMs }: { ageMs: number; notificationAgeMs: number }) => {
    const [state, now] = [newDeliveryState(""), 10_000_000];
    const rule = { ...sampleRule("webhook"), creationMs: now - notificationAgeMs };
    const rollout = sampleRollout("a", "ready", { gitRepo: sampleGitRepo({ commit: "a", creationMs: now - ageMs }) });
    reconcileStream(state, { rule, rollout, memory: "", graph: ahead }, now);
    return [...state.streams.values()].some((it) => it.queue.length > 0);
  };
  expect(isReported({ ageMs: 20_000, notificationAgeMs: 3_600_000 })).toBe(true);
  expect(isReported({ ageMs: 120_000, notificationAgeMs: 3_600_000 })).toBe(false);
  expect(isReported({ ageMs: 20_000, notificationAgeMs: 20_000 })).toBe(true);
  expect(isReported({ ageMs: 20_000, notificationAgeMs: 19_000 })).toBe(false);
});

test("a webhook that was in flight at a crash keeps its id and body when it is confirmed and sent again", () => {
  const { look, crash } = streamPlayer("webhook");
  look(sampleRollout("a", "deploying"));
  const [before] = look(sampleRollout("a", "ready"));
  crash();
  expect(look(sampleRollout("a", "deploying"))).toEqual([]);
  const [after] = look(sampleRollout("a", "ready"));
  expect(after?.message).toEqual(before?.message);
});

test("a webhook whose body changed over a restart keeps its sequence number and gets a new id", () => {
  const { look, crash, rule, store } = streamPlayer("webhook");
  look(sampleRollout("a", "deploying"));
  const [before] = look(sampleRollout("a", "ready"));
  crash();
  rule(sampleRule("webhook", { config: { ...sampleWebhook, format: "cloudevents" } }));
  store(false);
  look(sampleRollout("a", "deploying"));
  store(true);
  const [after] = look(sampleRollout("a", "ready"));
  expect(after?.message).toEqual({ ...before?.message, id: after?.message.id });
  expect(after?.message.id).not.toBe(before?.message.id);
});

test("a first rollout that was seen in progress is reported even after a crash", () => {
  const { look, crash } = streamPlayer("webhook");
  expect(look(sampleRollout("a", "deploying"))).toEqual([]);
  crash();
  expect(look(sampleRollout("a", "ready")).map((it) => it.message.event)).toEqual(["GitRepoReady"]);
});

test("a reported commit that returns after a rollback of unknown outcome is sent again until it is delivered", () => {
  const knowledge: CommitGraph = {
    relation: (base, head) => (base === head ? "same" : base < head ? "ahead" : "behind"),
    ...withoutLandings,
  };
  const { look, answer, crash } = streamPlayer("webhook", knowledge);
  look(sampleRollout("b", "deploying"));
  for (const send of look(sampleRollout("b", "ready"))) answer(send.stream);
  expect(look(sampleRollout("a", "ready", { wanted: true })).map((it) => it.message.event)).toEqual(["GitRepoRolledBack"]);
  crash();
  const [before] = look(sampleRollout("b", "ready"));
  crash();
  const [after] = look(sampleRollout("b", "ready"));
  expect(after?.message).toMatchObject({ event: "GitRepoReady", commit: "b" });
  expect(after?.message).toEqual(before?.message);
});

test("an unacknowledged event is sent again for a recreated GitRepo", () => {
  const { look, answer, crash } = streamPlayer("webhook");
  look(sampleRollout("a", "deploying"));
  for (const send of look(sampleRollout("a", "ready"))) answer(send.stream);
  expect(look(sampleRollout("b", "failed")).map((it) => it.message.event)).toEqual(["GitRepoFailed"]);
  crash();
  const { gitRepo, key } = sampleRollout("b", "failed");
  const another = { gitRepo: { ...gitRepo, uid: "another" }, key: { ...key, gitRepoUid: "another" } };
  const [reported] = look(sampleRollout("b", "failed", another));
  expect(reported?.message).toMatchObject({ event: "GitRepoFailed", commit: "b", gitRepo: { uid: "another" } });
});

test.each([
  ["git@github.com:acme/shop.git", []],
  ["https://github.com/acme/another", ["GitRepoReady"]],
])("a GitRepo recreated for %s keeps the receiver's position only if the repository is the same", (repo, expected) => {
  const { look, answer } = streamPlayer("webhook");
  look(sampleRollout("a", "deploying"));
  for (const send of look(sampleRollout("a", "ready"))) answer(send.stream);
  const { gitRepo, key } = sampleRollout("a", "ready");
  const another = { gitRepo: { ...gitRepo, uid: "another", repo }, key: { ...key, gitRepoUid: "another" } };
  expect(look(sampleRollout("a", "ready", another)).map((it) => it.message.event)).toEqual(expected);
});

test("a rollback target that is replaced before the rollback is acknowledged shares the next commit's outcome", () => {
  const knowledge: CommitGraph = {
    relation: (base, head) => (base === head ? "same" : base < head ? "ahead" : "behind"),
    ...withoutLandings,
  };
  const { look, answer, crash } = streamPlayer("commitStatus", knowledge);
  for (const commit of ["a", "b"]) for (const send of look(sampleRollout(commit, "deploying"))) answer(send.stream);
  expect(look(sampleRollout("a", "ready", { wanted: true })).map((it) => it.message.event)).toEqual(["GitRepoRolledBack"]);
  crash();
  const [reported] = look(sampleRollout("c", "ready"));
  expect(reported?.message.commitResults).toEqual([
    { commit: "b", result: "deployed", isRevised: true },
    { commit: "a", result: "deployed", isRevised: true },
  ]);
});

test("a commit is compared with every possible position, also those before an unknown relation", () => {
  const relations: Readonly<Record<string, ReturnType<CommitGraph["relation"]>>> = {
    ac: "unknownEver",
    cd: "ahead",
    ad: "diverged",
  };
  const knowledge: CommitGraph = {
    relation: (base, head) => relations[base + head] ?? "same",
    ...withoutLandings,
  };
  const { look, crash } = streamPlayer("webhook", knowledge);
  const reported = ["a", "c", "d"].map((commit) => {
    look(sampleRollout(commit, "deploying"));
    const [send] = look(sampleRollout(commit, "ready", { wanted: true }));
    crash();
    return send?.message.relation;
  });
  expect(reported).toEqual(["first", "unknownEver", "diverged"]);
});

test("the id of a message without a response is not reused after another message was sent", () => {
  const { look, answer, crash } = streamPlayer("webhook");
  look(sampleRollout("a", "deploying"));
  const [before] = look(sampleRollout("a", "ready"));
  crash();
  const [other] = look(sampleRollout("b", "failed"));
  answer(other?.stream ?? "");
  const [later] = look(sampleRollout("b", "ready"));
  expect(new Set([before, other, later].map((it) => it?.message.id)).size).toBe(3);
});

test("a commit closed with 'No longer reported' gets a new status when reporting resumes", () => {
  const { look, answer, orphan: mute } = streamPlayer("commitStatus");
  for (const send of look(sampleRollout("a", "deploying"))) answer(send.stream);
  const [closing] = mute("muted");
  expect(closing?.message.commitResults).toEqual([{ commit: "a", result: "unreported" }]);
  answer(closing?.stream ?? "");
  expect(look(sampleRollout("a", "failed")).map((it) => it.message.event)).toEqual(["GitRepoFailed"]);
});

test.each([
  ["muted", ({ orphan: mute }: ReturnType<typeof streamPlayer>) => mute("muted")],
  ["deleted", ({ lose }: ReturnType<typeof streamPlayer>) => lose(sampleRule("commitStatus", { suspended: true }))],
])("a status in flight when its GitRepo was %s is not retried; the closing message is sent instead", (_, leave) => {
  const player = streamPlayer("commitStatus");
  const [pending] = player.look(sampleRollout("a", "deploying"));
  expect(leave(player)).toEqual([]);
  player.answer(pending?.stream ?? "", { kind: "retry", reason: "500", notBeforeMs: 0, endpointUntilMs: 0 });
  expect(leave(player).map(({ message }) => message.event)).toEqual(["GitRepoRemoved"]);
});

test("a pending status is closed by the account that wrote it, also after a restart without its Notification", () => {
  const token = { namespace: "fleet-default", name: "ghes", key: "token" };
  const account = { apiUrl: "https://ghes.example.com/api/v3", credentials: { kind: "token", token } } as const;
  const { look, answer, rule, crash, orphan: remove } = streamPlayer("commitStatus");
  rule({ ...sampleRule("commitStatus"), account });
  for (const send of look(sampleRollout("a", "deploying"))) answer(send.stream);
  crash();
  const [closing] = remove("unreported");
  expect(closing?.message.commitResults).toEqual([{ commit: "a", result: "unreported" }]);
  expect(closing?.rule.account).toEqual(account);
});

test("a replaced commit gets its result even if its 'No longer reported' may not have arrived", () => {
  const knowledge: CommitGraph = {
    relation: (base, head) => (base === head ? "same" : base < head ? "ahead" : "behind"),
    ...withoutLandings,
  };
  const { look, answer, crash, orphan: mute } = streamPlayer("commitStatus", knowledge);
  for (const send of look(sampleRollout("b", "ready"))) answer(send.stream);
  for (const send of look(sampleRollout("c", "deploying"))) answer(send.stream);
  expect(look(sampleRollout("a", "deploying", { wanted: true }))).toHaveLength(1);
  crash();
  expect(mute("muted")).toHaveLength(1);
  crash();
  const [next] = look(sampleRollout("d", "deploying"));
  expect(next?.message.commitResults).toContainEqual({ commit: "a", result: "ran", isRevised: true });
});

test("when the older commit fails after a rollback, the newer ones that never settled are left behind, not left pending", () => {
  const knowledge: CommitGraph = { relation: (base, head) => (base < head ? "ahead" : "behind"), ...withoutLandings };
  const { look, answer } = streamPlayer("commitStatus", knowledge);
  for (const send of look(sampleRollout("b", "deploying"))) answer(send.stream);
  const [back] = look(sampleRollout("a", "failed", { wanted: true }));
  expect(back?.message.commitResults).toEqual([{ commit: "b", result: "leftBehind" }]);
});

test("a new attempt at a commit repeats the unacknowledged message instead of creating another", () => {
  const { look, crash } = streamPlayer("webhook");
  look(sampleRollout("a", "deploying"));
  const [before] = look(sampleRollout("a", "ready"));
  crash();
  const key = { gitRepoUid: "uid-shop", commit: "a", generation: 2, forceSyncGeneration: 0 };
  const [after] = look(sampleRollout("a", "ready", { key }));
  expect(after?.message).toEqual(before?.message);
});

test.each([
  ["a label of the Delivery changed, so nothing is sent twice", (it: DeliveryDocument) => it, 0],
  [
    "another process stored another position, which the receiver may have seen, so the event is sent again",
    ({ spec, ...it }: DeliveryDocument): DeliveryDocument => ({
      ...it,
      spec: {
        ...spec,
        streams: spec.streams.map((text) =>
          text.replaceAll('"commit":"a"', '"commit":"0"').replace('"revision":1', '"revision":2'),
        ),
      },
    }),
    1,
  ],
  [
    "an older revision was restored, so nothing is sent twice",
    ({ spec, ...it }: DeliveryDocument): DeliveryDocument => ({
      ...it,
      spec: { ...spec, streams: spec.streams.map((text) => text.replaceAll('"commit":"a"', '"commit":"0"')) },
    }),
    0,
  ],
] as const)("a write that conflicts: %s", (_, written, reported) => {
  const rule = sampleRule("webhook");
  const state = newDeliveryState("");
  const graph = ahead;
  reconcileStream(state, { rule, rollout: sampleRollout("a", "failed"), memory: "", graph }, 1_000);
  const save = step(state, null, 1_000).find((it) => it.kind === "save");
  if (save === undefined) throw new Error("nothing was saved");
  const { namespace, name } = save.document;
  const send = step(state, { kind: "saved", namespace, name }, 1_000).find((it) => it.kind === "send");
  step(state, { kind: "sent", stream: send?.send.stream ?? "", outcome: { kind: "delivered" } }, 1_000);
  step(state, null, 9_000);
  const stored = written(save.document);
  step(state, { kind: "saveConflicted", namespace, name, stored }, 9_000);
  reconcileStream(state, { rule, rollout: sampleRollout("a", "failed"), memory: "", graph }, 9_000);
  expect([...state.streams.values()].flatMap((it) => it.queue)).toHaveLength(reported);
});

test("under `every`, the queue survives a save while its rule is unknown (suspended after a restart)", () => {
  const rule = sampleRule("webhook", { order: "every" });
  const [first, second] = [newDeliveryState(""), newDeliveryState("")];
  for (const commit of ["a", "b", "c"]) {
    reconcileStream(first, { rule, rollout: sampleRollout(commit, "failed"), memory: "", graph: ahead }, 1_000);
  }
  const save = step(first, null, 1_000).find((it) => it.kind === "save");
  const documents = save === undefined ? [] : [save.document];
  step(second, { kind: "loaded", documents }, 2_000);
  for (const stream of second.streams.values()) orphanStream(second, { stream, reason: "muted" }, 2_000);
  const again = step(second, null, 60_000).find((it) => it.kind === "save");
  const [text = "{}"] = again?.document.spec.streams ?? [];
  const { queue } = JSON.parse(text) as { queue: readonly { sequence: number }[] };
  expect(queue.map((it) => it.sequence)).toEqual([2, 3, 4]);
});

test("a waiting message is not sent while its Notification is suspended, and is withdrawn once outdated", () => {
  const { look, orphan: mute, crash } = streamPlayer("webhook");
  look(sampleRollout("a", "deploying"));
  expect(look(sampleRollout("a", "failed"))).toHaveLength(1);
  crash();
  expect(mute("muted")).toEqual([]);
  expect(look(sampleRollout("b", "failed")).map((it) => it.message.commit)).toEqual(["b"]);
});
