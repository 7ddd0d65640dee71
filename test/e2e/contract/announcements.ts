import { expect, onTestFinished, test } from "vitest";
import { buildMessageRow } from "../../../src/core/reports/comments/rollout-row.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { commentDestination } from "../../../src/destinations/pull-request-comment.ts";
import { SlotMemories } from "../../../src/engine/slot-memories.ts";
import { attemptOf, neverAborted } from "../../modules/github/destination-under-test.ts";
import { connectedHosts, type HostUnderTest } from "./host-under-test.ts";

/** An announcement depends on the login that a host returns, and on hidden lines that the host must store unchanged. */
export function announcementsContract(start: (name: string) => Promise<HostUnderTest>): void {
  test.each(["developer", "renovate"])(
    "a failure of a pull request by %s mentions one person once, although each message comes from a new process",
    async (author) => {
      const [server, hosts] = [await start(author), await connectedHosts()];
      onTestFinished(async () => void (await Promise.all([server.close(), hosts.close()])));
      const { git, repository } = server;
      await git.createBranch("change", git.head("main")!);
      await git.commit({ file: "x" }, { branch: "change", message: "By @mallory", authorName: "mallory" });
      const number = await server.openPullRequest("change", "By @mallory", { body: "Author: @mallory", author });
      await server.merge(number, "squash");
      const host = hosts.as(server);
      const { git: hostGit, comments } = await host.open(repository, neverAborted);
      const pullRequests = [(await hostGit.mergedPullRequest(number))!];
      const unexpected = () => Promise.reject(new Error("a comment needs no such thing"));

      const report = async (event: "GitRepoReady" | "GitRepoFailed") => {
        const message = createSampleMessage(event, { pullRequests });
        const getRows = () => [
          { ...buildMessageRow(message), ...(event === "GitRepoFailed" && { needsAnnouncement: true as const }) },
        ];
        const slots = new SlotMemories();
        const io = {
          host,
          http: unexpected,
          readSecret: unexpected,
          now: Date.now,
          withSlot: slots.withSlot.bind(slots),
          getRows,
        };
        const attempt = attemptOf({ type: "pullRequestComment", body: "" } as const, message, { repository });
        expect(await commentDestination.apply(attempt, io, neverAborted)).toEqual({ kind: "delivered" });
        const bodies = [];
        for await (const { body } of comments.listOwn(number)) bodies.push(body);
        return bodies;
      };

      for (const event of ["GitRepoReady", "GitRepoFailed"] as const) await report(event);
      const bodies = await report("GitRepoFailed");
      expect(bodies).toEqual([expect.stringContaining("### ❌ shop failed"), expect.stringContaining("❌ shop failed")]);
      expect(bodies.join().match(/@\w+/g)).toEqual(["@developer"]);

      expect((await report("GitRepoReady"))[1]).toMatch(/^\*\*Now:\*\* ✅ shop is deployed.*\s+Earlier: ❌ shop failed/m);
      const again = await report("GitRepoFailed");
      expect(again).toEqual([expect.stringContaining("### ❌ shop failed"), expect.stringContaining("**Now:** ❌ shop failed")]);
      expect(again.join()).not.toMatch(/@\w/);
    },
  );
}
