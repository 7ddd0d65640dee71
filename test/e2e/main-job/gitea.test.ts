import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import type { ProductProcess } from "../../../simulator/product-process.ts";
import type { MergeMethod } from "../../../simulator/world/github-pull-request.ts";
import type { GiteaRepository } from "../servers/gitea/gitea-repository.ts";
import { treeOfFiles } from "../../../simulator/world/fleet-tree-of-files.ts";
import { simulatedGitLab } from "../contract/host-under-test.ts";
import { patienceMs } from "../../patience.ts";
import { recipe } from "../../support/samples/recipe.ts";
import { GiteaStage } from "../gitea-stage.ts";
import { playSickNeighbour } from "./sick-neighbour.ts";

// No step may depend on timing. So each step waits for all of its reports, and the grace periods keep their defaults.

let world: GiteaStage;
let product: ProductProcess;
let shop: GiteaRepository;
let blog: GiteaRepository;
/** The commits of shop, by the names that the story gives them. */
const shas: Record<string, string> = {};
const soon = { timeout: patienceMs, interval: 200 };
const deployed = /^success Deployed to 2\/2 clusters/;
const refused = "selector: changed";

const specOf = (name: string) => ({
  gitRepos: { names: [name] },
  timing: { settle: "500ms" },
  destinations: [
    { name: "status", gitea: { ...world.account(), commitStatus: { scope: "gitRepo" } } },
    { name: "comment", gitea: { ...world.account(), pullRequestComment: { announceFailures: false } } },
    { name: "hook", order: "every", webhook: { url: `${world.stage.receiverUrl}/${name}` } },
  ],
});

beforeAll(async () => {
  world = await GiteaStage.start({ berlin: {}, lisbon: {} });
  product = world.stage.startProduct("pod-1", world.stage.withOwnRights);
  [shop, blog] = [await world.repository("shop"), await world.repository("blog")];
  await product.ready();
  for (const [name, { url }] of Object.entries({ shop, blog })) {
    await world.notify(name, specOf(name));
    await isInForce(name);
    world.fleet.addGitRepo({ name, repo: url, pollingIntervalMs: 1_000 });
  }
  shas["first"] = shop.git.head("main")!;
});
afterAll(async () => {
  await product?.stop();
  await world?.stop();
});

const shows = (sha: string | undefined, text: RegExp, on = shop) =>
  vi.waitFor(async () => expect((await on.statuses(sha!)).at(-1)).toMatch(text), soon);
const says = (number: number, text: RegExp, on = shop) =>
  vi.waitFor(async () => expect(await on.comments(number)).toEqual([expect.stringMatching(text)]), soon);
const isInForce = (name: string) => vi.waitFor(async () => expect(await world.condition(name, "Ready")).toMatch(/^True/), soon);
const hears = (beginning: string) => vi.waitFor(() => expect(hooks().at(-1)).toContain(beginning), soon);

async function merge(name: string, method: MergeMethod, content = name): Promise<string> {
  await shop.git.commit({ [`app/${name}.yaml`]: content }, { branch: name, parents: [shop.git.head("main")!] });
  return (shas[name] = await shop.merge(await shop.openPullRequest(name, name), method));
}

/** "GitRepoReady squash ahead #2". A repeated webhook has the same id, and counts once. */
function hooks(): readonly string[] {
  const own = world.stage.receiver.accepted().filter((it) => it.path === "/shop");
  return [...new Map(own.map((it) => [it.headers["webhook-id"], it.body])).values()].map((body) => {
    const { type, data } = JSON.parse(body) as {
      type: string;
      data: { commit: string; relation: string; pullRequests: { number: number }[] };
    };
    const name = Object.keys(shas).find((it) => shas[it] === data.commit);
    return [type, name, data.relation, ...data.pullRequests.map((it) => `#${it.number}`)].join(" ");
  });
}

async function command(args: readonly string[], input = ""): Promise<string> {
  const env = { PATH: process.env["PATH"], KUBECONFIG: world.stage.controlPlane.kubeconfigPath };
  const running = promisify(execFile)("bin/signalman", args, { env });
  running.child.stdin?.end(input);
  return (await running).stdout;
}

