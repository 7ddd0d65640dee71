import { expect, test } from "vitest";
import type { WorkloadAccess } from "../../../src/core/workloads/access.ts";
import { type Downstream, everyCluster } from "../../support/workloads/downstream.ts";
import { recordedObjects } from "../../support/workloads/recorded.ts";
import { app, apply, cause, failsMs, layouts, one, plain, seen, several, start, typo } from "./pod-estate.ts";

test.each(layouts)("%s: a wrong tag is named everywhere within 30 s, and again with the failure", async (_, files) => {
  await using it = await start({ files });
  await apply(it, typo);
  await it.stage.pass(30_000);
  const places = () => [it.description()!, it.comment(1), it.events().at(-1)!.data!.summary, it.board()];
  for (const text of places()) expect(seen(text)).toContain(cause);
  expect(it.events().map(({ type }) => type)).toEqual(["GitRepoDeploying", "GitRepoWaiting"]);
  await it.stage.pass(failsMs);
  expect(it.rows(1)).toEqual(["❌ Failed"]);
  for (const text of [...places(), it.chat().at(-1)!.cause]) expect(seen(text)).toContain(cause);
});

test("a restart neither withdraws the cause nor reports it again", async () => {
  await using it = await start({ files: one });
  await it.merge("Typo", typo, 200_000);
  const [writes, events] = [it.writes.length, it.events().length];
  await it.stage.restart(120_000);
  expect([it.writes.slice(writes), it.events().slice(events)]).toEqual([[], []]);
});

test.each(layouts)("%s: another cause replaces the first, and a webhook is not notified twice", async (_, files) => {
  await using it = await start({ files });
  it.stage.downstream.objects = recordedObjects("secret");
  await it.merge("Change", app("web", "nowhere/shop:2"));
  expect(it.comment(1)).toContain("Secret db is missing");
  it.stage.downstream.objects = recordedObjects("crash");
  await it.stage.pass(31_000);
  for (const text of [it.description(), it.comment(1), it.board()]) expect(text).toMatch(/crash(?:es|ing)[^]* exit code 1/);
  expect(it.events().filter(({ type }) => type === "GitRepoWaiting")).toHaveLength(1);
});

test("a second wrong tag never shows the cause of the first", async () => {
  await using it = await start({ files: one });
  await it.merge("Typo", typo);
  const count = it.writes.length;
  await it.merge("Another", app("web", "shop:2.5.l"));
  expect(plain(it.comment(2))).toContain("shop:2.5.l cannot be pulled");
  expect(JSON.stringify(it.writes.slice(count))).not.toContain("2.4.l cannot");
});

test("a neighbour that starts slowly does not hide the cause, and its own report omits the cause", async () => {
  await using it = await start({ files: several });
  await it.merge("Slow", app("pay", "slow/pay:2"), 0);
  await apply(it, typo);
  await it.stage.pass(30_000);
  expect([it.comment(1), seen(it.comment(2))]).toEqual(["", expect.stringContaining(cause)]);
});

test("a commit that follows within seconds does not hide the cause from its author", async () => {
  await using it = await start({ files: several });
  await apply(it, typo);
  await it.merge("Next", app("pay", "pay:2"), 45_000);
  expect(seen(it.comment(1))).toContain(cause);
  expect(it.comment(2)).not.toContain("pulled");
});

test("a Pod that runs and is not ready is named with the slow rollout, and notifies no webhook", async () => {
  await using it = await start({ files: one });
  it.stage.downstream.objects = recordedObjects("probe");
  await it.merge("Change", app("web", "nowhere/shop:2"), 110_000);
  expect(JSON.stringify(it.writes)).not.toContain("running");
  await it.stage.pass(40_000);
  expect(it.comment(1)).toContain("web: running, but not ready");
  expect(it.events().map(({ type }) => type)).toEqual(["GitRepoDeploying"]);
});

test("an ordinary slow start sends nothing more", async () => {
  const play = async (workloadAccess?: WorkloadAccess) => {
    await using it = await start({ files: several, workloadAccess });
    await it.merge("Slow", app("web", "slow/shop:2"), 300_000);
    expect(it.stage.downstream.requested.length > 10).toBe(workloadAccess !== undefined);
    return [it.writes.map(({ ms, description }) => [ms, description]), it.events().map(({ type }) => type)];
  };
  expect(await play(everyCluster)).toEqual(await play());
});

