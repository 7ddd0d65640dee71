import { limits } from "../../limits.ts";
import { reportedText } from "../../message/compose.ts";
import { type ForHistory, restatedText, wholeError } from "../../message/for-history.ts";
import type { Message } from "../../message/message.ts";
import { concernedBy } from "../../message/pull-request-view.ts";
import type { EventType } from "../../notification/rule.ts";
import { cut } from "../../template/cut.ts";
import { withPullRequests } from "./draft.ts";
import type { Knowledge } from "./knowledge.ts";
import type { Draft } from "./pass.ts";

/** The folders only serve to tell apps apart, and each waiting message has them. */
const pathsMax = 10;
const pathMax = 200;

/** Completes the bare message from git history, and adds `Message.forHistory`. null: an answer is missing. */
export function withHistoryDetails(draft: Draft, bare: Message, knowledge: Knowledge): Message | null {
  const { rollout, journal, ledger, gate, received } = draft;
  const isGuessed = (ledger.gapVersion ?? 0) > received.toldVersion;
  const message = withPullRequests(draft, bare, knowledge);
  if (message === null) return null;
  const { firstLine: title, author } = reportedText(knowledge.commitText?.(rollout.key.commit) ?? { firstLine: "", author: "" });
  const forHistory: ForHistory = {
    change: journal.turns.at(-1)?.change,
    title,
    author,
    error: wholeError(rollout.failure),
    readyMs: (rollout.phase === "ready" && journal.readyMs) || undefined,
    mayLackPullRequests: isGuessed || concernedBy(message).length >= limits.pullRequestsMax || undefined,
    gate,
    paths: rollout.gitRepo.paths?.slice(0, pathsMax).map((it) => cut(it, pathMax)),
  };
  return { ...message, forHistory };
}

/** The event to send again if the gate's time has changed, or the commit has turned out to be a change; else null. */
export function restatedForHistory({
  received: { acknowledged, shownText },
  journal,
  gate,
}: Pick<Draft, "received" | "journal" | "gate">): EventType | null {
  if (acknowledged === null || acknowledged.event === "any") return null;
  if (shownText === restatedText({ change: journal.turns.at(-1)?.change, gate })) return null;
  return acknowledged.event === "GitRepoRolledBack" ? "GitRepoReady" : acknowledged.event;
}
