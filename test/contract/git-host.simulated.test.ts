import { describe } from "vitest";
import { gitHostContract } from "./git-host.ts";
import { simulatedGitHub, simulatedGitLab } from "./host-under-test.ts";

describe("the simulated GitHub", () => gitHostContract(simulatedGitHub));
describe("the simulated GitLab", () => gitHostContract(simulatedGitLab));
