import { Webhook } from "standardwebhooks";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type ForwardProxy, startForwardProxy } from "../../simulator/faces/forward-proxy.ts";
import { startWebhookReceiver } from "../../simulator/faces/webhook-receiver.ts";
import { createAuthority } from "../../simulator/world/certificates.ts";
import { createReceiverWorld, type ReceivedRequest } from "../../simulator/world/receiver.ts";
import type { ApiAnswer } from "./contract/api-client.ts";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { MirroredObjects } from "./mirrored-objects.ts";
import { PlayedFleet } from "./played-fleet.ts";
import { Stage } from "./stage.ts";
import { until } from "./until.ts";

const namespace = "fleet-default";
const gitrepo = "shop";
const signingSecret = (letter: string) => `whsec_${Buffer.from(letter.repeat(32)).toString("base64")}`;
const [oldest, old, fresh] = ["a", "b", "c"].map(signingSecret) as [string, string, string];
const apiKey = "hunter2-api-key";

let stage: Stage;
let product: ProductProcess;
let proxy: ForwardProxy;
let mirrored: MirroredObjects;
let fleet: PlayedFleet;
beforeAll(async () => {
  stage = await Stage.start();
  mirrored = new MirroredObjects(stage.client, namespace);
  fleet = new PlayedFleet(mirrored.objects, stage.github);
  fleet.now.addCluster({ name: "berlin" });
  await mirrored.written();
  proxy = await startForwardProxy();
  product = stage.startProduct("", { HTTPS_PROXY: proxy.url });
  await product.ready();
});
afterAll(async () => {
  fleet?.stop();
  await mirrored?.written();
  const code = await product?.stop();
  await proxy?.close();
  await stage?.stop();
  expect(code).toBe(0);
});

function lastErrorOf({ body }: ApiAnswer): string {
  return (body as { status?: { lastError?: string } }).status?.lastError ?? "";
}

test("a signed, templated request with a Secret header and a custom CA passes a proxy; secrets rotate and never leak", async () => {
  const authority = createAuthority("receivers");
  const receiver = createReceiverWorld({ now: () => Date.now() });
  const face = await startWebhookReceiver(receiver, { tls: authority.issue("hooks", { hosts: ["127.0.0.1"] }) });
  try {
    const core = `/api/v1/namespaces/${namespace}`;
    const notifications = `/apis/signalman.dev/v1alpha1/namespaces/${namespace}/notifications`;
    const create = async (path: string, body: object) => {
      const { code, body: answer } = await stage.client.request("POST", path, { body });
      expect({ code, answer: code === 201 ? "" : answer }).toEqual({ code: 201, answer: "" });
    };
    const notify = (name: string, webhook: object) => {
      const spec = { timing: { settle: "100ms" }, destinations: [{ name: "chat", order: "every", webhook }] };
      return create(notifications, { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name }, spec });
    };
    const secrets = { apiKey, signing: old, previous: oldest, "ca.crt": authority.certificate };
    await create(`${core}/secrets`, {
      apiVersion: "v1",
      kind: "Secret",
      metadata: { name: "hook", labels: { "signalman.dev/secret": "true" } },
      stringData: secrets,
    });
    const url = `${face.url}/{{gitRepo.name}}?commit={{short commit}}`;
    await notify("signed", {
      url,
      method: "PUT",
      headers: { "X-Commit": "{{commit}} of {{gitRepo.name}}" },
      format: "template",
      body: '{"text": {{json summary}}, "n": {{sequence}}}',
      auth: { header: { name: "X-Api-Key", secretRef: { name: "hook", key: "apiKey" } } },
      signing: { secretRef: { name: "hook", key: "signing" }, previousSecretRef: { name: "hook", key: "previous" } },
      tls: { caSecretRef: { name: "hook", key: "ca.crt" } },
    });
    await notify("trusting-nobody", { url: `${face.url}/trusting-nobody` });
    // "0" is a spelling of 0.0.0.0, which is this machine. If the guard failed, the request would only reach this test's receiver.
    await notify("refused", { url: `https://0:${new URL(face.url).port}/refused` });

    const commits = [await fleet.commit(gitrepo)];
    fleet.addGitRepo(gitrepo);
    await until("the first commit is reported", () => receiver.accepted().length === 1);
    const changed = { stringData: { signing: fresh, previous: old } };
    expect(await stage.client.patch(`${core}/secrets/hook`, changed)).toMatchObject({ code: 200 });
    commits.push(await fleet.commit(gitrepo));
    await until("the second commit is reported", () => receiver.accepted().length === 2);

    const [first, second] = receiver.accepted() as [ReceivedRequest, ReceivedRequest];
    for (const [index, { method, path, headers, body }] of [first, second].entries()) {
      const sha = commits[index] ?? "";
      expect([method, path]).toEqual(["PUT", `/${gitrepo}?commit=${sha.slice(0, 7)}`]);
      expect(headers).toMatchObject({
        "x-api-key": apiKey,
        "x-commit": `${sha} of ${gitrepo}`,
        "content-type": "application/json",
      });
      expect(JSON.parse(body)).toEqual({
        text: expect.stringContaining(`${gitrepo}: ${sha.slice(0, 7)} deployed`) as string,
        n: Number(headers["signalman-sequence"]),
      });
    }
    expect(Number(second.headers["signalman-sequence"])).toBe(Number(first.headers["signalman-sequence"]) + 1);
    // The old secret verifies both messages, the oldest only the first, and the new one only the second.
    const isSignedWith = (secret: string) =>
      [first, second].map(({ body, headers }) => {
        try {
          return new Webhook(secret).verify(body, headers) !== undefined;
        } catch {
          return false;
        }
      });
    expect([oldest, old, fresh].map(isSignedWith)).toEqual([
      [true, false],
      [true, true],
      [false, true],
    ]);

    const says = (name: string, error: string) =>
      until(error, async () => lastErrorOf(await stage.client.get(`${notifications}/${name}`)).includes(error));
    await says("trusting-nobody", "is not trusted; set its CA in tls.caSecretRef");
    await says("refused", "0.0.0.0 is an unspecified address");
    // The proxy gets only checked addresses, and cannot see the content of the requests.
    expect(new Set(proxy.asked)).toEqual(new Set([new URL(face.url).host]));
    expect(JSON.stringify(proxy.headers)).not.toContain("x-api-key");
    const lists = ["notifications", "deliveries"].map((it) => `/apis/signalman.dev/v1alpha1/namespaces/${namespace}/${it}`);
    const shown = await Promise.all(
      [...lists, `${core}/events`].map(async (it) => JSON.stringify((await stage.client.get(it)).body)),
    );
    for (const secret of [apiKey, "p@ss", "p%40ss", ...[oldest, old, fresh].map((it) => it.slice(6))]) {
      expect([...shown, ...product.log].filter((it) => it.includes(secret))).toEqual([]);
    }
    expect(receiver.requests).toHaveLength(2);
  } finally {
    await face.close();
  }
});