test.concurrent("merges, a failure and its revert are reported", async () => {
  await shows(shas["first"], deployed);
  await hears("GitRepoReady first");
  for (const [index, method] of (["merge", "squash", "rebase"] as const).entries()) {
    await shows(await merge(method, method), deployed);
    await says(index + 1, /✅ shop (is|was) deployed/);
    await hears(`GitRepoReady ${method}`);
  }
  const broken = await merge("broken", "squash", refused);
  await shows(broken, /^failure .*field is immutable/);
  await says(4, /❌ shop failed/);
  await hears("GitRepoFailed broken");
  await shop.git.createBranch("undo", broken);
  await shop.git.revert(broken, { branch: "undo" });
  shas["revert"] = await shop.merge(await shop.openPullRequest("undo", "Undo"));
  await shows(shas["revert"], deployed);
  await says(4, /was reverted .* by #\W?5/);
  await shows(broken, /^failure/);
  await hears("GitRepoReady revert");
});

test.concurrent("the same process reports a merge and its rollback to a simulated GitLab", async ({ onTestFinished }) => {
  const server = await simulatedGitLab();
  onTestFinished(async () => void (await server.close()));
  const { git, project, apiUrl } = server;
  const served = { url: "git@127.0.0.1:acme/team/shop.git", git, heads: new Map(), trees: new Map() };
  const deploy = async (sha: string) => {
    served.trees.set(sha, treeOfFiles(await git.files(sha)));
    served.heads.set("main", sha);
    await vi.waitFor(() => expect(project.deployments.at(-1)).toMatchObject({ sha, status: "success" }), soon);
    return sha;
  };
  const body = { metadata: { name: "gitlab", labels: { "signalman.dev/secret": "true" } }, stringData: server.tokens };
  await world.stage.client.request("POST", "/api/v1/namespaces/fleet-default/secrets", { body });
  const auth = { tokenSecretRef: { name: "gitlab", key: "signalman" } };
  const destinations = ["commitStatus", "pullRequestComment", "deployment"].map((kind) => ({
    name: kind.toLowerCase(),
    gitlab: { apiUrl, auth, [kind]: {} },
  }));
  await world.notify("lab", { ...specOf("lab"), destinations });
  await isInForce("lab");
  world.serve(served);
  world.fleet.addGitRepo({ name: "lab", repo: served.url, pollingIntervalMs: 1_000 });
  const first = await deploy(await git.commit({ "app/fleet.yaml": "" }));
  await git.commit({ "app/more.yaml": "" }, { branch: "more", parents: [first] });
  const merged = await deploy(await server.merge(await server.openPullRequest("more", "More"), "merge"));
  const notes = () => project.mergeRequest(1).notes.map((it) => it.body);
  await vi.waitFor(() => expect(notes()).toEqual([expect.stringContaining("is deployed")]), soon);
  world.fleet.setRevision("lab", first);
  await vi.waitFor(() => {
    // The second note announces the rollback to the author.
    expect(notes()).toEqual([expect.stringContaining("was rolled back"), expect.stringMatching(/rolled back/i)]);
    expect(project.deployments).toMatchObject([first, merged, first].map((sha) => ({ sha, status: "success" })));
    expect(project.jobs.filter((it) => !it.retried)).toMatchObject([
      { sha: first, status: "success" },
      { sha: merged, status: "failed" },
    ]);
  }, soon);
});

test.concurrent("Gitea merges into production only once the gate has passed", async ({ expect }) => {
  const context = "gate/fleet-default/staging";
  const staging = await world.repository("staging");
  await staging.git.commit({ "README.md": "production" }, { branch: "production", parents: [staging.git.head("main")!] });
  const sha = await staging.git.commit({ "app/prices.yaml": "tea: 3" });
  const number = await staging.openPullRequest("main", "Promote", "production");
  const protection = { rule_name: "production", enable_status_check: true, status_check_contexts: [context] };
  await staging.call("POST", "/branch_protections", protection);
  world.fleet.addGitRepo({ name: "staging", repo: staging.url, pollingIntervalMs: 1_000 });
  // The scenarios gate-*.txt test how the time is counted.
  const gateShows = async (healthyFor: string, text: RegExp) => {
    const destinations = [{ name: "gate", gitea: { ...world.account(), commitStatus: { healthyFor } } }];
    await world.notify("staging", { ...specOf("staging"), destinations });
    await expect.poll(async () => (await staging.statuses(sha, context)).at(-1), soon).toMatch(text);
  };
  await gateShows("2h", /^pending Passes by .* UTC if 2\/2 clusters stay healthy /);
  await expect(staging.merge(number)).rejects.toThrow(/405.*status checks/i);
  await gateShows("1s", /^success Healthy for 1s on 2\/2 clusters$/);
  expect(await staging.merge(number)).toBe(staging.git.head("production"));
});

test.concurrent("while another app is Modified, each commit gets the outcome of its own app", ({ expect }) =>
  playSickNeighbour(world, expect));

test("a rollback and a force-push are reported", async () => {
  world.fleet.setRevision("shop", shas["squash"]!);
  await shows(shas["revert"], /^failure Rolled back/);
  await says(3, /was rolled back/);
  await hears("GitRepoRolledBack revert");
  world.fleet.setRevision("shop", "");
  await shows(shas["revert"], /^success/);
  await says(3, /✅ shop (is|was) deployed/);
  await hears("GitRepoReady revert");
  shas["forced"] = await shop.git.commit({ "app/forced.yaml": "" }, { parents: [shas["squash"]!] });
  await shop.push();
  await shows(shas["forced"], deployed);
  await says(3, /history was rewritten/);
  await hears("GitRepoReady forced");
});

const issues = () => blog.call<{ number: number; title: string; state: string }[]>("GET", "/issues?type=issues&state=all");

test("the issue recipe opens an issue for a failure", async () => {
  await shows(blog.git.head("main")!, deployed, blog);
  const { webhook, ...destination } = recipe("issue");
  const auth = { bearer: { secretRef: world.account().auth.tokenSecretRef } };
  const url = `${world.gitea.url}/api/v1/repos/acme/blog/issues`;
  await world.notify("issue", { ...specOf("blog"), destinations: [{ ...destination, webhook: { ...webhook, url, auth } }] });
  await isInForce("issue");
  await blog.git.commit({ "app/page.yaml": refused });
  await blog.push();
  // A kill before the number is stored may open a second issue.
  const deliveries = "/apis/signalman.dev/v1alpha1/namespaces/fleet-default/deliveries";
  await expect
    .poll(async () => JSON.stringify(await world.stage.client.request("GET", deliveries)), soon)
    .toContain("remembered");
  expect(await issues()).toMatchObject([{ title: "❌ blog failed on berlin and lisbon", state: "open" }]);
});

test("a failover after kill -9 and an outage of Gitea lose nothing", async ({ onTestFinished }) => {
  const holder = product;
  onTestFinished(() => holder.kill());
  product = world.stage.startProduct("pod-2", world.stage.withOwnRights);
  await product.ready();
  // The rollout cannot finish without this cluster, so only the standby can report its outcome.
  world.fleet.setClusterOnline("lisbon", false);
  await shows(await merge("killed", "merge"), /^pending/);
  await holder.kill();
  world.fleet.setClusterOnline("lisbon", true);
  await says(6, /✅ shop (is|was) deployed/);
  await shows(shas["killed"], deployed);
  await hears("GitRepoReady killed");
  const sha = await merge("outage", "squash");
  await world.gitea.halt();
  await expect.poll(() => world.fleet.isTrue("shop", shop.trees.get(sha)!), soon).toBe(true);
  await world.gitea.resume();
  await shows(sha, deployed);
  await says(7, /✅ shop (is|was) deployed/);
});

test("the next process closes that issue on the recovery: one issue, closed once", async () => {
  const { number } = (await issues())[0]!;
  await blog.git.commit({ "app/page.yaml": "fixed" });
  await blog.push();
  await says(number, /blog has recovered on berlin and lisbon/, blog);
  expect(await issues()).toMatchObject([{ number, state: "closed" }]);
  const timeline = await blog.call<{ type: string }[]>("GET", `/issues/${number}/timeline`);
  expect(timeline.map((it) => it.type)).toEqual(["close", "comment"]);
});

test("each report arrived once, and in order", async () => {
  await hears("GitRepoReady outage");
  expect(hooks()).toEqual([
    "GitRepoReady first first",
    "GitRepoReady merge ahead #1",
    "GitRepoReady squash ahead #2",
    "GitRepoReady rebase ahead #3",
    "GitRepoFailed broken ahead #4",
    "GitRepoReady revert ahead #5",
    "GitRepoRolledBack revert rolledBack #3 #5",
    "GitRepoReady revert ahead #3 #5",
    "GitRepoReady forced diverged",
    "GitRepoReady killed ahead #6",
    "GitRepoReady outage ahead #7",
  ]);
  for (const [name, sha] of Object.entries(shas).filter(([, it]) => shop.trees.has(it))) {
    const statuses = await shop.statuses(sha);
    expect(
      statuses.filter((it, index) => it === statuses[index + 1]),
      name,
    ).toEqual([]);
    expect(statuses.at(-1), name).not.toMatch(/^pending/);
  }
  const path = "/apis/signalman.dev/v1alpha1/namespaces/fleet-default/notifications/shop";
  const { metadata, status } = (await world.stage.client.get(path)).body;
  expect(Date.parse(status.lastSentTime)).toBeGreaterThan(Date.parse(metadata.creationTimestamp));
  for (let number = 1; number <= 7; number += 1) expect(await shop.comments(number)).toHaveLength(1);
});

test("explain names the destination, and send writes a status of its own", async () => {
  expect(await command(["explain", "fleet-default/shop", "--notifications"])).toContain("gitea.apiUrl");
  const metadata = { name: "shop", namespace: "fleet-default" };
  const file = JSON.stringify({ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec: specOf("shop") });
  const before = await shop.statuses(shas["outage"]!);
  const sent = await command(
    ["send", "-", "--gitrepo=fleet-default/shop", "--destination=status", "--event=GitRepoReady", "--allow-egress=127.0.0.0/8"],
    file,
  );
  expect(sent).toContain(`POST ${world.gitea.url}/api/v1/repos/acme/shop/statuses/${shas["outage"]}`);
  expect(sent).not.toContain(world.gitea.tokens.signalman);
  expect(await shop.statuses(shas["outage"]!)).toHaveLength(before.length + 1);
});
