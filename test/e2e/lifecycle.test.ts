import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startWebhookReceiver } from "../../simulator/faces/webhook-receiver.ts";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { createReceiverWorld, type ReceiverBehaviour, type ReceiverWorld } from "../../simulator/world/receiver.ts";
import { limits } from "../../src/core/limits.ts";
import { MirroredObjects } from "./mirrored-objects.ts";
import { PlayedFleet, repoOf } from "./played-fleet.ts";
import { Stage } from "./stage.ts";
import { eventsAt } from "./events-at.ts";
import { until } from "./until.ts";

const namespace = "fleet-default";
const team = "fleet-team";
const success = "success Deployed to 2/2 clusters";
const status = { name: "status", github: { commitStatus: { scope: "gitRepo" } } };
const down: ReceiverBehaviour = { kind: "status", status: 503 };

let stage: Stage;
let fleet: PlayedFleet;
let product: ProductProcess;
let mirrored: MirroredObjects;

beforeAll(async () => {
  stage = await Stage.start();
  mirrored = new MirroredObjects(stage.client, namespace);
  mirrored.objects.create(kinds.namespace, { metadata: { name: team } }, { nowMs: Date.now() });
  fleet = new PlayedFleet(mirrored.objects, stage.github);
  for (const name of ["berlin", "lisbon"]) fleet.now.addCluster({ name, labels: { city: name } });
  fleet.now.addCluster({ namespace: team, name: "porto", labels: {} });
  await mirrored.written();
  product = stage.startProduct();
  await product.ready();
});
afterAll(async () => {
  fleet?.stop();
  await mirrored?.written();
  const code = await product?.stop();
  await stage?.stop();
  expect(code).toBe(0);
});

const pathOf = (kind: string, { name = "", in: where = namespace }: { name?: string; in?: string } = {}) =>
  `${kind === "secrets" ? "/api/v1" : "/apis/signalman.dev/v1alpha1"}/namespaces/${where}/${kind}${name === "" ? "" : `/${name}`}`;

async function create(kind: string, body: { metadata: { name: string; namespace?: string } }): Promise<void> {
  const answer = await stage.client.request("POST", pathOf(kind, { in: body.metadata.namespace ?? namespace }), { body });
  if (answer.code !== 201) throw new Error(`${kind} ${body.metadata.name}: ${JSON.stringify(answer.body)}`);
}

/** Creates a Notification for one GitRepo, by default the one with the same name. */
async function notify(name: string, fields: Readonly<Record<string, unknown>>, where = namespace): Promise<void> {
  const spec = { gitRepos: { names: [name] }, timing: { settle: "100ms", notReadyDeadline: "168h" }, ...fields };
  const object = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name, namespace: where }, spec };
  await create("notifications", object);
}

async function change(name: string, spec: Readonly<Record<string, unknown>>): Promise<void> {
  expect(await stage.client.patch(pathOf("notifications", { name }), { spec })).toMatchObject({ code: 200 });
}

async function remove(kind: string, name: string, where = namespace): Promise<void> {
  expect(await stage.client.request("DELETE", pathOf(kind, { name, in: where }))).toMatchObject({ code: 200 });
}

const secretOf = (name: string, stringData: Readonly<Record<string, string>>) => ({
  apiVersion: "v1",
  kind: "Secret",
  metadata: { name, labels: { "signalman.dev/secret": "true" } },
  stringData,
});

/** A condition of a Notification, like "False SecretMissing: …"; "" if it has none. */
async function condition(name: string, type: "Ready" | "Delivering"): Promise<string> {
  const { body } = await stage.client.get(pathOf("notifications", { name }));
  const { status: shown } = body as { status?: { conditions?: readonly Readonly<Record<string, string>>[] } };
  const found = shown?.conditions?.find((it) => it["type"] === type);
  return found === undefined ? "" : `${found["status"]} ${found["reason"]}: ${found["message"]}`;
}

async function pending(name: string): Promise<number> {
  const { body } = await stage.client.get(pathOf("notifications", { name }));
  return (body as { status?: { streams?: { pending?: number } } }).status?.streams?.pending ?? 0;
}

