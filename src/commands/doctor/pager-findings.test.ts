import { describe, expect, test } from "vitest";
import { type DoctorStage, addUsualFleet, useDoctorStage } from "../../../test/samples/doctor-stage.ts";

const start = useDoctorStage();

async function installed(): Promise<DoctorStage> {
  const stage = addUsualFleet(await start());
  await stage.install();
  return stage;
}

const pager = (when = "production") =>
  `destinations: [{ name: pager, when: '${when}', webhook: { preset: pagerduty, auth: { body: { secretRef: { name: pagerduty, key: routingKey } } } } }]`;
const hook = "destinations: [{ name: hook, webhook: { url: https://example.com } }]";

describe("production that no pager covers", () => {
  const inTarget = (env: string) =>
    `targets: [{ name: ${env}, match: { clusterSelector: { matchLabels: { env: ${env} } } }, ${pager("true")} }]`;

  test.each([
    ["a chat alone", hook, "search, shop"],
    ["the guide's pager", pager(), undefined],
    ["a filter for one app", pager('app.name == "shop"'), "search"],
    ["a filter with another spelling", pager('stage == "production"'), "search, shop"],
    ["a selector", `${pager()}\ngitRepos: { names: [search] }`, "shop"],
    ["a suspended pager", `${pager()}\nsuspend: true`, "search, shop"],
    ["a pager in production's target", inTarget("prod"), undefined],
    ["a pager in staging's target", inTarget("staging"), "search, shop"],
  ])("with %s", async (_, spec, apps) => {
    const stage = await installed();
    stage.notification("fleet-default/pager", spec);
    expect(/No pager covers .* in fleet-default: (.*?)\./.exec((await stage.doctor("-o", "wide")).stdout)?.[1]).toBe(apps);
  });

  test("is none with the alerts for Alertmanager", async () => {
    const stage = await installed();
    await stage.install({ args: ["--app-metrics"] });
    expect((await stage.doctor()).stdout).not.toContain("NoPager");
  });
});
