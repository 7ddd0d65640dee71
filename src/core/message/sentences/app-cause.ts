import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import type { Sentence } from "./sentence.ts";

// The cause of a GitRepo's failure or wait names Bundles, but a text about apps should name apps. Stored rows have their causes
// only as text, so this file replaces the names in the finished text.

const prefix = /(?<=^|[:,] )([a-z0-9][-a-z0-9.]{0,252}): /g;
/** The Bundle's name in a text of `overdueSentence` (core/verdict/reasons/reason-sentence.ts). */
const overdue = /\(bundle ([-a-z0-9.]{1,253})(?=[,)])/;
const lists = /(?<=Fleet uninstalled |waiting for )[-a-z0-9.]{1,253}(?:, [-a-z0-9.]{1,253}){0,9}/;

/**
 * Replaces each Bundle's name in a cause by the name of its app. `said` has the apps that the text has named already. If that is
 * only one app, its name is not repeated before the cause. `otherNameOf` names the apps that `said` lacks.
 */
export function causeAbout(
  cause: string,
  said: Pick<NamedApps, "listed" | "more"> | undefined,
  otherNameOf: (bundle: string) => string | undefined = () => undefined,
): string {
  const { listed = [], more } = said ?? {};
  const [only] = listed.length === 1 && more === undefined ? listed : ([] as NamedApp[]);
  const nameOf = (bundle: string) => listed.find((it) => it.bundle === bundle)?.name ?? otherNameOf(bundle) ?? bundle;
  return cause
    .replaceAll(prefix, (_, bundle: string) => (nameOf(bundle) === only?.name ? "" : `${nameOf(bundle)}: `))
    .replace(overdue, (_, bundle: string) => `(${nameOf(bundle)}`)
    .replace(`(${only?.name}, `, "(")
    .replace(lists, (names) => names.split(", ").map(nameOf).join(", "));
}

export function sentenceAbout(sentence: Sentence, said: Pick<NamedApps, "listed" | "more"> | undefined): Sentence {
  const { opening, reason } = sentence;
  if (said === undefined) return sentence;
  return { ...sentence, opening: causeAbout(opening, said), ...(reason !== undefined && { reason: causeAbout(reason, said) }) };
}
