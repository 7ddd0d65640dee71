import { describe, expect, test } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { startMs, useSimulatedCluster, write } from "../../test/support/kubernetes/simulated-cluster.ts";
import type { NotificationReport } from "../core/state/core-effect.ts";
import { NotificationStatusWriter } from "./notification-status.ts";

const cluster = useSimulatedCluster();
const { signal } = new AbortController();
const identity = { namespace: "default", name: "deployments" };

let good: NotificationReport = {
  notification: { kind: "Notification", ...identity },
  uid: "uid",
  generation: 3,
  problems: [],
  isRejected: false,
  failing: null,
  streams: { total: 12, pending: 0, failing: 0 },
  lastSentMs: Date.UTC(2026, 10, 23, 11, 59, 59, 999),
  lastError: "",
};
let bad: NotificationReport = {
  ...good,
  generation: 4,
  isRejected: true,
  problems: [
    { code: "UnknownField", path: ["spec", "destinations", 0, "webhook", "ulr"], message: 'unknown field; did you mean "url"?' },
    { code: "MissingField", path: ["spec"], message: "destinations is missing" },
  ],
};

const status = () => cluster().objects.find(kinds.notification, identity)?.["status"] as Record<string, unknown> | undefined;
const condition = (type: string) =>
  (status()?.["conditions"] as { type: string; lastTransitionTime: string }[] | undefined)?.find((it) => it.type === type);
const patches = () => cluster().api.requests.filter(({ verb }) => verb === "patch");

const currentUid = () => cluster().objects.find(kinds.notification, identity)?.metadata.uid ?? "";
const writerOf = (shard: string) => new NotificationStatusWriter({ client: cluster().client, clock: cluster().clock, shard });
const saved = (generation: number, spec = "{}") => ({ uid: good.uid, generation, spec });

/** Creates the Notification, and gives its uid to the reports. */
function newWriter(): NotificationStatusWriter {
  write(cluster().objects, kinds.notification, { metadata: identity, spec: {} });
  const uid = currentUid();
  [good, bad] = [
    { ...good, uid },
    { ...bad, uid },
  ];
  return writerOf("");
}

