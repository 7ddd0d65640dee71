import { describe } from "vitest";
import { announcementsContract } from "./announcements.ts";
import { cherryPicksContract } from "./cherry-picks.ts";
import { foldersContract } from "./folders.ts";
import { gitHostContract } from "./git-host.ts";
import { simulatedGitHub, simulatedGitLab } from "./host-under-test.ts";
import { mergesContract } from "./merges.ts";

describe("the simulated GitHub", () => gitHostContract(simulatedGitHub));
describe("the simulated GitLab", () => gitHostContract(simulatedGitLab));
describe("cherry-picks on the simulated GitHub", () => cherryPicksContract(simulatedGitHub));
describe("cherry-picks on the simulated GitLab", () => cherryPicksContract(simulatedGitLab));
describe("announcements on the simulated GitHub", () => announcementsContract(simulatedGitHub));
describe("announcements on the simulated GitLab", () => announcementsContract(simulatedGitLab));
describe("folders on the simulated GitHub", () => foldersContract(simulatedGitHub));
describe("folders on the simulated GitLab", () => foldersContract(simulatedGitLab));
describe("merges and reverts on the simulated GitHub", () => mergesContract(simulatedGitHub));
describe("merges and reverts on the simulated GitLab", () => mergesContract(simulatedGitLab));
