import { join } from "node:path";
import { Agent, request } from "undici";
import { expect, onTestFinished, test } from "vitest";
import { fromHistoryObject } from "../../src/kubernetes/rollout-history-object.ts";
import { installCrds, readManifests } from "./servers/control-plane/apply.ts";
import { MirroredObjects } from "./mirrored-objects.ts";
import { PlayedFleet } from "./played-fleet.ts";
import { Stage } from "./stage.ts";
import { until } from "./until.ts";

/** A rejected write is retried after about as long as it has been failing. */
const patienceMs = 120_000;
const root = join(import.meta.dirname, "../..");
const group = "/apis/signalman.dev/v1alpha1/namespaces/fleet-default";
const path = `${group}/rollouthistories/shop`;
const role = "/apis/rbac.authorization.k8s.io/v1/clusterroles/signalman";
const crd = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/rollouthistories.signalman.dev";

/** A real API server with a simulated Fleet, in the state after an upgrade of only the image and the Notifications' CRDs. */
async function startWithoutHistories() {
  const stage = await Stage.start();
  onTestFinished(() => stage.stop());
  const { client } = stage;
  const mirrored = new MirroredObjects(client, "fleet-default");
  const fleet = new PlayedFleet(mirrored.objects, stage.github);
  onTestFinished(() => {
    fleet.stop();
    return mirrored.written();
  });
  for (const name of ["berlin", "lisbon"]) fleet.now.addCluster({ name, labels: {} });
  await mirrored.written();
  const { rules } = (await client.get(role)).body as { rules: { resources: string[] }[] };
  await client.patch(role, { rules: rules.filter((it) => !it.resources.includes("rollouthistories")) });
  await client.request("DELETE", crd);
  const destinations = [
    { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
    { name: "history", history: {} },
  ];
  const spec = { timing: { settle: "500ms", errorGrace: "0s" }, destinations };
  const body = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name: "all" }, spec };
  expect(await client.request("POST", `${group}/notifications`, { body })).toMatchObject({ code: 201 });
  return { stage, fleet };
}

test("run keeps a history despite a missing permission and CRD, a kill -9 and the GitRepo's deletion", async () => {
  const { stage, fleet } = await startWithoutHistories();
  const { client, github } = stage;
  let product = stage.startProduct("pod-1", stage.withOwnRights);
  onTestFinished(() => product.kill());
  const read = async () => fromHistoryObject((await client.get(path)).body)!.history;
  const is = (commit: string, state: string) =>
    until(
      `${commit} is ${state}`,
      () => read().then(({ current }) => current.commit === commit && current.state === state),
      patienceMs,
    );
  const says = (text: string) =>
    until(
      text,
      async () => JSON.stringify((await client.get(`${group}/notifications/all`)).body.status.conditions).includes(text),
      patienceMs,
    );
  await product.ready();

  const first = await fleet.commit("shop");
  fleet.addGitRepo("shop");
  await says("Apply the roles from Signalman's chart");
  await until("the status is written", () => github.statuses("acme/shop", first)[0]?.state === "success");
  for (const it of await readManifests(join(root, "deploy/signalman.yaml")))
    if (it.kind === "ClusterRole") await client.patch(role, { rules: it["rules"] });
  await says("this cluster has no rollouthistories.signalman.dev. Install its CustomResourceDefinition");
  await installCrds(client, [join(root, "deploy/crds/rollouthistories.yaml")]);
  await is(first, "deployed");

  const second = await fleet.commit("shop");
  const title = '<b>"Tea"</b> | 3 €';
  fleet.pullRequest("shop", { number: 12, sha: second, title });
  await is(second, "deployed");
  const before = await read();
  expect(before.clusters).toHaveLength(2);
  const lease = (await client.get(path)).body.metadata.annotations["signalman.dev/lease"] as string;
  expect(await client.get(`/apis/coordination.k8s.io/v1/namespaces/${lease.replace("/", "/leases/")}`)).toMatchObject({
    code: 200,
  });
  expect(before.rollouts[0]).toMatchObject({
    title: "shop 1",
    commitUrl: `https://github.com/acme/shop/commit/${second}`,
    compareUrl: `https://github.com/acme/shop/compare/${first}...${second}`,
    pullRequests: [{ number: 12, title, mergeCommit: second }],
    changes: { changedCount: 1 },
  });

  await product.kill();
  const message = `Deployment.apps "web" is invalid: ${"a long reason, ".repeat(60)}and its end`;
  const third = await fleet.commit("shop", { kind: "applyFails", message });
  product = stage.startProduct("pod-1", stage.withOwnRights);
  await is(third, "failed");
  const [failed, ...older] = (await read()).rollouts;
  expect(older).toEqual(before.rollouts);
  expect(failed?.failure?.error).toContain(message);
  expect(await columns(stage)).toMatchObject({
    GitRepo: "shop",
    Runs: second.slice(0, 7),
    State: "failed",
    Ready: "0/2",
    Since: expect.stringMatching(/^\d+[sm]/),
  });

  fleet.now.removeGitRepo("shop");
  await is(third, "removed");
  expect((await read()).rollouts).toHaveLength(3);
  expect(await product.stop()).toBe(0);
}, 400_000);

/** The row that `kubectl get` prints. The server generates it. */
async function columns({ controlPlane: { url, token, certificateAuthority } }: Stage): Promise<object> {
  const dispatcher = new Agent({ connect: { ca: certificateAuthority } });
  onTestFinished(() => dispatcher.close());
  const headers = { authorization: `Bearer ${token}`, accept: "application/json;as=Table;v=v1;g=meta.k8s.io" };
  const { body } = await request(`${url}${path}`, { dispatcher, headers, signal: AbortSignal.timeout(30_000) });
  const table = (await body.json()) as { columnDefinitions: { name: string }[]; rows: { cells: unknown[] }[] };
  return Object.fromEntries(table.columnDefinitions.map(({ name }, index) => [name, table.rows[0]?.cells[index]]));
}
