import type { HostDefinition } from "./host.ts";
import { type HostName, hostNames } from "./host-names.ts";
import { gitea } from "./hosts/gitea.ts";
import { github } from "./hosts/github.ts";
import { gitlab } from "./hosts/gitlab.ts";

export { type HostName, hostNames };

export const hosts = { github, gitea, gitlab } as const satisfies Readonly<Record<HostName, HostDefinition>>;
