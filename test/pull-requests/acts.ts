import type { Act, Method } from "./story.ts";

// Short ways to write the acts of a story.

export function change(name: string, app: string, method: Method, commits: 1 | 2 = 1): Act {
  return { kind: "change", name, app, isBroken: name.startsWith("broken-"), commits, method };
}

export function revert(of: string, by: "git" | "button", method: Method | "push"): Act {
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

export const second: Act = { kind: "pause", ms: 1_000 };
export const trunk = { flow: "trunk", webhookMs: null, unchanged: "skip" } as const;
