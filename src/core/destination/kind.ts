import type { z } from "zod";
import { getTrackedRef } from "../fleet/tracked-ref.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { EventType } from "../event-schema/event-types.ts";
import type { DestinationTraits } from "./destination-traits.ts";

/** One kind of destination on a git host: its fields in a Notification, its defaults and its behaviour. */
export interface HostKind<Schema extends z.ZodType, Config extends { readonly type: string }> {
  /** The stored name. A host may offer the kind under another field: GitLab's `deployment` has the type "environment". */
  readonly type: Config["type"];
  /** The fields under `<host>.<kind>`. */
  readonly schema: Schema;
  /** Fills in every default. */
  readonly config: (spec: z.output<Schema>) => Config;
  /** The default for `events`. */
  readonly onByDefault: readonly EventType[];
  readonly traits: DestinationTraits;
  /** null if two destinations of this type cannot overwrite each other. */
  readonly naming: MarkNaming<z.output<Schema>, Config> | null;
}

/** The name of a mark on a commit. Two marks with the same name overwrite each other. */
export interface MarkNaming<Spec, Config> {
  /** The term for the mark in error messages: "commit status". */
  readonly noun: string;
  /** The mark's name, without `SIGNALMAN_NAME`; "" if its template gives none. Depends only on the two arguments. */
  readonly getName: (config: Config, scope: MarkScope) => string;
  /** The fields that produce this name. Needed to close a mark after its Notification is deleted or uses another name. */
  readonly toSpec: (name: string) => Spec;
}

/** The GitRepo and the target ("" for the unnamed target) that a mark belongs to. */
export interface MarkScope {
  readonly gitRepo: MarkGitRepo;
  readonly target: string;
}

export type MarkGitRepo = Pick<GitRepoRecord, "namespace" | "name" | "branch" | "revision">;

/** `fleet/<namespace>/<gitrepo>`, plus ` (<target>)`. */
export function formatDefaultContext({ gitRepo, target }: MarkScope): string {
  return `fleet/${gitRepo.namespace}/${gitRepo.name}${formatTargetSuffix(target)}`;
}

/**
 * `fleet/<namespace>@<branch>`, plus ` (<target>)`. The branch is included because two branches may share a commit. The name of a
 * GitRepo never contains "@". The name of a group does (core/group), followed by its branch and shard.
 */
export function formatGroupContext({ gitRepo, target }: MarkScope): string {
  const { namespace, name } = gitRepo;
  const branch = name.includes("@") ? name.slice(name.indexOf("@") + 1) : getTrackedRef(gitRepo);
  return `fleet/${namespace}@${branch}${formatTargetSuffix(target)}`;
}

function formatTargetSuffix(target: string): string {
  return target === "" ? "" : ` (${target})`;
}
