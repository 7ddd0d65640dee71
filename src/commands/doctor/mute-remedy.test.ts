import { describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { runCommand } from "../../../test/repository/docs/run-command.ts";
import { addRejectedReports } from "../../../test/support/samples/broken-installs.ts";
import { type DoctorStage, useDoctorStage, withInstall } from "../../../test/support/samples/doctor-stage.ts";
import { paste } from "../../../test/support/samples/paste.ts";
import { checkCommand } from "../check.ts";
import { explainCommand } from "../explain.ts";

const start = useDoctorStage();

interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly spec: { readonly gitRepos?: { readonly names: readonly string[] }; readonly destinations: readonly object[] };
}

/**
 * Creates the manifests that `doctor` prints, and expects `check` to accept all Notifications of the cluster without a
 * warning.
 */
async function followAdvice(stage: DoctorStage): Promise<readonly Manifest[]> {
  const { findings } = JSON.parse((await stage.doctor("-o", "json")).stdout) as { findings: { commands: string[] }[] };
  const inputs = findings.flatMap((it) => it.commands).flatMap((it) => paste(it).input || []);
  const manifests = inputs.map((it) => JSON.parse(it) as Manifest);
  for (const it of manifests) stage.put({ ...it });
  stage.secret("fleet-default/pagerduty", { routingKey: "k" });
  const kinds = stage.objects.kinds.filter((it) => it.kind.endsWith("Notification"));
  const all = kinds.flatMap((it) => stage.objects.list(it).items).map((it) => stringify(it));
  const checked = await runCommand(checkCommand, ["-"], all.join("---\n"));
  expect([checked.exitCode, checked.stdout]).toEqual([0, ""]);
  return manifests.filter((it) => it.metadata.name !== "pagerduty");
}

const addOnGitLab = (stage: DoctorStage, name: string) =>
  stage.gitRepo(`fleet-default/${name}`, `https://gitlab.example.com/acme/${name}`);
const errorsOf = async (stage: DoctorStage) => (await stage.findings()).findings.filter((it) => it.severity === "error");
const status = "{ name: status, github: { commitStatus: {} } }";

test.each([
  [50, [50]],
  [51, [50, 1]],
])("%i GitRepos on another host get overrides of %j names", async (count, lengths) => {
  const stage = await withInstall(await start());
  for (let index = 0; index < count; index += 1) addOnGitLab(stage, `${"a".repeat(60)}${index}`);
  const manifests = await followAdvice(stage);
  expect(manifests.map((it) => it.spec.gitRepos?.names.length)).toEqual(lengths);
  expect(await errorsOf(stage)).toEqual([]);
});

test("a GitRepo that has an override gets no second one, and the finding names the one to edit", async () => {
  const stage = await withInstall(await start());
  for (const name of ["pay", "mail"]) addOnGitLab(stage, name);
  stage.notification(
    "fleet-default/deployments-pay",
    "{ overrides: deployments, gitRepos: { names: [pay] }, timing: { notReadyDeadline: 40m } }",
  );
  expect((await followAdvice(stage)).map((it) => it.spec.gitRepos?.names)).toEqual([["mail"]]);
  const message = expect.stringContaining("make the change in Notification fleet-default/deployments-pay (for pay).");
  expect(await errorsOf(stage)).toMatchObject([{ code: "NotInstalled", message, commands: [] }]);
});

test("the workspace's override still applies", async () => {
  const stage = await withInstall(await start());
  addOnGitLab(stage, "pay");
  stage.notification("fleet-default/deployments", "destinations: [{ name: hook, webhook: { url: https://example.com/team } }]");
  expect(await followAdvice(stage)).toHaveLength(1);
  expect((await stage.findings()).findings).toEqual([]);
  const { stdout } = await runCommand(explainCommand, ["fleet-default/pay", "--notifications"], "", {
    KUBECONFIG: stage.kubeconfig,
  });
  expect(stdout).toContain("https://example.com/team");
});

test("a final destination gets no override, which could not change it", async () => {
  const stage = await withInstall(await start());
  addOnGitLab(stage, "pay");
  stage.notification("/deployments", { destinations: [{ ...(parse(status) as object), final: true }] });
  expect(await followAdvice(stage)).toEqual([]);
  expect((await errorsOf(stage))[0]?.message).toContain("make the change in ClusterNotification deployments (for pay).");
});

const prod = "name: prod, match: { clusterSelector: { matchLabels: { env: prod } } }";
test.each([
  ["a Notification", "fleet-default/deployments", `destinations: [${status}]`],
  [
    "a target",
    "/deployments",
    `{ destinations: [{ name: history, history: {} }], targets: [{ ${prod}, destinations: [${status}] }] }`,
  ],
  [
    "the spec and a target",
    "/deployments",
    `{ destinations: [${status}], targets: [{ ${prod}, destinations: [{ name: status, suspend: false }] }] }`,
  ],
])("the override suspends a destination of %s", async (_, fullName, spec) => {
  const stage = await withInstall(await start());
  stage.remove("ClusterNotification", "/deployments");
  addOnGitLab(stage, "pay");
  stage.notification(fullName, spec);
  expect(await followAdvice(stage)).toHaveLength(1);
  expect(await errorsOf(stage)).toEqual([]);
});

describe("a repository that has accepted no report", () => {
  test("may belong to somebody else, so the finding suspends its statuses and comments, and nothing else", async () => {
    const stage = await withInstall(await start());
    addRejectedReports(stage);
    expect((await errorsOf(stage)).at(-1)).toMatchObject({
      code: "HeldBack",
      message: expect.stringContaining("If you do not own this repository"),
    });
    expect((await followAdvice(stage)).map((it) => it.spec)).toEqual([
      {
        overrides: "deployments",
        gitRepos: { names: ["shop"] },
        destinations: ["status", "pr"].map((name) => ({ name, suspend: true })),
      },
    ]);
  });

  test("is not suspended if the cause is an outage of its host", async () => {
    const stage = await withInstall(await start());
    addRejectedReports(stage, "Retrying");
    const stuck = { code: "HeldBack", commands: ["kubectl get deliveries --namespace fleet-default"] };
    expect(await errorsOf(stage)).toMatchObject([stuck, stuck]);
  });
});
