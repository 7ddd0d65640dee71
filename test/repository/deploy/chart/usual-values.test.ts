import { describe, expect, test } from "vitest";
import { readSettings } from "../../../../src/settings/settings.ts";
import { podsOf, refusal, render, renderValues, variablesOf } from "./render.ts";

const deployments = ["signalman", "signalman-shard-eu", "signalman-board"];
const on = { enabled: true };
const everything = {
  shards: ["eu"],
  publicUrl: "https://hooks.example.com",
  ...Object.fromEntries(["board", "networkPolicy", "appAlerts", "dashboard", "rancherBackup"].map((it) => [it, on])),
  notifications: [{ metadata: { name: "slack", namespace: "fleet-default", labels: { own: "kept" } }, spec: {} }],
  extraObjects: [{ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "extra" } }],
};
const plain = renderValues(everything);
const selectorOf = (name: string) =>
  (plain.get(`Deployment ${name}`)?.["spec"] as { selector: { matchLabels: object } } | undefined)?.selector;
const secretKeyRef = { name: "vault", key: "token" };

describe("labels and annotations", () => {
  const objects = renderValues({
    ...everything,
    commonLabels: { team: "platform", cost: 12_345_678, tier: "common" },
    commonAnnotations: { note: "a: b\n# c" },
    podLabels: { tier: "pod", mesh: true },
    podAnnotations: { port: 9090 },
    serviceAccount: { annotations: { role: "reader" } },
  });
  const common = { labels: { team: "platform", cost: "12345678" }, annotations: { note: "a: b\n# c" } };

  test.each([...plain])("%s gets the common ones, and is otherwise unchanged", (key, before) => {
    expect(objects.get(key)?.metadata).toMatchObject(common);
    expect(objects.get(key)).toMatchObject(before);
  });

  test.each(deployments)("the Pods of %s get theirs, and the selector is unchanged", (name) => {
    const selector = selectorOf(name);
    const deployment = objects.get(`Deployment ${name}`);
    expect(deployment).toHaveProperty("spec.selector", selector);
    expect(deployment).toHaveProperty("spec.template.metadata", {
      labels: { ...common.labels, tier: "pod", mesh: "true", ...selector?.matchLabels },
      annotations: { ...common.annotations, port: "9090" },
    });
  });

  test.each(["signalman", "signalman-board"])("the ServiceAccount %s gets its annotations", (name) => {
    expect(objects.get(`ServiceAccount ${name}`)).toHaveProperty("metadata.annotations.role", "reader");
  });

  test("numbers and booleans from --set become strings", () => {
    const deployment = render({ set: ["commonLabels.a=1", "podLabels.b=false", "podLabels.c=0"] }).get("Deployment signalman");
    expect(deployment).toMatchObject({ spec: { template: { metadata: { labels: { a: "1", b: "false", c: "0" } } } } });
  });
});

describe("the settings of Pods", () => {
  const zones = { maxSkew: 1, topologyKey: "topology.kubernetes.io/zone", whenUnsatisfiable: "ScheduleAnyway" };
  const racks = { ...zones, topologyKey: "rack", labelSelector: { matchLabels: { team: "a" } } };
  const values = {
    affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [] } },
    topologySpreadConstraints: [zones, racks],
    podSecurityContext: { fsGroup: 1_000_680_000, runAsUser: null, supplementalGroups: [7] },
    securityContext: { readOnlyRootFilesystem: false, capabilities: { add: ["NET_BIND_SERVICE"] } },
    extraEnv: [
      { name: "GITHUB_TOKEN", valueFrom: { secretKeyRef } },
      { name: "LOG_LEVEL", value: "debug" },
      { name: "LIMIT", value: 20_000_000 },
    ],
    extraVolumes: [{ name: "files", configMap: { name: "files" } }],
    extraVolumeMounts: [{ name: "files", mountPath: "/files" }],
  };
  const objects = renderValues({ ...everything, ...values });

  test.each(deployments)("%s gets them all, merged over the secure defaults", (name) => {
    const pods = podsOf(objects, name);
    const [container] = pods.containers;
    expect(pods["affinity"]).toEqual(values.affinity);
    expect(pods["topologySpreadConstraints"]).toEqual([{ ...zones, labelSelector: selectorOf(name) }, racks]);
    expect(pods["securityContext"]).toEqual({
      runAsNonRoot: true,
      runAsGroup: 65_532,
      fsGroup: 1_000_680_000,
      supplementalGroups: [7],
      seccompProfile: { type: "RuntimeDefault" },
    });
    expect(container).toHaveProperty("securityContext", {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: false,
      capabilities: { add: ["NET_BIND_SERVICE"], drop: ["ALL"] },
    });
    expect(container.env.slice(-3)).toEqual([...values.extraEnv.slice(0, 2), { name: "LIMIT", value: "20000000" }]);
    // Server-side apply rejects a variable that is listed twice.
    expect(container.env.filter((it) => it.name === "LOG_LEVEL")).toHaveLength(1);
    expect(pods["volumes"]).toContainEqual(values.extraVolumes[0]);
    expect(container.volumeMounts).toContainEqual(values.extraVolumeMounts[0]);
  });

  test("the board starts with variables that are meant for `run`, and never gets the App's Secret", () => {
    const pods = podsOf(objects, "signalman-board");
    const env = { ...variablesOf(pods), GITHUB_TOKEN: "token", APP_ID: "1", HTTPS_PROXY: "http://proxy.example.com" };
    const read = readSettings("board", { args: pods.containers[0].args.slice(1), env });
    expect(read.kind === "refused" ? read.problems.filter(({ code }) => code !== "UnsafeRuntime") : []).toEqual([]);
    expect(JSON.stringify(pods)).not.toContain("signalman-github-app");
  });

  test("a backup includes the Secrets and ConfigMaps that the settings reference", () => {
    const selectors = objects.get("ResourceSet signalman")?.["resourceSelectors"] as { resourceNames?: string[] }[];
    expect(selectors.flatMap((it) => it.resourceNames)).toEqual(expect.arrayContaining(["vault", "files"]));
  });

  test("extra volumes work if the chart has no volumes of its own", () => {
    const pods = podsOf(renderValues({ ...values, extraEnv: [], github: { enabled: false } }));
    expect([pods["volumes"], pods.containers[0].volumeMounts]).toEqual([values.extraVolumes, values.extraVolumeMounts]);
  });
});

