import type { RepositoryHost } from "../../src/ports/ports.ts";
import { eachTurn, type Sabotage, sabotage, withTiming } from "./sabotage.ts";
import { tenantNamespace } from "./tenant-server.ts";
import { changeStream } from "../../src/core/delivery/stream/change.ts";
import type { CoreState } from "../../src/core/state/core-state.ts";

/** Sabotages of how the product reads and uses git history. */
export const gitSabotages: Readonly<Record<string, Sabotage>> = {
  "no-ancestry": sabotage("every commit is treated as newer than every other", {
    host: (host) => ancestry(host, async () => ({ kind: "relation", relation: "ahead", commits: [] })),
  }),
  "other-line-taken-for-newer": sabotage("a diverged commit (a force-push, another branch) is treated as newer", {
    host: (host) =>
      ancestry(host, async (...question) => {
        const answer = await host.relation(...question);
        return answer.kind === "relation" && answer.relation === "diverged" ? { ...answer, relation: "ahead" } : answer;
      }),
  }),
  "newer-taken-for-other-line": sabotage("a newer commit is treated as diverged", {
    host: (host) =>
      ancestry(host, async (...question) => {
        const answer = await host.relation(...question);
        return answer.kind === "relation" && answer.relation === "ahead" ? { ...answer, relation: "diverged" } : answer;
      }),
  }),
  "older-taken-for-unknown": sabotage("the relation of an older commit is reported as unknown", {
    host: (host) =>
      ancestry(host, async (...question) => {
        const answer = await host.relation(...question);
        const isOlder = answer.kind === "relation" && answer.relation === "behind";
        return isOlder ? { kind: "noRepository", reason: "by sabotage" } : answer;
      }),
  }),
  "history-not-waited-for": sabotage("a webhook waits only a second for an answer about history", {
    notification: withTiming({ maxHold: "1s" }),
  }),
  "details-waited-for": sabotage("an outcome waits until its pull requests are known", {
    clock: (clock, state) => eachTurn(clock, state, restartWaits),
  }),
  "head-not-asked": sabotage("Fleet's commit is assumed to be the branch's head on GitHub", { host: agreeing }),
  "tenant-answers-for-all": sabotage("every namespace reads the history that a tenant's server gave", {
    clock: (clock, { gitCaches }) => {
      const historyOf = gitCaches.get.bind(gitCaches);
      gitCaches.get = () => historyOf(tenantNamespace);
      return clock;
    },
  }),
};

function restartWaits({ delivery }: CoreState): void {
  for (const stream of delivery.streams.values())
    if (stream.awaitsDetailsSinceMs !== Infinity) changeStream(stream, { awaitsDetailsSinceMs: Number.MAX_SAFE_INTEGER });
}

function ancestry(host: RepositoryHost, relation: RepositoryHost["relation"]): RepositoryHost {
  return {
    relation,
    branchHead: async (...question) => await host.branchHead(...question),
    pullRequest: async (...question) => await host.pullRequest(...question),
    pullRequests: async (...question) => await host.pullRequests(...question),
  };
}

/** Returns the head of the last comparison as the branch's head. */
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
    pullRequest: async (...question) => await host.pullRequest(...question),
    pullRequests: async (...question) => await host.pullRequests(...question),
  };
}