/** "success Deployed to 2/2 clusters": what GitHub shows on a commit of acme/<name>. */
function shown(name: string, sha: string, where = namespace): string {
  const found = stage.github.latestStatuses(`acme/${name}`, sha).get(`fleet/${where}/${name}`);
  return found === undefined ? "" : `${found.state} ${found.description}`;
}

interface Hooks {
  readonly world: ReceiverWorld;
  readonly url: string;
  /** See `eventsAt`. */
  readonly received: (path: string) => readonly string[];
}

/** A separate receiver for one test, which can be down without affecting the others. */
async function withReceiver(use: (hooks: Hooks) => Promise<void>): Promise<void> {
  const world = createReceiverWorld({ now: () => Date.now() });
  const face = await startWebhookReceiver(world);
  try {
    await use({ world, url: face.url, received: (path) => eventsAt(world, path) });
  } finally {
    await face.close();
  }
}

test("after a Secret changes, the next send uses its new token and URL", () =>
  withReceiver(async ({ world, url }) => {
    await create("secrets", secretOf("rotated", { token: "one", url: `${url}/one` }));
    const auth = { bearer: { secretRef: { name: "rotated", key: "token" } } };
    const webhook = { urlSecretRef: { name: "rotated", key: "url" }, auth };
    await fleet.commit("rotated");
    await notify("rotated", { destinations: [{ name: "hook", webhook }] });
    fleet.addGitRepo("rotated");
    await until("the first commit is reported", () => world.accepted().length === 1);
    const changed = { stringData: { token: "two", url: `${url}/two` } };
    expect(await stage.client.patch(pathOf("secrets", { name: "rotated" }), changed)).toMatchObject({ code: 200 });
    await fleet.commit("rotated");
    await until("the second commit is reported", () => world.accepted().length === 2);
    expect(world.requests.map((it) => `${it.path} ${it.headers["authorization"]}`)).toEqual([
      "/one Bearer one",
      "/two Bearer two",
    ]);
  }));

test("a condition names a missing Secret; once it exists and the Notification is edited, the newest state is sent", () =>
  withReceiver(async ({ world, url, received }) => {
    const webhook = { urlSecretRef: { name: "late", key: "url" } };
    await fleet.commit("late");
    await notify("late", { destinations: [status, { name: "hook", webhook }] });
    fleet.addGitRepo("late");
    await until("it says so", async () => (await condition("late", "Delivering")).startsWith("False SecretMissing"));
    expect(await condition("late", "Delivering")).toContain(`${namespace}/late`);
    const sha = await fleet.commit("late");
    await until("the status is not held up by it", () => shown("late", sha) === success);
    await create("secrets", secretOf("late", { url: `${url}/late` }));
    await change("late", { destinations: [status, { name: "hook", webhook: { ...webhook, timeout: "9s" } }] });
    await until("it is sent", () => received("/late").length === 1);
    expect([received("/late"), world.requests.length]).toEqual([[`1 GitRepoReady ${sha}`], 1]);
    await until("all is well", async () => (await condition("late", "Delivering")).startsWith("True"));
  }));

test("suspending holds messages and closes pending statuses; on resume `every` sends its queue, `latest` the current state", () =>
  withReceiver(async ({ world, url, received }) => {
    const hooks = ["every", "latest"].map((order) => ({ name: order, order, webhook: { url: `${url}/${order}` } }));
    world.behave(down);
    const first = await fleet.commit("muted");
    await notify("muted", { destinations: [status, ...hooks] });
    const witness = { name: "witness", webhook: { url: `${stage.receiverUrl}/muted` } };
    await notify("muted-witness", { gitRepos: { names: ["muted"] }, destinations: [witness] });
    const witnessed = () => stage.receiver.accepted().filter((it) => it.path === "/muted").length;
    fleet.addGitRepo("muted");
    await until("both wait", async () => (await pending("muted")) === 2 && witnessed() === 1);
    const stuck = await fleet.commit("muted", { kind: "neverReady", message: "no pods" });
    await until("it is pending", () => shown("muted", stuck).startsWith("pending"));
    await change("muted", { suspend: true });
    await until("it is closed", () => shown("muted", stuck) === "error No longer reported");
    world.behave({ kind: "ok" });
    const meanwhile = await fleet.commit("muted");
    await until("somebody else is reported", () => witnessed() === 2);
    const { length } = world.accepted();
    expect([length, shown("muted", meanwhile)]).toEqual([0, ""]);
    await change("muted", { suspend: false });
    await until("both are reported", () => received("/every").length >= 2 && received("/latest").length >= 1);
    const last = await fleet.commit("muted");
    await until(
      "they go on",
      () => received("/every").length >= 3 && received("/latest").length >= 2 && shown("muted", last) === success,
    );
    expect(received("/every")).toEqual([`1 GitRepoReady ${first}`, `2 GitRepoReady ${meanwhile}`, `3 GitRepoReady ${last}`]);
    expect(received("/latest").map((it) => it.slice(2))).toEqual([`GitRepoReady ${meanwhile}`, `GitRepoReady ${last}`]);
  }));

