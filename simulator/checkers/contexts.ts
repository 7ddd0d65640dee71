import { type MarkPlace, markPlaces } from "../simulation/destination-forms.ts";
import { namespace, notificationName } from "../simulation/simulated-notification.ts";
import { teamName } from "../simulation/simulated-team.ts";

/** The names of a GitRepo's marks, by destination (ledger.ts, Status). */
export const contexts = {
  status: (gitRepo: string) => `fleet/${namespace}/${gitRepo}`,
  check: (gitRepo: string) => `check fleet/${namespace}/${gitRepo} rollout`,
  environment: (gitRepo: string) => `deployment fleet/${namespace}/${gitRepo}`,
} as const;

/** The context of the statuses of the team's Notification. */
export function teamContext(gitRepo: string): string {
  return `${teamName}/${namespace}/${gitRepo}`;
}

/**
 * A mark's name for a destination's `place` (DestinationForm). Both Notifications get the same name, so their statuses collide.
 */
export function inPlace(context: string, place: MarkPlace): string {
  return place === "" ? context : context.replace(/^\w+/, `fleet/${place}`);
}

/** The `place` that the destination had when it wrote a mark with this name. */
export function placeOf(context: string): MarkPlace {
  const [, second] = context.split("/");
  return markPlaces.find((it) => it === second) ?? "";
}

/** A destination of a Notification. */
export interface Writer {
  readonly by: string;
  readonly destination: string;
}

/** The destinations that may write a mark with this name. */
export function writersOf(context: string): readonly Writer[] {
  const ofTeam = { by: teamName, destination: "mark" };
  if (context.startsWith(`${teamName}/`)) return [ofTeam];
  const own = (destination: string) => ({ by: notificationName, destination });
  if (isOfGroup(context)) return [own("group")];
  if (context.startsWith("check ")) return [own("check")];
  if (context.startsWith("deployment ")) return [own("environment")];
  return placeOf(context) === "" ? [own("status")] : [own("status"), ofTeam];
}

/** True for a group status, which covers all GitRepos of a repository. */
export function isOfGroup(context: string): boolean {
  return context.startsWith(`fleet/${namespace}@`);
}

/** The context of the group status for the GitRepos that follow a branch. */
export function groupContext(branch: string): string {
  return `fleet/${namespace}@${branch}`;
}

/** The name of the GitRepo that a mark belongs to. */
export function gitRepoOf(context: string): string {
  return context.split("/").at(-1)?.split(" ")[0] ?? "";
}

/** The name that a mark has if there are no targets. */
export function withoutTarget(context: string): string {
  return context.replace(/ \(\w+\)/, "");
}

/** The target in a mark's name; "" for the unnamed target. */
export function targetOf(context: string): string {
  return /\((\w+)\)/.exec(context)?.[1] ?? "";
}
