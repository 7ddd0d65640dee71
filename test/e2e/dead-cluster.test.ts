import { expect, onTestFinished, test } from "vitest";
import { Stage } from "./stage.ts";

// Only a real watch shows that an idle connection is enough to detect missed check-ins. That takes five real minutes.

const clusters = "/apis/fleet.cattle.io/v1alpha1/namespaces/fleet-default/clusters";
const notifications = "/apis/signalman.dev/v1alpha1/namespaces/fleet-default/notifications";
const waitMs = 600_000;

test(
  "the chat and the pager are notified when a cluster stops checking in, and when it returns",
  { timeout: 2 * waitMs },
  async () => {
    const stage = await Stage.start();
    onTestFinished(() => stage.stop());
    const write = async (method: string, path: string, body: object) => {
      const answer = await stage.client.request(method, path, { body });
      expect(answer.code, JSON.stringify(answer.body)).toBeLessThan(300);
    };
    const checkIn = async () => {
      const { body } = await stage.client.request("GET", `${clusters}/south`);
      await write("PUT", `${clusters}/south/status`, {
        ...(body as object),
        status: { agent: { lastSeen: new Date().toISOString() } },
      });
    };
    await write("POST", "/api/v1/namespaces", { apiVersion: "v1", kind: "Namespace", metadata: { name: "fleet-default" } });
    const metadata = { name: "south", labels: { env: "prod" } };
    await write("POST", clusters, { apiVersion: "fleet.cattle.io/v1alpha1", kind: "Cluster", metadata, spec: {} });
    await checkIn();
    const secret = {
      apiVersion: "v1",
      kind: "Secret",
      metadata: { name: "pager", labels: { "signalman.dev/secret": "true" } },
      stringData: { key: "routing-key" },
    };
    await write("POST", "/api/v1/namespaces/fleet-default/secrets", secret);
    const pager = { preset: "pagerduty", url: stage.receiverUrl, auth: { body: { secretRef: { name: "pager", key: "key" } } } };
    const destinations = [
      { name: "chat", webhook: { preset: "slack", url: stage.receiverUrl } },
      { name: "pager", when: "production", webhook: pager },
    ];
    const notification = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name: "on-call" } };
    await write("POST", notifications, { ...notification, spec: { destinations } });
    const product = stage.startProduct("", { AGENT_CHECKIN_INTERVAL: "1m" });
    onTestFinished(async () => void (await product.stop()));

    const heard = () =>
      stage.receiver.requests
        .map(({ body }) => JSON.parse(body) as { text?: string; event_action?: string })
        .map((it) => it.event_action ?? it.text?.split(" · ")[0] ?? "")
        .toSorted();
    const silent = "❌ Cluster south (prod) is offline";
    await expect.poll(heard, { timeout: waitMs }).toEqual(["trigger", silent]);
    await checkIn();
    await expect.poll(heard).toEqual(["resolve", "trigger", "▶️ Cluster south (prod) is back online", silent]);
  },
);
