import { expect, onTestFinished, test } from "vitest";
import { apply } from "./servers/control-plane/apply.ts";
import { GiteaStage } from "./gitea-stage.ts";

const context = "gate/fleet-default/shop-staging";
const soon = { timeout: 60_000, interval: 200 };

test("a tenant that uses the context of the platform's gate is rejected, and so is its merge into production", async () => {
  const world = await GiteaStage.start({ berlin: {} });
  onTestFinished(() => world.stop());
  const product = world.stage.startProduct("pod-1", { REPOSITORY_POLICY: "team-a=acme/shop" });
  onTestFinished(() => product.kill());
  await world.addWorkspace("team-a");
  const shop = await world.repository("shop");
  await shop.git.commit({ "README.md": "production" }, { branch: "production", parents: [shop.git.head("main")!] });
  const sha = await shop.git.commit({ "app/prices.yaml": "tea: 3" }, { message: "Show prices" });
  const number = await shop.openPullRequest("main", "Promote", "production");
  const protection = { rule_name: "production", enable_status_check: true, status_check_contexts: [context] };
  await shop.call("POST", "/branch_protections", protection);
  const create = async (kind: string, metadata: object, spec: object) => {
    const body = { apiVersion: "signalman.dev/v1alpha1", kind, metadata: { name: "deployments", ...metadata }, spec };
    expect((await apply(world.stage.client, body, { dryRun: false })).code).toBe(201);
  };
  const last = (name: string) => expect.poll(async () => (await shop.statuses(sha, name)).at(-1), soon);

  // The tenant has no token. It inherits the platform's, and its status is older than the gate.
  const timing = { settle: "500ms" };
  const auth = { tokenSecretRef: { namespace: "fleet-default", name: "gitea", key: "signalman" } };
  const status = (name: string) => ({ name, gitea: { ...world.account(), auth, commitStatus: { context: name } } });
  const gitRepos = { namespaces: ["team-a"] };
  const overridable = { ...status("status"), overridable: ["gitea.commitStatus.context"] };
  await create("ClusterNotification", {}, { gitRepos, timing, destinations: [overridable, status("witness")] });
  await create(
    "Notification",
    { namespace: "team-a" },
    { destinations: [{ name: "status", gitea: { commitStatus: { context } } }] },
  );
  await product.ready();
  world.fleet.addGitRepo({ namespace: "team-a", name: "mine", repo: shop.url, pollingIntervalMs: 1_000 });

  // The gate does not exist yet.
  await last("witness").toMatch(/^success/);
  expect(await shop.statuses(sha, context)).toEqual([]);
  await expect(shop.merge(number)).rejects.toThrow(/405.*status checks/i);

  const gate = { name: "gate", gitea: { ...world.account(), commitStatus: { healthyFor: "2h" } } };
  await world.notify("promotion", { timing, destinations: [gate] });
  world.fleet.addGitRepo({ name: "shop-staging", repo: shop.url, pollingIntervalMs: 1_000 });
  await last(context).toMatch(/^pending /);
  await expect
    .poll(() => world.condition("deployments", "Ready", "team-a"), soon)
    .toMatch(
      /^False ContextNotAllowed: spec\.destinations\[0\]\.gitea\.commitStatus\.context: .*namespace fleet-default\. Remove/,
    );
  expect((await shop.statuses(sha, context)).filter((it) => !it.startsWith("pending"))).toEqual([]);
  await expect(shop.merge(number)).rejects.toThrow(/405.*status checks/i);
}, 240_000);
