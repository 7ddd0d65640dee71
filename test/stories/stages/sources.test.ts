import { expect, test } from "vitest";
import { verdictOf } from "../../../simulator/world/comment-table.ts";
import { failsMs } from "../apps/on-call.ts";
import { bundles } from "../bundles/estate.ts";
import { readmeInstall } from "../../support/samples/readme-install.ts";
import { chart, deploysMs, startWorld, tags } from "./world.ts";

const first = { dev: "1.0", prod: "1.0" };

function labelled(commits: Readonly<Record<string, string>>, app = "cart") {
  const lines = Object.entries(commits).map(([name, sha]) => `  source.signalman.dev/${name}: "${sha}"\n`);
  return { [`apps/${app}/fleet.yaml`]: `labels:\n${lines.join("")}` };
}

/** The README's install with these sources, which all name the repository acme/cart. */
async function start(names = ["cart"]) {
  const it = await startWorld({
    files: { ...chart("cart", first), ...chart("pay", first), ...bundles({ "tools/wiki": "acme/wiki:1" }) },
    stages: { c1: "dev", c2: "prod" },
    gitRepos: [
      { name: "shop", paths: ["apps"] },
      { name: "tools", paths: ["tools"] },
    ],
  });
  const application = await it.gitHub.createRepository("acme/cart");
  const begin = await application.git.commit({ "src/main.go": "package main\n" });
  const { spec } = readmeInstall();
  const sources = Object.fromEntries(names.map((name) => [name, "acme/cart"]));
  for (const { github } of spec.destinations) Object.assign(github?.["pullRequestComment"] ?? {}, { sources });
  await it.stage.notify("deployments", spec);
  await it.merge("Label cart", labelled(Object.fromEntries(names.map((name) => [name, begin]))), deploysMs);
  const comments = (number: number) => it.gitHub.comments("acme/cart", number).map(({ body }) => body);
  return {
    ...it,
    begin,
    comments,
    verdict: (number: number) => verdictOf(comments(number)[0] ?? ""),
    /** Merges a pull request of the application, and returns its commit. */
    async develop(path: string) {
      const { number } = await application.openPullRequest({ title: path }, { [path]: `${path}\n` });
      return (await application.mergePullRequest(number, "squash")).mergeCommitSha!;
    },
  };
}

test("a bad bump of another app in the same poll is not the application's failure", async () => {
  await using it = await start();
  await it.develop("docs/basket.txt");
  const cart = await it.develop("src/basket.go");
  await it.merge("Bump cart", { ...labelled({ cart }), ...tags("cart", { dev: "1.1", prod: "1.1" }) }, 0);
  await it.merge("Bump pay", tags("pay", { dev: "1.l", prod: "1.l" }), failsMs);
  expect([it.verdict(1), it.verdict(2)]).toEqual(Array(2).fill("✅ cart is deployed to dev and prod (as cart)"));
  // The application's readers see neither the other apps nor the versions in the configuration.
  expect(it.comments(2).join()).not.toMatch(/pay|1\.1/);
});

test.each([false, true])("a bump for dev is deployed to dev; cart fails in prod: %s", async (isSick) => {
  await using it = await start();
  if (isSick) await it.merge("Break prod", tags("cart", { prod: "1.l" }), failsMs);
  await it.merge("Bump", { ...labelled({ cart: await it.develop("src/basket.go") }), ...tags("cart", { dev: "1.1" }) }, failsMs);
  expect(it.verdict(1)).toBe("✅ cart is deployed to dev (as cart)");
  expect(it.comments(1).join()).not.toContain("did not change");
  await it.stage.restart();
  await it.merge("Break prod", tags("cart", { prod: "2.l" }), failsMs);
  expect(it.verdict(1)).toBe("✅ cart is deployed to dev (as cart)");
});

test("a bad bump for dev fails there, until it is fixed", async () => {
  await using it = await start();
  await it.merge("Bump", { ...labelled({ cart: await it.develop("src/basket.go") }), ...tags("cart", { dev: "1.l" }) }, failsMs);
  expect(it.verdict(1)).toMatch(/^❌ cart failed in dev/);
  await it.merge("Mend", tags("cart", { dev: "1.1" }), deploysMs);
  expect(it.verdict(1)).toBe("✅ cart is deployed to dev (as cart)");
});

test("with a label for each stage, the pull request follows its promotion", async () => {
  await using it = await start(["early", "late"]);
  const sha = await it.develop("src/basket.go");
  await it.merge("Bump", { ...labelled({ early: sha, late: it.begin }), ...tags("cart", { dev: "1.1" }) }, deploysMs);
  await it.merge("Promote", { ...labelled({ early: sha, late: sha }), ...tags("cart", { prod: "1.1" }) }, deploysMs);
  expect(it.verdict(1)).toBe("✅ cart is deployed to dev and prod");
});

test("an application with two bundles fails if either of them fails", async () => {
  await using it = await start();
  await it.merge("Label pay", labelled({ cart: it.begin }, "pay"), deploysMs);
  const cart = await it.develop("src/basket.go");
  const values = { ...tags("cart", { dev: "1.1" }), ...tags("pay", { dev: "1.l" }) };
  await it.merge("Bump", { ...labelled({ cart }), ...labelled({ cart }, "pay"), ...values }, failsMs);
  expect(it.verdict(1)).toMatch(/^❌ pay failed in dev/);
});
