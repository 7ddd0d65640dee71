import type { CommitText, PullRequest, RelationOrUnknown } from "../../history/relation.ts";
import type { Rule } from "../../notification/rule.ts";
import type { StreamState } from "../stream/stream.ts";

/** What is known of the repository's history; asking for what is not known notes a question (core/history/history.ts). */
export interface Knowledge {
  /** How `head` stands to `base`. */
  relation(base: string, head: string): RelationOrUnknown;
  /** null: asked for, not known yet. */
  pullRequests(base: string, head: string): readonly PullRequest[] | null;
  /** null where nobody has told; asks nothing. */
  readonly commitText?: (commit: string) => CommitText | null;
  /** Grows with each answer about how commits stand: until then all that is asked has the answer that it had. Absent where nobody counts. */
  readonly revision?: number;
}

/** What is known, and whether it was enough. */
export interface KnowledgeWithDeadline extends Knowledge {
  /** True once something was asked that is not known and is not waited for any longer. */
  readonly hasGuessed: boolean;
}

/** After `maxHold` a webhook goes on with what is known: Fleet's observed order, no pull requests (docs/guarantees.md#order). */
export function withHistoryDeadline(
  knowledge: Knowledge,
  { stream, rule }: { stream: StreamState; rule: Rule },
  now: number,
): KnowledgeWithDeadline {
  if (rule.config.type !== "webhook" || now - stream.awaitsHistorySinceMs < rule.timing.maxHoldMs)
    return { ...knowledge, hasGuessed: false };
  const patience = {
    ...knowledge,
    hasGuessed: false,
    relation: (base: string, head: string) => {
      const relation = knowledge.relation(base, head);
      if (relation !== "unknownYet") return relation;
      patience.hasGuessed = true;
      return "unknownEver";
    },
    pullRequests: (base: string, head: string) => {
      const pullRequests = knowledge.pullRequests(base, head);
      patience.hasGuessed ||= pullRequests === null;
      return pullRequests ?? [];
    },
  };
  return patience;
}
