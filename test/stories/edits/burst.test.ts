import { expect, test } from "vitest";
import { cluster, shaOf } from "../../../bench/rollout-objects.ts";
import { CorePlayer } from "../../support/samples/core-player.ts";
import { notified } from "../../support/samples/looking-ahead.ts";
import { modifiedRollout, put } from "../../support/samples/rollout-inputs.ts";
import { countWork } from "../bundles/count-work.ts";

const count = 200;
/** Slightly above the present count. Before you raise it, compare the CPU time with `node bench/compare.ts burst`. */
const callsPerMessageMax = 3_750;

// The bench's burst without I/O: all GitRepos wait because of modified resources, and one edit makes them ready.
test("a message in a burst needs a bounded number of calls in the core", async () => {
  await using work = await countWork();
  const configure = (modified: string) =>
    notified("fleet-default/team", { modified, destinations: [{ name: "hook", webhook: { url: "https://hooks.example.com" } }] });
  const fleet = Array.from({ length: count }, (_, index) => `repo-${index}`).flatMap((name) =>
    modifiedRollout({ gitRepo: name, commit: shaOf(name), repo: `https://dev.azure.com/acme/${name}.git`, clusters: ["c0"] }),
  );
  const player = new CorePlayer(configure("failure"), ...put(cluster("c0"), "c0"), ...fleet);
  expect(player.sent).toEqual([]);

  await work.takeCalls();
  player.pass(60_000, configure("ignore"));
  const calls = (await work.takeCalls()).filter((it) => it.place.includes("/src/core/"));

  expect(player.sent).toHaveLength(count);
  expect(calls.reduce((sum, it) => sum + it.count, 0) / count).toBeLessThan(callsPerMessageMax);
});
