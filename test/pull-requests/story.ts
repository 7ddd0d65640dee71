/** What a team does with git, as values. `draw-story.ts` makes one from a seed, and `team.ts` performs it. */

export type HostName = "github" | "gitlab" | "gitea";

/** On GitLab, "rebase" is the automatic rebase for a merge request with an odd number, and otherwise the Rebase button. */
export type Method = "merge" | "squash" | "rebase" | "fast-forward";

/**
 * How changes go on from main, which each app's first GitRepo follows. Except in "trunk", each app has a second GitRepo. It
 * follows the branch production, or in "release" it is pinned to a tag.
 */
export type Flow = "trunk" | "promotion" | "cherry-pick" | "release";

export type Act =
  /** A pull request that adds the marker `<app>/<name>.yaml`. No cluster can apply a broken marker. */
  | {
      readonly kind: "change";
      readonly name: string;
      readonly app: string;
      readonly isBroken: boolean;
      readonly commits: 1 | 2;
      readonly method: Method;
    }
  /** Undoes the change or revert `of` on main. With "push" there is no pull request. */
  | {
      readonly kind: "revert";
      readonly name: string;
      readonly of: string;
      readonly by: "git" | "button";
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

export interface Story {
  readonly flow: Flow;
  /** How long the host's webhook takes to reach Fleet, whose polling is then off. null: Fleet polls. */
  readonly webhookMs: number | null;
  readonly unchanged: "skip" | "report";
  /** After each round everything comes to rest, and is judged. */
  readonly rounds: readonly (readonly Act[])[];
}

/** Each app is a folder of the repository. */
export const apps = ["cart", "pay"] as const;

/** A GitRepo of a story. */
export interface Place {
  readonly name: string;
  readonly app: string;
  /** "" if it is pinned. */
  readonly branch: string;
}

export const firstRelease = { branch: "release-1", tag: "v1.0.0" } as const;

/** `prefix` keeps the GitRepos of stories apart that share a cluster. */
export function placesOf({ flow }: Story, prefix: string): readonly Place[] {
  const onMain = apps.map((app) => ({ name: prefix + app, app, branch: "main" }));
  if (flow === "trunk") return onMain;
  const branch = flow === "release" ? "" : "production";
  return [...onMain, ...apps.map((app) => ({ name: `${prefix}${app}-production`, app, branch }))];
}

export function storyLines({ flow, webhookMs, unchanged, rounds }: Story): readonly string[] {
  const trigger = webhookMs === null ? "polling" : `webhook after ${webhookMs / 1_000} s`;
  return [
    `${flow}, ${trigger}, unchanged: ${unchanged}`,
    ...rounds.map((acts, index) => `round ${index + 1}: ${acts.map(actText).join("; ")}`),
  ];
}

function actText(act: Act): string {
  switch (act.kind) {
    case "change":
      return `${act.name} changes ${act.app} (${act.commits === 2 ? "2 commits, " : ""}${act.method})`;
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
