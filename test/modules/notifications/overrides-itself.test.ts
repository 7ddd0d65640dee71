import { expect, test } from "vitest";
import { checkCommand } from "../../../src/commands/check.ts";
import { runCommand } from "../../repository/docs/run-command.ts";
import { LookingAhead, bareGitRepo, notified } from "../../support/samples/looking-ahead.ts";

const destinations = [{ name: "hook", webhook: { url: "https://example.com" } }];
const spec = { overrides: "hook-pay", destinations };

test.each([
  ["hook", /spec\.overrides: "hook-pay" is this Notification's own name.*NothingToOverride/],
  ["hook-pay", /^$/],
])("check of a Notification that overrides its own name, together with the ClusterNotification %s", async (name, output) => {
  const objects = [
    { kind: "ClusterNotification", metadata: { name }, spec: { destinations } },
    { kind: "Notification", metadata: { name: "hook-pay", namespace: "fleet-default" }, spec },
  ];
  const text = objects.map((it) => JSON.stringify({ apiVersion: "signalman.dev/v1alpha1", ...it })).join("\n---\n");
  expect(await runCommand(checkCommand, ["-"], text)).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(output) });
});

test("its status warns until a ClusterNotification has the name, and it keeps its rules", () => {
  const player = new LookingAhead();
  player.restart(notified("fleet-default/hook-pay", spec), ...bareGitRepo("fleet-default/shop"));
  const warned = { isRejected: false, problems: [], warnings: [{ code: "NothingToOverride" }] };
  expect(player.reportOn("fleet-default/hook-pay")).toMatchObject(warned);
  expect(player.state.notifications.resolution.getClusterRules("fleet-default")).toMatchObject([{ suspended: false }]);
  player.rest(notified("/hook-pay", { destinations }));
  expect(player.reportOn("fleet-default/hook-pay")?.warnings).toBeUndefined();
});
