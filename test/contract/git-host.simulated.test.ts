import { describe } from "vitest";
import { cherryPicksContract } from "./cherry-picks.ts";
import { foldersContract } from "./folders.ts";
import { gitHostContract } from "./git-host.ts";
import { simulatedGitHub, simulatedGitLab } from "./host-under-test.ts";

describe("the simulated GitHub", () => gitHostContract(simulatedGitHub));
describe("the simulated GitLab", () => gitHostContract(simulatedGitLab));
describe("cherry-picks on the simulated GitHub", () => cherryPicksContract(simulatedGitHub));
describe("cherry-picks on the simulated GitLab", () => cherryPicksContract(simulatedGitLab));
describe("folders on the simulated GitHub", () => foldersContract(simulatedGitHub));
describe("folders on the simulated GitLab", () => foldersContract(simulatedGitLab));
