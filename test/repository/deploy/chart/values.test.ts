import { describe, expect, test } from "vitest";
import { readSettings } from "../../../../src/settings/settings.ts";
import { samplePrivateKey } from "../../../support/samples/private-key.ts";
import { podsOf, refusal, render, variablesOf } from "./render.ts";

const byDefault = render();

describe("what is installed", () => {
  test("by default: one Deployment, with its roles and CRDs, and no Ingress", () => {
    expect([...byDefault.keys()].toSorted()).toEqual([
      "ClusterNotification deployments",
      "ClusterRole signalman",
      "ClusterRole signalman-editor",
      "ClusterRole signalman-viewer",
      "ClusterRoleBinding signalman",
      "CustomResourceDefinition clusternotifications.signalman.dev",
      "CustomResourceDefinition deliveries.signalman.dev",
      "CustomResourceDefinition notifications.signalman.dev",
      "CustomResourceDefinition rollouthistories.signalman.dev",
      "Deployment signalman",
      "PodDisruptionBudget signalman",
      "Role fleet-default/signalman-secrets",
      "Role signalman",
      "Role signalman-lease-reader",
      "RoleBinding fleet-default/signalman-secrets",
      "RoleBinding signalman",
      "Service signalman",
      "ServiceAccount signalman",
    ]);
    expect(podsOf(byDefault).containers[0].args).toEqual(["run", "--no-app", "--require-secret-label"]);
  });

  test("the listed groups may read the Lease of each shard", () => {
    const objects = render({ set: ["shards={eu}", "leaseReaderGroups={developers}"] });
    expect(objects.get("Role signalman-lease-reader")?.["rules"]).toEqual([
      {
        apiGroups: ["coordination.k8s.io"],
        resources: ["leases"],
        resourceNames: ["signalman", "signalman-shard-eu"],
        verbs: ["get"],
      },
    ]);
    expect(objects.get("RoleBinding signalman-lease-reader")?.["subjects"]).toMatchObject([
      { kind: "Group", name: "developers" },
    ]);
    expect(render({ set: ["leaseReaderGroups=null"] }).has("RoleBinding signalman-lease-reader")).toBe(false);
  });

  test("the CRDs outlive the release", () => {
    const kinds = [...byDefault.values()].filter(({ kind }) => kind === "CustomResourceDefinition");
    const policies = kinds.map(({ metadata }) => (metadata as { annotations?: object }).annotations);
    expect(policies).toEqual(kinds.map(() => ({ "helm.sh/resource-policy": "keep" })));
  });

  const added: readonly (readonly [string, readonly string[], readonly string[]])[] = [
    ["a public URL", ["publicUrl=https://hooks.example.com"], ["Ingress signalman"]],
    ["a public URL without an Ingress", ["publicUrl=https://hooks.example.com", "ingress.enabled=false"], []],
    ["shards", ["shards={eu}"], ["Deployment signalman-shard-eu", "PodDisruptionBudget signalman-shard-eu"]],
    ["a network policy", ["networkPolicy.enabled=true"], ["NetworkPolicy signalman"]],
    ["monitoring", ["podMonitor.enabled=true", "alerts.enabled=true"], ["PodMonitor signalman", "PrometheusRule signalman"]],
    [
      "alerts of apps",
      ["appAlerts.enabled=true"],
      ["PodMonitor signalman", "PrometheusRule signalman", "PrometheusRule signalman-apps"],
    ],
    [
      "Secrets of all namespaces",
      ["secrets.namespaces={*}"],
      ["ClusterRole signalman-secrets", "ClusterRoleBinding signalman-secrets"],
    ],
    [
      "Secrets of two namespaces",
      ["secrets.namespaces={team-a,team-b}"],
      [
        "Role team-a/signalman-secrets",
        "Role team-b/signalman-secrets",
        "RoleBinding team-a/signalman-secrets",
        "RoleBinding team-b/signalman-secrets",
      ],
    ],
  ];

  test.each(added)("%s", (_name, set, expected) => {
    expect([...render({ set }).keys()].filter((it) => !byDefault.has(it)).toSorted()).toEqual(expected);
  });

  test("no cluster-wide access to Secrets if the list of namespaces has names or is empty", () => {
    for (const namespaces of ["{team-a}", "null"]) {
      const objects = render({ set: [`secrets.namespaces=${namespaces}`] });
      expect([...objects.keys()]).not.toContain("ClusterRole signalman-secrets");
    }
  });

  test("a release in another namespace puts all its objects there", () => {
    const objects = render({ namespace: "platform", set: ["publicUrl=https://hooks.example.com"] });
    const namespaces = [...objects.values()].map(({ metadata }) => metadata.namespace);
    expect(new Set(namespaces)).toEqual(new Set([undefined, "platform", "fleet-default"]));
    expect(JSON.stringify([...objects.values()])).not.toContain('"namespace":"signalman"');
  });
});

