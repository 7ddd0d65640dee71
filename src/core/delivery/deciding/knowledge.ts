import type { LandedText, PullRequest, RelationOf, Unknown } from "../../git/relation.ts";
import type { Landing, Landings } from "../../git/landing.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Layout } from "../../pull-requests/folders.ts";
import type { StreamState } from "../stream/stream.ts";
import { isOnHost } from "../../destination/kinds.ts";

/** The known git history of the repository. Reading an unknown fact records a question (core/git/known-git.ts). */
export interface Knowledge {
  readonly relation: RelationOf;
  /** The landings of base..head; with the base "", of head alone. */
  landings(base: string, head: string): Landings | Unknown;
  /** True while the host refuses to list landings until a person gives access. No message waits for that. */
  readonly refusesLandings?: () => boolean;
  pullRequest(number: number): PullRequest | Unknown;
  /** The pull request's landing that has this commit, if the host named it only after it had called the commit a push. */
  readonly lateLanding?: (commit: string, options: { readonly isRecent: boolean }) => Landing | null;
  /** null if the text is not known. Records no question. */
  readonly commitText?: (commit: string) => LandedText | null;
  /** Absent if the stream is about the whole repository. */
  readonly layout?: Layout | undefined;
  /** Set for the stream of a preview: the one pull request that all its messages are for. */
  readonly preview?: PullRequest;
  /** Grows with each answer about relations. While it is unchanged, so are the results of `relation`. Absent if not tracked. */
  readonly revision?: number;
  /** True if Signalman's own account may not or cannot read the repository, so that "unknownEver" may be every answer. */
  readonly isElsewhere?: boolean;
}

export interface KnowledgeWithDeadline extends Knowledge {
  /** When the wait for the order ends, if it has begun or begins now. */
  readonly deadlineMs: number;
  /** True once a missing comparison was replaced by a guess, because the deadline had passed. */
  readonly hasGuessed: boolean;
  /** The next value of `Obstacles.guessed`. */
  readonly guessed: StreamState["guessed"];
}

/** A later commit in the same outage is held only for as long as one question takes, in case that the host is back. */
const holdAgainMs = 15_000;

/** After `maxHold`, a webhook stops waiting, and uses the order that Fleet showed (docs/reference/guarantees-in-detail.md#order). */
export function withGitDeadline(
  knowledge: Knowledge,
  { stream: { guessed, awaitsGitSinceMs }, rule }: { stream: Pick<StreamState, "guessed" | "awaitsGitSinceMs">; rule: Rule },
  now: number,
): KnowledgeWithDeadline {
  const isSameOutage = guessed !== undefined && knowledge.relation(guessed.base, guessed.head) === "unknownYet";
  const holdMs = isOnHost(rule.config) ? Infinity : Math.min(rule.timing.maxHoldMs, isSameOutage ? holdAgainMs : Infinity);
  const deadlineMs = Math.min(awaitsGitSinceMs, now) + holdMs;
  const known = { ...knowledge, deadlineMs, hasGuessed: false, guessed: isSameOutage ? guessed : undefined };
  if (now - awaitsGitSinceMs < holdMs) return known;
  known.relation = (base, head) => {
    const relation = knowledge.relation(base, head);
    if (relation !== "unknownYet") return relation;
    known.hasGuessed = true;
    known.guessed ??= { base, head };
    return "unknownEver";
  };
  return known;
}
