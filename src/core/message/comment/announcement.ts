import type { PullRequest } from "../../git/relation.ts";
import { quoted } from "./comment-cause.ts";
import { verdictLine } from "./comment-verdict.ts";
import { type Comment, commentVerdict, inOrder } from "./comment.ts";
import { nameText } from "./comment-words.ts";
import { causeOf } from "./row-cause.ts";

type People = Pick<PullRequest, "author" | "isByApp" | "mergedBy">;

/**
 * The extra comment that tells an author of a failure, because a git host notifies nobody when a comment is edited. It has the
 * verdict on the rows with `isAlarming`, and one cause. It stays as it is until the failure ends, so it uses the past tense.
 */
export function announcementBody({ marker, installation = "", rows, targets }: Comment, pullRequest: People): string {
  const sorted = inOrder(rows, targets);
  const alarming = sorted.filter((it) => it.isAlarming);
  if (alarming.length === 0) throw new RangeError("An announcement needs an alarming row");
  const [cause] = alarming.flatMap((it) => causeOf(it) ?? []);
  return [
    marker,
    `${mention(pullRequest)}${installation === "" ? "" : `(${nameText(installation)}) `}${verdictLine(sorted, alarming)}`,
    ...(cause === undefined ? [] : [quoted(cause)]),
    "",
    "<sub>Signalman's comment above shows the current state.</sub>",
  ].join("\n");
}

const nowLabel = "**Now:** ";
/** The hidden lines of an announcement, and then its mention or what an earlier update has put there. */
const opening = /^((?:<!--.*\r?\n)+)(?:\*\*Now:\*\* .*\s+Earlier: |@\S+ )?/;

/** Puts the current verdict above an announcement's text. The mention is removed, so that no host can notify anybody again. */
export function updateAnnouncement(body: string, comment: Pick<Comment, "rows" | "targets">): string {
  return body.replace(opening, (_, hidden: string) => `${hidden}${nowLabel}${commentVerdict(comment)}\n\nEarlier: `);
}

export function isUpdatedAnnouncement(body: string): boolean {
  return opening.exec(body)?.[0].includes(nowLabel) === true;
}

/** `@ada `, or "". A mention cannot be escaped, so the login from the git host is used only if all its characters are safe. */
function mention({ author = "", isByApp, mergedBy }: People): string {
  const login = mergedBy ?? (isByApp === true ? "" : author);
  return /^\w[\w.-]{0,254}$/.test(login) ? `@${login} ` : "";
}
