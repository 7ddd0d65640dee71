import { expect, test } from "vitest";
import { playScenario } from "./player.ts";
import { parseScenario, receivedMark } from "./scenario.ts";

/** The lines that receivers get in a scenario which is too long to read. */
async function receivedIn(...acts: readonly string[]): Promise<readonly string[]> {
  const start = ["destinations status pr chat", "push a", "add shop", "wait 2m", "start", "wait 1m"];
  const played = await playScenario(parseScenario([...start, ...acts].join("\n")));
  return played.split("\n").filter((line) => line.startsWith(receivedMark));
}

function merges(count: number, outcome: string): readonly string[] {
  return Array.from({ length: count }, (_, index) => `merge m${index + 1} as ${index + 1} ${outcome}\nwait 2m`);
}

test("30 pull requests during a pre-existing failure cost three writes each, and all name its real start", async () => {
  const writes = (await receivedIn("cluster c1 ill", "wait 2h", ...merges(30, "same"))).filter((it) => !it.includes("webhook"));
  expect(writes).toHaveLength(90);
  expect(writes.filter((it) => !it.includes("No changes; failing since 12:03"))).toEqual([]);
});

test("with `unchanged: skip`, the recovery from a long failure names only the pull requests that broke and fixed it", async () => {
  const breaks = ['destination chat {"unchanged": "skip"}', "merge b as 100 applyFails", "wait 5m"];
  const lines = await receivedIn(...breaks, ...merges(20, "same"), "merge c as 101");
  expect(lines.flatMap((it) => /webhook .* shop (.*)/.exec(it)?.[1] ?? [])).toEqual([
    "GitRepoFailed b ahead #100",
    "GitRepoReady c ahead #100 #101",
  ]);
});

test("55 commits that wait for a cluster stay pending, get one comment each, and are deployed when it returns", async () => {
  const lines = await receivedIn("cluster c2 offline", "wait 1h", ...merges(55, "ok"), "cluster c2 online");
  expect(lines.filter((it) => / (error|failure) /.test(it))).toEqual([]);
  expect(lines.filter((it) => /comment .* Waiting .*offline: c2/.test(it))).toHaveLength(55);
  expect(lines.filter((it) => /status +m\d+ shop success/.test(it))).toHaveLength(55);
});
