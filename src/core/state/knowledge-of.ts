import type { Knowledge } from "../delivery/deciding/knowledge.ts";
import { parseRepository } from "../history/parse-repository.ts";
import type { CoreState } from "./core-state.ts";

/** The history of one repository, as a stream reads it. `branch` is where pull requests were merged; "" for any branch. */
export function knowledgeOf({ history }: CoreState, { repo, branch }: { repo: string; branch: string }, now: number): Knowledge {
  const repository = parseRepository(repo);
  return {
    relation: (base, head) => history.relation({ repository, base, head }, now),
    pullRequests: (base, head) => history.pullRequests({ repository, base, head, branch }, now),
    reverts: (base, head) => history.reverts({ repository, base, head, branch }),
    commitText: (commit) => history.commitText({ repository, commit }),
    revision: history.revision,
  };
}
