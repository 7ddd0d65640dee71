/** A team's git actions, as data. `draw-story.ts` generates a story from a seed, and `team.ts` performs it. */

export type HostName = "github" | "gitlab" | "gitea";

/** On GitLab, "rebase" is the automatic rebase for a merge request with an odd number, and otherwise the Rebase button. */
export type Method = "merge" | "squash" | "rebase" | "fast-forward";

/**
 * How changes are promoted from main, which each app's first GitRepo follows. Except in "trunk", each app has a second GitRepo.
 * That one follows the branch production, or in "release" is pinned to a tag.
 */
export type Flow = "trunk" | "promotion" | "cherry-pick" | "release";

export type Act =
  /** A pull request that adds a file to a folder, or a line to the README. No cluster can apply it if its name begins with "broken-". */
  | {
      readonly kind: "change";
      readonly name: string;
      readonly folder: Folder;
      readonly commits: 1 | 2;
      readonly method: Method;
      /** Another pull request is first merged into its branch. With `isDropped`, its last commit deletes that one's file. */
      readonly stacked?: { readonly name: string; readonly folder: App; readonly isDropped: boolean };
    }
  /**
   * Sets the line with an app's image to the act's name, which can also be a broken one. With "push" there is no pull request.
   */
  | { readonly kind: "bump"; readonly name: string; readonly app: App; readonly method: Method | "push" }
  /** Adds a file that provides what the broken change `of` is missing, and leaves that change's lines as they are. */
  | { readonly kind: "mend"; readonly name: string; readonly of: string; readonly app: App; readonly method: Method | "push" }
  /**
   * Undoes the merge `of` on main. A manual revert has no text that identifies it. A partial revert removes only the last line of
   * a change's file.
   */
  | {
      readonly kind: "revert";
      readonly name: string;
      readonly of: string;
      readonly by: "git" | "button" | "button, with a reason" | "hand" | "hand, in part";
      readonly method: Method | "push";
    }
  /** A pull request from main into production. */
  | { readonly kind: "promote"; readonly name: string; readonly method: Method }
  /** A pull request with `git cherry-pick -x` of the change `of`. */
  | { readonly kind: "pick"; readonly name: string; readonly of: string; readonly into: string; readonly method: Method }
  /** Cuts a release branch from main. */
  | { readonly kind: "branch"; readonly name: string }
  | { readonly kind: "tag"; readonly name: string; readonly branch: string }
  | { readonly kind: "pin"; readonly tag: string }
  | { readonly kind: "pause"; readonly ms: number };

/** The `scope` of the commit statuses. The README installs "apps", with `unchanged: skip`. */
export const scopes = ["apps", "gitRepo"] as const;
export type Scope = (typeof scopes)[number];

export interface Story {
  readonly flow: Flow;
  /** How long the host's webhook takes to reach Fleet, whose polling is then off. null: Fleet polls. */
  readonly webhookMs: number | null;
  readonly unchanged: "skip" | "report";
  readonly scope: Scope;
  /** After each round, everything settles and is checked. */
  readonly rounds: readonly (readonly Act[])[];
}

/** Each app is a folder of the repository. */
export const apps = ["cart", "pay"] as const;
export type App = (typeof apps)[number];

/** It is outside all `paths`, and could be read through a link or `valuesFiles`. No app in a story does that. */
export const sharedFolder = "values";

/** The folders that a change can touch. */
export type Folder = App | typeof sharedFolder | ".github" | "docs" | "README";

/** A GitRepo of a story. */
export interface StoryGitRepo {
  readonly name: string;
  readonly app: string;
  /** "" if it is pinned. */
  readonly branch: string;
}

export const firstRelease = { branch: "release-1", tag: "v1.0.0" } as const;

export function placesOf({ flow }: Story): readonly StoryGitRepo[] {
  const onMain = apps.map((app) => ({ name: app, app, branch: "main" }));
  if (flow === "trunk") return onMain;
  const branch = flow === "release" ? "" : "production";
  return [...onMain, ...apps.map((app) => ({ name: `${app}-production`, app, branch }))];
}

export function storyLines({ flow, webhookMs, unchanged, scope, rounds }: Story): readonly string[] {
  const trigger = webhookMs === null ? "polling" : `webhook after ${webhookMs / 1_000} s`;
  return [
    `${flow}, ${trigger}, unchanged: ${unchanged}, scope: ${scope}`,
    ...rounds.map((acts, index) => `round ${index + 1}: ${acts.map(actText).join("; ")}`),
  ];
}

function actText(act: Act): string {
  switch (act.kind) {
    case "change": {
      const { name, folder, commits, method, stacked } = act;
      const upper = stacked && `, ${stacked.isDropped ? "dropping" : "carrying"} ${stacked.name} for ${stacked.folder}`;
      return `${name} changes ${folder}${upper ?? ""} (${commits === 2 ? "2 commits, " : ""}${method})`;
    }
    case "bump":
      return `${act.name} sets the image of ${act.app} (${act.method})`;
    case "mend":
      return `${act.name} mends ${act.of} in another file (${act.method})`;
    case "revert":
      return `${act.name} reverts ${act.of} by ${act.by} (${act.method})`;
    case "promote":
      return `${act.name} promotes main (${act.method})`;
    case "pick":
      return `${act.name} picks ${act.of} into ${act.into} (${act.method})`;
    case "branch":
      return `branch ${act.name}`;
    case "tag":
      return `tag ${act.name} on ${act.branch}`;
    case "pin":
      return `pin ${act.tag}`;
    case "pause":
      return `${act.ms / 1_000} s`;
  }
}
