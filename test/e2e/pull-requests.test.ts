import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { RealGitea } from "./servers/gitea/real-gitea.ts";
import { firstFiles } from "../stories/pull-requests/files.ts";
import { giteaTeamHost } from "../stories/pull-requests/gitea-team-host.ts";
import { knownStories } from "../stories/pull-requests/known-stories.ts";
import { complaintLines } from "../stories/pull-requests/play.ts";
import { playVirtually } from "../stories/pull-requests/play-virtually.ts";
import { testHostTrouble } from "../stories/pull-requests/host-trouble.ts";

let gitea: RealGitea;
beforeAll(async () => {
  gitea = await RealGitea.start();
});
afterAll(() => gitea?.stop());

test.each(Object.entries(knownStories))(
  "the report on every pull request on Gitea matches the files: %s",
  async (name, story) => {
    const played = await playVirtually(story, 1, () => giteaTeamHost(gitea, name, firstFiles));
    expect(complaintLines(played).join("\n")).toBe("");
  },
);

describe("failures of Gitea", () => {
  let count = 0;
  testHostTrouble("gitea", () => giteaTeamHost(gitea, `troubled-${(count += 1)}`, firstFiles));
});
