import type { ObservedWorld } from "./observed-world.ts";
import type { ToldEvent } from "./told-event.ts";

/** True for the first message after a GitRepo returned to a previous repository. It does not continue from earlier messages. */
export function isPointedBack(world: ObservedWorld, { gitRepo, relation, repository: name }: ToldEvent): boolean {
  const { repository, formerly = [] } = world.find(gitRepo);
  return relation === "first" && [repository, ...formerly].filter((it) => it.name === name).length > 1;
}
