import { type AppSource as GitRepoSource, commonWords, without, wordsOfName } from "../../app/same-app.ts";
import { stageFolderOf, stagePlaceOf, stageWordIn, unknownPlace } from "../../fleet/stage-words.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { wordsOfBundle } from "./stage-names.ts";

type AppSource = GitRepoSource & Pick<RolloutHistory, "bundle" | "app">;

/** A GitRepo of an app. Those with the same `step` get a change side by side, as the regions of production do. */
export interface Placed<Member> {
  readonly member: Member;
  readonly step: string;
}

/**
 * Orders the GitRepos of one app, which come sorted by name. Fleet does not know in which order they get a change. So their
 * labels decide, or else the usual names of stages. If two GitRepos rank the same, the one with a gate is first.
 */
export function inStageOrder<Member extends AppSource & { readonly hasGate: boolean }>(
  members: readonly Member[],
): Placed<Member>[] {
  const common = commonWords(members.map(wordsOfName));
  const ofBundles = commonWords(members.map(wordsOfBundle));
  const guessed = members
    .map((member) => ({ member, place: guessedPlace(member, { members, common, ofBundles }), order: member.labels?.order }))
    .sort((one, other) => one.place - other.place || Number(other.member.hasGate) - Number(one.member.hasGate));
  const sorted = guessed.filter((it) => it.order === undefined);
  const labelled = guessed.filter((it) => it.order !== undefined).sort((one, other) => (one.order ?? 0) - (other.order ?? 0));
  let next = 0;
  for (const it of labelled) {
    // If some stages lack the label `stage-order`, a small value is a position among all stages. A large value, such as 20, only
    // orders the stages that have the label.
    const later = sorted.findIndex((other) => other.order === undefined && other.place > it.place);
    const { order = 0 } = it;
    const wanted = order <= members.length ? order - 1 : later === -1 ? sorted.length : later;
    next = Math.min(Math.max(next, wanted), sorted.length);
    sorted.splice(next, 0, it);
    next += 1;
  }
  return sorted.map(({ member, place, order }) => ({ member, step: String(order ?? `${place} ${member.hasGate}`) }));
}

/** Only what differs between the GitRepos can name a stage. So `dev` says nothing in `dev-portal-staging` and `dev-portal`. */
function guessedPlace(
  source: AppSource,
  { members, common, ofBundles }: { members: readonly AppSource[]; common: readonly string[]; ofBundles: readonly string[] },
): number {
  const { labels, paths = [], branch, namespace, repo } = source;
  const ownPaths = paths.filter((path) => members.some((it) => it.paths?.includes(path) !== true));
  const places = [
    stagePlaceOf(labels?.stage ?? ""),
    stageWordIn(without(wordsOfName(source), common))?.place,
    ...ownPaths.map((it) => stageFolderOf(it)?.place),
    stageWordIn(without(wordsOfBundle(source), ofBundles))?.place,
    // A pin such as `v2-dev` changes with each promotion, and the order must not.
    source.isPinned === true || members.every((it) => it.branch === branch) ? undefined : stagePlaceOf(branch),
    members.every((it) => it.namespace === namespace) ? undefined : stagePlaceOf(namespace),
    stagePlaceOf(source.app?.stage ?? ""),
    members.every((it) => it.repo === repo) ? undefined : stagePlaceOf(repo.split("/").at(-1) ?? ""),
  ];
  return places.find((it) => it !== undefined && it !== unknownPlace) ?? unknownPlace;
}
