import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import type { Sentence } from "./sentence.ts";

// A cause about a whole GitRepo begins with the Bundle that has it. A text about apps has named them already. Stored rows have their
// causes only as text, so the names are exchanged there.

const prefix = /(?<=^|[:,] )([a-z0-9][-a-z0-9.]{0,252}): /g;
/** See `overdueSentence`. */
const overdue = /\(bundle ([-a-z0-9.]{1,253})(?=[,)])/;
const lists = /(?<=Fleet uninstalled |waiting for )[-a-z0-9.]{1,253}(?:, [-a-z0-9.]{1,253}){0,9}/;

/**
 * The cause without the name of the only app that `said` has, and with the name of any other app in place of its Bundle's.
 * `otherNameOf` knows the bundles that `said` lacks.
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
