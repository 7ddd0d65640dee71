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
  const candidates = all.length <= linearSearchMax ? all : findByKey(all, listIndexKeys(gitRepo, all));
  return candidates.filter((it) => matcherOnce([it], () => compileMatcher(it))(gitRepo));
}

/**
 * The index keys of a GitRepo: its name, the patterns that match it, its labels and their keys, and "", which every GitRepo has.
 * For example: "shop", "sh*", "team=cart", "team=" and "". Each key is listed once for each visible scope.
 */
function listIndexKeys({ namespace, name: fullName, labels }: Selected, all: readonly Notification[]): readonly string[] {
  const name = getHelmOpName(fullName) ?? fullName;
  const listNamePatterns = (own: Notification) => listSelections(own).flatMap((it) => it.names ?? []);
  const patterns = patternsOnce([all], () => [...new Set(all.flatMap(listNamePatterns))].filter((it) => wildcard.test(it)));
  const candidates = patterns.length === 0 ? [] : findBySubstring(patterns, ["", ...listSubstrings(`^${name}$`)]);
  const labelKeys = Object.entries(labels).flatMap(([key, value]) => [`${key}=`, `${key}=${value}`]);
  const keys = ["", name, ...candidates.filter((it) => compileGlob(it)(name)), ...labelKeys];
  return listVisibleScopes(namespace).flatMap((scope) => keys.map((it) => scope + it));
}

/**
 * Indexes each Notification by one of its conditions, so that every GitRepo that it selects has one of those keys. The condition
 * whose keys are the rarest so far is chosen.
 */
const findByKey = createIndex<Notification>((own, getCount) =>
  listSelections(own).flatMap(({ names, selector }) => {
    const options = [
      ...(names === undefined ? [] : [names]),
      ...Object.entries(selector?.matchLabels ?? {}).map(([key, value]) => [`${key}=${value}`]),
      ...(selector?.matchExpressions ?? [])
        .filter(({ operator }) => operator === "In" || operator === "Exists")
        .map(({ key, operator, values = [] }) => (operator === "In" ? values : [""]).map((it) => `${key}=${it}`)),
    ];
    const scoped = (options.length > 0 ? options : [[""]]).map((keys) => keys.map((it) => getScopePrefix(own.identity) + it));
    const getCost = (keys: readonly string[]) => keys.reduce((sum, it) => sum + getCount(it), 0);
    return scoped.reduce((best, it) => (getCost(it) < getCost(best) ? it : best));
  }),
);

/** Indexes each pattern by its rarest substring, such as "^sho" for "shop-*"; by "" if it has no substring of that length. */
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
