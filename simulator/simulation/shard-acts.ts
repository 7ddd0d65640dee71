import { shardLabel } from "../world/shard-label.ts";
import type { Scene } from "./git-acts.ts";
import type { GitRepoOfWorld, SimulatedWorld } from "./simulated-world.ts";

/** The name of the shard in which a GitRepo is created. */
export function dealt({ shards, gitRepos, given }: SimulatedWorld, gitRepo: GitRepoOfWorld): string {
  return given.get(gitRepo.name)?.shard ?? shards[gitRepos.indexOf(gitRepo) % shards.length]?.name ?? "";
}

export function shardLabels(shard: string): Record<string, string> {
  return shard === "" ? {} : { [shardLabel]: shard };
}

/** Changes the GitRepo's shard label. Usually a forced sync follows, which makes Fleet move the bundles too. */
export function moveGitRepo({ world, dice, gitRepo }: Scene): void {
  if (!gitRepo.isThere) return;
  const { name } = gitRepo;
  const to = dice.pick(world.shards).name;
  world.isDisturbed = true;
  world.given.set(name, { shard: to, ms: world.nowMs });
  // The new shard has no record of earlier rejections, so it may repeat those requests.
  world.gitHub.refusals.forget();
  world.tell(`${name} is given to shard "${to}"`);
  world.fleet.changeGitRepo(name, { labels: shardLabels(to) });
  if (dice.chance(0.3)) return;
  world.clock.wakeAt(world.nowMs + dice.between(0, 20_000), () => {
    if (gitRepo.isThere) world.fleet.forceSync(name);
  });
}