test("deleting a Notification holds messages and closes pending statuses; recreated within a day, it continues", () =>
  withReceiver(async ({ world, url, received }) => {
    const destinations = [status, { name: "hook", order: "every", webhook: { url: `${url}/deleted` } }];
    const first = await fleet.commit("deleted");
    await notify("deleted", { destinations });
    fleet.addGitRepo("deleted");
    await until("the first is reported", () => received("/deleted").length === 1 && shown("deleted", first) === success);
    world.behave(down);
    const second = await fleet.commit("deleted");
    await until("the second waits", async () => (await pending("deleted")) === 1 && shown("deleted", second) === success);
    const stuck = await fleet.commit("deleted", { kind: "neverReady", message: "no pods" });
    await until("the third is pending", () => shown("deleted", stuck).startsWith("pending"));
    await remove("notifications", "deleted");
    await until("it is closed", () => shown("deleted", stuck) === "error No longer reported");
    world.behave({ kind: "ok" });
    await fleet.commit("deleted");
    await notify("witness-of-deleted", { gitRepos: { names: ["deleted"] }, destinations: [{ ...status, name: "other" }] });
    await until("that one is in force", async () => (await condition("witness-of-deleted", "Ready")).startsWith("True"));
    const fourth = await fleet.commit("deleted");
    await until("somebody else reports", () => shown("deleted", fourth) === success);
    expect(received("/deleted")).toHaveLength(1);
    await remove("notifications", "witness-of-deleted");
    await notify("deleted", { destinations });
    await until("it goes on", () => received("/deleted").length === 3);
    expect(received("/deleted")).toEqual([first, second, fourth].map((sha, index) => `${index + 1} GitRepoReady ${sha}`));
  }));

test("a renamed Notification does not send the old queue, starts new streams, and sets the pending status again", () =>
  withReceiver(async ({ world, url, received }) => {
    const hook = { name: "hook", order: "every", webhook: { url: `${url}/renamed` } };
    const first = await fleet.commit("renamed");
    await notify("renamed", { destinations: [status, hook] });
    fleet.addGitRepo("renamed");
    await until("the first is reported", () => received("/renamed").length === 1 && shown("renamed", first) === success);
    world.behave(down);
    await fleet.commit("renamed");
    await until("the second waits", async () => (await pending("renamed")) === 1);
    const stuck = await fleet.commit("renamed", { kind: "neverReady", message: "no pods" });
    await until("the third is pending", () => shown("renamed", stuck).startsWith("pending"));
    // As in Helm, the new one is created before the old one is deleted.
    await notify("new-name", { gitRepos: { names: ["renamed"] }, destinations: [status, hook] });
    await until("the new one is the younger one", async () =>
      (await condition("new-name", "Ready")).startsWith("False ContextConflict"),
    );
    await remove("notifications", "renamed");
    await until("the new one is in force", async () => (await condition("new-name", "Ready")).startsWith("True"));
    await until("its status is shown", () => /^pending .*clusters/.test(shown("renamed", stuck)));
    world.behave({ kind: "ok" });
    const last = await fleet.commit("renamed");
    await until("it reports", () => received("/renamed").length === 2 && shown("renamed", last) === success);
    expect(received("/renamed")[1]).toBe(`1 GitRepoReady ${last}`);
    await until("nothing is pending", () => shown("renamed", stuck).startsWith("success Deployed with"));
  }));

