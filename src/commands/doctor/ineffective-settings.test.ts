import { expect, test } from "vitest";
import { type DoctorStage, useDoctorStage, withInstall } from "../../../test/support/samples/doctor-stage.ts";

const start = useDoctorStage();
const chat = { name: "chat", webhook: { url: "https://example.com" } };

test.each<[string, (stage: DoctorStage) => unknown]>([
  ["WEBHOOK_SECRET is not set. Add it to the Secret signalman-github-app", (it) => it.install({ receivesWebhooks: true })],
  [
    'notifications[1].metadata has the field "suspend"',
    (it) => it.release({ notifications: [{ metadata: { name: "a", uid: "1" } }, { metadata: { name: "b", suspend: true } }] }),
  ],
  [
    "clusterNotification.spec.destinations replaces the default list",
    (it) => {
      it.release({ clusterNotification: { spec: { destinations: [chat] } } });
      it.notification("/deployments", { destinations: [chat] });
    },
  ],
])("%s", async (text, arrange) => {
  const stage = await withInstall(await start());
  await arrange(stage);
  const finding = { code: "IneffectiveSetting", message: expect.stringContaining(text) as string };
  expect(await stage.findings()).toMatchObject({ exitCode: 0, findings: [finding] });
});

test("the same settings are accepted where they have their effect", async () => {
  const stage = await withInstall(await start());
  await stage.install({ receivesWebhooks: true, env: { WEBHOOK_SECRET: "s" } });
  stage.release({ clusterNotification: { spec: { destinations: [chat, { name: "status", github: { commitStatus: {} } }] } } });
  expect(await stage.findings()).toEqual({ exitCode: 0, findings: [] });
});
