import { afterAll, beforeAll, expect, test } from "vitest";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { MirroredObjects } from "./mirrored-objects.ts";
import { PlayedFleet } from "./played-fleet.ts";
import { Stage } from "./stage.ts";
import { until } from "./until.ts";

/** These tests configure webhooks as users do, and check the requests that the receiver gets. */

const namespace = "fleet-default";
const notifications = `/apis/signalman.dev/v1alpha1/namespaces/${namespace}/notifications`;

let stage: Stage;
let fleet: PlayedFleet;
let product: ProductProcess;
let mirrored: MirroredObjects;
beforeAll(async () => {
  stage = await Stage.start();
  mirrored = new MirroredObjects(stage.client, namespace);
  fleet = new PlayedFleet(mirrored.objects, stage.github);
  for (const name of ["berlin", "lisbon"]) fleet.now.addCluster({ name, labels: {} });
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

/** Creates a Notification with one webhook, for the GitRepo with the same name. */
async function notify(name: string, webhook: object): Promise<void> {
  const destinations = [{ name: "chat", webhook: { url: `${stage.receiverUrl}/${name}`, format: "template", ...webhook } }];
  const spec = { gitRepos: { names: [name] }, timing: { settle: "100ms" }, destinations };
  const body = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name }, spec };
  expect(await stage.client.request("POST", notifications, { body })).toMatchObject({ code: 201 });
}

/** "False Refused: …" */
async function delivering(name: string): Promise<string> {
  const { body } = await stage.client.get(`${notifications}/${name}`);
  const { status } = body as { status?: { conditions?: readonly Readonly<Record<string, string>>[] } };
  const found = status?.conditions?.find((it) => it["type"] === "Delivering");
  return found === undefined ? "" : `${found["status"]} ${found["reason"]}: ${found["message"]}`;
}

const bodiesAt = (name: string) =>
  stage.receiver
    .accepted()
    .filter((it) => it.path === `/${name}`)
    .map((it) => it.body);

test("a chat rejects a message with status 200: a condition has the reason but not the token; once fixed, it is sent", async () => {
  const token = "xoxb-only-on-the-wire";
  const secret = {
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: "slack", labels: { "signalman.dev/secret": "true" } },
    stringData: { token },
  };
  expect(await stage.client.request("POST", `/api/v1/namespaces/${namespace}/secrets`, { body: secret })).toMatchObject({
    code: 201,
  });
  const webhook = (channel: string) => ({
    auth: { bearer: { secretRef: { name: "slack", key: "token" } } },
    deliveredWhen: "answer.ok",
    body: `{"channel": "${channel}", "text": {{json summary}}}`,
  });
  const no = JSON.stringify({ ok: false, error: `channel_not_found for ${token}` });
  stage.receiver.behave({ kind: "status", status: 200, body: '{"ok": true}' });
  stage.receiver.behaveNext({ kind: "status", status: 200, body: no });
  const sha = await fleet.commit("slack");
  await notify("slack", webhook("#deplyos"));
  fleet.addGitRepo("slack");
  await until("it says why", async () => (await delivering("slack")).startsWith("False Refused"));
  const told = await delivering("slack");
  expect(told).toContain("rejected the message: channel_not_found for ***.");

  const change = {
    spec: {
      destinations: [
        { name: "chat", webhook: { ...webhook("#deploys"), url: `${stage.receiverUrl}/slack`, format: "template" } },
      ],
    },
  };
  expect(await stage.client.patch(`${notifications}/slack`, change)).toMatchObject({ code: 200 });
  await until("it is sent again", () => bodiesAt("slack").length > 1);
  await until("it is delivered", async () => (await delivering("slack")).startsWith("True"));
  const summary = `${namespace}/slack: ${sha.slice(0, 7)} deployed to 2/2 clusters`;
  expect(bodiesAt("slack").map((it) => JSON.parse(it) as unknown)).toEqual(
    ["#deplyos", "#deploys"].map((channel) => ({ channel, text: summary })),
  );
  expect(product.log.filter((it) => it.includes(token))).toEqual([]);
});

test("a release of several pull requests, for the GitRepo's team: a template cuts the list and names the author", async () => {
  const list = "{{#each (cut pullRequests 2)}}#{{number}} {{cut title 9}}, {{/each}}";
  await notify("train", {
    body: `{"channel": {{json gitRepo.annotations.channel}}, "team": "{{gitRepo.labels.team}}{{gitRepo.labels.nobody}}", "of": "{{gitRepo.owner}}/{{gitRepo.repository}}",
      "text": "${list}and {{more pullRequests 2}} more", "last": "{{commitMessage}} ({{commitAuthor}})", "ts": {{seconds timestamp}}, "isFailure": {{eq type "GitRepoFailed"}}}`,
  });
  await fleet.commit("train");
  fleet.addGitRepo("train");
  await until("the first commit is reported", () => bodiesAt("train").length === 1);
  const gitRepo = `/apis/fleet.cattle.io/v1alpha1/namespaces/${namespace}/gitrepos/train`;
  const metadata = { labels: { team: "shop" }, annotations: { channel: "#shop" } };
  expect(await stage.client.patch(gitRepo, { metadata })).toMatchObject({ code: 200 });
  const fromS = Math.floor(Date.now() / 1_000);
  for (const number of [1, 2, 3, 4])
    fleet.pullRequest("train", { number, sha: await fleet.commit("train"), title: `Update a library ${number}` });
  await until("the release is reported", () => bodiesAt("train").length === 2);
  const { ts, last, ...body } = JSON.parse(bodiesAt("train")[1] ?? "") as Readonly<Record<string, unknown>>;
  expect(body).toEqual({
    channel: "#shop",
    team: "shop",
    of: "acme/train",
    text: "#1 Update a…, #2 Update a…, and 2 more",
    isFailure: false,
  });
  expect(last).toMatch(/^train \d+ \(Ada Lovelace\)$/);
  expect(Number(ts) - fromS).toBeGreaterThanOrEqual(0);
  expect(Number(ts) - fromS).toBeLessThan(60);
});
