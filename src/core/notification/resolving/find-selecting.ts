import { getHelmOpName } from "../../fleet/helm-op.ts";
import type { Notification } from "../schema/notification.ts";
import { getScopePrefix, listVisibleScopes } from "./chains.ts";
import { compileGlob } from "./glob.ts";
import { createIndex, memoize } from "./lookup.ts";
import { compileMatcher, type GitRepoMatcher } from "./match.ts";

type Selected = Parameters<GitRepoMatcher>[0];

/** Up to this many Notifications, a linear search is faster than the index. */
const linearSearchMax = 8;
/** A pattern is indexed by one substring of this length. */
const substringLength = 4;
const wildcard = /[*?]/;
const matcherOnce = memoize<GitRepoMatcher>();
const patternsOnce = memoize<readonly string[]>();

/** The Notifications that select a GitRepo, in the order of the list. */
export function findSelectingNotifications(all: readonly Notification[], gitRepo: Selected): readonly Notification[] {
  const candidates = all.length <= linearSearchMax ? all : findByTrait(all, listTraits(gitRepo, all));
  return candidates.filter((it) => matcherOnce([it], () => compileMatcher(it))(gitRepo));
}

/** A GitRepo's traits are its name, the patterns that match it, its labels and their keys. All GitRepos have the trait "". */
function listTraits({ namespace, name: fullName, labels }: Selected, all: readonly Notification[]): readonly string[] {
  const name = getHelmOpName(fullName) ?? fullName;
  const listNamePatterns = (own: Notification) => listSelections(own).flatMap((it) => it.names ?? []);
  const patterns = patternsOnce([all], () => [...new Set(all.flatMap(listNamePatterns))].filter((it) => wildcard.test(it)));
  const candidates = patterns.length === 0 ? [] : findBySubstring(patterns, ["", ...listSubstrings(`^${name}$`)]);
  const labelTraits = Object.entries(labels).flatMap(([key, value]) => [`${key}=`, `${key}=${value}`]);
  const traits = ["", name, ...candidates.filter((it) => compileGlob(it)(name)), ...labelTraits];
  return listVisibleScopes(namespace).flatMap((scope) => traits.map((it) => scope + it));
}

/** Each GitRepo that a Notification selects has one of the traits under which it is indexed. The rarest such traits are chosen. */
const findByTrait = createIndex<Notification>((own, getCount) =>
  listSelections(own).flatMap(({ names, selector }) => {
    const options = [
      ...(names === undefined ? [] : [names]),
      ...Object.entries(selector?.matchLabels ?? {}).map(([key, value]) => [`${key}=${value}`]),
      ...(selector?.matchExpressions ?? [])
        .filter(({ operator }) => operator === "In" || operator === "Exists")
        .map(({ key, operator, values = [] }) => (operator === "In" ? values : [""]).map((it) => `${key}=${it}`)),
    ];
    const scoped = (options.length > 0 ? options : [[""]]).map((traits) => traits.map((it) => getScopePrefix(own.identity) + it));
    const getCost = (traits: readonly string[]) => traits.reduce((sum, it) => sum + getCount(it), 0);
    return scoped.reduce((best, it) => (getCost(it) < getCost(best) ? it : best));
  }),
);

const findBySubstring = createIndex<string>((pattern, getCount) => {
  const substrings = `^${pattern}$`.split(wildcard).flatMap(listSubstrings);
  return [substrings.toSorted((one, other) => getCount(one) - getCount(other))[0] ?? ""];
});

function listSelections({ spec }: Notification) {
  return [spec.gitRepos ?? {}, ...(spec.helmOps === undefined ? [] : [spec.helmOps])];
}

function listSubstrings(text: string): readonly string[] {
  return Array.from({ length: text.length - substringLength + 1 }, (_, start) => text.slice(start, start + substringLength));
}
