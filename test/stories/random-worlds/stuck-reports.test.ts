import { expect, test } from "vitest";
import { Monorepo } from "./monorepo.ts";
import type { Seams } from "../../../simulator/simulation/seams.ts";
import { listStuckReports, formatStuckReports } from "../../../src/commands/explain/stuck-reports.ts";
import { restoreStream } from "../../../src/core/delivery/storage/stored-stream.ts";
import type { NotificationReport } from "../../../src/core/state/core-effect.ts";

const spec = { destinations: [{ name: "status", github: { commitStatus: {} } }] };

/** What the Notification's status, the metric and `explain` show. */
function shown({ state, world }: Monorepo, name: string) {
  const [known] = state.notifications.byKey.values();
  const { failing, streams } = JSON.parse(known!.reported) as NotificationReport;
  const saved = new Map(world.ledger.of("save").map((it) => [it.name, it.streams]));
  const stored = [...saved.values()].flat().flatMap((it) => restoreStream(it) ?? []);
  return {
    failing,
    pending: streams.pending,
    metric: Object.fromEntries([...world.shards[0]!.process!.engine.countStuckStreams()].filter(([, count]) => count > 0)),
    explained: formatStuckReports(listStuckReports(stored, state.inventory.gitRepo("fleet-default", name)!.uid)),
  };
}

const nothing = { failing: null, pending: 0, metric: {}, explained: "" };

test("a report that waits for history after an error shows within a minute, also after a restart, until it is sent", async () => {
  let isBroken = true;
  const error = { kind: "unavailable", retryAtMs: 0, reason: "the response is not a comparison" } as const;
  const host: Seams["host"] = (real) => ({
    relation: async (...asked) => (isBroken ? error : await real.relation(...asked)),
    branchHead: async (...asked) => await real.branchHead(...asked),
    pullRequest: async (...asked) => await real.pullRequest(...asked),
    pullRequests: async (...asked) => (isBroken ? error : await real.pullRequests(...asked)),
  });
  const played = await Monorepo.start({ gitRepos: 1, spec, seams: { host } });
  played.merge(["app0"]);
  await played.pass(25_000);
  expect(shown(played, "app0")).toEqual(nothing);

  const reason = "waiting for GitHub's commit history; last error: the response is not a comparison";
  const held = {
    failing: {
      code: "HeldBack",
      message: `The report to destination "status" for GitRepo fleet-default/app0 is stuck: ${reason}`,
    },
    pending: 1,
    metric: { history: 1 },
    explained: `\nStuck reports:\n  Notification deployments, destination status, since 2026-11-23 12:03 UTC: ${reason}\n`,
  };
  await played.pass(35_000);
  expect(shown(played, "app0")).toEqual(held);
  played.world.kill("test");
  await played.pass(60_000);
  expect(shown(played, "app0")).toEqual(held);

  isBroken = false;
  await played.pass(360_000);
  expect(shown(played, "app0")).toEqual(nothing);
});

test("a report that waits for the write budget shows that reason and the remedy", async () => {
  const played = await Monorepo.start({ gitRepos: 40, spec });
  for (let merges = 0; merges < 3; merges += 1) {
    played.merge(["app0"]);
    await played.pass(180_000);
  }
  const remedy = expect.stringMatching(/hourly write limit .* set unchanged: skip/);
  expect(shown(played, "app1")).toEqual({
    failing: { code: "HeldBack", message: remedy },
    pending: 39,
    metric: { writeBudget: 39 },
    explained: remedy,
  });
  expect(shown(played, "app0").explained).toBe("");
});
