import { explainUnconfirmed } from "../pull-requests/unconfirmed.ts";

// Release 0.3.0 had other words for some facts. A status or a comment that it wrote is not written again only for that reason.

/** What 0.3.0 wrote, and later releases word differently. These patterns never change. */
const formerPhrases = [
  /\b[01]\/1 clusters/,
  /then changed on |deployed, then changed|, modified:/,
  /\(seen on /,
  /\*\*\d+ clusters? failed/,
  /^> \d+\/\d+ clusters ready/m,
  /removal of /,
  /Later changes overwrote/,
  /^(?:success |failure |pending |### )[^\n]*[0-9a-f]{20}/m,
  /^(?:success |failure |pending |### )[^\n]* \((?!as )[a-z][-\w.]* [^ ()]+\)/m,
];
const formerNote = "Later changes overwrote a part of this pull request before the rollout ended.";

/** The words that only one of the two releases has in a text about the same facts. */
const rewordedWords = new Set(
  `a also and are change changed cluster clusters deployed failed failing from git gitrepo in is longer managed modified more no not
   of on outside part ready removal removed seen the then there this to updating was way were`.split(/\s+/),
);

/** True if `text` is `shown`, or only says in other words what 0.3.0 has written there. Both are texts of `shownText`. */
export function isSameStatus(shown: string, text: string): boolean {
  if (shown === text || withoutGuessedReason(shown) === text) return true;
  const isSuccess = shown.startsWith("success ") && text.startsWith("success ");
  const hasShortVersion = isSuccess && text.includes("…") && !shown.includes("…");
  if (!isReworded(shown, text) && !hasShortVersion) return false;
  const [before, after] = [factsIn(withoutOthersVersions(shown, text)), factsIn(text)];
  // A success has no cause that could have changed. It may have got its cluster's name, or a short version.
  if (isSuccess) return before.marks === after.marks;
  // A text that was cut has less of its cause than the new text, whose opening is shorter.
  return (
    before.marks === after.marks &&
    isWithin(before.words, after.words) &&
    (shown.includes("…") || isWithin(after.words, before.words))
  );
}

/** True if the comment `wanted` only says in other words what a release up to 0.5.0 has written as `found`. */
export function isSameComment(found: string, wanted: string): boolean {
  const [shown, body] = [withoutGuessedReason(found), withUnnamedCounts(wanted)];
  if (shown.replaceAll("\r\n", "\n").trimEnd() === body.trimEnd()) return true;
  if (!isReworded(shown, body) && !hasOnlyOtherPlaces(shown, body)) return false;
  const [before, after] = [factsIn(withoutOthersVersions(shown.replace(formerNote, ""), body)), factsIn(body)];
  return before.marks === after.marks && isWithin(before.words, after.words) && isWithin(after.words, before.words);
}

/** Up to 0.5.0, a comment did not say that it counts the ready clusters. */
function withUnnamedCounts(body: string): string {
  return body
    .replaceAll(/^(\| .* Clusters) ready\b/gm, "$1")
    .replaceAll(/^(<sub>.* · )(\d+\/\d+) clusters ready/gm, "$1clusters $2");
}

/** 0.3.0 named the GitRepos in a first line about rows with different apps. */
function hasOnlyOtherPlaces(shown: string, body: string): boolean {
  const firstLine = /^### \S+ This pull request .*/m;
  return firstLine.test(shown) && shown.replace(firstLine, "") === body.replace(firstLine, "");
}

function isReworded(shown: string, text: string): boolean {
  return formerPhrases.some((it) => it.test(shown) && !it.test(text));
}

/** Up to 0.5.0, "Not confirmed" had one explanation for all causes. An entry from then has no reason, and gets the neutral text. */
function withoutGuessedReason(shown: string): string {
  return shown
    .replace(" A later change may have removed it, or switched it off.", "")
    .replace(/(?:what runs|\S+ runs, and) may no longer have this change/, explainUnconfirmed(undefined));
}

/** 0.3.0 also named a version of another image, which the change had not moved: `archive (tablebase 15.2)`. */
function withoutOthersVersions(shown: string, text: string): string {
  const version = / \((?!as |on )[a-z][-\w.]* [^ ()]+\)/g;
  return text.search(version) === -1 ? shown.replaceAll(version, "") : shown;
}

/** `marks` has the icons in their order, and the counts of several clusters. */
function factsIn(text: string): { readonly marks: string; readonly words: ReadonlySet<string> } {
  const plain = text.replaceAll(/\\|\S*…\S*/g, "");
  const counts = plain.match(/\b\d+\/(?!1\b)\d+\b/g) ?? [];
  const icons = plain.match(/\p{Extended_Pictographic}/gu) ?? [];
  const uncounted = plain.replaceAll(/\b\d+\/\d+\b|\b\d+ (?:more|clusters?|updating|failing|offline)\b/g, "");
  const words = (uncounted.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((it) =>
    /^[0-9a-f]{20,}$/.test(it) ? it.slice(0, 7) : it,
  );
  return { marks: [...icons, ...counts.sort()].join(), words: new Set(words.filter((it) => !rewordedWords.has(it))) };
}

function isWithin(some: ReadonlySet<string>, all: ReadonlySet<string>): boolean {
  return [...some].every((it) => all.has(it));
}
