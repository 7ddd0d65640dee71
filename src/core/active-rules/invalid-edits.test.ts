import { describe, expect, test } from "vitest";
import { cluster, shaOf } from "../../../bench/rollout-objects.ts";
import { gitRepo } from "../../../test/modules/notifications/make-notification.ts";
import { CorePlayer } from "../../../test/support/samples/core-player.ts";
import { modifiedRollout, put } from "../../../test/support/samples/rollout-inputs.ts";
import type { CoreInput } from "../step.ts";
import { countInvalidNotifications } from "./notification-report.ts";

const namespace = "fleet-default";
const pager = (host: string, more: object = {}) => ({ name: "pager", webhook: { url: `https://${host}.example.com` }, ...more });
const chat = { name: "chat", webhook: { url: "https://chat.example.com" } };
const typo = { when: "prodution" };
const prod = { name: "prod", match: { clusterGroup: "prod" } };

/** A core with the Notifications of an API server. A key is NAME for a Notification, and /NAME for a ClusterNotification. */
class Edits {
  readonly player = new CorePlayer();
  readonly #objects = new Map<string, { uid: string; generation: number; spec: object }>();
  #uids = 0;

  constructor(specs: Record<string, object> = {}) {
    for (const [key, spec] of Object.entries(specs)) this.apply(key, spec);
  }

  /** Several specs reach the core in one step. */
  apply(key: string, ...specs: readonly object[]): this {
    const inputs = specs.map((spec) => {
      const { uid, generation } = this.#objects.get(key) ?? { uid: `uid-${(this.#uids += 1)}`, generation: 0 };
      this.#objects.set(key, { uid, generation: generation + 1, spec });
      return this.input(key);
    });
    this.player.rest(...inputs);
    return this;
  }

  remove(key: string): this {
    this.#objects.delete(key);
    this.player.rest({ kind: "notification", change: { kind: "remove", notification: identityOf(key) } });
    return this;
  }

