import { expect, test } from "vitest";
import { contexts, targetOf, withoutTarget } from "../../../simulator/checkers/contexts.ts";
import { play } from "../../../simulator/simulation/play.ts";
import type { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import { computeLiveVerdicts } from "../../../src/commands/explain/verdicts.ts";
import { LiveCluster } from "../../../src/commands/live-cluster.ts";
import { Inventory } from "../../../src/core/fleet/inventory.ts";
import { evaluateTargets } from "../../../src/core/verdict/evaluate.ts";

/** The objects that exist now, without the memory of Jobs that are gone. */
function listed(watched: Inventory): Inventory {
  const views = [...watched.gitRepos()].flatMap(({ uid }) => watched.view(uid) ?? []);
  const records = views.flatMap((it) => [
    it.gitRepo,
    ...it.jobs.values(),
    ...it.bundles.values(),
    ...it.bundleDeployments.values(),
  ]);
  const inventory = new Inventory();
  for (const record of [...watched.clusters(), ...records]) inventory.apply({ kind: "put", record });
  return inventory;
}

/** For each target of each GitRepo: the phase that the running process has in memory, and the one that `explain` finds. */
function phases({ shards, deliveries, nowMs: now }: SimulatedWorld) {
  const state = shards[0]?.process?.state;
  if (state === undefined) return [];
  const { inventory, targetMatcher, notifications, memories } = state;
  const stored = [...deliveries.documents.values()].map(({ namespace, name, spec }) => ({ metadata: { namespace, name }, spec }));
  const cluster = new LiveCluster(listed(inventory), stored as never);
  return [...inventory.gitRepos()].flatMap((gitRepo) => {
    const rules = notifications.resolution.getRules(gitRepo).rules.filter((it) => it.notification.name === "deployments");
    const [set, memory] = [rules[0]?.targets, memories.get(gitRepo.uid)];
    if (set === undefined || memory === undefined) return [];
    const live = cluster.gitRepo(gitRepo, now);
    const targets = set.targets.map((it) => ({ ...it, target: it.name }));
    const ofRun = evaluateTargets(
      {
        view: live.view,
        memory,
        targets,
        matchTarget: (deployment) => targetMatcher.matchDeployment(set, { deployment, inventory }, now),
      },
      now,
    );
    return computeLiveVerdicts(rules, { cluster, live, now }).map(({ rollout: { target, phase } }) => {
      return { gitRepo: gitRepo.name, target, run: ofRun.get(target)?.rollout.phase, explain: phase };
    });
  });
}

test("right after a status shows an outcome, explain gives that outcome, in each target", async () => {
  const compared: (ReturnType<typeof phases>[number] & { seed: number })[] = [];
  for (let seed = 1; seed <= 80; seed += 1) {
    const onWorld = (world: SimulatedWorld) => {
      world.endFaults();
      world.ledger.onEntry = (entry) => {
        if (entry.kind !== "status" || entry.state === "pending" || world.shards.length > 1 || world.skewMs > 0) return;
        world.clock.wakeAt(world.nowMs + 2_000, () => {
          const shown = entry.state === "success" ? "ready" : "failed";
          for (const it of phases(world)) {
            const isMeant = contexts.status(it.gitRepo) === withoutTarget(entry.context) && it.target === targetOf(entry.context);
            if (isMeant && it.run === shown) compared.push({ seed, ...it });
          }
        });
      };
    };
    await play({ seed, onWorld });
  }
  expect(compared.filter((it) => it.run !== it.explain)).toEqual([]);
  expect(compared.filter((it) => it.run === "failed").length).toBeGreaterThan(10);
  expect(compared.filter((it) => it.target !== "").length).toBeGreaterThan(10);
});
