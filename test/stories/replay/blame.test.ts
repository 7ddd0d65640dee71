import { expect, test } from "vitest";
import { besideGitea } from "./beside-gitea.ts";

interface Failed {
  readonly data: { readonly rollout: { readonly failure: { readonly standingSinceTime: string; readonly causeCommit: string } } };
}

test("a crash loop is blamed on the last change before it, even if a commit arrives during its grace period", async () => {
  const { requests } = await besideGitea("crash", "audit");
  const failed = requests.filter((it) => it.event === "GitRepoFailed");
  const causes = failed
    .filter((it) => it.destination === "audit")
    .map(({ commit, request }) => {
      const { standingSinceTime, causeCommit } = (request.body as Failed).data.rollout.failure;
      return `${commit.slice(0, 7)}: ${causeCommit.slice(0, 7)} since ${standingSinceTime.slice(11, 19)}`;
    });
  expect(causes).toEqual(["e60b998: 683ece1 since 04:43:41", "75ed6c7: 1210e67 since 05:01:39"]);
  const openings = failed
    .filter(({ commit, request }) => request.url.endsWith(`/statuses/${commit}`))
    .map(({ request }) => (request.body as { description: string }).description.split(": ")[0]);
  expect(openings).toEqual([
    "Failing since 04:43 UTC on 27 Dec, before this commit",
    "No changes; failing since 05:01 UTC on 27 Dec, before this commit",
  ]);
});
