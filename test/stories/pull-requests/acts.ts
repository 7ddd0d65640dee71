import type { Act, App, Folder, Method } from "./story.ts";

// Short ways to write the acts of a story.

export function change(name: string, folder: Folder, method: Method, commits: 1 | 2 = 1): Act {
  return { kind: "change", name, folder, commits, method };
}

/** `<name>-top` is merged into the branch of `name`. */
export function stack(name: string, folder: App, method: Method, isDropped = false): Act {
  return { kind: "change", name, folder, commits: 2, method, stacked: { name: `${name}-top`, folder, isDropped } };
}

export function bump(name: string, app: App, method: Method | "push"): Act {
  return { kind: "bump", name, app, method };
}

export function mend(of: string, app: App, method: Method | "push"): Act {
  return { kind: "mend", name: `mend-${of}`, of, app, method };
}

export function revert(of: string, by: Extract<Act, { kind: "revert" }>["by"], method: Method | "push"): Act {
  return { kind: "revert", name: `undo-${of}`, of, by, method };
}

export function promote(name: string, method: Method = "merge"): Act {
  return { kind: "promote", name, method };
}

export function release(tag: string, branch: string): readonly Act[] {
  return [
    { kind: "tag", name: tag, branch },
    { kind: "pin", tag },
  ];
}

/** Cuts a release branch from main, and pins its first tag. */
export function nextRelease(major: number): readonly Act[] {
  return [{ kind: "branch", name: `release-${major}` }, ...release(`v${major}.0.0`, `release-${major}`)];
}

/** A fix for cart, which a patch release of the first release brings to production. */
export const backportedFix: readonly Act[] = [
  change("fix", "cart", "squash"),
  { kind: "pick", name: "backport", of: "fix", into: "release-1", method: "merge" },
  ...release("v1.0.1", "release-1"),
];

/** A rebased stack for cart, which adds a file of pay and deletes it again. */
export const droppingForPay = {
  kind: "change",
  name: "lower",
  folder: "cart",
  commits: 1,
  method: "rebase",
  stacked: { name: "upper", folder: "pay", isDropped: true },
} as const satisfies Act;

export const second: Act = { kind: "pause", ms: 1_000 };
export const trunk = { flow: "trunk", webhookMs: null, unchanged: "skip", scope: "apps" } as const;
