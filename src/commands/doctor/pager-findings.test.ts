import { describe, expect, test } from "vitest";
import { pagerSpec, useDoctorStage, withInstall } from "../../../test/support/samples/doctor-stage.ts";

const start = useDoctorStage();

const hook = "destinations: [{ name: hook, webhook: { url: https://example.com } }]";

describe("production that no pager covers", () => {
  const inTarget = (env: string) =>
    `targets: [{ name: ${env}, match: { clusterSelector: { matchLabels: { env: ${env} } } }, ${pagerSpec("true")} }]`;

  test.each([
    ["a chat alone", hook, "search, shop"],
    ["the guide's pager", pagerSpec(), undefined],
    ["a filter for one app", pagerSpec('app.name == "shop"'), "search"],
    ["a filter with another spelling", pagerSpec('stage == "production"'), "search, shop"],
    ["a selector", `${pagerSpec()}\ngitRepos: { names: [search] }`, "shop"],
    ["a suspended pager", `${pagerSpec()}\nsuspend: true`, "search, shop"],
    ["a pager in production's target", inTarget("prod"), undefined],
    ["a pager in staging's target", inTarget("staging"), "search, shop"],
  ])("with %s", async (_, spec, apps) => {
    const stage = await withInstall(await start());
    stage.notification("fleet-default/pager", spec);
    expect(/Paging is not configured for .* in fleet-default: (.*?)\./.exec((await stage.doctor("-o", "wide")).stdout)?.[1]).toBe(
      apps,
    );
  });

  test("is not reported if the alerts for Alertmanager are enabled", async () => {
    const stage = await withInstall(await start());
    await stage.install({ args: ["--app-metrics"] });
    expect((await stage.doctor()).stdout).not.toContain("NoPager");
  });
});
