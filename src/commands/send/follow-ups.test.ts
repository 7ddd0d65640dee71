import { afterEach, beforeEach, expect, test } from "vitest";
import { startWebhookReceiver } from "../../../simulator/faces/webhook-receiver.ts";
import { createReceiverWorld, type ReceiverWorld } from "../../../simulator/world/receiver.ts";
import { runCommand } from "../../../test/repository/docs/run-command.ts";
import { recipe } from "../../../test/support/samples/recipe.ts";
import { checkCommand } from "../check.ts";
import { renderCommand } from "../render.ts";
import { sendCommand } from "../send.ts";

let receiver: ReceiverWorld;
let face: Awaited<ReturnType<typeof startWebhookReceiver>>;
beforeEach(async () => {
  receiver = createReceiverWorld({ now: () => 0 });
  face = await startWebhookReceiver(receiver);
});
afterEach(async () => await face.close());

/** The issue recipe, without credentials. */
function notification(changes: object = {}): string {
  const destination = recipe("issue");
  const webhook = { ...destination.webhook, url: `${face.url}/issues`, auth: undefined, ...changes };
  const spec = { destinations: [{ ...destination, webhook }] };
  return JSON.stringify({ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name: "issue" }, spec });
}

async function tried(command: typeof sendCommand, ...flags: string[]) {
  const { exitCode, stdout, stderr } = await runCommand(command, ["-", "--event=AppRecovered", ...flags], notification());
  const lines = stdout.replaceAll(face.url, "").replaceAll(/^### .*"issue"/gm, "###");
  return { exitCode, stderr, lines: lines.match(/^(#|POST|PATCH).*/gm)?.join(" · ") };
}

const sent = () => tried(sendCommand, "--allow-egress=127.0.0.0/8");
const opened = { kind: "status", status: 201, body: '{"number": 7}' } as const;

test("render shows the first request and the follow-ups, with a placeholder for the response", async () => {
  expect((await tried(renderCommand)).lines).toBe(
    "### · POST /issues · ###, follow-up · PATCH /issues/remembered-number · ###, follow-up · POST /issues/remembered-number/comments",
  );
});

test("send opens an issue for a recovery, and closes it with the number from the response", async () => {
  receiver.behaveNext(opened);
  expect(await sent()).toMatchObject({
    exitCode: 0,
    lines:
      "### · POST /issues · # response: 201 · ###, follow-up · PATCH /issues/7 · # response: 204 · ###, follow-up · POST /issues/7/comments · # response: 204",
  });
  expect(receiver.requests.map((it) => `${it.path} ${it.body.replaceAll(/\s+/g, " ")}`)).toEqual([
    expect.stringMatching(/^\/issues .*only a test/),
    '/issues/7 { "state": "closed" } ',
    expect.stringMatching(/^\/issues\/7\/comments .*has recovered/),
  ]);
});

test("send fails if a value is missing from the response", async () => {
  const { exitCode, stderr } = await sent();
  expect([exitCode, receiver.requests.length]).toEqual([1, 1]);
  expect(stderr).toContain("webhook.remember.number (answer.number) is missing, because the response has no body");
});

test("send fails if the follow-up's path is wrong, and posts nothing more", async () => {
  receiver.behaveNext(opened, { kind: "status", status: 404 });
  const { exitCode, stderr } = await sent();
  expect([exitCode, receiver.requests.length]).toEqual([1, 2]);
  expect(stderr).toMatch(/webhook.followUp.requests\[0\]: .* returned 404. Check the path/);
});

test("check tries a follow-up's body with the events that it is sent for", async () => {
  const body = "[{{#each pullRequests}}{{json title}}{{/each}}]";
  const checked = (when: string) =>
    runCommand(
      checkCommand,
      ["-"],
      notification({ remember: { number: "answer.number" }, followUp: { requests: [{ when, body }] } }),
    );
  const { exitCode, stdout } = await checked("true");
  expect([exitCode, stdout]).toEqual([1, expect.stringMatching(/followUp.requests\[0\].body.*with two pull requests/s)]);
  expect((await checked("size(pullRequests) < 2")).exitCode).toBe(0);
});