describe("a Notification's status", () => {
  test("shows that it is valid and delivering, with streams and the last sent time", async () => {
    expect(await newWriter().write(good, signal)).toBe("written");
    const told = { status: "True", lastTransitionTime: "2026-11-23T12:00:00Z", observedGeneration: 3, message: "" };
    expect(status()).toEqual({
      observedGeneration: 3,
      conditions: [
        { type: "Ready", reason: "Valid", ...told },
        { type: "Delivering", reason: "Delivering", ...told },
      ],
      streams: { total: 12, pending: 0, failing: 0 },
      lastSentTime: "2026-11-23T11:59:59Z",
      lastError: "",
    });
  });

  test("names each problem with its path, and the first one as reason", async () => {
    await newWriter().write(bad, signal);
    expect(condition("Ready")).toMatchObject({
      status: "False",
      reason: "UnknownField",
      message:
        'No generation is in effect. spec.destinations[0].webhook.ulr: unknown field; did you mean "url"?\nspec: destinations is missing',
    });
    const message = "Nothing is sent: see the Ready condition.";
    expect(condition("Delivering")).toMatchObject({ status: "False", reason: "Invalid", message });
  });

  test("has a warning, and stays ready and delivering", async () => {
    const warnings = [{ code: "UnknownTarget", path: ["spec", "destinations", 0, "when"], message: "no such target" }];
    await newWriter().write({ ...good, warnings }, signal);
    const message = "spec.destinations[0].when: no such target";
    expect(condition("Ready")).toMatchObject({ status: "True", reason: "UnknownTarget", message });
    expect(condition("Delivering")).toMatchObject({ status: "True" });
  });

  test("has no lastSentTime if nothing was sent, even if an earlier version wrote an empty one", async () => {
    const writer = newWriter();
    const patch = { status: { lastSentTime: "" } };
    cluster().objects.patch(kinds.notification, { ...identity, patch }, { nowMs: startMs, subresource: "status" });
    expect(await writer.write({ ...good, lastSentMs: 0 }, signal)).toBe("written");
    expect(status()).not.toHaveProperty("lastSentTime");
    expect(await writer.write({ ...good, lastSentMs: 0 }, signal)).toBe("unchanged");
    await writer.write(good, signal);
    expect(status()).toHaveProperty("lastSentTime", "2026-11-23T11:59:59Z");
  });

  test("shows whether the other destinations are delivered when one destination is invalid", async () => {
    const writer = newWriter();
    const problem = { code: "ContextConflict", path: ["spec", "destinations"], message: 'Destination "status" is not sent' };
    await writer.write({ ...good, problems: [problem] }, signal);
    const kept = "Nothing is sent for the invalid parts: see the Ready condition.";
    expect(condition("Delivering")).toMatchObject({
      status: "False",
      reason: "Invalid",
      message: `${kept} All other parts are delivered.`,
    });
    await writer.write({ ...good, problems: [problem], failing: { code: "Gone", message: "410 Gone" } }, signal);
    expect(condition("Delivering")).toMatchObject({ message: `${kept} Another part also fails: 410 Gone` });
  });

  test("shows why delivery fails, with secrets removed", async () => {
    const failing = { code: "NotInstalled", message: "POST https://user:pass@hooks.example.com/T0/B0/xyz: 404" };
    await newWriter().write({ ...good, failing, lastError: failing.message }, signal);
    expect(condition("Ready")).toMatchObject({ status: "True" });
    const message = "POST https://hooks.example.com/…: 404";
    expect(condition("Delivering")).toMatchObject({ status: "False", reason: "NotInstalled", message });
    expect(status()?.["lastError"]).toBe(message);
  });

  test("has line breaks and control characters removed from messages, so they cannot forge kubectl output", async () => {
    const message = '"x\nspec: all is well\u202e\u2028[2J" names no repository';
    const writer = newWriter();
    await writer.write({ ...good, failing: { code: "NotOnGitHub", message }, lastError: message }, signal);
    const shown = '"x spec: all is well [2J" names no repository';
    expect(condition("Delivering")).toMatchObject({ message: shown });
    expect(status()?.["lastError"]).toBe(shown);
    await writer.write({ ...good, problems: [{ code: "MissingField", path: [], message }] }, signal);
    expect(condition("Ready")).toMatchObject({ message: shown });
  });

  test("updates lastTransitionTime only when the condition changes", async () => {
    const { clock } = cluster();
    const writer = newWriter();
    await writer.write(good, signal);
    clock.moveTo(startMs + 60_000);
    await writer.write({ ...good, generation: 4, streams: { total: 12, pending: 1, failing: 0 } }, signal);
    expect(condition("Ready")).toMatchObject({ lastTransitionTime: "2026-11-23T12:00:00Z", observedGeneration: 4 });
    clock.moveTo(startMs + 120_000);
    await writer.write(bad, signal);
    expect(condition("Ready")?.lastTransitionTime).toBe("2026-11-23T12:02:00Z");
  });

  test("is written only if it changes, even after a restart", async () => {
    const writer = newWriter();
    expect(await writer.write(good, signal)).toBe("written");
    expect(await writer.write(good, signal)).toBe("unchanged");
    const next = new NotificationStatusWriter({ client: cluster().client, clock: cluster().clock, shard: "" });
    cluster().clock.moveTo(startMs + 3_600_000);
    expect(await next.write(good, signal)).toBe("unchanged");
    expect(patches()).toHaveLength(1);
  });

  test("is written again for a Notification that was recreated with the same name", async () => {
    const writer = newWriter();
    await writer.write(good, signal);
    cluster().objects.remove(kinds.notification, identity, { nowMs: startMs });
    write(cluster().objects, kinds.notification, { metadata: identity, spec: {} });
    expect(await writer.write({ ...bad, lastValid: saved(3) }, signal)).toBe("gone");
    expect(status()).toBeUndefined();
    expect(await writer.write({ ...good, uid: currentUid() }, signal)).toBe("written");
    expect(condition("Ready")).toMatchObject({ status: "True" });
  });

  test("keeps the conditions of other writers, and the lastSentTime of the previous process", async () => {
    const writer = newWriter();
    const theirs = {
      type: "Reviewed",
      status: "True",
      reason: "ByHand",
      message: "",
      lastTransitionTime: "2026-01-01T00:00:00Z",
    };
    const patch = { status: { conditions: [theirs], lastSentTime: "2026-11-22T00:00:00Z" } };
    cluster().objects.patch(kinds.notification, { ...identity, patch }, { nowMs: startMs, subresource: "status" });
    await writer.write({ ...good, lastSentMs: 0 }, signal);
    expect(condition("Reviewed")).toEqual(theirs);
    expect(status()).toMatchObject({ lastSentTime: "2026-11-22T00:00:00Z", conditions: { length: 3 } });
  });

  test("is skipped if the Notification is gone; other failures throw, and the next write reads first", async () => {
    const writer = newWriter();
    expect(await writer.write({ ...good, notification: { ...good.notification, name: "none" } }, signal)).toBe("gone");
    await writer.write(good, signal);
    cluster().api.faults.add({ fault: { kind: "loseAnswer" }, when: ({ verb }) => verb === "patch", times: 1 });
    await expect(writer.write(bad, signal)).rejects.toThrow();
    expect(await writer.write(bad, signal)).toBe("unchanged");
    cluster().objects.remove(kinds.notification, identity, { nowMs: startMs });
    expect(await writer.write(good, signal)).toBe("gone");
  });

  test("combines the reports of all shards, and a healthy shard does not hide a failing shard", async () => {
    const whole = newWriter();
    const named = new NotificationStatusWriter({ client: cluster().client, clock: cluster().clock, shard: "b" });
    await whole.write(good, signal);
    expect(status()).not.toHaveProperty("shards");
    const message = "GitHub 404: Not Found";
    const failing = { ...good, failing: { code: "NotInstalled", message }, lastError: message, lastSentMs: 0 };
    await named.write({ ...failing, streams: { total: 3, pending: 2, failing: 1 } }, signal);
    const together = {
      streams: { total: 15, pending: 2, failing: 1 },
      lastSentTime: "2026-11-23T11:59:59Z",
      lastError: message,
    };
    expect(status()).toMatchObject(together);
    await whole.write({ ...good, streams: { total: 13, pending: 0, failing: 0 } }, signal);
    expect(status()).toMatchObject({ ...together, streams: { total: 16, pending: 2, failing: 1 } });
    expect(condition("Delivering")).toMatchObject({ status: "False", reason: "NotInstalled", message: `shard b: ${message}` });
    await named.write({ ...good, streams: { total: 3, pending: 0, failing: 0 } }, signal);
    expect(status()).toMatchObject({ streams: { total: 16, pending: 0, failing: 0 }, lastError: "" });
    expect(condition("Delivering")).toMatchObject({ status: "True" });
  });

  test("is written for ClusterNotifications too", async () => {
    const { uid } = cluster().objects.create(
      kinds.clusterNotification,
      { metadata: { name: "all" } },
      { nowMs: startMs },
    ).metadata;
    const writer = new NotificationStatusWriter({ client: cluster().client, clock: cluster().clock, shard: "" });
    const notification = { kind: "ClusterNotification", namespace: "", name: "all" } as const;
    expect(await writer.write({ ...good, notification, uid }, signal)).toBe("written");
  });
});

