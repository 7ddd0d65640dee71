import type { LandedText, PullRequest, RelationOf, Unknown } from "../../git/relation.ts";
import type { Landings } from "../../git/landing.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Layout } from "../../pull-requests/folders.ts";
import type { StreamState } from "../stream/stream.ts";
import { isOnHost } from "../../destination/kinds.ts";

/** The known git history of the repository. Reading an unknown fact records a question (core/git/known-git.ts). */
export interface Knowledge {
  readonly relation: RelationOf;
  /** The landings of base..head; with the base "", of head alone. */
  landings(base: string, head: string): Landings | Unknown;
  pullRequest(number: number): PullRequest | Unknown;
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
  /** True once a missing answer was replaced by a guess, because the deadline had passed. */
  readonly hasGuessed: boolean;
}

/** After `maxHold`, a webhook stops waiting: it uses Fleet's observed order and no pull requests (docs/reference/guarantees-in-detail.md#order). */
export function withGitDeadline(
  knowledge: Knowledge,
  { stream, rule }: { stream: StreamState; rule: Rule },
  now: number,
): KnowledgeWithDeadline {
  if (isOnHost(rule.config) || now - stream.awaitsGitSinceMs < rule.timing.maxHoldMs) return { ...knowledge, hasGuessed: false };
  const guess = <Answer>(answer: Answer | Unknown): Answer | "unknownEver" => {
    withDeadline.hasGuessed ||= answer === "unknownYet";
    return answer === "unknownYet" ? "unknownEver" : answer;
  };
  const withDeadline = {
    ...knowledge,
    hasGuessed: false,
    relation: (base: string, head: string) => guess(knowledge.relation(base, head)),
    landings: (base: string, head: string) => guess(knowledge.landings(base, head)),
    pullRequest: (number: number) => guess(knowledge.pullRequest(number)),
  };
  return withDeadline;
}
