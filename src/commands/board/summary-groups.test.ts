import { expect, test } from "vitest";
import { buildCauseLine } from "../../core/message/sentences/cause-first.ts";
import type { Cause } from "../../core/released/cause.ts";
import { groupRowsByError } from "./summary-groups.ts";
import type { PageSummaryRow } from "./summary-row.ts";

function row(name: string, cause: Cause, cluster = "c1"): PageSummaryRow {
  const stored = buildCauseLine({ prefix: "", names: [cluster], cause }, 300);
  return { name, address: { app: name }, state: "failed", stages: [], error: "", ...stored };
}

/** Each group as its cause, and then the detail of each app. */
const shown = (...rows: PageSummaryRow[]) =>
  groupRowsByError(rows).groups.map((it) => [it.cause, ...it.apps.map((app) => app.detail)]);
const immutable = (name: string) => ({ text: `Deployment.apps "${name}": spec.selector: field is immutable` });

test("the same error on different clusters is shown once", () => {
  expect(shown(row("web", immutable("web")), row("web", immutable("web"), "c2"))).toEqual([
    [immutable("web").text, "on c1", "on c2"],
  ]);
});

test("apps with the same error each name their own resource", () => {
  expect(shown(row("web", immutable("web")), row("pay", immutable("pay")))).toEqual([
    ["spec.selector: field is immutable", 'Deployment.apps "web", on c1', 'Deployment.apps "pay", on c1'],
  ]);
});

test("apps that became unready at different times share their cause", () => {
  const since = (time: string) => ({ text: "Deployment shop/web: new Pods are not ready", notReady: { since: time } });
  expect(shown(row("web", since("12:03")), row("web", since("12:09"), "c2"))).toEqual([
    ["Deployment shop/web: new Pods are not ready", "not ready since 12:03 UTC, on c1", "not ready since 12:09 UTC, on c2"],
  ]);
});

test("errors that only end in the same words are two causes", () => {
  expect(shown(row("web", { text: 'secret "a": not found' }), row("pay", { text: 'configmap "b": not found' }))).toHaveLength(2);
});

test("brackets at the end of Fleet's own error stay in the cause", () => {
  const text = "the quota is used up (8 of 8)";
  expect(shown({ ...row("web", { text }), ...buildCauseLine({ prefix: "", cause: { text } }, 300) })).toEqual([[text, ""]]);
});

test.each([
  ["has no fields", undefined],
  ["has kept the fields of another line", { error: "something else", places: "on c9" }],
])("the line of an earlier version that %s is shown in full", (_, causeFields) => {
  const stored = { ...row("web", immutable("web")), causeFields };
  expect(shown(stored)).toEqual([[stored.cause, ""]]);
});
