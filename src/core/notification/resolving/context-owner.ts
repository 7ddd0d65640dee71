import type { GitRepoRecord } from "../../fleet/record.ts";
import type { Rule } from "../rule.ts";

/** The rule and GitRepo that may write under a name on the commits of a repository. */
export interface ContextOwner {
  /** A GitRepo's uid. For a group: the group's uid, the Notification and the destination. */
  readonly owner: string;
  readonly rule: Rule;
  readonly gitRepo: GitRepoRecord;
}

/** The owners of one repository's contested names, by `getContextKey`. */
export type ContextOwners = ReadonlyMap<string, ContextOwner>;