describe("the last valid spec", () => {
  test("is named by Ready after an invalid edit, while Delivering describes its messages", async () => {
    const writer = newWriter();
    const edited = { ...bad, isRejected: false, lastValid: saved(3) };
    await writer.write({ ...edited, fallback: { problems: [] } }, signal);
    expect(status()).toMatchObject({ observedGeneration: 4, lastValid: saved(3) });
    const message = expect.stringMatching(/^Generation 3 stays in effect. spec.destinations/);
    expect(condition("Ready")).toMatchObject({ status: "False", reason: "UnknownField", message });
    expect(condition("Delivering")).toMatchObject({ status: "True" });
    await writer.write({ ...edited, problems: [...bad.problems, ...bad.problems], fallback: { problems: bad.problems } }, signal);
    expect(condition("Ready")).toMatchObject({ message: expect.stringMatching(/^.*\n.*$/) });
    expect(condition("Delivering")).toMatchObject({ status: "False", reason: "Invalid" });
  });

  test("is not set back or removed by a shard that lags", async () => {
    const [ahead, lagging] = [newWriter(), writerOf("b")];
    await lagging.write({ ...good, lastValid: saved(1) }, signal);
    await ahead.write({ ...good, lastValid: saved(3) }, signal);
    await lagging.write({ ...good, lastValid: saved(2) }, signal);
    await lagging.write(bad, signal);
    expect(status()).toMatchObject({ lastValid: saved(3) });
  });

  test("replaces one that a restore has copied from another object", async () => {
    const writer = newWriter();
    const patch = { status: { lastValid: { ...saved(9), uid: "former" } } };
    cluster().objects.patch(kinds.notification, { ...identity, patch }, { nowMs: startMs, subresource: "status" });
    await writer.write({ ...good, lastValid: saved(1) }, signal);
    expect(status()).toMatchObject({ lastValid: saved(1) });
  });

  test("is left empty if it is too large, so that the status can be written and no older spec returns", async () => {
    const writer = newWriter();
    await writer.write({ ...good, lastValid: saved(1) }, signal);
    await writer.write({ ...good, lastValid: saved(2, "x".repeat(300_000)) }, signal);
    expect(status()).toMatchObject({ lastValid: saved(2, "") });
  });
});

test.each(["", "b"])("lastSentTime is not set back by an older time from the shard %j", async (shard) => {
  const [first, second] = [newWriter(), writerOf(shard)];
  await second.write({ ...good, lastSentMs: 1_000 }, signal);
  await first.write(good, signal);
  await second.write({ ...good, lastSentMs: 2_000 }, signal);
  expect(status()).toMatchObject({ lastSentTime: "2026-11-23T11:59:59Z" });
});
