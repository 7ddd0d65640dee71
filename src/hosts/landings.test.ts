import { expect, test } from "vitest";
import { parseChangedFile } from "../core/git/landing.ts";
import { findLandings } from "./landings.ts";
import { type MergedRequest, assignPullRequests } from "./shared/merged-request.ts";

type History = Readonly<Record<string, readonly string[]>>;

/** Each commit changes a file of its own name. */
const straight: History = { cart: ["base"], mail1: ["cart"], mail2: ["mail1"], tax: ["mail2"], merge: ["base", "tax"] };

function layer(number: number, headSha: string, target: string): MergedRequest {
  const pullRequest = { number, headSha, mergeCommit: "merge", title: "", url: "" };
  return { pullRequest, mergedMs: 1, source: `to-${headSha}`, target };
}

/** The files of each landing. The host returns a pull request for its head, and the first `named` ones for the merge commit. */
async function filesOf(history: History, layers: readonly MergedRequest[], named = layers.length): Promise<readonly string[]> {
  const commits = Object.entries(history).map(([sha, parents]) => {
    const requests = sha === "merge" ? layers.slice(0, named) : layers.filter((it) => it.pullRequest.headSha === sha);
    return { sha, parents, message: "", author: "", requests };
  });
  const { landings } = await findLandings(
    { range: async () => commits, describe: async () => assignPullRequests(commits, "main") },
    {
      base: "base",
      head: "merge",
      branch: "main",
      picks: null,
      readFiles: async (shas) => shas.map((path) => [parseChangedFile({ path, oldPath: path, patch: null })]),
    },
  );
  return landings.map((it) => `#${it.pullRequest?.number} at ${it.commit}: ${it.files?.map(({ path }) => path).join(" ")}`);
}

const stack = [layer(1, "cart", "main"), layer(2, "mail2", "to-cart"), layer(3, "tax", "to-mail2")];
const apart = ["#1 at merge: cart", "#2 at merge: mail1 mail2", "#3 at merge: tax"];

test.each<[string, readonly MergedRequest[], number?]>([
  ["each keeps its base", stack],
  ["each has main as its base", stack.map((it) => ({ ...it, target: "main" }))],
  ["the host names only the top one for the merge commit", stack.toReversed(), 1],
])("the layers of a stack with one merge commit have their own files if %s", async (_name, layers, named) => {
  expect(await filesOf(straight, layers, named)).toEqual(apart);
});

test("the layers are ordered by their commits, not by their numbers", async () => {
  const layers = [layer(1, "tax", "to-mail2"), layer(2, "mail2", "main")];
  expect(await filesOf(straight, layers)).toEqual(["#2 at merge: cart mail1 mail2", "#1 at merge: tax"]);
});

test("a single pull request costs only the diff of its merge commit", async () => {
  expect(await filesOf(straight, [layer(1, "tax", "main")])).toEqual(["#1 at merge: merge"]);
});

test("a stack that has merged another branch is not split, because its diffs do not add up", async () => {
  expect(await filesOf({ ...straight, mail1: ["cart", "base"] }, stack)).toEqual(["#3 at merge: merge"]);
});
