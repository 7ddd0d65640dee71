import { Readable, Writable } from "node:stream";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import type { ReceiverWorld } from "../../simulator/world/receiver.ts";
import { runCommand } from "../../test/repository/docs/run-command.ts";
import { type SendStage, startSendStage } from "../../test/support/samples/send-stage.ts";
import { sendCommand } from "./send.ts";

const notificationTo = (url: string) => `apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: deployments, namespace: fleet-default }
spec:
  destinations:
    - { name: status, github: { commitStatus: {} } }
    - name: chat
      webhook:
        url: ${url}/chat
        auth: { header: { name: X-Key, secretRef: { name: hook, key: token } } }
        signing: { secretRef: { name: hook, key: signing } }
    - { name: plain, webhook: { url: "${url}/plain" } }
    - { name: failures, events: [GitRepoFailed], webhook: { url: "${url}/failures" } }
`;
const token = "hunter2-hunter2";
const signing = `whsec_${Buffer.from("a".repeat(32)).toString("base64")}`;
const base64 = (text: string) => Buffer.from(text).toString("base64");

let stage: SendStage;
beforeEach(async () => {
  stage = await startSendStage();
});
afterEach(() => stage.stop());

async function sent(...flags: readonly string[]) {
  const allow = ["--allow-egress=127.0.0.0/8", `--kubeconfig=${stage.kubeconfig}`];
  const ran = await runCommand(sendCommand, ["-", "--event=GitRepoReady", ...allow, ...flags], notificationTo(stage.receiverUrl));
  const stable = (text: string) =>
    text.replaceAll(stage.receiverUrl, "http://hooks").replaceAll(new URL(stage.receiverUrl).host, "hooks");
  return { ...ran, stdout: stable(ran.stdout), stderr: stable(ran.stderr) };
}

function addSecret(): void {
  const object = {
    metadata: { name: "hook", labels: { "signalman.dev/secret": "true" } },
    data: { token: base64(token), signing: base64(signing) },
  };
  stage.objects.create(kinds.secret, object, { nowMs: 0, namespace: "fleet-default" });
}