test("verdicts, times and order are the same with and without Pod access, and if clusters hang or deny it", async () => {
  const play = async (workloadAccess?: WorkloadAccess, trouble: Partial<Downstream> = {}) => {
    await using it = await start({ files: several, workloadAccess });
    Object.assign(it.stage.downstream, trouble);
    await it.merge("Typo", typo, failsMs);
    await it.merge("Neighbour", app("pay", "pay:2"), 120_000);
    await it.merge("Fix", app("web", "shop:2.4.1"), 120_000);
    await it.merge("Slow", app("pay", "slow/pay:3"));
    await it.merge("Quick fix", app("pay", "pay:3.1"), 120_000);
    return {
      events: it.events().flatMap(({ type, timestamp }) => (type === "GitRepoWaiting" ? [] : `${type} ${Date.parse(timestamp)}`)),
      successes: it.writes.filter(({ state }) => state === "success").map(({ ms }) => ms),
      failedMs: it.writes.find(({ state }) => state === "failure")!.ms,
      rows: [1, 2, 3, 4, 5].map(it.rows),
    };
  };
  const without = await play();
  expect(without.events).toContainEqual(expect.stringMatching(/^GitRepoFailed \d+$/));
  for (const trouble of [{}, { hangs: true }, { refusing: ["c1", "c2"] }])
    expect(await play(everyCluster, trouble)).toEqual(without);
});

test.each(["c1", "c2"])("if %s denies access, the other cluster is read, and named", async (name) => {
  await using it = await start({ files: one });
  it.stage.downstream.refusing = [name];
  await apply(it, typo);
  await it.stage.pass(30_000);
  expect(it.description()).toContain(`not found (seen on ${name === "c1" ? "c2" : "c1"})`);
});

test("each stage reads its own cluster, and the comment shows a shared cause once", async () => {
  await using it = await start({ files: one, hasStages: true });
  await it.merge("Typo", typo);
  expect(it.comment(1).match(/cannot be pulled.*/g)).toEqual(["cannot be pulled: not found (seen on c1, also on c2)"]);
});

test("a workspace that the operator has not named is not read", async () => {
  await using it = await start({ files: one, workloadAccess: { ...everyCluster, workspaces: ["team-a"] } });
  await it.merge("Typo", typo, 200_000);
  expect([it.stage.downstream.requested, it.comment(1)]).toEqual([[], expect.stringContaining("Pods are not ready")]);
});

test.each(layouts)("%s: with Rancher's address alone, a failure links to its workload, and nothing is read", async (_, files) => {
  await using it = await start({ files, workloadAccess: { workspaces: ["fleet-default"], rancherUrl: "https://rancher.test" } });
  for (const name of ["c1", "c2"]) it.stage.fleet.setClusterLabels(name, { "management.cattle.io/cluster-name": `c-m-${name}` });
  await it.merge("Typo", typo, failsMs);
  await it.stage.restart();
  const url = "https://rancher.test/dashboard/c/c-m-c1/explorer/apps.deployment/house/web";
  expect(it.comment(1)).toContain(`[Open the workload in Rancher](${url})`);
  expect(it.chat().at(-1)!.links.at(-1)).toMatchObject({ url });
  expect(it.events().at(-1)!.data!.rollout).toMatchObject({ workloadUrl: url });
  expect(it.stage.downstream.requested).toEqual([]);
  await it.merge("Fix", app("web", "shop:2.4.1"));
  expect(it.comment(1) + it.comment(2)).not.toContain(url);
});

test("next to an app that has long been broken, an author sees their own cause, and a healthy change shows none", async () => {
  await using it = await start({ files: several });
  await it.merge("Old typo", app("pay", "pay:2.l"), failsMs);
  await it.merge("Slow", app("web", "slow/shop:2"), 200_000);
  expect(JSON.stringify(it.writes.filter(({ body }) => body?.includes("web")))).not.toContain("pulled");
  await apply(it, typo);
  await it.stage.pass(30_000);
  for (const text of [it.comment(3), it.description()!, it.board()]) expect(seen(text)).toContain(cause);
});

test("two consecutive wrong tags are each reported to their own author", async () => {
  await using it = await start({ files: several });
  await it.merge("Typo", app("pay", "pay:2.l"), 15_000);
  await it.merge("Typo", typo, 400_000);
  expect([plain(it.comment(1)), seen(it.comment(2))]).toEqual([
    expect.stringContaining("pay:2.l cannot"),
    expect.stringContaining(cause),
  ]);
});

test("a cause is cleared when the cluster that showed it is ready", async () => {
  await using it = await start({ files: one });
  it.stage.downstream.refusing = ["c2"];
  await it.merge("Typo", typo);
  it.stage.downstream.hangs = true;
  it.stage.fleet.setHealthy({ gitRepo: "house", path: "apps/web", cluster: "c1" }, true);
  await it.stage.pass(150_000);
  expect(it.description()).toMatch(/^1\/2 clusters ready.*Pods are not ready$/);
});

test("a Pod that keeps crashing causes no further write", async () => {
  await using it = await start({ files: one });
  it.stage.downstream.objects = recordedObjects("crash");
  await it.merge("Change", app("web", "nowhere/shop:2"), failsMs);
  const count = it.writes.length;
  it.stage.downstream.objects = recordedObjects("crash", (json) => json.replace(/"restartCount":\d+/, '"restartCount":40'));
  await it.stage.pass(failsMs);
  expect([it.description(), it.writes.length]).toEqual([expect.stringContaining("restarts"), count]);
});
