import { readFile } from "node:fs/promises";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { brokenInstalls, helmAnnotations, hookWith, patchMetadata } from "../../../test/support/samples/broken-installs.ts";
import { type DoctorStage, useDoctorStage, withInstall } from "../../../test/support/samples/doctor-stage.ts";
import { paste } from "../../../test/support/samples/paste.ts";
import type { DoctorFinding } from "./finding.ts";

const start = useDoctorStage();
const fromGit = { labels: { "objectset.rio.cattle.io/hash": "1" } };
const jsonOf = async (stage: DoctorStage) =>
  JSON.parse((await stage.doctor("-o", "json")).stdout) as { findings: DoctorFinding[]; helmValues: object };

describe("a Secret that Fleet uses", () => {
  const states: Record<string, (stage: DoctorStage, fullName: string) => void> = {
    "without the label": (stage, it) => stage.secret(it, { token: "t" }, { isLabelled: false }),
    "with a value that Signalman cannot use": (stage, it) => stage.secret(it, { token: "\n" }),
    "that does not exist": () => {},
  };
  const users = [
    ["GitRepo", "clientSecretName", "auth"],
    ["GitRepo", "helmSecretName", "auth"],
    ["GitRepo", "helmSecretNameForPaths", "auth"],
    ["GitRepo", "ociRegistrySecret", "auth"],
    ["GitRepo", "webhookSecret", "auth"],
    ["HelmOp", "helmSecretName", "auth"],
    ["GitRepo", "branch", "gitcredential"],
    ["GitRepo", "branch", "ocistorage"],
  ] as const;

  describe.each(Object.entries(states))("%s gets no command", (_, arrange) => {
    test.each(users)("%s with %s: %s", async (kind, field, name) => {
      const stage = await withInstall(await start());
      stage.put({
        kind,
        metadata: { namespace: "fleet-default", name: "b" },
        spec: { repo: "https://github.com/acme/b", [field]: name },
      });
      stage.notification("fleet-default/hook", hookWith(name));
      arrange(stage, `fleet-default/${name}`);
      const message = expect.stringContaining("contains the credentials of a GitRepo or HelmOp");
      expect((await stage.findings()).findings.filter((it) => it.severity === "error")).toMatchObject([
        { message, commands: [] },
      ]);
    });
  });
});

describe("a problem with a Secret is blamed only on", () => {
  const blamed = async (stage: DoctorStage) =>
    (await stage.findings()).findings.map((it) => /, so (.*) cannot send/.exec(it.message)?.[1]);

  test.each([{}, { shop: "\n" }])("the Notification whose key is wrong: %j", async (values) => {
    const stage = await withInstall(await start());
    stage.secret("fleet-default/hook", { pay: "t", ...values });
    for (const key of ["shop", "pay"]) stage.notification(`fleet-default/${key}`, hookWith("hook", key));
    expect(await blamed(stage)).toEqual(["Notification fleet-default/shop"]);
  });

  test("the Notification that cannot use the value", async () => {
    const stage = await withInstall(await start());
    stage.secret("fleet-default/hook", { token: "t" });
    stage.notification("fleet-default/pay", hookWith("hook"));
    stage.notification(
      "fleet-default/shop",
      "destinations: [{ name: a, webhook: { urlSecretRef: { name: hook, key: token } } }]",
    );
    expect(await blamed(stage)).toEqual(["Notification fleet-default/shop"]);
  });

  test.each([
    ["theirs", "destinations: [{ name: hook, when: production }]", "Notification fleet-default/all"],
    ["ours", hookWith("theirs"), "Notification fleet-default/own"],
  ])("the level that names it: the default has the Secret %s", async (ofDefault, override, expected) => {
    const stage = await withInstall(await start());
    stage.secret("fleet-default/ours", { token: "t" });
    stage.notification("fleet-default/all", hookWith(ofDefault));
    stage.notification("fleet-default/own", `overrides: all\ngitRepos: { names: [shop] }\n${override}`);
    expect(await blamed(stage)).toEqual([expected]);
  });
});

test.each([
  [
    { annotations: helmAnnotations },
    "It is managed by Helm, so change the release values",
    ["helm get values notifier --namespace signalman"],
  ],
  [
    { annotations: helmAnnotations, ...fromGit },
    "It is deployed by Fleet, so change its manifest or its Helm values in git.",
    [],
  ],
])("a Notification with %j is not edited by hand", async (metadata, message, commands) => {
  const stage = await withInstall(await start());
  stage.notification("/hook", "destinations: [{ name: a, histroy: {} }]");
  patchMetadata(stage, "ClusterNotification", "/hook", metadata);
  expect((await stage.findings()).findings).toMatchObject([{ message: expect.stringContaining(message), commands }]);
});

test("an install that Fleet deploys gets its values, and no helm upgrade", async () => {
  const stage = await start();
  await brokenInstalls["a Helm install with many faults"]?.(stage);
  patchMetadata(stage, "Deployment", "signalman/signalman", fromGit);
  const { findings } = await stage.findings();
  expect(findings.flatMap((it) => it.commands).join()).not.toContain("helm upgrade");
  expect(findings.find((it) => it.code === "NoShard")?.message).toContain('change its Helm values in git (shards: ["two"]).');
});

test("the pager that it creates is the recipe's, for production", async () => {
  const stage = await withInstall(await start());
  const [command = ""] = (await jsonOf(stage)).findings.flatMap((it) => it.commands);
  const recipe = await readFile("docs/recipes/pagerduty.yaml", "utf8");
  expect(JSON.parse(paste(command).input)).toEqual(parse(recipe.replace("# when", "when")));
});

describe("it prints no value that the chart or run rejects", () => {
  test.each([[["fleet-local"]], [[]]])("a Fleet without fleet-default, with GitRepos in %j", async (namespaces) => {
    const stage = await start("signalman.dev");
    for (const it of namespaces) stage.gitRepo(`${it}/shop`, "https://github.com/acme/shop");
    expect((await jsonOf(stage)).helmValues).toEqual({ "secrets.namespaces": ["fleet-local"] });
  });

  const cases: Record<string, (stage: DoctorStage) => void> = {
    "a namespace that does not exist": (it) => it.notification("/hook", hookWith("hook, namespace: typo")),
    "a shard's name": (it) =>
      it.gitRepo("fleet-default/b", "https://github.com/acme/b", { labels: { "fleet.cattle.io/shard-ref": "EU_1" } }),
    "a check-in interval": (it) => it.fleetConfig("v0.16.1", "500ms"),
  };
  test.each(Object.entries(cases))("%s", async (_, arrange) => {
    const stage = await withInstall(await start());
    arrange(stage);
    const { findings } = await stage.findings();
    expect(findings).toHaveLength(1);
    expect(findings[0]?.commands.join()).not.toContain("helm");
  });

  test("the namespace of a RoleBinding that only has Signalman's name and label", async () => {
    const stage = await withInstall(await start());
    const metadata = { namespace: "billing", name: "signalman-secrets", labels: { "app.kubernetes.io/name": "signalman" } };
    stage.put({ kind: "RoleBinding", metadata, subjects: [{ kind: "ServiceAccount", name: "signalman", namespace: "billing" }] });
    stage.notification("fleet-local/hook", hookWith("hook"));
    expect((await stage.findings()).findings.flatMap((it) => it.commands).join()).toContain(
      'secrets.namespaces=["fleet-default","fleet-local"]',
    );
  });
});
