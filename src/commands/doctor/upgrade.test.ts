import { describe, expect, test } from "vitest";
import { hookWith, patchMetadata } from "../../../test/support/samples/broken-installs.ts";
import {
  type DoctorStage,
  type Installing,
  addUsualFleet,
  useDoctorStage,
  withInstall,
} from "../../../test/support/samples/doctor-stage.ts";

// The new `doctor`, run against an installation of 0.6.0.

const start = useDoctorStage();
const unlabelled = { isLabelled: false };
/** What 0.6.0 has written into a Notification that it delivers. */
const delivering = {
  observedGeneration: 1,
  conditions: [
    { type: "Ready", status: "True", reason: "Valid" },
    { type: "Delivering", status: "True", reason: "Delivering" },
  ],
};

async function startOld(installing: Installing = {}, values: object = { clusterNotification: { enabled: false } }) {
  const stage = addUsualFleet(await start());
  await stage.installOldDefault(installing);
  if (installing.isByHelm !== false) stage.release(values);
  addHook(stage, "fleet-default");
  return stage;
}

function addHook(stage: DoctorStage, namespace: string, options = { isLabelled: true }): void {
  stage.gitRepo(`${namespace}/repo`, "https://github.com/acme/repo");
  stage.notification(`${namespace}/hook`, hookWith("hook"), delivering);
  stage.secret(`${namespace}/hook`, { token: "t" }, options);
}

async function listCommands(stage: DoctorStage, ...args: readonly string[]): Promise<readonly string[]> {
  const { findings } = await stage.findings(...args);
  return findings.flatMap((it) => it.commands).map((it) => it.replace(/ signalman deploy\/chart .* --wait/, ""));
}

const label = (name: string, namespace: string) =>
  `kubectl label secret ${name} --namespace ${namespace} signalman.dev/secret=true --overwrite`;

test("an installation that relies on no old default has no finding", async () => {
  expect(await (await startOld()).findings()).toEqual({ exitCode: 0, findings: [] });
});

test("a recommended installation has no finding", async () => {
  const stage = await withInstall(await start());
  patchMetadata(stage, "Deployment", "signalman/signalman", { annotations: { "signalman.dev/safe-defaults": null } });
  patchMetadata(stage, "ClusterNotification", "/deployments", { annotations: { "meta.helm.sh/release-name": "signalman" } });
  stage.release({ recommended: "byApp" });
  addHook(stage, "fleet-default");
  expect(await stage.findings()).toEqual({ exitCode: 0, findings: [] });
});

test("the labels come first, and the first upgrade has all values", async () => {
  const stage = await startOld({}, {});
  for (const it of ["fleet-default", "team-a"]) addHook(stage, it, unlabelled);
  expect((await stage.findings()).exitCode).toBe(1);
  expect(await listCommands(stage)).toEqual([
    label("hook", "fleet-default"),
    label("hook", "team-a"),
    `helm upgrade --set-json 'secrets.namespaces=["fleet-default","team-a"]' --set clusterNotification.enabled=false`,
    "helm upgrade --set clusterNotification.enabled=false",
  ]);
});

test("the text lists every Secret and every namespace", async () => {
  const stage = await startOld();
  const namespaces = Array.from({ length: 12 }, (_, index) => `team-${index}`);
  for (const it of namespaces) addHook(stage, it, unlabelled);
  const { stdout } = await stage.doctor();
  for (const it of namespaces) expect(stdout).toContain(label("hook", it));
  expect(stdout).not.toMatch(/and \d+ more of this kind/);
});