  /** The order is reversed, so that overrides arrive before their defaults. */
  restart(): this {
    this.player.restart(...[...this.#objects.keys()].reverse().map((it) => this.input(it)));
    return this;
  }

  report(key: string) {
    const { kind, name } = identityOf(key);
    return this.player.reports.findLast(({ notification }) => notification.kind === kind && notification.name === name);
  }

  input(key: string, lastValid = this.report(key)?.lastValid): CoreInput {
    const { kind, name } = identityOf(key);
    const { spec, ...version } = this.#objects.get(key) ?? {};
    const metadata = { name, ...version, ...(kind === "Notification" && { namespace }) };
    const object = { apiVersion: "signalman.dev/v1alpha1", kind, metadata, spec, status: { lastValid } };
    return { kind: "notification", change: { kind: "put", object } };
  }

  /** The receivers of a GitRepo, as HOST or HOST/TARGET. */
  receivers(name = "shop"): readonly string[] {
    const { rules } = this.player.state.notifications.resolution.getRules(gitRepo({ namespace, name }));
    return rules.flatMap(({ suspended, config, target }) => {
      if (suspended || config.type !== "webhook") return [];
      return [new URL(config.url).hostname.split(".")[0], target].filter(Boolean).join("/");
    });
  }

  expectReceivers(...expected: readonly string[]): void {
    expect(this.receivers()).toEqual(expected);
    expect(this.restart().receivers()).toEqual(expected);
  }
}

function identityOf(key: string) {
  return key.startsWith("/")
    ? ({ kind: "ClusterNotification", namespace: "", name: key.slice(1) } as const)
    : ({ kind: "Notification", namespace, name: key } as const);
}

describe.each(["a", "/a"])("after an invalid edit of %s", (key) => {
  test.each([
    ["ConditionUnknownField", { destinations: [pager("new", typo)] }],
    ["MissingField", { destinations: [{ name: "pager", webhook: { format: "event" } }] }],
    ["MissingField", { destinations: [pager("new")], targets: [{ name: "prod", suspend: false }] }],
    ["MissingField", { destinations: [pager("new")], targetsFrom: "nothing" }],
    ["MissingField", {}],
  ])("the last valid spec stays in effect: %s, %j", (code, spec) => {
    const edits = new Edits({ [key]: { destinations: [pager("old")] } }).apply(key, spec);
    edits.expectReceivers("old");
    const expected = { generation: 2, lastValid: { generation: 1 }, problems: [{ code }], fallback: { problems: [] } };
    expect(edits.report(key)).toMatchObject(expected);
    expect(Object.fromEntries(countInvalidNotifications(edits.player.state))).toEqual({
      lastValid: 1,
      validParts: 0,
      nothing: 0,
    });
    edits.apply(key, { destinations: [pager("new")] }).expectReceivers("new");
    expect(edits.report(key)).toMatchObject({ lastValid: { generation: 3 }, problems: [] });
  });

  test("a valid edit counts, even if its status was not written before the invalid one", () => {
    const edits = new Edits({ [key]: { destinations: [pager("old")] } });
    edits.apply(key, { destinations: [pager("new")] }, { destinations: [pager("bad", typo)] }).expectReceivers("new");
  });

  test("deletion takes effect, and a new object inherits nothing, even with a copy of the status", () => {
    const invalid = { destinations: [pager("old", typo)] };
    const edits = new Edits({ [key]: { destinations: [pager("old")] } }).apply(key, invalid).remove(key);
    expect(edits.receivers()).toEqual([]);
    edits.apply(key, invalid).expectReceivers();
    expect(edits.report(key)).toMatchObject({ isRejected: true });
    expect(countInvalidNotifications(edits.player.state).get("nothing")).toBe(1);
  });
});

test("an outage after a typo and a restart is sent", () => {
  const edits = new Edits({ a: { destinations: [pager("old")] } }).apply("a", { destinations: [pager("old", typo)] }).restart();
  const rollout = { gitRepo: "shop", commit: shaOf("shop"), repo: "https://git.example.com/acme/shop", clusters: ["c0"] };
  edits.player.pass(900_000, ...put({ ...cluster("c0"), kind: "Cluster" }, "c0"), ...modifiedRollout(rollout));
  expect(edits.player.sent).toContainEqual({ url: "https://old.example.com", gitRepo: "shop" });
});

test("a newer spec that another shard has saved replaces the cached one, and an older one does not", () => {
  const edits = new Edits({ a: { destinations: [pager("old")] } });
  const first = edits.report("a")?.lastValid;
  edits.apply("a", {}, {});
  const spec = JSON.stringify({ destinations: [pager("missed")] });
  edits.player.rest(edits.input("a", first && { ...first, generation: 2, spec }));
  expect(edits.receivers()).toEqual(["missed"]);
  edits.player.rest(edits.input("a", first));
  expect(edits.receivers()).toEqual(["missed"]);
});

test.each(["", "{", JSON.stringify({ destinations: [pager("old", typo)] })])("a saved spec is parsed again: %j", (spec) => {
  const edits = new Edits({ a: {} });
  edits.player.restart(edits.input("a", { uid: "uid-1", generation: 1, spec }));
  expect(edits.report("a")).toMatchObject({ isRejected: true });
});

test("a spec with an incomplete destination sends the others, until an edit breaks another one", () => {
  const incomplete = { name: "later", webhook: { format: "event" } };
  const edits = new Edits({ a: { destinations: [pager("old"), incomplete] } });
  expect(countInvalidNotifications(edits.player.state).get("validParts")).toBe(1);
  edits.apply("a", { destinations: [incomplete, pager("new")] }).expectReceivers("new");
  edits.apply("a", { destinations: [{ ...incomplete, name: "pager" }] }).expectReceivers("new");
});

describe("in an invalid spec", () => {
  const valid = { destinations: [pager("old"), chat], targets: [prod] };
  const invalid = { destinations: [pager("new", typo), chat], targets: [prod] };

  test.each([
    [{ suspend: true }, []],
    [{ targets: [{ ...prod, suspend: true }] }, ["old", "chat"]],
    [{ destinations: [pager("new", { ...typo, suspend: true })] }, ["chat/prod", "chat"]],
    [{ targets: [{ ...prod, destinations: [{ name: "chat", suspend: true }] }] }, ["old/prod", "old", "chat"]],
  ])("suspend takes effect for as long as it is there: %j", (suspension, receivers) => {
    const edits = new Edits({ a: valid }).apply("a", { ...invalid, ...suspension });
    edits.expectReceivers(...receivers);
    edits.apply("a", invalid).expectReceivers("old/prod", "chat/prod", "old", "chat");
  });

  test("suspend: false resumes nothing", () => {
    new Edits({ a: { ...valid, suspend: true } }).apply("a", { ...invalid, suspend: false }).expectReceivers();
  });
});

describe("an override", () => {
  const withDefault = () => new Edits({ "/a": { destinations: [pager("platform"), chat] } });

  test.each([
    ["a", { destinations: [pager("team", typo)], targets: [prod] }],
    ["b", { overrides: "a", gitRepos: { names: ["shop"] }, destinations: [pager("team", typo)] }],
    ["a", { destinations: [{ name: "pager", webhook: { format: "template" } }] }],
    ["a", { suspend: true, gitRepos: { names: ["not a name"] } }],
  ])("that is new and invalid leaves its default alone: %s, %j", (key, spec) => {
    const edits = withDefault().apply(key, spec);
    edits.expectReceivers("platform", "chat");
    expect(edits.report(key)).toMatchObject({ isRejected: true });
  });

  test("that is new and invalid does not displace a valid one", () => {
    const edits = withDefault().apply("b", { overrides: "a", destinations: [pager("team")] });
    edits.apply("a", { destinations: [pager("other", typo)] }).expectReceivers("team", "chat");
  });

  test("that is new and invalid can still suspend what it selects", () => {
    const spec = { overrides: "a", gitRepos: { names: ["shop"] }, destinations: [pager("team", { ...typo, suspend: true })] };
    const edits = withDefault().apply("b", spec);
    edits.expectReceivers("chat");
    expect(edits.receivers("pay")).toEqual(["platform", "chat"]);
  });

  test.each([{ destinations: [pager("new", typo)] }, { overrides: "aa" }, { destinations: [{ name: "pagr", when: "true" }] }])(
    "that turns invalid stays in effect: %j",
    (edit) => {
      const valid = { overrides: "a", destinations: [pager("team")] };
      const edits = withDefault().apply("b", valid);
      edits.apply("b", { ...valid, ...edit }).expectReceivers("team", "chat");
    },
  );

  test("stays in effect when its default turns invalid", () => {
    const edits = withDefault().apply("b", { overrides: "a", destinations: [pager("team")] });
    edits.apply("/a", { destinations: [pager("platform", typo)] }).expectReceivers("team", "chat");
  });

  test("whose edit needs an edit of its default takes effect with that edit, permanently", () => {
    const edits = withDefault().apply("a", { destinations: [{ name: "chat", suspend: true }] });
    edits.apply("a", { destinations: [{ name: "second", order: "every" }] }).expectReceivers("platform");
    edits.apply("/a", { destinations: [chat, { ...pager("second"), name: "second" }] });
    expect(edits.receivers()).toEqual(["chat", "second"]);
    edits.apply("/a", { destinations: [chat] }).expectReceivers("chat");
  });
});
