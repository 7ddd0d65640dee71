import { tableRows } from "../../simulator/world/comment-table.ts";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import type { ProductProcess } from "../../simulator/product-process.ts";
import type { Files } from "../../simulator/world/git-repository.ts";
import type { MergeMethod } from "../../simulator/world/github-pull-request.ts";
import type { GiteaRepository } from "./servers/gitea/gitea-repository.ts";
import { GiteaStage } from "./gitea-stage.ts";

let world: GiteaStage;
let product: ProductProcess;
let shop: GiteaRepository;
let cart: GiteaRepository;
/** The token can write to it, but the namespace is not granted it. */
let vault: GiteaRepository;
const soon = { timeout: 60_000, interval: 200 };

beforeAll(async () => {
  world = await GiteaStage.start({ berlin: {} });
  product = world.stage.startProduct("pod-1", { REPOSITORY_POLICY: "fleet-default=acme/shop,fleet-default=acme/cart:comments" });
  [shop, cart, vault] = [await world.repository("shop"), await world.repository("cart"), await world.repository("vault")];
  const first = shop.git.head("main")!;
  await shop.git.createBranch("production", first);
  await shop.push();
  await product.ready();
  const sources = { cart: "acme/cart", vault: "acme/vault" };
  const pullRequestComment = { cherryPicks: true, previews: true, announceFailures: false, sources };
  const destinations = [
    { name: "status", gitea: { ...world.account(), commitStatus: { scope: "gitRepo" } } },
    { name: "comment", gitea: { ...world.account(), pullRequestComment } },
  ];
  await world.notify("shop", { timing: { settle: "500ms", errorGrace: "2s" }, destinations });
  await vi.waitUntil(async () => (await world.condition("shop", "Ready")).startsWith("True"), soon);
  follow("dev", "main");
  follow("prod", "production");
  await vi.waitUntil(async () => (await shop.statuses(first)).filter((it) => it.startsWith("success")).length === 2, soon);
});
afterAll(async () => {
  await product?.stop();
  await world?.stop();
});

const follow = (name: string, branch: string) =>
  world.fleet.addGitRepo({ name, repo: shop.url, branch, pollingIntervalMs: 1_000 });
const labelled = (name: string, sha: string) => ({ "app/fleet.yaml": `labels:\n  source.signalman.dev/${name}: "${sha}"\n` });

/** Waits until the pull request has these comments, each given by its rows: "dev ✅ Deployed; prod ❌ Failed". */
async function says(on: GiteaRepository, { number }: { number: number }, ...comments: string[]): Promise<void> {
  const rows = (body: string) => tableRows(body).map((it) => `${it.gitRepo.split("/")[1]}${it.target} ${it.state}`);
  await expect.poll(async () => (await on.comments(number)).map((it) => rows(it).join("; ")), soon).toEqual(comments);
}

async function merge(
  on: GiteaRepository,
  branch: string,
  {
    files = { [`app/${branch}.yaml`]: branch },
    into = "main",
    message = branch,
    method = "squash",
  }: { files?: Files; into?: string; message?: string; method?: MergeMethod } = {},
) {
  const head = await on.git.commit(files, { branch, message, parents: [on.git.head(into)!] });
  const number = await on.openPullRequest(branch, branch, into);
  return { number, head, sha: await on.merge(number, method) };
}

test("the original pull request is notified of its backport, and of the backport's revert", async () => {
  const original = await merge(shop, "one", { method: "merge" });
  await says(shop, original, "dev ✅ Deployed");
  const message = `one\n\n(cherry picked from commit ${original.head})`;
  const copy = await merge(shop, "backport", { files: { "app/one.yaml": "one" }, into: "production", message, method: "merge" });
  await says(shop, original, "dev ✅ Deployed; prod ✅ Deployed (as #2)");
  await says(shop, copy, "prod ✅ Deployed");
  const revert = await shop.git.revert(copy.sha, { branch: "production" });
  await shop.push();
  await says(shop, original, `dev ✅ Deployed; prod ↩️ Reverted by ${revert.slice(0, 7)} (as #2)`);
});

test("a squashed bump is reported on the application's pull requests, and so is its revert", async () => {
  const [first, second, third] = [await merge(cart, "first"), await merge(cart, "second"), await merge(cart, "third")];
  await merge(shop, "bump-1", { files: labelled("cart", first.sha) });
  await says(cart, first, "dev ✅ Deployed (as cart)");
  const bump = await merge(shop, "bump-3", { files: labelled("cart", third.sha) });
  for (const it of [second, third]) await says(cart, it, "dev ✅ Deployed (as cart)");
  await shop.git.revert(bump.sha);
  await shop.push();
  for (const it of [second, third]) await says(cart, it, `dev ↩️ Rolled back to ${first.sha} (as cart)`);
  await says(cart, first, "dev ✅ Deployed (as cart)");
});

test("a repository without a grant and an unknown commit are reported in the condition, and block nothing", async () => {
  const refused = await merge(vault, "refused");
  const files = { ...labelled("cart", "1".repeat(40)), "other/fleet.yaml": labelled("vault", refused.sha)["app/fleet.yaml"] };
  await says(shop, await merge(shop, "bad", { files }), "dev ✅ Deployed");
  await expect
    .poll(() => world.condition("shop", "Delivering"), soon)
    .toMatch(/^False BadReference: .*no such commit.*--repository-policy fleet-default=acme\/vault:comments\. All other/);
  expect(await vault.comments(refused.number)).toEqual([]);
});

test("an open pull request shows its preview, and removing the preview does not change the rows of the merge", async () => {
  await shop.git.commit({ "app/new.yaml": "new" }, { branch: "feature/cart", parents: [shop.git.head("main")!] });
  const open = { number: await shop.openPullRequest("feature/cart", "feature") };
  follow("preview", "feature/cart");
  await says(shop, open, "preview ✅ Deployed");
  await shop.merge(open.number, "squash");
  await says(shop, open, "preview ✅ Deployed", "dev ✅ Deployed");
  world.fleet.removeGitRepo("preview");
  await says(shop, open, "preview 🗑️ Removed", "dev ✅ Deployed");
});