describe("the settings of `run`", () => {
  test("include metrics for failing apps only if the operator enables app alerts", () => {
    const namesApps = (set: string[]) => podsOf(render({ set })).containers[0].args.includes("--app-metrics");
    expect([[], ["alerts.enabled=true"], ["appAlerts.enabled=true"]].map(namesApps)).toEqual([false, false, true]);
  });

  test("come from the chart's values", () => {
    const pods = podsOf(
      render({
        set: [
          "name=eu",
          "logLevel=debug",
          "repositoryPolicy={team-a=acme/shop,team-*=acme/*:comments}",
          "egress.strict=true",
          "egress.allow={10.0.0.0/8,hooks.example.com}",
          "proxy.https=http://proxy.example.com:3128",
          "proxy.exclude={10.0.0.0/8,.example.com}",
          "env.AGENT_CHECKIN_INTERVAL=1h",
        ],
      }),
    );
    const { args } = pods.containers[0];
    const read = readSettings("run", { args: args.slice(1), env: variablesOf(pods) });
    if (read.kind === "refused") {
      // Code generation from strings is not under test here.
      expect(read.problems.filter(({ code }) => code !== "UnsafeRuntime")).toEqual([]);
    }
    expect(args).toEqual([
      "run",
      "--no-app",
      "--require-secret-label",
      "--strict-egress",
      "--allow-egress=10.0.0.0/8",
      "--allow-egress=hooks.example.com",
    ]);
    expect(variablesOf(pods)).toMatchObject({
      AGENT_CHECKIN_INTERVAL: "1h",
      HTTPS_PROXY: "http://proxy.example.com:3128",
      LOG_LEVEL: "debug",
      NO_PROXY: "10.0.0.0/8,.example.com",
      REPOSITORY_POLICY: "team-a=acme/shop,team-*=acme/*:comments",
      SIGNALMAN_NAME: "eu",
    });
  });

  test("come from the App's Secret, if there is one", () => {
    const pods = podsOf(render({ set: ["github.secretName=app"] }));
    expect(pods.containers[0].envFrom).toEqual([{ secretRef: { name: "app", optional: true } }]);
    // The mount lets Signalman detect a changed Secret.
    expect(pods["volumes"]).toEqual([{ name: "github", secret: { secretName: "app", optional: true } }]);
    expect(pods.containers[0].volumeMounts).toMatchObject([{ mountPath: variablesOf(pods)["RESTART_ON"] }]);
    const none = podsOf(render({ set: ["github.enabled=false"] }));
    expect([none.containers[0].envFrom, none["volumes"]]).toEqual([undefined, undefined]);
    expect(none.containers[0].args).toEqual(["run", "--no-app", "--require-secret-label"]);
  });

  test("with a public URL it serves GitHub's webhooks, and a shard does not", () => {
    const objects = render({ set: ["publicUrl=https://hooks.example.com", "shards={eu}"] });
    const { args } = podsOf(objects).containers[0];
    expect(args).toEqual(["run", "--require-secret-label"]);
    const env = { ...variablesOf(podsOf(objects)), APP_ID: "1", PRIVATE_KEY: samplePrivateKey, WEBHOOK_SECRET: "x" };
    const read = readSettings("run", { args: args.slice(1), env });
    expect(read.kind === "refused" ? read.problems.filter(({ code }) => code !== "UnsafeRuntime") : []).toEqual([]);
    const shard = podsOf(objects, "signalman-shard-eu");
    expect(shard.containers[0].args).toEqual(["run", "--no-app", "--require-secret-label"]);
    expect(variablesOf(shard)).toMatchObject({ SIGNALMAN_SHARD_ID: "eu" });
  });

  test("include certificate authorities from a ConfigMap", () => {
    const pods = podsOf(render({ set: ["certificateAuthorities.configMapName=company", "certificateAuthorities.key=root.pem"] }));
    expect(variablesOf(pods)).toMatchObject({ NODE_EXTRA_CA_CERTS: "/etc/signalman/authorities/root.pem" });
    expect(pods.containers[0].volumeMounts).toContainEqual({
      name: "authorities",
      mountPath: "/etc/signalman/authorities",
      readOnly: true,
    });
    expect(pods["volumes"]).toContainEqual({ name: "authorities", configMap: { name: "company" } });
  });
});

