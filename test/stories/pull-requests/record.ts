import { tableRows } from "../../../simulator/world/comment-table.ts";
import type { Markers } from "./files.ts";
import type { Status } from "./team-host.ts";

/** The judge's input: the files, and the outputs that people and receivers can read. */

/** A commit, as one GitRepo sees it. */
export interface Tree {
  /** The lines below the GitRepo's folder. */
  readonly markers: Markers;
  /** The names of the merges whose commit is this one or one of its ancestors, according to git. */
  readonly arrived: ReadonlySet<string>;
}

/** A merged pull request, or a push without one. */
export interface Merged {
  readonly name: string;
  /** 0 for a push. */
  readonly number: number;
  /**
   * "stacked": it was merged into another pull request's branch, and has the `into`, `commit` and `commits` of that pull request.
   */
  readonly kind: "change" | "stacked" | "revert" | "promote" | "pick";
  readonly into: string;
  /** The head that was merged. */
  readonly head: string;
  /** The head of its base branch after the merge. */
  readonly commit: string;
  /** The first-parent commits that the merge added to that branch, oldest first. */
  readonly commits: readonly string[];
  /** The apps that no cluster can apply at `commit`. */
  readonly brokenApps: readonly string[];
  /** The difference between the trees of its base branch before and after the merge. */
  readonly adds: readonly string[];
  readonly removes: readonly string[];
  /** The change that this was cherry-picked from, and whether git's cherry-pick line survived the merge. */
  readonly original?: { readonly name: string; readonly isNamed: boolean };
}

export interface Row {
  /** The text of the "State" cell. */
  readonly words: string;
  /** The row is listed among the unchanged GitRepos. */
  readonly isFolded: boolean;
}

export interface Said {
  readonly rows: readonly Row[];
  readonly onHead?: Status | undefined;
  readonly onCommit?: Status | undefined;
  /** The exit code of `wait` for the commit, if `wait` was run. */
  readonly exitCode?: number | undefined;
}

export interface Webhook {
  readonly type: string;
  readonly commit: string;
  readonly tree: Tree;
  readonly pullRequests: readonly number[];
}

/** The state of one GitRepo after everything has settled. */
export interface Rest {
  /** The commit that its branch or pin points to, and its tree. */
  readonly commit: string;
  readonly wanted: Tree;
  /** What its branch or pin pointed to after each act of the round. Fleet may have seen any of these. */
  readonly offered: readonly Tree[];
  /** What the clusters run, and all that they have run so far, oldest first. */
  readonly running: Tree;
  readonly ran: readonly Tree[];
  /**
   * Set if the round moved the pin to a commit that does not descend from the previous one. Holds the previous commit's status.
   */
  readonly left?: { readonly status: Status | undefined } | undefined;
  /** By the name of the merge. */
  readonly said: ReadonlyMap<string, Said>;
  /** The webhooks of this round. */
  readonly webhooks: readonly Webhook[];
}

export interface GitRepoRecord {
  readonly name: string;
  readonly app: string;
  readonly branch: string;
  readonly unchanged: "skip" | "report";
  /** GitLab gets no statuses on heads. */
  readonly hasHeadStatuses: boolean;
  readonly merged: readonly Merged[];
  /** The first is from before the story. The last is the one to check. */
  readonly rests: readonly Rest[];
}

export function onlyIn(one: Markers, other: Markers): readonly string[] {
  return [...one].filter((it) => !other.has(it));
}

export function areSame(one: Markers, other: Markers): boolean {
  return one.size === other.size && onlyIn(one, other).length === 0;
}

/** The rows of a GitRepo in the comments of a pull request. */
export function rowsIn(comments: readonly string[], gitRepo: string): readonly Row[] {
  return comments
    .flatMap(tableRows)
    .filter((it) => it.gitRepo.replaceAll("\\", "").endsWith(`/${gitRepo}`))
    .map(({ state, isFolded }) => ({ words: state, isFolded }));
}