test("extraObjects may be objects or text, and are templates", () => {
  const configMap = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
  const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: "{{ .Release.Name }}-a" }, stringData: { key: "a\nb\n" } };
  const objects = renderValues({ extraObjects: [secret, `---\n${configMap("b")}---\n${configMap("{{ .Values.logLevel }}")}`] });
  expect(objects.get("Secret signalman-a")).toHaveProperty("stringData", secret.stringData);
  expect([...objects.keys()].filter((it) => it.startsWith("ConfigMap"))).toEqual(["ConfigMap b", "ConfigMap info"]);
});

test("crds.install=false leaves out only the CRDs", () => {
  const others = [...plain].filter(([key]) => !key.startsWith("CustomResourceDefinition"));
  expect([...renderValues({ ...everything, crds: { install: false } })]).toEqual(others);
});

test("values from other charts are accepted if they match this chart's behavior", () => {
  const values = {
    nameOverride: "",
    fullnameOverride: "signalman",
    enabled: true,
    serviceAccount: { create: true, name: "" },
    serviceMonitor: { enabled: false, interval: "1m" },
    board: { ...on, ingress: { enabled: false } },
  };
  expect(renderValues({ ...everything, ...values })).toEqual(plain);
});

test.each([
  ["fullnameOverride=notifier", /fullnameOverride is not supported. Resource names are fixed/],
  ["nameOverride=notifier", /nameOverride is not supported. Resource names are fixed/],
  ["serviceMonitor.enabled=true", /Set podMonitor.enabled=true instead/],
  ["serviceMonitor.create=true", /Set podMonitor.enabled=true instead/],
  ["board.ingress.enabled=true", /The board has no authentication.*board.from/],
  ["serviceAccount.create=false", /use serviceAccount.annotations/],
  ["crds.enabled=false", /Set crds.install instead/],
  ["extraEnvs[0].name=A", /Set extraEnv instead/],
  ["enabled=false", /Add `condition: signalman.enabled`/],
  [String.raw`podLabels.app\.kubernetes\.io/name=x`, /podLabels has the label app.kubernetes.io\/name, which selects/],
  [String.raw`commonLabels.signalman\.dev/shard=x`, /commonLabels has the label signalman.dev\/shard, which selects/],
  ["extraEnv[0].name=PORT", /extraEnv\[0\] \(PORT\) cannot be changed/],
  ["extraEnv[0].name=A,env.A=1", /env.A and extraEnv\[0\] \(A\) set the same variable/],
  ["extraEnv[0].name=A,extraEnv[0].value=a,extraEnv[0].valueFrom.secretKeyRef.name=a", /both value and valueFrom/],
  ["extraVolumes[0].name=github", /extraVolumes\[0\] has the name github/],
  ["extraVolumeMounts[0].name=a,extraVolumeMounts[0].mountPath=/a", /the volume a, which is not in extraVolumes/],
  ["extraObjects[0].kind=Secret", /extraObjects\[0\] needs apiVersion, kind and metadata.name/],
  ["extraObjects[0]=text", /extraObjects\[0\] is not a YAML object/],
  ["spreadOverNodes=DoNotSchedule,topologySpreadConstraints[0].maxSkew=1", /Remove spreadOverNodes/],
  ["podDisruptionBudget.minAvailable=1,podDisruptionBudget.maxUnavailable=1", /both set. Set only one/],
])("%s is rejected with a remedy", (value, remedy) => {
  expect(refusal({ set: [value] })).toMatch(remedy);
});