test("clusterNotification.unchanged applies to the destinations that do not set it", () => {
  const flags = ['--set-json=clusterNotification.spec.destinations=[{"name":"a"},{"name":"b","unchanged":"report"}]'];
  const specWith = (...set: string[]) =>
    render({ flags, set: ["clusterNotification.history=false", ...set] }).get("ClusterNotification deployments")?.["spec"];
  const own = { name: "b", unchanged: "report" };
  expect(specWith("clusterNotification.unchanged=")).toEqual({ destinations: [{ name: "a" }, own] });
  expect(specWith()).toEqual({ destinations: [{ name: "a", unchanged: "skip" }, own] });
});

test("clusterNotification.history adds one history, which gets no `unchanged`", () => {
  const set = ["enabled=true", "history=true", "unchanged=skip"].map((it) => `clusterNotification.${it}`);
  const destinationsWith = (given: object[]) => {
    const flags = [`--set-json=clusterNotification.spec.destinations=${JSON.stringify(given)}`];
    return render({ flags, set }).get("ClusterNotification deployments")?.["spec"];
  };
  const status = { name: "a", github: { commitStatus: {} } };
  expect(destinationsWith([status])).toEqual({
    destinations: [
      { ...status, unchanged: "skip" },
      { name: "history", history: {} },
    ],
    helmOps: {},
  });
  const own = [
    { name: "own", history: {} },
    { name: "chat", unchanged: "report", webhook: { url: "https://chat.example.com" } },
  ];
  expect(destinationsWith(own)).toEqual({ destinations: own });
});

test("each shard's Deployment has its own selector", () => {
  const objects = render({ set: ["shards={eu,us}"] });
  const selectors = [...objects.values()]
    .filter(({ kind }) => kind === "Deployment")
    .map(({ spec }) => (spec as { selector: { matchLabels: object } }).selector.matchLabels);
  // The first selector is in a released version, and selectors are immutable.
  expect(selectors).toEqual([
    { "app.kubernetes.io/name": "signalman" },
    { "app.kubernetes.io/name": "signalman-shard", "signalman.dev/shard": "eu" },
    { "app.kubernetes.io/name": "signalman-shard", "signalman.dev/shard": "us" },
  ]);
});

describe("invalid values are rejected with a remedy", () => {
  const refused: readonly (readonly [string, readonly string[], RegExp])[] = [
    ["a misspelt value", ["imgae.tag=1"], /imgae.* not allowed/],
    ["a misspelt nested value", ["github.secretname=app"], /github.*secretname.* not allowed/],
    ["root as the user", ["podSecurityContext.runAsUser=0"], /runAsUser.* 1/],
    ["a wrong type", ["replicaCount=two"], /replicaCount.*integer/],
    ["a variable that the chart needs itself", ["env.PORT=1"], /env.PORT cannot be changed/],
    ["an invalid policy", ["repositoryPolicy={acme/shop}"], /repositoryPolicy.0.*does not match/i],
    ["webhooks without an App", ["publicUrl=https://a.example.com", "github.enabled=false"], /or set github.enabled=true\./],
    ["an Ingress without publicUrl", ["ingress.className=nginx"], /Set publicUrl to the URL for GitHub webhooks/],
    ["a path that an Ingress keeps", ["publicUrl=https://a.example.com/hooks"], /or set ingress.enabled=false/],
    ["all namespaces and some", ["secrets.namespaces={*,team-a}"], /Use only "\*"/],
    ["two other hosts", ["gitea.apiUrl=https://a.example.com", "gitlab.apiUrl=https://b.example.com"], /only one, and create/],
    ["webhooks from Gitea", ["gitea.apiUrl=https://a.example.com", "publicUrl=https://b.example.com"], /Remove publicUrl/],
    ["a server without a scheme", ["gitlab.apiUrl=gitlab.com"], /gitlab.apiUrl.*does not match/i],
    ["a status with GitHub off", ["clusterNotification.enabled=true", "github.enabled=false"], /or set github\.auth/],
  ];

  test.each(refused)("%s", (_name, set, remedy) => {
    expect(refusal({ set })).toMatch(remedy);
  });

  test("an old Kubernetes", () => {
    expect(refusal({ flags: ["--kube-version=1.29.9"] })).toContain("chart requires kubeVersion: >= 1.30.0-0");
  });
});
