import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { paste } from "../../../support/samples/paste.ts";
import { renderInCluster, type StoredObject } from "./in-cluster.ts";

// api-server.test.ts upgrades real releases, and follows the printed steps.

const own: object = { "meta.helm.sh/release-name": "release-name", "meta.helm.sh/release-namespace": "signalman" };
const account = { kind: "ServiceAccount", name: "signalman", namespace: "signalman" };
const passed = "is installed in the namespace";
const label = "kubectl label secret pager --namespace fleet-default signalman.dev/secret=true --overwrite";

function deployment(args: readonly string[], annotations: object = {}): StoredObject {
  const metadata = { name: "signalman", namespace: "signalman", annotations: { ...own, ...annotations } };
  return { kind: "Deployment", metadata, spec: { template: { spec: { containers: [{ args }] } } } };
}

/** A role that can read Secrets, and its binding. Without a namespace, they are cluster-wide. */
function access(namespace?: string, { name = "signalman-secrets", annotations = own, rule = {} } = {}): StoredObject[] {
  const kind = namespace === undefined ? "ClusterRole" : "Role";
  const metadata = { name, annotations, ...(namespace !== undefined && { namespace }) };
  return [
    { kind, metadata, rules: [{ apiGroups: [""], resources: ["secrets"], verbs: ["get"], ...rule }] },
    { kind: `${kind}Binding`, metadata, roleRef: { kind, name }, subjects: [account] },
  ];
}

const oldInstall = [deployment(["run"]), ...access()];
const newInstall = [deployment(["run"], { "signalman.dev/safe-defaults": "true" }), ...access("fleet-default")];

function secret(
  namespace = "fleet-default",
  { name = "pager", value = "key", metadata = {}, type = "Opaque" } = {},
): StoredObject {
  return {
    kind: "Secret",
    type,
    metadata: { name, namespace, ...metadata },
    data: { url: Buffer.from(value, "latin1").toString("base64") },
  };
}

const labeled = (namespace: string) => secret(namespace, { metadata: { labels: { "signalman.dev/secret": "True" } } });
const using = (reference: object = {}) => ({
  destinations: [{ name: "hook", webhook: { urlSecretRef: { name: "pager", key: "url", ...reference } } }],
});

function notification(namespace = "fleet-default", fields: object = {}, metadata: object = {}): StoredObject {
  return {
    kind: "Notification",
    metadata: { name: "pager", namespace, uid: "u", generation: 2, ...metadata },
    spec: using(),
    ...fields,
  };
}

/** The status after an invalid edit. */
function rejected(lastValid?: object, uid = "u") {
  const conditions = [{ type: "Ready", status: "False", observedGeneration: 2 }];
  return { conditions, lastValid: lastValid && { uid, generation: 1, spec: JSON.stringify(lastValid) } };
}

const upgrade = (objects: readonly StoredObject[], values: object = {}) =>
  renderInCluster({ clusterNotification: { enabled: false }, ...values }, objects);

describe("an unlabeled Secret", () => {
  const { destinations } = using();

  test.each<[string, StoredObject]>([
    ["a Notification", notification()],
    ["a target", notification(undefined, { spec: { targets: [{ destinations }] } })],
    ["a suspended Notification, which can be resumed", notification(undefined, { spec: { suspend: true, destinations } })],
    ["a reference without a key", notification(undefined, { spec: { github: { auth: { appSecretRef: { name: "pager" } } } } })],
    ["a last valid spec", notification(undefined, { spec: {}, status: rejected(using()) })],
    [
      "a ClusterNotification",
      { kind: "ClusterNotification", metadata: { name: "a" }, spec: using({ namespace: "fleet-default" }) },
    ],
  ])("of %s stops the upgrade", async (_, user) => {
    expect(await upgrade([...oldInstall, secret(), user])).toContain(label);
  });

  test.each(["byApp", "byAppIfNew"])("stops it also with recommended=%s", async (recommended) => {
    expect(await upgrade([...oldInstall, secret(), notification()], { recommended })).toContain(label);
  });

  test("that is the git host's token needs the label, but no namespace", async () => {
    const spec = using({ namespace: "signalman" });
    const live = { kind: "ClusterNotification", metadata: { name: "deployments", annotations: own }, spec };
    const values = { clusterNotification: { enabled: true }, gitea: { apiUrl: "https://a.example.com", secretName: "pager" } };
    const error = await upgrade([...oldInstall, secret("signalman"), live], values);
    expect(error).toContain("kubectl label secret pager --namespace signalman");
    expect(error).not.toContain("secrets.namespaces");
  });

  test.each<[string, StoredObject[]]>([
    ["there is no installation", [secret(), notification()]],
    ["the installation has the new defaults", [...newInstall, secret(), notification()]],
    ["the label was already required", [deployment(["run", "--require-secret-label"]), ...access(), secret(), notification()]],
    ["Signalman cannot read it", [deployment(["run"]), ...access("team-a"), secret(), notification()]],
    ["it does not exist", [...oldInstall, notification()]],
    ["it lacks the key", [...oldInstall, secret(), notification(undefined, { spec: using({ key: "other" }) })]],
    ["its name is invalid", [...oldInstall, notification(undefined, { spec: using({ name: "a/'$(b)" }) })]],
    ["the Notification was never valid", [...oldInstall, secret(), notification(undefined, { status: rejected() })]],
    ["only a rejected edit uses it", [...oldInstall, secret(), notification(undefined, { status: rejected({}) })]],
    ["the saved spec is from a backup", [...oldInstall, secret(), notification(undefined, { status: rejected(using(), "v") })]],
    ["the upgrade deletes the Notification", [...oldInstall, secret(), notification(undefined, {}, { annotations: own })]],
  ])("does not stop it if %s", async (_, objects) => expect(await upgrade(objects)).toContain(passed));

  test("does not stop it if the same upgrade references another Secret", async () => {
    const objects = [...oldInstall, secret(), notification(undefined, {}, { annotations: own })];
    const entry = (name: string) => ({ metadata: { name: "pager", namespace: "fleet-default" }, spec: using({ name }) });
    expect(await upgrade(objects, { notifications: [entry("pager")] })).toContain(label);
    expect(await upgrade(objects, { notifications: [entry("other")] })).toContain(passed);
  });
});

