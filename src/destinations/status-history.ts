import type { HostStatus, ListedStatus } from "../ports/git-host.ts";
import { type ShownMark, noMark, withheldSuccess } from "./commit-marks.ts";
import type { MarkContent } from "./write-rules.ts";
import type { Instance } from "./destination.ts";
import { type AuthoredMark, findBlockingMark, isOwnAuthor, parseTaggedLink } from "./mark-authors.ts";

interface ListedMark extends AuthoredMark {
  readonly id: number;
}

interface HistoryReader {
  readonly instance: Instance;
  /** What this process knew about the commit; null if nothing. */
  readonly known: ShownMark | null;
  readonly getContent: (status: Omit<HostStatus, "context">) => MarkContent;
}

/** Finds our own newest status in the history of a context, and the status of another installation that blocks a success. */
export async function readStatusHistory(history: AsyncIterable<ListedStatus>, reader: HistoryReader): Promise<ShownMark> {
  const { instance, getContent } = reader;
  const marks = await listSinceSuccess(history);
  const untaggedUpToId = findUntaggedLimit(marks, reader);
  // A success has no tag. It is written only if no installation blocks it, so it counts for all of them.
  const isOwn = ({ id, state, author }: ListedMark) =>
    author === null ? state === "success" || id <= untaggedUpToId : isOwnAuthor(author, instance);
  const found = { ...noMark, untaggedUpToId, blockedBy: findBlockingMark(marks, isOwn) };
  const own = marks.find(isOwn);
  if (own === undefined) return found;
  if (own.author?.hasSucceeded === true) return { ...found, ...withheldSuccess };
  return { ...found, ...getContent({ ...own, targetUrl: own.link }) };
}

/** The statuses from the newest back to the last success. */
async function listSinceSuccess(history: AsyncIterable<ListedStatus>): Promise<readonly ListedMark[]> {
  const marks: ListedMark[] = [];
  for await (const { id, status } of history) {
    marks.push({ id, state: status.state, description: status.description, ...parseTaggedLink(status.targetUrl) });
    if (status.state === "success") break;
  }
  return marks;
}

/**
 * The value of `ShownMark.untaggedUpToId`. A status without a tag may be ours: it was written before an upgrade, or had no link.
 * It counts as another's only if it has appeared while this process knew the commit.
 */
function findUntaggedLimit(marks: readonly ListedMark[], { instance, known }: HistoryReader): number {
  const newestId = marks[0]?.id ?? 0;
  if (known === null) return newestId;
  const hasOwnTag = marks.some(({ author }) => author !== null && isOwnAuthor(author, instance));
  const isOwnStatusUntagged = known.state !== null && !hasOwnTag;
  return isOwnStatusUntagged ? newestId : (known.untaggedUpToId ?? 0);
}
