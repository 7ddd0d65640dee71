import type { Host } from "./host.ts";
import { gitea } from "./hosts/gitea.ts";
import { github } from "./hosts/github.ts";
import { gitlab } from "./hosts/gitlab.ts";

/** Every kind of git host, by its field in a destination (docs/internals/adding-a-host.md). */
export const hosts = { github, gitea, gitlab } as const satisfies Readonly<Record<string, Host>>;

export type HostName = keyof typeof hosts;

export const hostNames = Object.keys(hosts) as readonly HostName[];
