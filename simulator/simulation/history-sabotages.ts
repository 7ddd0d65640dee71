import type { RepositoryHost } from "../../src/ports/ports.ts";
import { type Sabotage, sabotage, withTiming } from "./sabotage.ts";

/** Sabotages of how the product learns and uses git history. */
export const historySabotages: Readonly<Record<string, Sabotage>> = {
  "no-ancestry": sabotage("every commit is taken for newer than every other", {
    host: (host) => ancestry(host, async () => ({ kind: "relation", relation: "ahead", commits: [] })),
  }),
  "other-line-taken-for-newer": sabotage("a commit on another line is taken for newer (a force-push, another branch)", {
    host: (host) =>
      ancestry(host, async (...question) => {
        const answer = await host.relation(...question);
        return answer.kind === "relation" && answer.relation === "diverged" ? { ...answer, relation: "ahead" } : answer;
      }),
  }),
  "newer-taken-for-other-line": sabotage("a commit that is newer is taken for one on another line", {
    host: (host) =>
      ancestry(host, async (...question) => {
        const answer = await host.relation(...question);
        return answer.kind === "relation" && answer.relation === "ahead" ? { ...answer, relation: "diverged" } : answer;
      }),
  }),
  "older-taken-for-unknown": sabotage("of an older commit it is said that nobody can tell how it stands to the newer one", {
    host: (host) =>
      ancestry(host, async (...question) => {
        const answer = await host.relation(...question);
        const isOlder = answer.kind === "relation" && answer.relation === "behind";
        return isOlder ? { kind: "noRepository", reason: "by sabotage" } : answer;
      }),
  }),
  "history-not-waited-for": sabotage("a webhook goes on after a second without an answer about history", {
    notification: withTiming({ maxHold: "1s" }),
  }),
  "head-not-asked": sabotage("GitHub is believed to show the commit that Fleet names, whatever it shows", { host: agreeing }),
};

function ancestry(host: RepositoryHost, relation: RepositoryHost["relation"]): RepositoryHost {
  return {
    relation,
    branchHead: async (...question) => await host.branchHead(...question),
    pullRequests: async (...question) => await host.pullRequests(...question),
  };
}

/** The last commit that somebody asked about is said to be the branch's head. */
function agreeing(host: RepositoryHost): RepositoryHost {
  let last = "";
  return {
    relation: async (question, signal) => {
      last = question.head;
      return await host.relation(question, signal);
    },
    branchHead: async (question, signal) => {
      const answer = await host.branchHead(question, signal);
      return answer.kind === "head" && last !== "" ? { kind: "head", sha: last } : answer;
    },
    pullRequests: async (...question) => await host.pullRequests(...question),
  };
}
