import type { CommitText, PullRequest, RelationOrUnknown } from "../../history/relation.ts";
import type { Revert } from "../../history/reverts.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Layout } from "./change/folders.ts";
import type { StreamState } from "../stream/stream.ts";
import { isOnHost } from "../../destination/kinds.ts";

/** The known git history of the repository. Reading an unknown fact records a question (core/history/history.ts). */
export interface Knowledge {
  /** The relation of `head` to `base`. */
  relation(base: string, head: string): RelationOrUnknown;
  /** null: asked for, not known yet. */
  pullRequests(base: string, head: string): readonly PullRequest[] | null;
  /** False if the list of `pullRequests` for this range is not the answer of the host. */
  readonly isListed?: (base: string, head: string) => boolean;
  /** Known once `pullRequests` is known for the same range. */
  readonly reverts?: (base: string, head: string) => readonly Revert[];
  /** null if the text is not known. Records no question. */
  readonly commitText?: (commit: string) => CommitText | null;
  /** Absent if the stream is about the whole repository. Its pull requests then have no `folders`. */
  readonly layout?: Layout | undefined;
  /** Set for the stream of a preview: the one pull request that all its messages are for. */
  readonly preview?: PullRequest;
  /** Grows with each answer about relations. While it is unchanged, so are the results of `relation`. Absent if not tracked. */
  readonly revision?: number;
}

export interface KnowledgeWithDeadline extends Knowledge {
  /** True once a missing answer was replaced by a guess, because the deadline had passed. */
  readonly hasGuessed: boolean;
}

/** After `maxHold`, a webhook stops waiting: it uses Fleet's observed order and no pull requests (docs/reference/guarantees-in-detail.md#order). */
export function withHistoryDeadline(
  knowledge: Knowledge,
  { stream, rule }: { stream: StreamState; rule: Rule },
  now: number,
): KnowledgeWithDeadline {
  if (isOnHost(rule.config) || now - stream.awaitsHistorySinceMs < rule.timing.maxHoldMs)
    return { ...knowledge, hasGuessed: false };
  const withDeadline = {
    ...knowledge,
    hasGuessed: false,
    relation: (base: string, head: string) => {
      const relation = knowledge.relation(base, head);
      if (relation !== "unknownYet") return relation;
      withDeadline.hasGuessed = true;
      return "unknownEver";
    },
    pullRequests: (base: string, head: string) => {
      const pullRequests = knowledge.pullRequests(base, head);
      withDeadline.hasGuessed ||= pullRequests === null;
      return pullRequests ?? [];
    },
  };
  return withDeadline;
}
