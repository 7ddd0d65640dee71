import { expect, test } from "vitest";
import { helmAnnotations } from "../../../test/support/samples/broken-installs.ts";
import { type DoctorStage, addUsualFleet, useDoctorStage, withInstall } from "../../../test/support/samples/doctor-stage.ts";
import { paste } from "../../../test/support/samples/paste.ts";

const start = useDoctorStage();

/** What the owner of the namespace `billing` can create: a Deployment with Signalman's label, and a Lease. */
function addLookalike(stage: DoctorStage, release = "signalman$(marker)"): void {
  const annotations = { ...helmAnnotations, "meta.helm.sh/release-name": release };
  const metadata = { namespace: "billing", name: "signalman", labels: { "app.kubernetes.io/name": "signalman" } };
  const template = { spec: { serviceAccountName: "signalman", containers: [{ name: "signalman", args: ["run"] }] } };
  stage.put({ kind: "Deployment", metadata: { ...metadata, annotations } as typeof metadata, spec: { template } });
  addLease(stage, new Date());
}

function addLease(stage: DoctorStage, renewed: Date): void {
  const spec = { holderIdentity: "a-pod", renewTime: renewed.toISOString().replace("Z", "000Z") };
  stage.put({ kind: "Lease", metadata: { namespace: "billing", name: "signalman" }, spec });
}

const commandsOf = async (stage: DoctorStage, ...args: string[]) =>
  (await stage.findings(...args)).findings.flatMap((it) => it.commands);

test("several installs are listed, and none gets a command until the user has chosen it", async () => {
  const stage = await withInstall(await start());
  stage.gitRepo("team-a/shop", "https://github.com/acme/shop");
  addLookalike(stage);
  const message = expect.stringMatching(/label in billing, signalman\..* --signalman-namespace/);
  expect(await stage.findings()).toEqual({
    exitCode: 3,
    findings: [{ severity: "notChecked", code: "InstallNotChosen", message, commands: [] }],
  });
  expect((await stage.doctor()).stdout).not.toContain("Signalman is running");
  expect(await commandsOf(stage, "--signalman-namespace", "signalman")).toEqual([
    expect.stringMatching(/^helm upgrade signalman deploy\/chart --namespace signalman .*team-a=acme\/shop/),
  ]);
});

test("the release name of a chosen install is one argument", async () => {
  const stage = await withInstall(await start());
  addLookalike(stage);
  const [upgrade = ""] = await commandsOf(stage, "--signalman-namespace", "billing");
  expect(paste(upgrade).calls.map((it) => it.slice(0, 3))).toEqual([["helm", "upgrade", "signalman$(marker)"]]);
});

test("the only install gets no command either if it is in another namespace and has no cluster-wide permission", async () => {
  const stage = addUsualFleet(await start());
  stage.notification("/deployments", "destinations: [{ name: status, github: { commitStatus: {} } }]");
  addLookalike(stage, "signalman");
  expect(await stage.findings()).toMatchObject({ exitCode: 3, findings: [{ code: "InstallNotChosen", commands: [] }] });
});

test("the only install needs no flag in another namespace if a cluster admin has given it its permissions", async () => {
  const stage = await withInstall(await start());
  stage.remove("Deployment", "signalman/signalman");
  addLookalike(stage, "signalman");
  const subjects = [{ kind: "ServiceAccount", name: "signalman", namespace: "billing" }];
  stage.put({
    kind: "ClusterRoleBinding",
    metadata: { name: "signalman" },
    subjects,
    roleRef: { kind: "ClusterRole", name: "signalman" },
  });
  expect((await stage.doctor()).stdout).toContain("Signalman is running in the namespace billing.");
});

test("before the install, a Deployment with the label changes nothing", async () => {
  const stage = addUsualFleet(await start("signalman.dev"));
  const { stdout } = await stage.doctor();
  addLookalike(stage);
  expect(await stage.doctor()).toMatchObject({ exitCode: 0, stdout });
});

test("a Lease does not choose the namespace of a new install", async () => {
  const stage = addUsualFleet(await start());
  stage.notification("/deployments", "destinations: [{ name: history, history: {} }]");
  addLease(stage, new Date(Date.now() - 600_000));
  expect((await commandsOf(stage))[0]).toContain("--install signalman deploy/chart --namespace signalman ");
  expect((await commandsOf(stage, "--signalman-namespace", "ops"))[0]).toMatch(/ --namespace ops .* --reset-then-reuse-values /);
});
