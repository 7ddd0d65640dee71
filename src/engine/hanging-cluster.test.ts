import { expect, test, vi } from "vitest";
import { everyCluster } from "../../test/support/workloads/downstream.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { allowAnyRepository } from "../core/notification/resolving/repository-policy.ts";
import { newCoreState } from "../core/state/core-state.ts";
import type { WorkloadRead } from "../core/workloads/workload-reads.ts";
import { Actor, type ActorPorts } from "./actor.ts";
import { Engine } from "./engine.ts";

test("a downstream cluster that hangs does not delay the shutdown", async () => {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository, workloadAccess: everyCluster });
  state.workloads!.request(state.workloads!.getOrCreateQuery("shop", "key", 0), { purpose: "cause" } as WorkloadRead);
  const read = vi.fn(() => new Promise<never>(() => {}));
  const engine = new Engine({
    state,
    clock: new VirtualClock(0),
    actor: new Actor({ workloads: { read }, note() {} } as unknown as ActorPorts),
  });
  engine.feed({ kind: "synced" });
  await expect.poll(() => read).toHaveBeenCalled();
  const idle = vi.fn();
  engine.drain();
  void engine.idle().then(idle);
  await expect.poll(() => idle).toHaveBeenCalled();
  engine.stop();
});
