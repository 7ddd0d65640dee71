import { type AppSource as GitRepoSource, findCommonWords, subtractWords, splitSourceName } from "../../app/same-app.ts";
import { findStageFolder, getStageNameRank, findStageWord, unknownStageRank } from "../../fleet/stage-names.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { splitBundleName } from "./stage-names.ts";

type AppSource = GitRepoSource & Pick<RolloutHistory, "bundle" | "app">;

/** A GitRepo of an app. Those with the same `step` get a change in parallel, as the regions of production do. */
export interface OrderedMember<Member> {
  readonly member: Member;
  readonly step: string;
}

/**
 * Orders the GitRepos of one app, which come sorted by name. Fleet does not record in which order they get a change. So their
 * labels decide, or else the usual names of stages. If two GitRepos rank the same, the one with a gate is first.
 */
export function sortByStageOrder<Member extends AppSource & { readonly hasGate: boolean }>(
  members: readonly Member[],
): OrderedMember<Member>[] {
  const common = findCommonWords(members.map(splitSourceName));
  const commonInBundles = findCommonWords(members.map(splitBundleName));
  const guessed = members
    .map((member) => ({
      member,
      rank: guessStageRank(member, { members, common, commonInBundles }),
      order: member.labels?.order,
    }))
    .sort((one, other) => one.rank - other.rank || Number(other.member.hasGate) - Number(one.member.hasGate));
  const sorted = guessed.filter((it) => it.order === undefined);
  const labelled = guessed.filter((it) => it.order !== undefined).sort((one, other) => (one.order ?? 0) - (other.order ?? 0));
  // Each GitRepo with the label `stage-order` is inserted among those without it, always after the one inserted before.
  let nextIndex = 0;
  for (const it of labelled) {
    // Of three stages, the one with the value 2 is second. A value such as 20 cannot be an index, so the stage goes where the
    // rank of its name puts it.
    const later = sorted.findIndex((other) => other.order === undefined && other.rank > it.rank);
    const { order = 0 } = it;
    const indexByRank = later === -1 ? sorted.length : later;
    const wantedIndex = order <= members.length ? order - 1 : indexByRank;
    nextIndex = Math.min(Math.max(nextIndex, wantedIndex), sorted.length);
    sorted.splice(nextIndex, 0, it);
    nextIndex += 1;
  }
  // A step is only compared for equality: GitRepos share it if they have the same label, or else the same rank and `hasGate`.
  return sorted.map(({ member, rank, order }) => ({ member, step: String(order ?? `${rank} ${member.hasGate}`) }));
}

/** Only what differs between the GitRepos can name a stage. So `dev` is ignored in `dev-portal-staging` and `dev-portal`. */
function guessStageRank(
  source: AppSource,
  {
    members,
    common,
    commonInBundles,
  }: { members: readonly AppSource[]; common: readonly string[]; commonInBundles: readonly string[] },
): number {
  const { labels, paths = [], branch, namespace, repo } = source;
  const ownPaths = paths.filter((path) => members.some((it) => it.paths?.includes(path) !== true));
  const ranks = [
    getStageNameRank(labels?.stage ?? ""),
    findStageWord(subtractWords(splitSourceName(source), common))?.rank,
    ...ownPaths.map((it) => findStageFolder(it)?.rank),
    findStageWord(subtractWords(splitBundleName(source), commonInBundles))?.rank,
    // A pin such as `v2-dev` changes with each promotion, and the order must not.
    source.isPinned === true || members.every((it) => it.branch === branch) ? undefined : getStageNameRank(branch),
    members.every((it) => it.namespace === namespace) ? undefined : getStageNameRank(namespace),
    getStageNameRank(source.app?.stage ?? ""),
    members.every((it) => it.repo === repo) ? undefined : getStageNameRank(repo.split("/").at(-1) ?? ""),
  ];
  return ranks.find((it) => it !== undefined && it !== unknownStageRank) ?? unknownStageRank;
}