describe("a Secret without the label", () => {
  test("of a last valid spec", async () => {
    const stage = await startOld();
    stage.secret("fleet-default/earlier", { token: "t" }, unlabelled);
    stage.notification("fleet-default/edited", "destinations: [{ name: a, histroy: {} }]");
    stage.lastValid("fleet-default/edited", hookWith("earlier"));
    expect(await listCommands(stage)).toContain(label("earlier", "fleet-default"));
  });

  test("with the token of a git host", async () => {
    const stage = await startOld();
    const auth = "{ tokenSecretRef: { namespace: signalman, name: signalman-gitea, key: token } }";
    stage.notification(
      "/gitea",
      `destinations: [{ name: a, gitea: { apiUrl: https://example.com, auth: ${auth}, commitStatus: {} } }]`,
    );
    stage.secret("signalman/signalman-gitea", { token: "t" }, unlabelled);
    expect(await listCommands(stage)).toContain(label("signalman-gitea", "signalman"));
  });

  test("of a suspended Notification is a warning", async () => {
    const stage = await startOld();
    stage.notification("fleet-default/paused", `suspend: true\n${hookWith("paused")}`);
    expect((await stage.findings()).findings).toEqual([]);
    stage.secret("fleet-default/paused", { token: "t" }, unlabelled);
    expect((await stage.findings()).findings).toMatchObject([
      { severity: "warning", commands: [label("paused", "fleet-default")] },
    ]);
  });

  const metadata = { namespace: "fleet-default", name: "one" };
  const kubeconfig = "clusters:\n- name: a\nusers:\n- name: a\n";
  const owners: Record<string, (stage: DoctorStage) => void> = {
    "a GitRepoRestriction": (it) => it.put({ kind: "GitRepoRestriction", metadata, defaultClientSecretName: "hook" }),
    "an ImageScan": (it) => it.put({ kind: "ImageScan", metadata, spec: { secretRef: { name: "hook" } } }),
    "a Policy": (it) => it.put({ kind: "Policy", metadata, helmOp: { defaultHelmSecretName: "hook" } }),
    "a Cluster": (it) => it.put({ kind: "Cluster", metadata, spec: { kubeConfigSecret: "hook" } }),
    "a Cluster in another namespace": (it) =>
      it.put({
        kind: "Cluster",
        metadata: { ...metadata, namespace: "edge" },
        spec: { kubeConfigSecret: "hook", kubeConfigSecretNamespace: "fleet-default" },
      }),
    "a cluster that Fleet does not know": (it) => it.secret("fleet-default/hook", { token: "t", value: kubeconfig }, unlabelled),
  };
  test.each(Object.entries(owners))("of %s is never labeled", async (_, arrange) => {
    const stage = await startOld();
    addHook(stage, "fleet-default", unlabelled);
    arrange(stage);
    const message = expect.stringContaining("Use a dedicated Secret") as string;
    expect(await stage.findings()).toMatchObject({ exitCode: 1, findings: [{ message, commands: [] }] });
  });

  test("gets no command if its owner cannot be ruled out", async () => {
    const stage = await startOld();
    addHook(stage, "fleet-default", unlabelled);
    stage.forbid(["gitreporestrictions"]);
    expect(await stage.findings()).toMatchObject({ exitCode: 1, findings: [{ code: "SecretMissing", commands: [] }] });
  });
});

