import type { EventType } from "../../event-schema/event-types.ts";
import { getTrackedRef } from "../../fleet/tracked-ref.ts";
import { getSourceTerms } from "../../fleet/helm-op.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import { summarizeError } from "../errors/error-text.ts";
import type { Message } from "../message.ts";
import { joinWithAnd, shortenName } from "./app-text.ts";
import { formatTimeAndDay, shortenSha } from "./names.ts";

/** The display text of a cluster or repository event. */
export interface FleetEventText {
  readonly icon: string;
  readonly statement: string;
  /** The reason, or what to check. */
  readonly cause?: string;
  /** The apps of the clusters, or the GitRepos of the repository. `count` includes those that are not listed. */
  readonly affected?: { readonly names: readonly string[]; readonly count: number };
}

/** undefined for any other event. */
export function describeFleetEvent(message: Message): FleetEventText | undefined {
  return texts[message.event]?.(message);
}

const texts: Readonly<Partial<Record<EventType, (message: Message) => FleetEventText>>> = {
  ClusterOffline: (it) => ({
    icon: "❌",
    statement: describeClusters(it, { one: "is offline", many: "are offline" }),
    cause: `Last check-in at ${formatTimeAndDay(it.rollout.startedMs)}. Changes cannot be deployed there, and apps may be down`,
    affected: getAffectedApps(it),
  }),
  ClusterOnline: (it) => ({ icon: "▶️", statement: describeClusters(it, { one: "is back online", many: "are back online" }) }),
  ClusterRemoved: (it) => ({
    icon: "🗑️",
    statement: `${describeClusters(it, { one: "was removed from", many: "were removed from" })} ${shortenName(it.cluster?.namespace ?? "")}`,
    ...(getAffectedApps(it).count > 0 && { cause: "Fleet no longer deploys these apps there and may uninstall them" }),
    affected: getAffectedApps(it),
  }),
  GitRepoUnreadable: (it) => ({
    icon: "❌",
    statement: `Fleet cannot read ${formatRepository(it)} and will not detect new ${getSourceTerms(it.gitRepo.name).commit}s`,
    cause: `Check the ${getSourceTerms(it.gitRepo.name).source}'s URL, its Secret, and the server. ${formatError(it)}`.trim(),
    affected: getAffectedGitRepos(it),
  }),
  GitRepoReadable: (it) => ({ icon: "▶️", statement: `Fleet can read ${formatRepository(it)} again` }),
  GitRepoBehind: (it) => ({
    icon: "❌",
    statement: `Fleet has not picked up ${shortenSha(it.commit)}, the head of ${formatBranch(it)}`,
    cause: `Since ${formatTimeAndDay(it.rollout.startedMs)}, ${formatError(it)}`,
    affected: getAffectedGitRepos(it),
  }),
  GitRepoCaughtUp: (it) => ({
    icon: "▶️",
    statement:
      it.gitRepo.revision === ""
        ? `Fleet has caught up with ${formatBranch(it)} at ${shortenSha(it.commit)}`
        : `${shortenName(it.gitRepo.name)} is no longer behind: it is now pinned to a revision`,
  }),
};

/** `Clusters north and south (prod) are offline`. */
function describeClusters({ cluster, joined, stages = [] }: Message, verb: { one: string; many: string }): string {
  const names = (joined?.subjects ?? [cluster?.name ?? ""]).map(shortenName);
  const stageNames = stages.flatMap((it) => (it.name === "" ? [] : shortenName(it.name)));
  const where = stageNames.length === 0 ? "" : ` (${joinWithAnd(stageNames)})`;
  return names.length > 1 ? `Clusters ${joinWithAnd(names)}${where} ${verb.many}` : `Cluster ${names[0]}${where} ${verb.one}`;
}

function getAffectedApps({ cluster }: Message): NonNullable<FleetEventText["affected"]> {
  return { names: cluster?.apps ?? [], count: cluster?.appCount ?? 0 };
}

function getAffectedGitRepos({ gitRepo, joined }: Message): NonNullable<FleetEventText["affected"]> {
  const names = joined?.subjects ?? [gitRepo.name];
  return { names, count: names.length };
}

/** Does not show the URL, which may contain credentials. */
function formatRepository({ gitRepo }: Message): string {
  const repository = parseRepository(gitRepo.repo);
  return shortenName(repository === null ? `the repository of ${gitRepo.name}` : `${repository.owner}/${repository.name}`);
}

function formatBranch(message: Message): string {
  return `${shortenName(getTrackedRef(message.gitRepo))} in ${formatRepository(message)}`;
}

function formatError({ rollout }: Message): string {
  return summarizeError(rollout.failure?.message ?? "");
}
