import { describe } from "vitest";
import { testHostTrouble } from "./host-trouble.ts";
import { simulatedHosts } from "./play-virtually.ts";

describe.each(["github", "gitlab"] as const)("on %s", (name) => {
  testHostTrouble(name, simulatedHosts[name]);
});
