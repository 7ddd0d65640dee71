import { readFile, writeFile } from "node:fs/promises";
import { describe, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { addUsualFleet, useDoctorStage } from "../../test/support/samples/doctor-stage.ts";
import { fleetMinors } from "./doctor/versions.ts";

const start = useDoctorStage();
const displayName = "management.cattle.io/cluster-display-name";

describe("before the install", () => {
  test("it shows the fleet as Signalman will read it, and the values that it needs", async () => {
    const stage = addUsualFleet(await start("signalman.dev"));
    stage.fleetConfig("v0.16.1", "1m0s");
    stage.cluster("c-m-4kq7x2zp", { [displayName]: "oslo" });
    stage.cluster("c-m-9d8f7g6h", { [displayName]: "shop-dev" });
    stage.cluster("paris", { env: "preview" });
    stage.cluster("rome", { role: "qa" });
    stage.app("cart", { "c-m-4kq7x2zp": "ready", "c-m-9d8f7g6h": "modified" });
    stage.app("api-prod", { berlin: "ready" });
    stage.gitRepo("team-a/billing", "git@gitlab.example.com:team-a/billing.git", {
      labels: { "fleet.cattle.io/shard-ref": "two" },
    });
    const { exitCode, stdout, stderr } = await stage.doctor();
    expect([exitCode, stderr]).toEqual([0, ""]);
    expect(stdout).toMatchInlineSnapshot(`
      "Signalman is not installed.
      Kubernetes v1.36.3+simulated is supported. Fleet v0.16.1 is supported.

      WARNING [ProductionByDefault] No known stage is set for 1 cluster in fleet-default: oslo. Such
        clusters are considered production, so their failures can page. Label it, replacing prod with dev
        or staging where appropriate:
          kubectl label clusters.fleet.cattle.io c-m-4kq7x2zp --namespace fleet-default signalman.dev/stage=prod --overwrite

      Workspace fleet-default has 7 clusters, 4 GitRepos, 4 apps: api, cart, search, shop
        STAGE    PRODUCTION  REASON                                  CLUSTERS
        dev      no          cluster name                            shop-dev
        qa       no          label role=qa                           rome
        staging  no          label env=staging                       berlin
        (none)   yes         no stage is set                         oslo
        (none)   yes         label env=preview is not a known stage  paris
        prod     yes         label env=prod                          lisbon, tokyo
        prod     yes         the app's name, folder or label         app api
      Workspace team-a has 1 GitRepo, 1 app: billing

      Apps with problems (for details: bin/signalman explain fleet-default/search)
        search: is not ready on lisbon (production)
        cart: differs from git on shop-dev

      Git hosts: github.com (4 GitRepos), gitlab.example.com (1 GitRepo)
      Your fleet requires these Helm values.
        Chat and paging destinations read their Secrets from the workspace that contains the GitRepos.
          --set-json 'secrets.namespaces=["fleet-default","team-a"]'
        These tenants need a grant to report to their repositories. Verify that each tenant owns the
          repository.
          --set-json 'repositoryPolicy=["team-a=team-a/billing"]'
        Each Fleet shard requires a Signalman shard.
          --set-json 'shards=["two"]'
        This is the check-in interval of the Fleet agents.
          --set env.AGENT_CHECKIN_INTERVAL=1m
      To install Signalman without the grants, set IMAGE to your image repository and run:
          helm upgrade --install signalman deploy/chart --namespace signalman --create-namespace --reset-then-reuse-values --wait --set image.repository="\${IMAGE:?}" --set-json 'secrets.namespaces=["fleet-default","team-a"]' --set-json 'shards=["two"]' --set env.AGENT_CHECKIN_INTERVAL=1m

      0 errors, 1 warning. Ready to install.
      "
    `);
  });

  test.each([
    ["https://gitlab.example.com:8443/a/b.git", { "gitlab.apiUrl": "https://gitlab.example.com:8443" }],
    ["ssh://git@gitea.example.com:2222/a/b.git", { "gitea.apiUrl": "https://gitea.example.com" }],
    ["https://github.example.com/a/b", { "env.GHE_HOST": "github.example.com" }],
    ["https://dev.azure.com/a/p/_git/b", { "github.enabled": false }],
    ["https://git.example.com/a/b", {}],
    ["https://gitlab,image.repository=theirs/a/b", {}],
    ["https://github.com/a/b", {}],
  ])("GitRepos at %s need the values %j", async (repo, helmValues) => {
    const stage = await start("signalman.dev");
    stage.gitRepo("fleet-default/b", repo);
    expect((JSON.parse((await stage.doctor("-o=json")).stdout) as { helmValues: object }).helmValues).toEqual(helmValues);
  });

  test.each([
    ["v0.12.9", 1, ["error"]],
    ["v0.13.0", 0, []],
    ["v0.17.0-rc.2", 0, ["warning"]],
  ])("Fleet %s gives the exit code %i", async (version, exitCode, severities) => {
    const stage = await start("signalman.dev");
    stage.fleetConfig(version);
    expect(await stage.findings()).toMatchObject({
      exitCode,
      findings: severities.map((severity) => ({ severity, code: "UnsupportedVersion" })),
    });
  });

  test("the README names the same versions of Fleet", async () => {
    expect(await readFile("README.md", "utf8")).toContain(`Fleet 0.${fleetMinors.oldest} to 0.${fleetMinors.newest}`);
  });

  test("a user who may read only Fleet's objects gets the same output", async () => {
    const stage = addUsualFleet(await start("signalman.dev"));
    const { stdout } = await stage.doctor();
    stage.forbid(["deployments", "leases", "secrets"]);
    expect(await stage.doctor()).toMatchObject({ exitCode: 0, stdout });
  });

  test("a cluster without Fleet gets one sentence", async () => {
    const stage = await start("fleet.cattle.io");
    expect(await stage.doctor()).toMatchInlineSnapshot(`
      {
        "exitCode": 1,
        "stderr": "signalman doctor: Fleet is not installed in this cluster. Set --context to the cluster that runs the Fleet controllers ("local" in Rancher). [KindMissing]
      ",
        "stdout": "",
      }
    `);
  });

  test("a cluster that has stopped checking in is named, by Fleet's own interval", async () => {
    const stage = addUsualFleet(await start("signalman.dev"));
    stage.cluster("tokyo", { env: "prod" }, new Date(Date.now() - 600_000).toISOString());
    expect((await stage.doctor()).stdout).not.toMatch(/^Clusters /m);
    stage.fleetConfig("v0.16.1", "1m");
    expect((await stage.doctor()).stdout).toMatch(/^Clusters offline since .*: tokyo$/m);
  });

  test("a large fleet fits on a screen, and -o wide shows all", async () => {
    const stage = await start("signalman.dev");
    const names = Array.from({ length: 30 }, (_, index) => `edge-${index + 100}`);
    for (const name of names) stage.cluster(name);
    for (let index = 0; index < 12; index += 1) stage.app(`app-${index}`, Object.fromEntries(names.map((it) => [it, "applied"])));
    const { stdout } = await stage.doctor();
    expect(stdout.split("\n").length).toBeLessThan(30);
    expect(stdout).toContain("and 6 more problems");
    expect((await stage.doctor("-o", "wide")).stdout).toContain(names.join(", "));
  });
});

describe("after the install", () => {
  test("a working install with an unhealthy app exits with 0, and warns that nothing pages", async () => {
    const stage = addUsualFleet(await start());
    await stage.install();
    const { exitCode, stdout } = await stage.doctor();
    expect(exitCode).toBe(0);
    expect(stdout).toMatchInlineSnapshot(`
      "Signalman is running in the namespace signalman.
      Kubernetes v1.36.3+simulated is supported. Fleet v0.16.1 is supported.

      WARNING [NoPager] Paging is not configured for 2 production apps in fleet-default: search, shop.
        Use Alertmanager (docs/guide/chat-and-paging.md). For PagerDuty, run this command and then run
        doctor again:
          echo '{"apiVersion":"signalman.dev/v1alpha1","kind":"Notification","metadata":{"name":"pagerduty","namespace":"fleet-default"},"spec":{"destinations":[{"name":"pagerduty","when":"production","webhook":{"preset":"pagerduty","auth":{"body":{"secretRef":{"name":"pagerduty","key":"routingKey"}}}}}]}}' | kubectl create --filename -

      Workspace fleet-default has 3 clusters, 2 GitRepos, 2 apps: search, shop
        STAGE    PRODUCTION  REASON             CLUSTERS
        staging  no          label env=staging  berlin
        prod     yes         label env=prod     lisbon, tokyo

      Apps with problems (for details: bin/signalman explain fleet-default/search)
        search: is not ready on lisbon (production)

      Git hosts: github.com (2 GitRepos)

      0 errors, 1 warning. Nothing in the cluster blocks notifications. Receivers were not tested.
      "
    `);
  });

  test("it sends only GET requests, contacts only the cluster, and shows no secret", async () => {
    const stage = addUsualFleet(await start());
    await stage.install({ env: { HTTPS_PROXY: "http://ada:hunter2@proxy.example.com" } });
    stage.gitRepo("fleet-default/billing", "https://ada:hunter2@gitlab.example.com/acme/billing.git");
    stage.secret("fleet-default/slack", { url: "hunter2 is no URL" });
    stage.secret("fleet-default/hook", { url: `${stage.api.url}/hunter2` });
    const to = (name: string) => `{ name: ${name}, webhook: { urlSecretRef: { name: ${name}, key: url } } }`;
    stage.notification(
      "fleet-default/chat",
      `destinations: [${to("slack")}, ${to("hook")}, { name: plain, webhook: { url: "${stage.api.url}/hunter2" } }]`,
    );
    const before = stage.objects.resourceVersion;
    const outputs = await Promise.all(["text", "wide", "json"].map((it) => stage.doctor("-o", it)));
    expect(outputs.map((it) => it.exitCode)).toEqual([1, 1, 1]);
    expect(JSON.stringify(outputs)).not.toMatch(/hunter2|aHVudGVyMi|private key/);
    const { requests } = stage.api;
    expect(requests.map((it) => it.plural)).toEqual(
      expect.arrayContaining(["secrets", "deployments", "rolebindings", "deliveries"]),
    );
    expect([...new Set(requests.map((it) => it.method))]).toEqual(["GET"]);
    expect(JSON.stringify(requests)).not.toContain("hunter2");
    expect(stage.objects.resourceVersion).toBe(before);
  });

  test("its requests do not grow with the GitRepos", async () => {
    const stage = addUsualFleet(await start());
    await stage.install();
    await stage.doctor();
    const few = stage.api.requests.length;
    for (let index = 0; index < 40; index += 1) stage.app(`app-${index}`, { berlin: "ready" });
    await stage.doctor();
    expect(stage.api.requests.length).toBe(2 * few);
  });

  test("-n shows one workspace, and omits the problems of the others", async () => {
    const stage = addUsualFleet(await start());
    await stage.install();
    stage.gitRepo("team-a/billing", "https://github.com/acme/billing");
    stage.notification("team-a/chat", "destinations: [{ name: chat, webhook: { urlSecretRef: { name: slack, key: url } } }]");
    expect((await stage.doctor("-n", "team-a")).stdout).not.toContain("Workspace fleet-default");
    expect((await stage.findings("-n", "team-a")).exitCode).toBe(1);
    expect(await stage.findings("-n", "fleet-default")).toEqual({ exitCode: 0, findings: [] });
    expect((await stage.doctor("-n", "signalman")).stderr).toContain("the namespace signalman has no clusters or GitRepos");
  });

  test("a remedy uses the selected context", async () => {
    const stage = addUsualFleet(await start());
    await stage.install({ replicas: 0 });
    stage.gitRepo("team-a/billing", "https://github.com/acme/billing");
    const kubeconfig = parseDocument(stage.api.kubeconfig);
    kubeconfig.setIn(["contexts", 0, "name"], "my rancher");
    kubeconfig.set("current-context", "another");
    await writeFile(stage.kubeconfig, String(kubeconfig));
    const { findings } = await stage.findings("--context", "my rancher");
    expect(findings.flatMap((it) => it.commands)).toEqual([
      expect.stringMatching(/^kubectl --context 'my rancher' scale/),
      expect.stringMatching(/^helm --kube-context 'my rancher' upgrade/),
    ]);
  });
});

describe("what the user may not read", () => {
  const everything = [
    "gitrepos",
    "helmops",
    "bundles",
    "bundledeployments",
    "clusters",
    "clustergroups",
    "jobs",
    "notifications",
    "clusternotifications",
    "deliveries",
    "deployments",
    "leases",
    "configmaps",
    "secrets",
  ];

  test.each([...everything, "clusterrolebindings"])(
    "without %s, something is not checked, and nothing is made up",
    async (plural) => {
      const stage = addUsualFleet(await start());
      await stage.install();
      stage.forbid([plural]);
      const { exitCode, findings } = await stage.findings();
      expect([exitCode, [...new Set(findings.map((it) => it.severity))]]).toEqual([3, ["notChecked"]]);
      expect((await stage.doctor()).stdout).toContain("The result is incomplete.");
    },
  );

  test("a tenant sees its own namespace, and its Notification's condition", async () => {
    const stage = addUsualFleet(await start());
    await stage.install();
    stage.gitRepo("team-a/billing", "https://github.com/acme/billing");
    const conditions = [{ type: "Delivering", status: "False", reason: "Unauthorized", message: "The receiver answered 401." }];
    stage.notification("team-a/chat", "destinations: [{ name: chat, webhook: { urlSecretRef: { name: slack, key: url } } }]", {
      observedGeneration: 1,
      conditions,
    });
    stage.forbid(["secrets"]);
    stage.forbid(everything, "team-a");
    const { exitCode, stdout } = await stage.doctor("-n", "team-a");
    expect(exitCode).toBe(1);
    expect(stdout).toMatchInlineSnapshot(`
      "Kubernetes v1.36.3+simulated is supported. The Fleet version is unknown.

      ERROR [Unauthorized] Notification team-a/chat: The receiver answered 401.
          kubectl describe notification chat --namespace team-a

      NOT CHECKED: Fleet's version and check-in interval: you do not have permission to get Fleet's
        ConfigMap fleet-controller.
      NOT CHECKED: Whether Signalman is running: you do not have permission to get its Lease. The role
        signalman-lease-reader grants this permission.
      NOT CHECKED: The Secret team-a/slack: you do not have permission to get it.
      NOT CHECKED: Signalman's settings, grants and permissions: you do not have permission to list
        Deployments.
      NOT CHECKED: App health, notification and paging coverage: you do not have permission to list the
        kinds BundleDeployment, ClusterNotification. If you have access to one namespace, specify it with
        -n.

      Workspace team-a has 1 GitRepo, 1 app: billing

      Git hosts: github.com (1 GitRepo)

      1 error, 0 warnings, 5 not checked. Fix the errors in the order shown.
      "
    `);
  });
});