test("--name is in the event and the stream", async () => {
  await sent("--destination=plain", "--name=prod");
  const [request] = stage.receiver.accepted();
  expect(request?.headers["signalman-stream"]).toMatch(/^prod\/trial\/Notification\//);
  expect(JSON.parse(request?.body ?? "")).toMatchObject({ data: { installation: "prod" } });
});

test("a sign-in page with 203 counts as a rejection", async () => {
  stage.receiver.behave({ kind: "status", status: 203, body: "<html><title>Sign in</title></html>" });
  const { exitCode, stderr } = await sent("--destination=plain");
  expect([exitCode, stderr]).toEqual([1, expect.stringContaining("the token is invalid or has expired")]);
});

describe("what send shows is what the receiver got", () => {
  test("byte for byte, with secrets sent but masked in the output", async () => {
    addSecret();
    const { exitCode, stdout, stderr } = await sent("--destination=chat");
    expect({ exitCode, stderr }).toMatchInlineSnapshot(`
      {
        "exitCode": 0,
        "stderr": "signalman send: Notification fleet-default/deployments, destination "chat" was delivered
      ",
      }
    `);
    const [got] = stage.receiver.requests;
    expect(got).toMatchObject({ headers: { "x-key": token }, status: 204 });
    expect(got?.headers["webhook-signature"]).toMatch(/^v1,/);
    const ofTransport = new Set(["host", "connection", "content-length", "accept-encoding"]);
    const masked: Readonly<Record<string, string>> = { "x-key": "***", "webhook-signature": "v1,***" };
    for (const [name, value] of Object.entries(got?.headers ?? {})) {
      if (!ofTransport.has(name)) expect(stdout).toContain(`\n${name}: ${masked[name] ?? value}\n`);
    }
    expect(stdout).toContain(`\n\n${got?.body}\n\n# response: 204\n`);
    for (const secret of [token, signing, got?.headers["webhook-signature"] ?? ""]) expect(stdout + stderr).not.toContain(secret);
  });

  test("one JSON line for each destination", async () => {
    const { stdout, exitCode } = await sent("--destination=plain", "--output=json");
    const { requests, ...line } = JSON.parse(stdout) as { requests: { status: number; request: { body: string } }[] };
    expect({ exitCode, line }).toMatchInlineSnapshot(`
      {
        "exitCode": 0,
        "line": {
          "code": "",
          "destination": "plain",
          "event": "GitRepoReady",
          "notification": {
            "kind": "Notification",
            "name": "deployments",
            "namespace": "fleet-default",
          },
          "outcome": "delivered",
          "reason": "",
          "target": "",
        },
      }
    `);
    expect(requests.map(({ status, request }) => [status, request.body])).toEqual([[204, stage.receiver.requests[0]?.body]]);
  });
});

test("a test message has its own stream, sequence 0 and a new id each time", async () => {
  await sent("--destination=plain");
  await sent("--destination=plain");
  const [one, other] = stage.receiver.requests.map((it) => it.headers);
  expect(one).toMatchObject({
    "signalman-stream": "trial/Notification/fleet-default/deployments/plain:fleet-default/shop:",
    "signalman-sequence": "0",
  });
  expect(one?.["webhook-id"]).toMatch(/^msg_[\w-]{27}$/);
  expect(other?.["webhook-id"]).not.toBe(one?.["webhook-id"]);
  expect(JSON.parse(stage.receiver.requests[0]?.body ?? "")).toMatchObject({ sequence: 0 });
});

test("an undelivered message gives exit code 1 and the reason", async () => {
  const told: string[] = [];
  const arrangements: readonly [destination: string, behaviour: Parameters<ReceiverWorld["behave"]>[0]][] = [
    ["chat", { kind: "ok" }],
    ["plain", { kind: "status", status: 401 }],
    ["plain", { kind: "status", status: 503 }],
    ["plain", { kind: "resetAfter" }],
    ["plain", { kind: "status", status: 302, location: "/x" }],
    ["plain", { kind: "refuse" }],
  ];
  for (const [destination, behaviour] of arrangements) {
    stage.receiver.behave(behaviour);
    const { exitCode, stderr } = await sent(`--destination=${destination}`);
    told.push(`${exitCode} ${stderr}`);
  }
  expect(told.join("")).toMatchInlineSnapshot(`
    "1 signalman send: Notification fleet-default/deployments, destination "chat" was not delivered: Secret fleet-default/hook does not exist. Create it with the key "token". [SecretMissing]
    1 signalman send: Notification fleet-default/deployments, destination "plain" was not delivered: hooks returned 401. Check auth and its Secret. [Unauthorized]
    1 signalman send: Notification fleet-default/deployments, destination "plain" was not delivered: hooks returned 503; send does not retry, but the installed Signalman would [Retrying]
    1 signalman send: Notification fleet-default/deployments, destination "plain" may not have been delivered: lost the connection to hooks (UND_ERR_SOCKET) [Retrying]
    1 signalman send: Notification fleet-default/deployments, destination "plain" was not delivered: hooks returned 302: redirects are not followed. Use the URL that the receiver redirects to. [Refused]
    1 signalman send: Notification fleet-default/deployments, destination "plain" was not delivered: hooks refused the connection (ECONNREFUSED); send does not retry, but the installed Signalman would [Retrying]
    "
  `);
});

test("a sample for GitHub sends nothing, and the error lists alternatives", async () => {
  const { exitCode, stdout, stderr } = await sent();
  expect({ exitCode, stdout, stderr }).toMatchInlineSnapshot(`
    {
      "exitCode": 2,
      "stderr": "signalman send: nothing was sent: the sample commit does not exist on GitHub, so "status" cannot report on it. You can send the state of a real GitRepo with --gitrepo NAMESPACE/NAME, or send only one webhook with --destination (chat, plain), or preview all requests with "signalman render". [WrongArguments]
    ",
      "stdout": "",
    }
  `);
  expect(stage.receiver.requests).toEqual([]);
});

test("a destination that does not subscribe to the event sends nothing, with exit code 0", async () => {
  const { exitCode, stdout, stderr } = await sent("--destination=failures");
  expect({ exitCode, stdout, stderr }).toMatchInlineSnapshot(`
    {
      "exitCode": 0,
      "stderr": "signalman send: Notification fleet-default/deployments, destination "failures" sends nothing: it does not subscribe to GitRepoReady, only to GitRepoFailed
    ",
      "stdout": "",
    }
  `);
});

test("the cluster is not read unless it is needed", async () => {
  const { exitCode } = await sent("--destination=plain", `--kubeconfig=${stage.missingKubeconfig}`);
  expect(exitCode).toBe(0);
});

test("Ctrl-C aborts the request in flight, and nothing else is sent", async () => {
  stage.receiver.behave({ kind: "hang" });
  const stop = new AbortController();
  let stderr = "";
  const write = (chunk: unknown, _: BufferEncoding, done: () => void) => {
    stderr += String(chunk);
    done();
  };
  const twice = `apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: deployments, namespace: fleet-default }
spec: { destinations: [{ name: one, webhook: { url: "${stage.receiverUrl}" } }, { name: other, webhook: { url: "${stage.receiverUrl}" } }] }
`;
  const running = sendCommand({
    args: ["-", "--event=GitRepoReady", "--allow-egress=127.0.0.0/8"],
    env: { KUBECONFIG: stage.kubeconfig },
    stdin: Readable.from([Buffer.from(twice)]),
    stdout: new Writable({ write: (_chunk, _encoding, done) => done() }),
    stderr: new Writable({ write }),
    signal: stop.signal,
  });
  await expect.poll(() => stage.receiver.requests.length).toBe(1);
  stop.abort();
  expect(await running).toBe(1);
  expect(stage.receiver.requests.length).toBe(1);
  expect(stderr.replaceAll(new URL(stage.receiverUrl).host, "hooks")).toMatchInlineSnapshot(`
    "signalman send: Notification fleet-default/deployments, destination "one" may not have been delivered: the request to hooks was canceled [Retrying]
    signalman send: interrupted before completion.
    "
  `);
});

test("a blocked request is marked as not sent, and the remedy is a flag that works", async () => {
  const args = ["-", "--event=GitRepoReady", "--destination=plain"];
  const { exitCode, stdout, stderr } = await runCommand(sendCommand, args, notificationTo(stage.receiverUrl));
  expect([exitCode, stdout.trimEnd().split("\n").at(-1)]).toEqual([1, "# not sent"]);
  expect(stderr).toContain("is a loopback address. Add --allow-egress 127.0.0.1. [EgressRefused]");
  expect(stage.receiver.requests).toEqual([]);
  const allowed = await runCommand(sendCommand, [...args, "--allow-egress", "127.0.0.1"], notificationTo(stage.receiverUrl));
  expect(allowed.exitCode).toBe(0);
});

test.each([
  ["refuse", "# not sent"],
  ["resetAfter", "# no response"],
] as const)("a receiver that does %s gives %s", async (kind, comment) => {
  stage.receiver.behave({ kind });
  expect((await sent("--destination=plain")).stdout.trimEnd().split("\n").at(-1)).toBe(comment);
});
