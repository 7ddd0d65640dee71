import type { z } from "zod";
import { followedBranch } from "../../fleet/followed-branch.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import type { EventType } from "../event-types.ts";
import type { DestinationTraits } from "../destination-traits.ts";

/** One type of GitHub destination: what is written of it in a Notification, and what becomes of that. */
export interface GitHubType<Schema extends z.ZodType, Config extends { readonly type: string }> {
  /** What stands below `github.<type>`. */
  readonly schema: Schema;
  /** Every default filled in. */
  readonly config: (written: z.output<Schema>) => Config;
  /** `events` where nothing is written. */
  readonly onByDefault: readonly EventType[];
  readonly traits: DestinationTraits;
  /** null where each has a place of its own. */
  readonly place: Place<z.output<Schema>, Config> | null;
}

/** Where a mark stands on a commit: a name under which two would overwrite each other. */
export interface Place<Written, Config> {
  /** "commit status": what texts call it. */
  readonly noun: string;
  /** Its name, without `SIGNALMAN_NAME`; "" where a template makes none. Depends on the configuration and the place alone. */
  readonly nameOf: (config: Config, place: CommitPlace) => string;
  /** What is written to have this name: its mark may have to be closed after the Notification is gone or says another one. */
  readonly written: (name: string) => Written;
}

/** Where something stands on a commit: of which GitRepo, for which target ("" for the unnamed one). */
export interface CommitPlace {
  readonly gitRepo: PlacedGitRepo;
  readonly target: string;
}

export type PlacedGitRepo = Pick<GitRepoRecord, "namespace" | "name" | "branch" | "revision">;

/** `fleet/<namespace>/<gitrepo>`, plus ` (<target>)`. */
export function plainContext({ gitRepo, target }: CommitPlace): string {
  return `fleet/${gitRepo.namespace}/${gitRepo.name}${inBrackets(target)}`;
}

/**
 * `fleet/<namespace>@<branch>`, plus ` (<target>)`: two branches may have one commit, and no GitRepo has an "@" in its name. A group has it there
 * (core/group), with its branch and its shard behind it.
 */
export function groupContext({ gitRepo, target }: CommitPlace): string {
  const { namespace, name } = gitRepo;
  const branch = name.includes("@") ? name.slice(name.indexOf("@") + 1) : followedBranch(gitRepo);
  return `fleet/${namespace}@${branch}${inBrackets(target)}`;
}

function inBrackets(target: string): string {
  return target === "" ? "" : ` (${target})`;
}
