import { tableRows } from "../../simulator/world/comment-table.ts";
import type { Status } from "./team-host.ts";

/** What the judge gets: the files, and what people and receivers can read. */

/** Paths of markers. */
export type Markers = ReadonlySet<string>;

/** A merged pull request, or a push without one. */
export interface Merged {
  readonly name: string;
  /** 0 for a push. */
  readonly number: number;
  readonly kind: "change" | "revert" | "promote" | "pick";
  /** The head that was merged. */
  readonly head: string;
  /** The head of its base branch after the merge. */
  readonly commit: string;
  /** The difference between the trees of its base branch before and after the merge. */
  readonly adds: readonly string[];
  readonly removes: readonly string[];
  /** The name of the change that this is a copy of, if git's line about that has survived the merge. */
  readonly original?: string;
}

export interface Row {
  /** The cell "State". */
  readonly words: string;
  /** It stands among the GitRepos that were not changed. */
  readonly isFolded: boolean;
}

export interface Said {
  readonly rows: readonly Row[];
  readonly onHead?: Status | undefined;
  readonly onCommit?: Status | undefined;
  /** The exit code of `wait` for the commit, if it was asked. */
  readonly exitCode?: number | undefined;
}

export interface Webhook {
  readonly type: string;
  readonly commit: string;
  /** The markers in the tree of `commit`. */
  readonly markers: Markers;
  readonly pullRequests: readonly number[];
}

/** One GitRepo, when everything has come to rest. All markers are those below its folder. */
export interface Rest {
  /** The commit that its branch or pin names, and the markers in its tree. */
  readonly commit: string;
  readonly wanted: Markers;
  /** The markers in the tree that the clusters run. */
  readonly running: Markers;
  /** Each commit whose tree they have run so far, oldest first. */
  readonly ran: readonly { readonly markers: Markers; readonly arrived: ReadonlySet<string> }[];
  /** The names of the merges whose commit is `commit` or one of its ancestors, by git. */
  readonly arrived: ReadonlySet<string>;
  /** Set if the round moved the pin to a commit that does not descend from the former one: the status of the former. */
  readonly left?: { readonly status: Status | undefined } | undefined;
  /** By the name of the merge. */
  readonly said: ReadonlyMap<string, Said>;
  /** Those of this round. */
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
  /** The first is from before the story. The last one is judged. */
  readonly rests: readonly Rest[];
}

export function onlyIn(one: Markers, other: Markers): readonly string[] {
  return [...one].filter((it) => !other.has(it));
}

export function areSame(one: Markers, other: Markers): boolean {
  return one.size === other.size && onlyIn(one, other).length === 0;
}

export function isBroken(markers: Iterable<string>): boolean {
  return [...markers].some((it) => it.includes("/broken-"));
}

/** The rows of a GitRepo in the comments of a pull request. */
export function rowsIn(comments: readonly string[], gitRepo: string): readonly Row[] {
  return comments
    .flatMap(tableRows)
    .filter((it) => it.gitRepo.replaceAll("\\", "").endsWith(`/${gitRepo}`))
    .map(({ state, isFolded }) => ({ words: state, isFolded }));
}
