import { beforeAll, expect, test } from "vitest";
import { bundles } from "../bundles/estate.ts";
import { disagreements } from "./agreement.ts";
import type { Outputs, Question } from "./agreement-data.ts";
import { deploysMs, startStory } from "./agreement-story.ts";
import { gather } from "./gather.ts";
import { apps, failsMs } from "./on-call.ts";

let honest: Outputs;

// One story serves all sabotages: cart 2 is deployed to both stages, wiki changes in staging, and pay has a wrong tag in both.
beforeAll(async () => {
  await using it = await startStory({ files: apps("cart", "pay", "wiki"), hasStages: true });
  await it.merge("Two", bundles({ "apps/cart": "acme/cart:2" }), deploysMs);
  await it.merge("Staging", { "apps/wiki/staging.yaml": "size: 2\n" }, deploysMs);
  await it.merge("Typo", bundles({ "apps/pay": "acme/pay:2.l" }), failsMs);
  honest = await gather(it);
});

type Alter = <Value>(value: Value) => Value;

const outputs = {
  "the board": (alter) => ({ board: alter(honest.board) }),
  status: (alter) => ({ statusText: alter(honest.statusText) }),
  "status -o json": (alter) => ({ statusJson: alter(honest.statusJson) }),
  "the event": (alter) => ({ events: alter(honest.events) }),
  "the comment": (alter) => ({ reported: honest.reported.map((it) => ({ ...it, comment: alter(it.comment) })) }),
  "the commit status": (alter) => ({
    reported: honest.reported.map((it) => ({ ...it, status: alter(it.status ?? null) ?? undefined })),
  }),
} satisfies Record<string, (alter: Alter) => Partial<Outputs>>;

const otherCause = [/not ready since[^"\\]*?0\/1/g, "ConfigMap house/pay differs in data.value"] as const;

test("the agreement check finds nothing in the unaltered outputs", () => {
  expect(disagreements(honest)).toEqual([]);
});

test.each<[Question, keyof typeof outputs, RegExp, string]>([
  ["name", "the board", /"cause":"(?=\w)/g, '"cause":"house-apps-pay: '],
  ["name", "status", /cart/g, "kart"],
  ["name", "status -o json", /"app":"cart"/g, '"app":"kart"'],
  ["name", "the event", /"name":"cart"/g, '"name":"kart"'],
  ["name", "the comment", /✅ cart/g, "✅ kart"],
  ["name", "the commit status", /cart 2/g, "kart 2"],
  ["stage", "the board", /"name":"prod"/g, '"name":"fleet-default"'],
  ["stage", "status", /prod/g, "live"],
  ["stage", "status -o json", /"name":"prod"/g, '"name":"live"'],
  ["stage", "the event", /"stage":"prod"/g, '"stage":"live"'],
  ["stage", "the comment", / and prod/g, " and live"],
  ["stage", "the commit status", /cart 2/g, "cart 2 in live"],
  ["version", "the board", /acme\/cart/g, "acme/redis"],
  ["version", "status", / {2}2 {2}/g, "  7  "],
  ["version", "the event", /→ 2 /g, "→ 7 "],
  ["version", "the comment", /cart 2/g, "cart 7"],
  ["version", "the commit status", /cart 2/g, "cart (redis 2)"],
  ["health", "the board", /"state":"failed"/g, '"state":"deployed"'],
  ["health", "the board", /\(on c2\)/g, "(on c1)"],
  ["health", "status", /deployed/g, "degraded"],
  ["health", "status -o json", /"failed":1/g, '"failed":0'],
  ["health", "the event", /AppFailed/g, "AppRecovered"],
  ["health", "the comment", /❌/g, "✅"],
  ["health", "the commit status", /success/g, "failure"],
  ["cause", "the board", ...otherCause],
  ["cause", "status", ...otherCause],
  ["cause", "status -o json", ...otherCause],
  ["cause", "the event", ...otherCause],
  ["cause", "the comment", ...otherCause],
  ["cause", "the commit status", ...otherCause],
  ["change", "the event", /"number":1/g, '"number":3'],
  ["change", "the comment", /wiki [^"]{1,20} is deployed to staging/g, "$& and prod"],
  ["change", "the commit status", /^null$/g, '{"state":"success","description":"wiki deployed to 1/1 clusters"}'],
])("sabotage: the agreement check detects a different %s in %s", (...[question, output, pattern, replacement]) => {
  const alter: Alter = (value) => JSON.parse(JSON.stringify(value).replaceAll(pattern, replacement)) as typeof value;
  const before = new Set(disagreements(honest));
  const found = disagreements({ ...honest, ...outputs[output](alter) }).filter((it) => !before.has(it));
  expect(found).toContainEqual(expect.stringMatching(`^${question}: [^:]*: ${output} `));
});

test.each<[string, (it: Outputs) => Partial<Outputs>]>([
  ["the event lacks #3", (it) => ({ events: it.events.map((one) => ({ ...one, data: { ...one.data, pullRequests: [] } })) })],
  [
    "the event cites #3, whose comment does not blame it",
    (it) => ({
      reported: it.reported.map((one) => ({ ...one, comment: "### ⚠️ pay has been failing since before this commit" })),
    }),
  ],
  ["the chat does not mention the author of #3", () => ({ mentions: [{ number: 3, isMentioned: false }] })],
  ["#1: the chat mentions an author whom no failure cites", () => ({ mentions: [{ number: 1, isMentioned: true }] })],
])("sabotage: the agreement check detects that %s", (finding, alter) => {
  expect(disagreements({ ...honest, ...alter(honest) })).toContainEqual(expect.stringMatching(`^blame: .*${finding}`));
});

test("sabotage: the agreement check detects an unreported change that a failed Job blocks", async () => {
  await using it = await startStory({ files: apps("cart", "pay") });
  await it.merge("Tidy", { "apps/cart/fleet.yaml": "a: [\n" });
  await it.merge("Pay", bundles({ "apps/pay": "acme/pay:2" }));
  const told = await it.agreed();
  const reported = told.reported.map((one) => (one.number === 2 ? { ...one, comment: "", status: undefined } : one));
  expect(disagreements({ ...told, reported })).toEqual([
    expect.stringContaining("the comment of #2"),
    expect.stringContaining("the commit status of #2"),
  ]);
});
