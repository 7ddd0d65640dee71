import { runGitThrough } from "../simulator/world/git-process.ts";
import { runInLauncher } from "./support/git-launcher.ts";

// Vitest loads this file anew for each file of tests. The launcher is in a module of its own, so that a worker has only one.
runGitThrough(runInLauncher);
