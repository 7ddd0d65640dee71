import { randomUUID } from "node:crypto";
import { afterAll, beforeAll } from "vitest";
import { testTwoInstallations } from "../stories/mishaps/two-installations.ts";
import { firstFiles } from "../stories/pull-requests/files.ts";
import { giteaTeamHost } from "../stories/pull-requests/gitea-team-host.ts";
import { RealGitea } from "./servers/gitea/real-gitea.ts";

let gitea: RealGitea;
beforeAll(async () => {
  gitea = await RealGitea.start();
});
afterAll(() => gitea?.stop());

testTwoInstallations(() => giteaTeamHost(gitea, randomUUID(), firstFiles));
