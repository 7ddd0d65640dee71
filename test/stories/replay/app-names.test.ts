import { expect, test } from "vitest";
import { buildGitRepoApps } from "../../../src/core/history/queries/apps.ts";
import { buildBundleApps } from "../../../src/core/history/queries/bundle-apps.ts";
import { besideGitea } from "./beside-gitea.ts";

test("outside: an app keeps its name as the only app left and when its folder moves, and has no version in between", async () => {
  const { historiesAt, requests } = await besideGitea("outside", "history");
  const shownAt = (ms: number) =>
    buildBundleApps(buildGitRepoApps(historiesAt(ms / 1_000)))
      .flatMap(({ name, stages }) =>
        stages
          .slice(-1)
          .map(({ history: { running, current } }) => `${name} ${(running ?? current).versions?.[0]?.version ?? "-"}`),
      )
      .sort()
      .join(", ");
  const shown = [...requests.map((it) => it.ms + 1), Infinity].map(shownAt).filter((it) => it !== "");
  expect(shown.filter((it, index) => it !== shown[index - 1])).toMatchInlineSnapshot(`
    [
      "move -",
      "cart 1.0.0, pay 1.0.0",
      "cart 1.0.0, pay 1.1.0",
      "cart 1.0.0, pay -",
      "cart -, pay -",
      "cart -, cart 1.0.0, pay 1.1.0",
      "cart 1.0.0, pay 1.1.0",
      "cart 1.0.0, pay -",
    ]
  `);
});