describe("Fleet's credentials", () => {
  const metadata = { name: "shop", namespace: "fleet-default" };
  const gitRepoFields = ["clientSecretName", "helmSecretName", "helmSecretNameForPaths", "ociRegistrySecret", "webhookSecret"];

  test.each<StoredObject>([
    ...gitRepoFields.map((it) => ({ kind: "GitRepo", metadata, spec: { [it]: "pager" } })),
    { kind: "HelmOp", metadata, spec: { helmSecretName: "pager" } },
    { kind: "GitRepoRestriction", metadata, defaultClientSecretName: "pager" },
    { kind: "GitRepoRestriction", metadata, allowedClientSecretNames: ["a", "pager"] },
    { kind: "Policy", metadata, helmOp: { defaultHelmSecretName: "pager" } },
  ])("need a separate Secret: %j", async (owner) => {
    const error = await upgrade([...oldInstall, secret(), notification(), owner]);
    expect(error).toContain(`contains the credentials of ${owner.kind} shop. Do not label it`);
    expect(error).not.toContain("kubectl label");
  });

  test.each(["gitcredential", "ocistorage"])("include its default Secret %s", async (name) => {
    const error = await upgrade([...oldInstall, secret(undefined, { name }), notification(undefined, { spec: using({ name }) })]);
    expect(error).toContain("Create a separate Secret");
    expect(error).not.toContain("kubectl label");
  });

  test("in another namespace do not affect a Secret of the same name", async () => {
    const owner = { kind: "GitRepo", metadata: { name: "shop", namespace: "other" }, spec: { clientSecretName: "pager" } };
    expect(await upgrade([...oldInstall, secret(), notification(), owner])).toContain(label);
  });

  const kubeconfig = "clusters:\n- cluster:\n    server: https://a.example.com\n";
  test.each([kubeconfig, btoa(kubeconfig), gzipSync("key").toString("latin1")])("may be in content %#", async (value) => {
    const error = await upgrade([...oldInstall, secret(undefined, { value }), notification()]);
    expect(error).toContain("Create a separate Secret");
    expect(error).not.toContain("kubectl label");
  });

  const cluster = { kind: "Cluster", apiVersion: "provisioning.cattle.io/v1" };

  test.each<[string, StoredObject[]]>([
    ["a reserved type", [secret(undefined, { type: "kubernetes.io/service-account-token" })]],
    ["a Cluster's Secret", [secret(), { kind: "Cluster", metadata, spec: { kubeConfigSecret: "pager" } }]],
    ["a Secret that a Cluster owns", [secret(undefined, { metadata: { ownerReferences: [cluster] } })]],
  ])("that never worked without the label do not stop the upgrade: %s", async (_, objects) => {
    expect(await upgrade([...oldInstall, notification(), ...objects])).toContain(passed);
  });
});

