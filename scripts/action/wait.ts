/** The program of wait/action.yml. */
import { input, runVerb } from "./run-verb.ts";

// An empty commit is passed on, and refused. Without the flag, `wait` would report on the workflow's own commit.
const names = ["repository", "commit", "context", "timeout", ...(input("branch") === "" ? [] : ["branch"])];
process.env["GITHUB_TOKEN"] = input("token");
await runVerb(["wait", ...names.map((name) => `--${name}=${input(name)}`)]);
