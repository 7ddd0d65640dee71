import { helmOpNameOf } from "../../fleet/helm-op.ts";
import type { Notification } from "../schema/notification.ts";
import { scopeOf, scopesFor } from "./chains.ts";
import { compileGlob } from "./glob.ts";
import { indexBy, memoize } from "./lookup.ts";
import { compileMatcher, type GitRepoMatcher } from "./match.ts";

type Selected = Parameters<GitRepoMatcher>[0];

/** It is quicker to try this many Notifications than to look them up. */
const triedMax = 8;
/** A pattern is indexed by one piece of its text, of this length. */
const pieceLength = 4;
const wildcard = /[*?]/;
const matcherOnce = memoize<GitRepoMatcher>();
const patternsOnce = memoize<readonly string[]>();

/** The Notifications that select a GitRepo, in the order of the list. */
export function findSelecting(all: readonly Notification[], gitRepo: Selected): readonly Notification[] {
  const candidates = all.length <= triedMax ? all : findByTrait(all, traitsOf(gitRepo, all));
  return candidates.filter((it) => matcherOnce([it], () => compileMatcher(it))(gitRepo));
}

/** A GitRepo's traits are its name, the patterns that fit it, its labels and their keys. All GitRepos have the trait "". */
function traitsOf({ namespace, name: fullName, labels }: Selected, all: readonly Notification[]): readonly string[] {
  const name = helmOpNameOf(fullName) ?? fullName;
  const namesIn = (own: Notification) => selectionsOf(own).flatMap((it) => it.names ?? []);
  const patterns = patternsOnce([all], () => [...new Set(all.flatMap(namesIn))].filter((it) => wildcard.test(it)));
  const near = patterns.length === 0 ? [] : findByPiece(patterns, ["", ...piecesOf(`^${name}$`)]);
  const ofLabels = Object.entries(labels).flatMap(([key, value]) => [`${key}=`, `${key}=${value}`]);
  const traits = ["", name, ...near.filter((it) => compileGlob(it)(name)), ...ofLabels];
  return scopesFor(namespace).flatMap((scope) => traits.map((it) => scope + it));
}

/** Each GitRepo that a Notification selects has one of the traits under which it is indexed. The rarest such traits are chosen. */
const findByTrait = indexBy<Notification>((own, countOf) =>
  selectionsOf(own).flatMap(({ names, selector }) => {
    const options = [
      ...(names === undefined ? [] : [names]),
      ...Object.entries(selector?.matchLabels ?? {}).map(([key, value]) => [`${key}=${value}`]),
      ...(selector?.matchExpressions ?? [])
        .filter(({ operator }) => operator === "In" || operator === "Exists")
        .map(({ key, operator, values = [] }) => (operator === "In" ? values : [""]).map((it) => `${key}=${it}`)),
    ];
    const scoped = (options.length > 0 ? options : [[""]]).map((traits) => traits.map((it) => scopeOf(own.identity) + it));
    const costOf = (traits: readonly string[]) => traits.reduce((sum, it) => sum + countOf(it), 0);
    return scoped.reduce((best, it) => (costOf(it) < costOf(best) ? it : best));
  }),
);

const findByPiece = indexBy<string>((pattern, countOf) => {
  const pieces = `^${pattern}$`.split(wildcard).flatMap(piecesOf);
  return [pieces.toSorted((one, other) => countOf(one) - countOf(other))[0] ?? ""];
});

function selectionsOf({ spec }: Notification) {
  return [spec.gitRepos ?? {}, ...(spec.helmOps === undefined ? [] : [spec.helmOps])];
}

function piecesOf(text: string): readonly string[] {
  return Array.from({ length: text.length - pieceLength + 1 }, (_, start) => text.slice(start, start + pieceLength));
}
