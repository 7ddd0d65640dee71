import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { unknownIn } from "./asked-series.ts";

interface Panel {
  readonly id: number;
  readonly title: string;
  readonly gridPos: { readonly x: number; readonly y: number; readonly w: number; readonly h: number };
  readonly targets: readonly { readonly expr: string; readonly legendFormat: string }[];
}

const file = join(import.meta.dirname, "../../../deploy/chart/files/dashboard.json");
const { panels } = JSON.parse(readFileSync(file, "utf8")) as { panels: readonly Panel[] };
const queries = panels.flatMap(({ title, targets }) => targets.map((it) => ({ title, ...it })));

test.each(queries)("$title queries metrics that Signalman exports", ({ expr, legendFormat }) => {
  expect(expr).toMatch(/\b(?:signalman|process)_/);
  expect(unknownIn(expr)).toEqual([]);
  // A legend may use only labels that the query keeps.
  const left = new Set(/\bby \(([^)]*)\)/.exec(expr)?.[1]?.split(", "));
  const named = [...legendFormat.matchAll(/\{\{(\w+)\}\}/g)].map(([, name = ""]) => name);
  expect(named.filter((it) => !left.has(it))).toEqual([]);
});

test.each([
  ["sum(signalman_steams)", ["signalman_steams"]],
  ['signalman_streams{stat="failing"}', ["label stat"]],
  ["sum by (commit) (signalman_streams)", ["label commit"]],
])("the check detects %s", (expression, unknown) => {
  expect(unknownIn(expression)).toEqual(unknown);
});

test("no panels overlap, and each is within the 24 columns", () => {
  for (const { gridPos: a, id } of panels) {
    expect(a.x + a.w).toBeLessThanOrEqual(24);
    const covered = panels.filter(({ gridPos: b, id: other }) => {
      return other !== id && a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
    });
    expect(covered.map(({ title }) => title)).toEqual([]);
  }
});
