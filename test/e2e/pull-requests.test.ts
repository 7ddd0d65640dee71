import { afterAll, beforeAll, describe, it } from "vitest";
import { startGitHubApi } from "../../simulator/faces/github-api.ts";
import { createGitHubWorld } from "../../simulator/world/github.ts";
import { RealGitea } from "../gitea/real-gitea.ts";
import { firstFiles } from "../pull-requests/files.ts";
import { giteaTeamHost } from "../pull-requests/gitea-team-host.ts";
import { gitHubTeamHost, gitHubToken } from "../pull-requests/github-team-host.ts";
import { gitLabTeamHost } from "../pull-requests/gitlab-team-host.ts";
import { knownStories } from "../pull-requests/known-stories.ts";
import { startLiveStage } from "../pull-requests/live-stage.ts";
import { complaintLines, play } from "../pull-requests/play.ts";
import type { HostName } from "../pull-requests/story.ts";
import type { TeamHost } from "../pull-requests/team-host.ts";

const world = createGitHubWorld({ now: Date.now });
let gitHub: Awaited<ReturnType<typeof startGitHubApi>>;
let gitea: RealGitea;
let stage: Awaited<ReturnType<typeof startLiveStage>>;

beforeAll(async () => {
  world.addToken(gitHubToken, "signalman-bot");
  gitHub = await startGitHubApi(world);
  stage = await startLiveStage(gitHub.url);
  gitea = await RealGitea.start();
});

afterAll(async () => {
  await stage?.stop();
  await Promise.all([gitea?.stop(), gitHub?.close(), world.close()]);
});

const hosts: Readonly<Record<HostName, (name: string) => Promise<TeamHost>>> = {
  github: (name) => gitHubTeamHost({ world, apiUrl: gitHub.url }, name, firstFiles),
  gitlab: (name) => gitLabTeamHost(Date.now, name, firstFiles),
  gitea: (name) => giteaTeamHost(gitea, name, firstFiles),
};

describe.concurrent("`run` tells every pull request what the files say", () => {
  it.for(["github", "gitlab", "gitea"] as const)("on %s", { timeout: 600_000 }, async (hostName, { expect }) => {
    // The stories mostly wait, so they are played at the same time.
    const complaints = Object.entries(knownStories).map(async ([name, story]) => {
      // Gitea and GitLab share an address here, so their repositories need names of their own.
      const host = await hosts[hostName](`${hostName}-${name}`);
      try {
        return complaintLines(await play(story, { stage, host, prefix: `${hostName}-${name}-` }));
      } finally {
        await host.close();
      }
    });
    expect((await Promise.all(complaints)).flat().join("\n")).toBe("");
  });
});
