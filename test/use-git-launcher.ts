import { runGitThrough } from "../simulator/world/git-process.ts";
import { runInLauncher } from "./support/git-launcher.ts";

// Vitest loads this file again for each test file. The launcher is in a separate module, so that a worker has only one.
runGitThrough(runInLauncher);
