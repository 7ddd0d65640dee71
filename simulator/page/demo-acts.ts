import { demoNames, type DemoWorld } from "../demo-world.ts";
import type { ProductProcess } from "../product-process.ts";
import { shownByFleet } from "../story/expectation.ts";
import type { Files } from "../world/git-repository.ts";
import { headOf, pinnedTo } from "./observed.ts";

/** A button's action. Resolves when done; throws with a message for the user if the action is not possible now. */
export type DemoAct = () => Promise<void>;

export interface ActsOn {
  readonly world: DemoWorld;
  readonly product: ProductProcess;
}

/** The buttons' actions, by the name that the page sends. Each really changes the world; nothing is faked for the page. */
export function demoActs({ world, product }: ActsOn): ReadonlyMap<string, DemoAct> {
  let changes = 0;
  const files = () => ({ "web/prices.yaml": `kind: ConfigMap\ndata: { prices: { tea: ${10 + changes} } }\n` });
  const pushable = () => {
    if (world.gitHub.outage !== "up") throw new Error("Cannot push while GitHub is offline. Bring GitHub online first.");
    changes += 1;
  };
  const acts: Record<string, DemoAct> = {
    merge: async () => {
      pushable();
      await world.mergeChange(`Set the price of tea to ${10 + changes}`, files());
    },
    breakOrFix: async () => {
      pushable();
      if (world.isBroken(headOf(world))) await world.push(await mendingFiles(world), { message: "Fix the broken commit" });
      else await world.push({ "web/nothing.yaml": "kind: Nothing\n" }, { message: "Add a resource of an unknown kind" });
    },
    rollBack: async () => rollBackOrFollow(world),
    forcePush: async () => {
      pushable();
      const parent = world.repository.git.lookup(headOf(world))?.parents[0];
      if (parent === undefined)
        throw new Error("The branch has only one commit, so there is nothing to rewrite. Merge a pull request first.");
      await world.rewriteTo(parent);
      await world.push(files(), { message: `Set the price of tea to ${10 + changes} instead` });
    },
    gitHub: async () => world.gitHub.setOutage(world.gitHub.outage === "up" ? "refused" : "up"),
    receiver: async () => {
      const isUp = world.receiver.behaviour.kind === "ok";
      world.receiver.behave(isUp ? { kind: "status", status: 503 } : { kind: "ok" });
    },
    crash: () => product.crash(() => world.gitHub.now()),
  };
  for (const name of demoNames.clusters) {
    acts[`cluster-${name}`] = async () => world.act((fleet) => fleet.setClusterOnline(name, !fleet.isOnline(name)));
  }
  return new Map(Object.entries(acts));
}

/** The newest commit before `sha` that has no broken bundle. */
function workingBefore(world: DemoWorld, sha: string): string | undefined {
  const parent = world.repository.git.lookup(sha)?.parents[0];
  return parent !== undefined && world.isBroken(parent) ? workingBefore(world, parent) : parent;
}

/** The change that restores the files of the branch's newest working commit, whichever step or button broke the branch. */
async function mendingFiles(world: DemoWorld): Promise<Files> {
  const { git } = world.repository;
  const head = headOf(world);
  const [present, working] = await Promise.all([git.files(head), git.files(workingBefore(world, head) ?? head)]);
  return { ...Object.fromEntries([...present.keys()].map((path) => [path, null])), ...Object.fromEntries(working) };
}

/** Pins the GitRepo to the newest working commit before the current one. If it is already pinned, removes the pin. */
function rollBackOrFollow(world: DemoWorld): void {
  const revision = pinnedTo(world) === "" ? workingBefore(world, shownByFleet(world)?.commit ?? "") : "";
  if (revision === undefined) throw new Error("There is no older commit to roll back to. Merge a pull request first.");
  world.act((fleet) => fleet.setRevision(demoNames.gitRepo, revision));
}
