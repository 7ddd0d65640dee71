import { demoNames, type DemoWorld } from "../demo-world.ts";
import { kinds } from "../world/kubernetes-kind.ts";
import { demoJudging } from "./demo-notification.ts";
import type { Expectation } from "./expectation.ts";

export const gateContext = `gate/${demoNames.namespace}/${demoNames.gitRepo}`;

/** Adds a gate, and waits until it opens for the running commit. A real gate takes minutes or days. */
export const gateStep = {
  title:
    "A promotion gate is added. Its commit status succeeds after the commit has been healthy on every cluster for a soak time of 3 s",
  act: async ({ objects, repository }: DemoWorld): Promise<readonly Expectation[]> => {
    const spec = {
      ...demoJudging,
      destinations: [{ name: "gate", github: { commitStatus: { healthyFor: "3s" } } }],
    };
    objects.create(
      kinds.notification,
      { metadata: { name: "promotion", namespace: demoNames.namespace }, spec },
      { nowMs: Date.now() },
    );
    const sha = repository.git.head(repository.defaultBranch) ?? "";
    return [
      {
        text: `the gate of ${sha.slice(0, 7)} is open`,
        holds: ({ gitHub }) => gitHub.latestStatuses(demoNames.repository, sha).get(gateContext)?.state === "success",
      },
    ];
  },
};
