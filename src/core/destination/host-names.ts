/**
 * Every kind of git host, by its field in a destination (src/hosts/adding-a-host.md). The names are not in hosts.ts, because
 * each command reads them, and few need the hosts' schemas and Handlebars.
 */
export const hostNames = ["github", "gitea", "gitlab"] as const;

export type HostName = (typeof hostNames)[number];
