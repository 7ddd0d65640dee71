import type { EventType } from "../../event-schema/event-types.ts";
import { followedBranch } from "../../fleet/followed-branch.ts";
import { termsOf } from "../../fleet/helm-op.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import { errorLine } from "../errors/error-text.ts";
import type { Message } from "../message.ts";
import { enumerated, shortText } from "./app-words.ts";
import { dayMinute, shortSha } from "./names.ts";

/** What people read of a cluster or a repository. */
export interface FleetNews {
  readonly icon: string;
  readonly statement: string;
  /** Why, or what to look at. */
  readonly cause?: string;
  /** The apps of the clusters, or the GitRepos of the repository. `count` includes those that are not listed. */
  readonly concerned?: { readonly names: readonly string[]; readonly count: number };
}

/** undefined for any other event. */
export function fleetNewsIn(message: Message): FleetNews | undefined {
  return texts[message.event]?.(message);
}

const texts: Readonly<Partial<Record<EventType, (message: Message) => FleetNews>>> = {
  ClusterOffline: (it) => ({
    icon: "❌",
    statement: aboutClusters(it, { one: "is offline", many: "are offline" }),
    cause: `Last check-in at ${dayMinute(it.rollout.startedMs)}. Changes cannot be deployed there, and apps may be down`,
    concerned: appsIn(it),
  }),
  ClusterOnline: (it) => ({ icon: "▶️", statement: aboutClusters(it, { one: "is back online", many: "are back online" }) }),
  ClusterRemoved: (it) => ({
    icon: "🗑️",
    statement: `${aboutClusters(it, { one: "was removed from", many: "were removed from" })} ${shortText(it.cluster?.namespace ?? "")}`,
    ...(appsIn(it).count > 0 && { cause: "Fleet no longer deploys these apps there and may uninstall them" }),
    concerned: appsIn(it),
  }),
  GitRepoUnreadable: (it) => ({
    icon: "❌",
    statement: `Fleet cannot read ${repositoryOf(it)} and will not detect new ${termsOf(it.gitRepo.name).commit}s`,
    cause: `Check the ${termsOf(it.gitRepo.name).source}'s URL, its Secret, and the server. ${errorOf(it)}`.trim(),
    concerned: gitReposIn(it),
  }),
  GitRepoReadable: (it) => ({ icon: "▶️", statement: `Fleet can read ${repositoryOf(it)} again` }),
  GitRepoBehind: (it) => ({
    icon: "❌",
    statement: `Fleet has not picked up ${shortSha(it.commit)}, the head of ${branchOf(it)}`,
    cause: `Since ${dayMinute(it.rollout.startedMs)}, ${errorOf(it)}`,
    concerned: gitReposIn(it),
  }),
  GitRepoCaughtUp: (it) => ({
    icon: "▶️",
    statement:
      it.gitRepo.revision === ""
        ? `Fleet has caught up with ${branchOf(it)} at ${shortSha(it.commit)}`
        : `${shortText(it.gitRepo.name)} is no longer behind: it is now pinned to a revision`,
  }),
};

/** `Clusters north and south (prod) are offline`. */
function aboutClusters({ cluster, joined, stages = [] }: Message, verb: { one: string; many: string }): string {
  const names = (joined?.subjects ?? [cluster?.name ?? ""]).map(shortText);
  const stageNames = stages.flatMap((it) => (it.name === "" ? [] : shortText(it.name)));
  const where = stageNames.length === 0 ? "" : ` (${enumerated(stageNames)})`;
  return names.length > 1 ? `Clusters ${enumerated(names)}${where} ${verb.many}` : `Cluster ${names[0]}${where} ${verb.one}`;
}

function appsIn({ cluster }: Message): NonNullable<FleetNews["concerned"]> {
  return { names: cluster?.apps ?? [], count: cluster?.appCount ?? 0 };
}

function gitReposIn({ gitRepo, joined }: Message): NonNullable<FleetNews["concerned"]> {
  const names = joined?.subjects ?? [gitRepo.name];
  return { names, count: names.length };
}

/** The address itself may have credentials in it. */
function repositoryOf({ gitRepo }: Message): string {
  const repository = parseRepository(gitRepo.repo);
  return shortText(repository === null ? `the repository of ${gitRepo.name}` : `${repository.owner}/${repository.name}`);
}

function branchOf(message: Message): string {
  return `${shortText(followedBranch(message.gitRepo))} in ${repositoryOf(message)}`;
}

function errorOf({ rollout }: Message): string {
  return errorLine(rollout.failure?.message ?? "");
}