test("of two statuses with one context, the newer reports a conflict, and takes over when the older is deleted", async () => {
  const first = await fleet.commit("contested");
  await notify("contested", { destinations: [status] });
  await until("its second is over", async () => (await condition("contested", "Ready")).startsWith("True"));
  await notify("contested-younger", { gitRepos: { names: ["contested"] }, destinations: [status] });
  fleet.addGitRepo("contested");
  await until("it says so", async () => (await condition("contested-younger", "Ready")).startsWith("False ContextConflict"));
  expect(await condition("contested-younger", "Ready")).toContain(`Notification ${namespace}/contested, destination "status"`);
  await until("the older one reports", () => shown("contested", first) === success);
  const written = () =>
    stage.github.requests.filter((it) => it.method === "POST" && it.path.includes("/acme/contested/statuses/")).length;
  const { length } = stage.github.statuses("acme/contested", first);
  expect(written()).toBe(length);
  await remove("notifications", "contested");
  await until("it is in force", async () => (await condition("contested-younger", "Ready")).startsWith("True"));
  const second = await fleet.commit("contested");
  await until("it reports", () => shown("contested", second) === success);
});

test("of two GitRepos with one repository and context, the first by name writes; once it is deleted, the other does", async () => {
  const repo = repoOf("alike-b");
  await fleet.commit("alike-b");
  const commitStatus = { context: "deploy", scope: "gitRepo" };
  await notify("alike", { gitRepos: { names: ["alike-*"] }, destinations: [{ name: "status", github: { commitStatus } }] });
  fleet.addGitRepo("alike-a", repo);
  fleet.addGitRepo("alike-b");
  await until("it says so", async () => (await condition("alike", "Ready")).startsWith("False ContextConflict"));
  expect(await condition("alike", "Ready")).toContain(`for GitRepo ${namespace}/alike-a of the same repository`);
  const status = (sha: string) => stage.github.latestStatuses("acme/alike-b", sha).get("deploy")?.description;
  const first = await fleet.commit("alike-b");
  await until("one of them reports", () => status(first) === "Deployed to 2/2 clusters");
  expect(stage.github.statuses("acme/alike-b", first).filter((it) => it.state === "success")).toHaveLength(1);
  fleet.now.removeGitRepo("alike-a");
  await until("the conflict is over", async () => (await condition("alike", "Ready")).startsWith("True"));
  const second = await fleet.commit("alike-b");
  await until("the other one reports", () => status(second) === "Deployed to 2/2 clusters");
});

test("a deleted namespace's queued messages are not sent, and other namespaces are still reported", () =>
  withReceiver(async ({ world, url, received }) => {
    world.behave(down);
    await notify("doomed", { destinations: [status, { name: "hook", order: "every", webhook: { url: `${url}/doomed` } }] }, team);
    const sha = await fleet.commit("doomed");
    fleet.now.addGitRepo({ namespace: team, name: "doomed", repo: repoOf("doomed"), pollingIntervalMs: 1_000 });
    await until("it waits", () => world.requests.length > 0 && shown("doomed", sha, team).startsWith("success"));
    expect(await stage.client.request("DELETE", `/api/v1/namespaces/${team}`)).toMatchObject({ code: 200 });
    // Kubernetes' controllers do not run here, so empty the namespace as they would. They guarantee no order.
    for (const kind of ["deliveries", "notifications"]) {
      expect(await stage.client.request("DELETE", pathOf(kind, { in: team }))).toMatchObject({ code: 200 });
    }
    fleet.now.removeGitRepo("doomed");
    const witness = await fleet.commit("survivor");
    await notify("survivor", { destinations: [status] });
    fleet.addGitRepo("survivor");
    await until("another namespace is reported", () => shown("survivor", witness) === success);
    // Only now is it certain that Signalman has seen the deletion. The next retry would come within this pause.
    world.behave({ kind: "ok" });
    await delay(limits.retryMinMs * 2 ** world.requests.length);
    expect(received("/doomed")).toEqual([]);
    const deliveries = async () =>
      (await stage.client.get(pathOf("deliveries", { in: team }))).body as { items: readonly unknown[] };
    expect((await deliveries()).items).toEqual([]);
    expect(product.log.filter((line) => /"level":"(error|fatal)"/.test(line))).toEqual([]);
    expect(product.log.filter((line) => line.includes(team) && line.includes('"warn"')).length).toBeLessThan(10);
  }));
