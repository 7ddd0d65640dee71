import { startGitHubApi } from "../../../simulator/faces/github-api.ts";
import type { GitRepository } from "../../../simulator/world/git-repository.ts";
import { createGitHubWorld } from "../../../simulator/world/github.ts";
import { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import { firstFiles } from "./files.ts";
import { gitHubTeamHost, gitHubToken } from "./github-team-host.ts";
import { gitLabTeamHost } from "./gitlab-team-host.ts";
import { play, type Played } from "./play.ts";
import type { Story } from "./story.ts";
import type { TeamHost } from "./team-host.ts";
import { VirtualStage } from "./virtual-stage.ts";

/** Creates a repository with `firstFiles`. */
export type StartHost = (now: () => number) => Promise<TeamHost>;

export const simulatedHosts: Readonly<Record<"github" | "gitlab", StartHost>> = {
  async github(now) {
    const world = createGitHubWorld({ now });
    world.addToken(gitHubToken, "signalman-bot");
    const face = await startGitHubApi(world, { validate: false });
    const host = await gitHubTeamHost({ world, apiUrl: face.url }, "shop", firstFiles);
    return { ...host, close: async () => void (await Promise.all([face.close(), world.close()])) };
  },
  gitlab: (now) => gitLabTeamHost(now, "shop", firstFiles),
};

/** Runs a story under the virtual clock. `seed` determines how long Fleet takes for each step. */
export async function playVirtually(story: Story, seed: number, startHost: StartHost, isJudged = true): Promise<Played> {
  const clock = new VirtualClock(Date.UTC(2026, 10, 23, 12));
  const host = await startHost(() => clock.now());
  rememberRanges(host.git);
  const stage = new VirtualStage({ clock, host, seed });
  try {
    return await play(story, { stage, host, isJudged });
  } finally {
    stage.stop();
    await host.close();
  }
}

/** Most of a story's time goes into starting git, and the range between two commits never changes. */
export function rememberRanges(git: GitRepository): void {
  const range = git.range.bind(git);
  const known = new Map<string, ReturnType<typeof range>>();
  git.range = (base, head) => {
    if (git.lookup(base) === null || git.lookup(head) === null) return range(base, head);
    const found = known.get(base + head) ?? range(base, head);
    known.set(base + head, found);
    return found;
  };
}
