import { formatDuration } from "../../core/fields/duration.ts";
import { chooseCheckinInterval } from "../../core/fleet/fleet-config.ts";
import { getSourceKind } from "../../core/fleet/helm-op.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { limits } from "../../core/limits.ts";
import { formatGrant, createRepositoryPolicy } from "../../core/notification/resolving/repository-policy.ts";
import type { UserReader } from "../../kubernetes/install/user-reader.ts";
import { resources } from "../../kubernetes/resources.ts";
import { readRunSettings } from "../../settings/settings.ts";
import type { HelmValues } from "../helm-options.ts";
import { type DetectedGitHost, detectGitHosts, describeUnknownHost } from "./git-hosts.ts";
import { buildGrants } from "./grants.ts";

export interface NeededValues {
  readonly values: HelmValues;
  readonly why: string;
}

/**
 * The values that these GitRepos need in addition to the chart's defaults. `checkinIntervalMs` is Fleet's, if it is known.
 */
export async function readNeededValues(
  reader: UserReader,
  gitRepos: readonly GitRepoRecord[],
  checkinIntervalMs: number | null,
): Promise<readonly NeededValues[]> {
  const distinct = (names: readonly string[]) => [...new Set(names)].filter(Boolean).sort();
  const [host] = detectGitHosts(gitRepos);
  // Only Rancher creates fleet-default. Every Fleet has fleet-local.
  const [defaultWorkspace = gitRepos.length === 0 ? "fleet-local" : ""] = await filterExistingNamespaces(reader, [
    "fleet-default",
  ]);
  const workspaces = distinct([defaultWorkspace, ...gitRepos.map((it) => it.namespace)]);
  const isGranted = createRepositoryPolicy([]);
  const grants = buildGrants(gitRepos.filter((it) => getSourceKind(it.name) === "GitRepo" && !isGranted(it))).map(formatGrant);
  const shards = distinct(gitRepos.map((it) => it.shard)).filter(isShardName);
  const needed: readonly (NeededValues | false)[] = [
    host !== undefined && host.product !== "GitHub" && getHostValues(host),
    workspaces.some((it) => it !== "fleet-default") && {
      values: { "secrets.namespaces": workspaces },
      why: "Chat and paging destinations read their Secrets from the workspace that contains the GitRepos.",
    },
    grants.length > 0 && {
      values: { repositoryPolicy: grants },
      why: "These tenants need a grant to report to their repositories. Verify that each tenant owns the repository.",
    },
    shards.length > 0 && { values: { shards }, why: "Each Fleet shard requires a Signalman shard." },
    checkinIntervalMs !== null &&
      chooseCheckinInterval({ ownMs: limits.checkinIntervalDefaultMs, fleetMs: checkinIntervalMs }) !== checkinIntervalMs &&
      isValidCheckinInterval(checkinIntervalMs) && {
        values: { "env.AGENT_CHECKIN_INTERVAL": formatDuration(checkinIntervalMs) },
        why: "This is the check-in interval of the Fleet agents.",
      },
  ];
  return needed.filter((it) => it !== false);
}

/** The values for a printed command. The admin must review each grant, so grants get their own finding after the install. */
export function mergeValuesExceptGrants(needed: readonly NeededValues[]): HelmValues {
  return Object.fromEntries(needed.flatMap((it) => Object.entries(it.values)).filter(([path]) => path !== "repositoryPolicy"));
}

/** The chart rejects a namespace that does not exist. One that the user may not get counts as existing. */
export async function filterExistingNamespaces(reader: UserReader, namespaces: readonly string[]): Promise<readonly string[]> {
  const objects = await Promise.all(namespaces.map((name) => reader.get(resources.namespaces, { name })));
  return namespaces.filter((_, index) => objects[index] !== null);
}

/** True for a name that the chart's value `shards` accepts. Fleet accepts any label value. */
export function isShardName(name: string): boolean {
  return /^[a-z0-9](?:[-a-z0-9]{0,38}[a-z0-9])?$/.test(name);
}

/** True if `run` accepts this interval. */
export function isValidCheckinInterval(ms: number): boolean {
  return readRunSettings({ args: [], env: { AGENT_CHECKIN_INTERVAL: formatDuration(ms) } }).agentCheckinIntervalMs === ms;
}

function getHostValues(host: DetectedGitHost): NeededValues {
  return {
    values: host.values ?? {},
    why: host.values === null ? describeUnknownHost(host) : `Most GitRepos are on ${host.product}.`,
  };
}
