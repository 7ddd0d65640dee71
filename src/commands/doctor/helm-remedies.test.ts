import { expect, test } from "vitest";
import { patchMetadata } from "../../../test/support/samples/broken-installs.ts";
import { type DoctorStage, useDoctorStage, withInstall } from "../../../test/support/samples/doctor-stage.ts";

const start = useDoctorStage();

async function findFirst(stage: DoctorStage) {
  const { findings } = await stage.findings();
  return findings[0];
}

test.each([
  ["Helm 4", { manager: "helm", operation: "Apply" }, true],
  ["Helm 3", { manager: "helm", operation: "Update" }, false],
  ["Helm 3, and a change by kubectl", { manager: "kubectl", operation: "Apply" }, false],
])("an upgrade after an install by %s avoids conflicts only where there can be some", async (_, entry, hasOption) => {
  const stage = await withInstall(await start());
  patchMetadata(stage, "Deployment", "signalman/signalman", { managedFields: [entry] });
  stage.remove("ClusterRoleBinding", "/signalman");
  const [command = ""] = (await findFirst(stage))?.commands ?? [];
  expect(command).toMatch(/^helm upgrade signalman /);
  expect(command.includes("--server-side=false")).toBe(hasOption);
});

test("a subchart gets values, because a command would replace its parent chart", async () => {
  const stage = await withInstall(await start());
  const annotations = { "meta.helm.sh/release-name": "platform", "signalman.dev/subchart": "true" };
  patchMetadata(stage, "Deployment", "signalman/signalman", { annotations });
  stage.fleetConfig("v0.16.1", "1m");
  const remedy = `part of the release platform, so change the subchart's Helm values (env.AGENT_CHECKIN_INTERVAL: "1m").`;
  expect(await findFirst(stage)).toMatchObject({ message: expect.stringContaining(remedy), commands: [] });
});

test("the error of a policy that rejects the Pods is quoted", async () => {
  const stage = await withInstall(await start());
  const deployment = stage.objects.kinds.find((it) => it.kind === "Deployment")!;
  const conditions = [{ type: "ReplicaFailure", reason: "FailedCreate", message: "denied request: a Pod needs the label team" }];
  const write = { namespace: "signalman", name: "signalman", patch: { status: { conditions } } };
  stage.objects.patch(deployment, write, { nowMs: 0, subresource: "status" });
  stage.lease("", 600_000);
  const message = expect.stringMatching(/rejects its Pod: denied request: a Pod needs the label team\. .*podLabels/) as string;
  expect(await findFirst(stage)).toMatchObject({ code: "NotRunning", message });
});
