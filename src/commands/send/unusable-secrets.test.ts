import { expect, onTestFinished, test } from "vitest";
import { startWebhookReceiver } from "../../../simulator/faces/webhook-receiver.ts";
import { createReceiverWorld } from "../../../simulator/world/receiver.ts";
import { runCommand } from "../../../test/repository/docs/run-command.ts";
import { type DoctorStage, useDoctorStage } from "../../../test/support/samples/doctor-stage.ts";
import { sendCommand } from "../send.ts";

const start = useDoctorStage();

const file = `{ apiVersion: signalman.dev/v1alpha1, kind: Notification, metadata: { name: chat }, spec: { destinations: [
  { name: chat, webhook: { urlSecretRef: { name: chat, key: url } } }] } }`;

/** Sends a test message that is delivered, and returns what `send` prints after that. */
async function afterDelivery(stage: DoctorStage, namespace: string, { output = "text" } = {}) {
  const receiver = await startWebhookReceiver(createReceiverWorld({ now: () => 0 }));
  onTestFinished(() => receiver.close());
  stage.secret(`${namespace}/chat`, { url: receiver.url });
  const args = ["-", "--event=GitRepoReady", "-n", namespace, "-o", output, "--allow-egress=127.0.0.0/8"];
  const { exitCode, stdout, stderr } = await runCommand(sendCommand, args, file, { KUBECONFIG: stage.kubeconfig });
  const [result, ...rest] = stderr.split("\n");
  expect([exitCode, result]).toEqual([0, expect.stringMatching(/was delivered$/)]);
  return { said: rest.join("\n"), stdout };
}

test("there is no warning before the install, or if the install can use the Secret", async () => {
  const stage = await start();
  expect((await afterDelivery(stage, "fleet-local")).said).toBe("");
  await stage.install();
  expect((await afterDelivery(stage, "fleet-default")).said).toBe("");
});

test("a Secret in a namespace that the install may not read is a warning, with the remedy", async () => {
  const stage = await start();
  await stage.install();
  expect((await afterDelivery(stage, "fleet-local")).said).toMatchInlineSnapshot(`
    "signalman send: warning: the installed Signalman would not be able to deliver this [SecretMissing]. Signalman does not have permission to read the Secret fleet-local/chat, so Notification fleet-local/chat cannot send. Add fleet-local to the Helm value secrets.namespaces.
        helm upgrade signalman deploy/chart --namespace signalman --reset-then-reuse-values --wait --set-json 'secrets.namespaces=["fleet-default","fleet-local"]'
    "
  `);
  const { stdout } = await afterDelivery(stage, "fleet-local", { output: "json" });
  expect(JSON.parse(stdout)).toMatchObject({ outcome: "delivered", warnings: [expect.stringContaining("secrets.namespaces")] });
});

test("a Secret without the label is rejected, also before the install", async () => {
  const stage = await start();
  stage.secret("fleet-default/chat", { url: "http://127.0.0.1:9/" }, { isLabelled: false });
  const args = ["-", "--event=GitRepoReady", "-n", "fleet-default"];
  const { exitCode, stderr } = await runCommand(sendCommand, args, file, { KUBECONFIG: stage.kubeconfig });
  expect([exitCode, stderr]).toEqual([1, expect.stringMatching(/Never label .* kubectl label secret chat .*SecretMissing/)]);
});

test("an install that a tenant could have faked gets no command", async () => {
  const stage = await start();
  await stage.install();
  const metadata = { namespace: "billing", name: "signalman", labels: { "app.kubernetes.io/name": "signalman" } };
  stage.put({ kind: "Deployment", metadata, spec: { template: { spec: { containers: [{ args: ["run"] }] } } } });
  const { said } = await afterDelivery(stage, "fleet-local");
  expect(said).toMatch(/not checked.* billing, signalman.*--signalman-namespace/);
  expect(said).not.toContain("helm");
});

test("a user who may not read the install gets a note that it was not checked", async () => {
  const stage = await start();
  await stage.install();
  stage.forbid(["deployments"]);
  expect((await afterDelivery(stage, "fleet-local")).said).toContain("not checked");
});
