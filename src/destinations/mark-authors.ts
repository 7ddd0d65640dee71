import { hash } from "node:crypto";
import type { CommitState } from "../core/message/status/status-description.ts";
import type { Instance } from "./destination.ts";

// Installations with the same name write the same context, and a host shows only the newest mark. They may also share an App or a
// token, so the host does not know who wrote it. Each mark therefore has a tag that names its author. The tag is derived from the
// cluster and not from stored state, so it survives a restart, a recreated GitRepo and a reinstall.

export interface MarkAuthor {
  /** Hashes of the installation's ids. One that was restored into another cluster has two. */
  readonly ids: readonly string[];
  /** True if the author has succeeded, and the mark only repeats the state of another installation. */
  readonly hasSucceeded: boolean;
}

/** A mark on a commit; `author` is null if it has no tag. */
export interface AuthoredMark extends CommitState {
  readonly author: MarkAuthor | null;
  /** The mark's link, without the tag. */
  readonly link: string;
}

/** The failure, error or pending mark of another installation. A success must not replace it. */
export interface BlockingMark extends CommitState {
  readonly link: string;
  /** True if our own mark hides it, or still counts as unfinished for the other installation. It is then written again. */
  readonly mustRepeat: boolean;
}

export function listOwnIds({ cluster, currentCluster = cluster }: Instance): readonly string[] {
  return [...new Set([cluster, currentCluster])].map((it) => hash("sha256", it).slice(0, 8));
}

export function isOwnAuthor(author: MarkAuthor, instance: Instance): boolean {
  return listOwnIds(instance).some((it) => author.ids.includes(it));
}

/** Other releases parse the tag, so its format never changes. */
export function formatAuthorTag({ ids, hasSucceeded }: MarkAuthor): string {
  return `signalman=${ids.join(".")}${hasSucceeded ? "-ok" : ""}`;
}

/** Splits a text into the tag at its end, and what precedes the tag. */
export function splitAuthorTag(text: string): { readonly rest: string; readonly author: MarkAuthor | null } {
  const match = /signalman=([\da-f]{8}(?:\.[\da-f]{8})?)(-ok)?$/.exec(text);
  if (match === null) return { rest: text, author: null };
  const [, ids = "", suffix] = match;
  return { rest: text.slice(0, match.index), author: { ids: ids.split("."), hasSucceeded: suffix !== undefined } };
}

/**
 * Adds the tag as a fragment directive (https://wicg.github.io/scroll-to-text-fragment/#the-fragment-directive). Browsers remove
 * it before they load the page, so the link and its own fragment still work.
 */
export function addTagToLink(link: string, author: MarkAuthor): string {
  if (link === "") return "";
  const tag = formatAuthorTag(author);
  if (!link.includes("#")) return `${link}#:~:${tag}`;
  return /#.*:~:/.test(link) ? `${link}&${tag}` : `${link}:~:${tag}`;
}

export function parseTaggedLink(url: string): Pick<AuthoredMark, "link" | "author"> {
  const { rest, author } = splitAuthorTag(url);
  const link = rest.replace(/(?:#?:~:|&)$/, "");
  return author === null || link === rest ? { link: url, author: null } : { link, author };
}

/**
 * Finds the mark that blocks our success, preferring a failure. Only the newest mark of each installation counts. `marks` are
 * sorted newest first, and all of them that have no tag count as those of one other installation.
 */
export function findBlockingMark<Mark extends AuthoredMark>(
  marks: readonly Mark[],
  isOwn: (mark: Mark) => boolean,
): BlockingMark | undefined {
  const byAuthor = Map.groupBy(
    marks.filter((it) => !isOwn(it)),
    (it) => it.author?.ids.at(-1),
  );
  const current = [...byAuthor.values()].flatMap((it) => it.slice(0, 1)).filter((it) => it.author?.hasSucceeded !== true);
  const blocking =
    current.find((it) => it.state === "failure") ??
    // An error means that the commit was not deployed there. One without a tag may be our own closing status, which can have no link.
    current.find((it) => it.state === "error" && it.author !== null) ??
    current.find((it) => it.state === "pending");
  if (blocking === undefined) return undefined;
  const { state, description, link } = blocking;
  const own = marks.find(isOwn);
  const isUnfinished = own !== undefined && own.state !== "success" && own.author?.hasSucceeded !== true;
  const hidesIt = own !== undefined && own === marks[0] && own.state !== state;
  return { state, description, link, mustRepeat: isUnfinished || hidesIt };
}
