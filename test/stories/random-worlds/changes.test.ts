import { expect, test } from "vitest";
import { toldEvent } from "../../../simulator/checkers/told-event.ts";
import { play } from "../../../simulator/simulation/play.ts";
import { receivers } from "../../../simulator/simulation/simulated-notification.ts";
import type { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import type { EventData } from "../../../src/core/event-schema/event-data.ts";

/** Each success in a world that lists its changes, paired with the difference between the two commits' trees. */
function changesIn({ ledger, repositories }: SimulatedWorld) {
  return ledger.of("hook").flatMap((hook) => {
    const { data } = JSON.parse(hook.body) as { data: Partial<EventData> };
    const { commit = "", lastDeployedCommit = "", rollout } = data;
    if (hook.receiver === receivers.news || data.type !== "GitRepoReady" || !rollout?.changes || lastDeployedCommit === "")
      return [];
    const repository = repositories.find((it) => it.commits.has(commit));
    const [before, after] = [lastDeployedCommit, commit].map((it) => repository?.commit(it).tree ?? new Map());
    const names = (paths: Iterable<string>) => [...paths].map((it) => `${toldEvent(hook).gitRepo}-${it}`).sort();
    const { added, changed, removed } = rollout.changes;
    const kept = [...(after?.keys() ?? [])].filter((it) => before?.has(it));
    return {
      about: `${hook.stream} ${lastDeployedCommit}...${commit}`,
      told: { added: added.map((it) => it.name), changed: changed.map((it) => it.name), removed: removed.map((it) => it.name) },
      truth: {
        added: names([...(after?.keys() ?? [])].filter((it) => !kept.includes(it))),
        changed: names(kept.filter((it) => before?.get(it)?.manifest !== after?.get(it)?.manifest)),
        removed: names([...(before?.keys() ?? [])].filter((it) => !kept.includes(it))),
      },
    };
  });
}

test("under random faults and restarts, a success names what differs from the last deployed commit", async () => {
  const all = [];
  for (let seed = 1; seed <= 24; seed += 1) all.push(...changesIn(await play({ seed })));
  for (const { about, told, truth } of all) {
    // A bundle also counts as changed if only its values differ, or a commit in between changed it.
    expect(told, about).toEqual({ ...truth, changed: expect.arrayContaining(truth.changed) as unknown });
  }
  expect(all.filter(({ truth }) => truth.added.length + truth.removed.length > 0)).not.toEqual([]);
});
