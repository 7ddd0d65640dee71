import { formatDuration } from "../../core/fields/duration.ts";
import { sourceKindOf } from "../../core/fleet/helm-op.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { limits } from "../../core/limits.ts";
import { grantText, repositoryPolicy } from "../../core/notification/resolving/repository-policy.ts";
import { type GitHost, gitHostsOf, unknownHostText } from "./git-hosts.ts";
import { grantsFor } from "./grants.ts";
import type { HelmValues } from "./remedies.ts";

export interface NeededValues {
  readonly values: HelmValues;
  readonly why: string;
}

/** The values that these GitRepos need beside the README's install. `checkinIntervalMs` is Fleet's, if it is known. */
export function neededValues(gitRepos: readonly GitRepoRecord[], checkinIntervalMs: number | null): readonly NeededValues[] {
  const distinct = (names: readonly string[]) => [...new Set(names)].filter(Boolean).sort();
  const [host] = gitHostsOf(gitRepos);
  const workspaces = distinct(["fleet-default", ...gitRepos.map((it) => it.namespace)]);
  const isGranted = repositoryPolicy([]);
  const grants = grantsFor(gitRepos.filter((it) => sourceKindOf(it.name) === "GitRepo" && !isGranted(it))).map(grantText);
  const shards = distinct(gitRepos.map((it) => it.shard));
  const needed: readonly (NeededValues | false)[] = [
    host !== undefined && host.product !== "GitHub" && valuesOfHost(host),
    workspaces.length > 1 && {
      values: { "secrets.namespaces": workspaces },
      why: "A chat or a pager reads its Secret in the workspace of its GitRepos.",
    },
    grants.length > 0 && {
      values: { repositoryPolicy: grants },
      why: "These tenants report only with a grant. Check that each repository is really theirs.",
    },
    shards.length > 0 && { values: { shards }, why: "Each of Fleet's shards needs a shard of Signalman." },
    checkinIntervalMs !== null &&
      checkinIntervalMs !== limits.checkinIntervalDefaultMs && {
        values: { "env.AGENT_CHECKIN_INTERVAL": formatDuration(checkinIntervalMs) },
        why: "Fleet's agents check in this often.",
      },
  ];
  return needed.filter((it) => it !== false);
}

function valuesOfHost(host: GitHost): NeededValues {
  return {
    values: host.values ?? {},
    why: host.values === null ? unknownHostText(host) : `Most GitRepos are on ${host.product}.`,
  };
}