describe("a Secret in another namespace", () => {
  const inUse = [labeled("team-a"), notification("team-a")];
  const lost = "team-a/pager (used by Notification team-a/pager) would no longer be readable";

  test("stops the upgrade until its namespace is listed", async () => {
    expect(await upgrade([...oldInstall, ...inUse])).toContain(lost);
    for (const namespaces of [["team-a"], ["*"]])
      expect(await upgrade([...oldInstall, ...inUse], { secrets: { namespaces } })).toContain(passed);
  });

  test("also stops an upgrade that drops the values of an installation with the new defaults", async () => {
    expect(await upgrade([...newInstall, ...access("team-a"), ...inUse])).toContain(lost);
    expect(await upgrade([...newInstall, ...inUse])).toContain(passed);
  });

  test("does not stop it if the user's own role allows it", async () => {
    const allowing = (name: string) => access("team-a", { annotations: {}, rule: { resourceNames: [name] } });
    expect(await upgrade([...oldInstall, ...allowing("pager"), ...inUse])).toContain(passed);
    expect(await upgrade([...oldInstall, ...allowing("other"), ...inUse])).toContain(lost);
  });
});

describe("without clusterNotification.enabled", () => {
  const live = (annotations: object, name = "status") => ({
    kind: "ClusterNotification",
    metadata: { name: "deployments", annotations },
    spec: { destinations: [{ name, unchanged: "skip" }] },
  });

  test.each<[string, StoredObject[], object]>([
    ["would create the ClusterNotification deployments", oldInstall, {}],
    ["would create the ClusterNotification deployments", oldInstall, { recommended: "byAppIfNew" }],
    ["would create", [deployment(["run", "--require-secret-label"])], {}],
    ["would replace your ClusterNotification deployments", [...oldInstall, live({})], {}],
    ["would remove the destinations pager", [...oldInstall, live(own, "pager")], {}],
    [passed, [...oldInstall, live(own)], {}],
    [passed, oldInstall, { github: { enabled: false } }],
    [passed, oldInstall, { clusterNotification: { enabled: "true" } }],
    // The first attempt of an install has failed, or the user has deleted the object to change its git host.
    [passed, newInstall, {}],
  ])("case %#: %s", async (text, objects, values) => expect(await renderInCluster(values, objects)).toContain(text));
});

describe("the chart's ClusterNotification of an installation with the old defaults", () => {
  const live = (name: string) => ({
    kind: "ClusterNotification",
    metadata: { name: "deployments", annotations: { ...own, "helm.sh/resource-policy": "keep" } },
    spec: { destinations: [{ name }] },
  });

  test("is not deleted if it has a destination that the values do not describe", async () => {
    expect(await upgrade([...oldInstall, live("pager")])).toContain(
      "annotate clusternotification deployments meta.helm.sh/release-name-",
    );
    expect(await upgrade([...oldInstall, live("status")])).toContain(passed);
  });

  test("begins to skip commits only if that is chosen", async () => {
    const upgradeWith = (values: object) =>
      upgrade([...oldInstall, live("status")], { clusterNotification: { enabled: true, ...values } });
    expect(await upgradeWith({})).toContain("--set clusterNotification.unchanged=report");
    for (const unchanged of ["skip", "report"]) expect(await upgradeWith({ unchanged })).toContain(passed);
  });
});

test.each<[string, string[], string]>([
  ["http://Hooks.example.com:8080/a", ["b"], 'egress.allow=["b","hooks.example.com"]'],
  ["http://203.0.113.9", ["203.0.112.0/24"], "over http:// to 203.0.113.9."],
  ["http://203.0.113.9", ["203.0.112.0/23"], passed],
  ["http://hooks.example.com", ["example.com"], passed],
  ["https://hooks.example.com", [], passed],
  ["http://10.1.2.3", [], passed],
  ["http://relay.tools.svc", [], passed],
  ["http://relay.fleet-default", [], passed],
])("credentials for %s, with egress.allow %j: %s", async (url, allow, text) => {
  const spec = { destinations: [{ name: "hook", webhook: { url, auth: { bearer: {} } } }] };
  expect(await upgrade([...oldInstall, notification(undefined, { spec })], { egress: { allow } })).toContain(text);
});

test("one error has every step, and its commands survive a shell", async () => {
  const objects = ["fleet-default", "team-a", "team-b"].flatMap((it) => [secret(it), notification(it)]);
  const error = await renderInCluster({ secrets: { namespaces: ["fleet-default", "a'$(b)"] } }, [...oldInstall, ...objects]);
  const commands = (error.match(/(?<=^ {4}).*/gm) ?? []).map((it) => it.replace(/^--/, "helm --"));
  expect(paste(commands.join("\n")).calls.map((it) => it.join(" "))).toEqual([
    ...["fleet-default", "team-a", "team-b"].map((it) => label.replace("fleet-default", it)),
    `helm --reset-then-reuse-values --set clusterNotification.enabled=false --set-json secrets.namespaces=["fleet-default","a'$(b)","team-a","team-b"]`,
  ]);
});
