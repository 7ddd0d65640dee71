/** The entry point of wait/action.yml. */
import { input, runSubcommand } from "./run-subcommand.ts";

// An empty commit input is passed on, and rejected. Without the flag, `wait` would report on the workflow's own commit.
const names = ["repository", "commit", "context", "timeout", ...(input("branch") === "" ? [] : ["branch"])];
process.env["GITHUB_TOKEN"] = input("token");
await runSubcommand(["wait", ...names.map((name) => `--${name}=${input(name)}`)]);
