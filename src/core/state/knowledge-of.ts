import type { Knowledge } from "../delivery/deciding/knowledge.ts";
import { asksForOriginals } from "../delivery/stream/followed.ts";
import type { Rule } from "../notification/rule.ts";
import { parseRepository } from "../history/parse-repository.ts";
import type { CoreState } from "./core-state.ts";

/** The history of one repository, as a stream reads it. `branch` is where pull requests were merged; "" for any branch. */
export function knowledgeOf(
  { history }: CoreState,
  { repo, branch, rule = null }: { repo: string; branch: string; rule?: Rule | null },
  now: number,
): Knowledge {
  const repository = parseRepository(repo);
  const withOriginals = rule !== null && asksForOriginals(rule);
  return {
    relation: (base, head) => history.relation({ repository, base, head }, now),
    pullRequests: (base, head) => history.pullRequests({ repository, base, head, branch, withOriginals }, now),
    reverts: (base, head) => history.reverts({ repository, base, head, branch, withOriginals }),
    commitText: (commit) => history.commitText({ repository, commit }),
    revision: history.revision,
  };
}