describe("a Secret outside fleet-default", () => {
  test("needs a Role without Helm, which clears the finding", async () => {
    const stage = await startOld({ isByHelm: false });
    addHook(stage, "team-a");
    const [finding] = (await stage.findings()).findings;
    expect(finding?.message).toMatch(/^After an upgrade.* team-a\/hook.* deploy\/secrets-one-namespace.yaml/);
    expect(finding?.commands[0]).toContain("create role signalman-secrets --namespace team-a");
    const metadata = { namespace: "team-a", name: "own" };
    const subjects = [{ kind: "ServiceAccount", namespace: "signalman", name: "signalman" }];
    stage.put({ kind: "Role", metadata, rules: [{ apiGroups: [""], resources: ["secrets"], verbs: ["get"] }] });
    stage.put({ kind: "RoleBinding", metadata, roleRef: { kind: "Role", name: "own" }, subjects });
    expect((await stage.findings()).findings.map((it) => it.code)).toEqual(["DefaultNotification"]);
  });

  const all = { secrets: { namespaces: ["*"] } };
  const parent = { metadata: { dependencies: [{ name: "signalman" }] }, values: { signalman: all } };
  const disabled = { clusterNotification: { enabled: false } };
  test.each<[string, (stage: DoctorStage) => void]>([
    ["the values ask for all namespaces", (it) => it.release({ ...all, ...disabled })],
    [
      "a parent chart asks for all namespaces",
      (it) => {
        patchMetadata(it, "Deployment", "signalman/signalman", { annotations: { "signalman.dev/subchart": "true" } });
        it.release({ signalman: disabled }, parent);
      },
    ],
    [
      "the upgrade is done",
      (it) => patchMetadata(it, "Deployment", "signalman/signalman", { annotations: { "signalman.dev/safe-defaults": "true" } }),
    ],
  ])("stays readable if %s", async (_, arrange) => {
    const stage = await startOld();
    addHook(stage, "team-a");
    arrange(stage);
    expect(await stage.findings()).toEqual({ exitCode: 0, findings: [] });
  });

  test("of another workspace stays in the list with -n", async () => {
    const stage = await startOld();
    for (const it of ["team-a", "team-b"]) addHook(stage, it);
    expect(await listCommands(stage, "-n", "team-a")).toEqual([
      `helm upgrade --set-json 'secrets.namespaces=["fleet-default","team-a","team-b"]'`,
    ]);
  });
});

describe("the default ClusterNotification", () => {
  test.each([
    [{}, 1],
    [{ clusterNotification: { enabled: "auto" } }, 1],
    [{ github: { enabled: false }, gitea: { apiUrl: "https://example.com" } }, 1],
    [{ github: { enabled: false }, clusterNotification: { spec: { destinations: [{ webhook: {} }] } } }, 1],
    [{ github: { enabled: false } }, 0],
  ])("with the values %j gives the exit code %i", async (values, exitCode) => {
    const findings = exitCode === 0 ? [] : [{ code: "DefaultNotification" }];
    expect(await (await startOld({}, values)).findings()).toMatchObject({ exitCode, findings });
  });

  test("would turn a Notification of its name into an override", async () => {
    const stage = await startOld({ isByHelm: false });
    stage.notification("fleet-default/deployments", hookWith("hook"));
    const message = expect.stringContaining("in fleet-default will then override it") as string;
    const commands = ["kubectl create --filename deploy/cluster-notification.yaml --save-config"];
    expect((await stage.findings()).findings).toMatchObject([{ message, commands }]);
  });

  test("would replace the user's own", async () => {
    const stage = await startOld({ isByHelm: false });
    stage.notification("/deployments", hookWith("hook, namespace: fleet-default"));
    const message = expect.stringContaining("replace your ClusterNotification deployments") as string;
    expect((await stage.findings()).findings).toMatchObject([{ message, commands: [] }]);
  });
});

test("each override that loses its Secret is listed, although its conditions are True", async () => {
  const stage = await startOld({ env: { REPOSITORY_POLICY: "team-a=acme/*" } });
  const names = ["a", "b", "c"];
  const auth = { bearer: { secretRef: { namespace: "fleet-default", name: "hook", key: "token" } } };
  const putDefault = (fields: object) =>
    stage.notification("/platform", {
      destinations: names.map((name) => ({ name, ...fields, webhook: { url: `https://example.com/${name}`, auth } })),
    });
  putDefault({});
  stage.gitRepo("team-a/repo", "https://github.com/acme/repo");
  stage.notification(
    "team-a/platform",
    { destinations: names.map((name) => ({ name, webhook: { method: "PUT" } })) },
    delivering,
  );
  const findings = names.map((it) => ({
    code: "SecretNotInherited",
    message: expect.stringContaining(`Destination "${it}" changes webhook.method`) as string,
    commands: ["kubectl edit clusternotification platform"],
  }));
  expect(await stage.findings()).toMatchObject({ exitCode: 1, findings });
  putDefault({ overridable: ["webhook.method"] });
  expect(await stage.findings()).toEqual({ exitCode: 0, findings: [] });
});
