import { describe } from "vitest";
import { simulatedHosts } from "../pull-requests/play-virtually.ts";
import { testTwoInstallations } from "./two-installations.ts";

// test/e2e/two-installations.test.ts runs the same on a real Gitea.
describe.each(Object.entries(simulatedHosts))("two unnamed installations on %s", (_, startHost) =>
  testTwoInstallations(startHost),
);
