import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { type Stage, bundle, bundleDeployment, cluster, gitRepo, shaOf } from "../../../bench/rollout-objects.ts";
import { type KubernetesApi, startKubernetesApi } from "../../../simulator/faces/kubernetes-api.ts";
import { type KubernetesKind, allKinds, kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import { createDoctorCommand } from "../../../src/commands/doctor.ts";
import type { DoctorFinding } from "../../../src/commands/doctor/finding.ts";
import type { DnsResolver } from "../../../src/http/resolve.ts";
import { type Ran, runCommand } from "../../repository/docs/run-command.ts";
import { readmeInstall } from "./readme-install.ts";

type Written = {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly labels?: Readonly<Record<string, string>> };
} & Record<string, unknown>;

const rbac = "rbac.authorization.k8s.io";
const monitoring = "monitoring.coreos.com";
const builtIn = (group: string, kind: string, namespaced = true): KubernetesKind => ({
  ...kinds.secret,
  group,
  version: group === "fleet.cattle.io" ? "v1alpha1" : "v1",
  kind,
  plural: `${kind.toLowerCase()}s`,
  namespaced,
});
/** No controller acts on these here. test/node/doctor.test.ts has the real ones. */
const installKinds = [
  ...["ConfigMap", "Pod", "Service"].map((it) => builtIn("", it)),
  builtIn("apps", "Deployment"),
  builtIn("fleet.cattle.io", "GitRepoRestriction"),
  builtIn("fleet.cattle.io", "ImageScan"),
  { ...builtIn("fleet.cattle.io", "Policy"), plural: "policies" },
  ...["PrometheusRule", "PodMonitor", "ThanosRuler"].map((it) => builtIn(monitoring, it)),
  { ...builtIn(monitoring, "Prometheus"), plural: "prometheuses" },
  ...["Role", "RoleBinding"].flatMap((it) => [builtIn(rbac, it), builtIn(rbac, `Cluster${it}`, false)]),
];

export interface Installing {
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly replicas?: number;
  readonly isByHelm?: boolean;
  readonly receivesWebhooks?: boolean;
}

/** A simulated cluster with Fleet's objects, and perhaps with an install. */
export class DoctorStage {
  readonly objects: KubernetesObjects;
  api!: KubernetesApi;
  kubeconfig = "";
  /** The names that resolve on the user's machine. No test asks a real DNS server. */
  readonly addresses = new Map([["example.com", "93.184.215.14"]]);
  readonly lookups: string[] = [];

  constructor(lacksGroup?: string) {
    this.objects = new KubernetesObjects({
      nowMs: 0,
      kinds: [...allKinds, ...installKinds].filter((it) => it.group !== lacksGroup),
    });
  }

  /** Creates or replaces an object, with its status and its namespace. */
  put({ status, ...object }: Written): void {
    const { objects } = this;
    const kind = this.#kind(object.kind);
    const { namespace = "", name } = object.metadata;
    const write = { nowMs: 0, namespace };
    if (namespace !== "" && objects.find(kinds.namespace, { namespace: "", name: namespace }) === undefined)
      objects.create(kinds.namespace, { metadata: { name: namespace } }, { nowMs: 0 });
    this.remove(object.kind, `${namespace}/${name}`);
    const made = objects.create(kind, kind.statusSubresource ? object : { ...object, status }, write);
    if (kind.statusSubresource && status !== undefined)
      objects.replace(kind, { ...made, status }, { ...write, subresource: "status" });
  }

  remove(kind: string, fullName: string): void {
    const [namespace = "", name = ""] = fullName.split("/");
    if (this.objects.find(this.#kind(kind), { namespace, name }) !== undefined)
      this.objects.remove(this.#kind(kind), { namespace, name }, { nowMs: 0 });
  }

  cluster(name: string, labels: Readonly<Record<string, string>> = {}, lastSeen = new Date().toISOString()): void {
    const object = cluster(name);
    this.put({ ...object, metadata: { ...object.metadata, labels }, status: { agent: { lastSeen } } });
  }

  /** A GitRepo of fleet-default with one bundle, and its state on each cluster. Fleet has deleted its Job. */
  app(name: string, on: Readonly<Record<string, Stage>>, repo = `https://github.com/acme/${name}.git`): void {
    const rollout = { gitRepo: name, commit: shaOf(name), repo, clusters: Object.keys(on) };
    for (const it of [gitRepo(rollout), bundle(rollout)]) this.put(it);
    for (const [place, stage] of Object.entries(on)) this.put(bundleDeployment(rollout, place, stage));
  }

  /** A GitRepo that Fleet has not reconciled. */
  gitRepo(fullName: string, repo: string, metadata: object = {}): void {
    const [namespace = "", name = ""] = fullName.split("/");
    this.put({ kind: "GitRepo", metadata: { namespace, name, ...metadata }, spec: { repo } });
  }

  fleetConfig(version: string, agentCheckinInterval = "15m"): void {
    const config = JSON.stringify({
      agentImage: `registry.example.com:5000/rancher/fleet-agent:${version}`,
      agentCheckinInterval,
    });
    this.put({ kind: "ConfigMap", metadata: { namespace: "cattle-fleet-system", name: "fleet-controller" }, data: { config } });
  }

  secret(fullName: string, values: Readonly<Record<string, string>>, { isLabelled = true } = {}): void {
    const [namespace = "", name = ""] = fullName.split("/");
    const data = Object.fromEntries(Object.entries(values).map(([key, value]) => [key, Buffer.from(value).toString("base64")]));
    const labels = isLabelled ? { "signalman.dev/secret": "true" } : {};
    this.put({ kind: "Secret", metadata: { namespace, name, labels }, data });
  }

  /** A ClusterNotification if `fullName` begins with the slash. */
  notification(fullName: string, spec: string | object, status?: object): void {
    const [namespace = "", name = ""] = fullName.split("/");
    const kind = namespace === "" ? "ClusterNotification" : "Notification";
    const written = typeof spec === "string" ? (parse(spec) as object) : spec;
    this.put({ kind, metadata: { name, ...(namespace && { namespace }) }, spec: written, status });
  }

  /** Stores the spec that stays in effect while the Notification's own is invalid. */
  lastValid(fullName: string, spec: string): void {
    const [namespace = "", name = ""] = fullName.split("/");
    const uid = this.objects.find(kinds.notification, { namespace, name })?.metadata.uid;
    const patch = { status: { lastValid: { uid, generation: 7, spec: JSON.stringify(parse(spec)) } } };
    this.objects.patch(kinds.notification, { namespace, name, patch }, { nowMs: 0, subresource: "status" });
  }

  /** The objects of the README's install while it is running. They come from the plain manifests. */
  async install(installing: Installing = {}): Promise<void> {
    const { args = [], env = {}, replicas = 2, isByHelm = true, receivesWebhooks = false } = installing;
    const texts = await Promise.all(["signalman", "secrets-one-namespace"].map((it) => readFile(`deploy/${it}.yaml`, "utf8")));
    const all = texts.flatMap((it) => parseAllDocuments(it)).map((it) => it.toJS() as Written);
    for (const it of all.filter(({ kind }) => kind.includes("Role"))) this.put(it);
    const deployment = all.find((it) => it.kind === "Deployment") as Written & { spec: DeploymentSpec };
    const [container] = deployment.spec.template.spec.containers;
    container.args = receivesWebhooks ? ["run", ...args] : ["run", "--no-app", ...args];
    container.env.push(...Object.entries(env).map(([name, value]) => ({ name, value })));
    const ofHelm = isByHelm ? { "meta.helm.sh/release-name": "signalman" } : {};
    const annotations = { ...ofHelm, "signalman.dev/safe-defaults": "true" };
    const metadata = { ...deployment.metadata, annotations };
    this.put({ ...deployment, metadata, spec: { ...deployment.spec, replicas }, status: { readyReplicas: replicas } });
    this.secret("signalman/signalman-github-app", { APP_ID: "7", PRIVATE_KEY: "the App's private key" }, { isLabelled: false });
    if (this.objects.kinds.includes(kinds.notification)) this.notification("/deployments", readmeInstall().spec);
    this.lease(replicas === 0 ? "" : "a-pod");
  }

  /** What 0.6.0 installs without values: it reads the Secrets of all namespaces, and has no ClusterNotification. */
  async installOldDefault(installing: Installing = {}): Promise<void> {
    await this.install(installing);
    const patch = { metadata: { annotations: { "signalman.dev/safe-defaults": null } } };
    this.objects.patch(this.#kind("Deployment"), { namespace: "signalman", name: "signalman", patch }, { nowMs: 0 });
    for (const kind of ["Role", "RoleBinding"]) this.remove(kind, "fleet-default/signalman-secrets");
    this.remove("ClusterNotification", "/deployments");
    const metadata = { name: "signalman-secrets", labels: { "app.kubernetes.io/name": "signalman" } };
    const subjects = [{ kind: "ServiceAccount", namespace: "signalman", name: "signalman" }];
    this.put({ kind: "ClusterRole", metadata, rules: [{ apiGroups: [""], resources: ["secrets"], verbs: ["get"] }] });
    this.put({ kind: "ClusterRoleBinding", metadata, roleRef: { kind: "ClusterRole", name: metadata.name }, subjects });
    if (installing.isByHelm !== false) this.release({});
  }

  /** The Secret in which Helm stores the user's values. */
  release(config: object, chart: object = {}): void {
    const stored = gzipSync(JSON.stringify({ chart, config })).toString("base64");
    const labels = { owner: "helm", name: "signalman", status: "deployed", version: "1" };
    const metadata = { namespace: "signalman", name: "sh.helm.release.v1.signalman.v1", labels };
    this.put({ kind: "Secret", metadata, data: { release: Buffer.from(stored).toString("base64") } });
  }

  lease(holderIdentity: string, ageMs = 0): void {
    const spec = { holderIdentity, renewTime: new Date(Date.now() - ageMs).toISOString().replace("Z", "000Z") };
    this.put({ kind: "Lease", metadata: { namespace: "signalman", name: "signalman" }, spec });
  }

  /** Denies the requests for these kinds, except in one namespace. */
  forbid(plurals: readonly string[], exceptIn?: string): void {
    const fault = { kind: "status", code: 403, reason: "Forbidden", message: "forbidden" } as const;
    this.api.faults.add({ fault, when: (it) => plurals.includes(it.kind?.plural ?? "") && it.namespace !== exceptIn });
  }

  doctor(...args: readonly string[]): Promise<Ran> {
    const resolve: DnsResolver = (name, callback) => {
      this.lookups.push(name);
      const address = this.addresses.get(name);
      if (address === undefined) callback(Object.assign(new Error("not found"), { code: "ENOTFOUND" }), []);
      else callback(null, [{ address, family: 4 }]);
    };
    return runCommand(createDoctorCommand(resolve), args, "", { KUBECONFIG: this.kubeconfig });
  }

  /** The exit code, and the findings apart from the warning that nothing pages. */
  async findings(...args: readonly string[]): Promise<{ exitCode: number; findings: readonly DoctorFinding[] }> {
    const { exitCode, stdout } = await this.doctor("-o", "json", ...args);
    return {
      exitCode,
      findings: (JSON.parse(stdout) as { findings: DoctorFinding[] }).findings.filter((it) => it.code !== "NoPager"),
    };
  }

  async start(folder: string): Promise<this> {
    this.api = await startKubernetesApi(this.objects, { now: () => 0 });
    this.kubeconfig = join(folder, "kubeconfig");
    await writeFile(this.kubeconfig, this.api.kubeconfig);
    return this;
  }

  #kind(name: string): KubernetesKind {
    const kind = this.objects.kinds.find((it) => it.kind === name);
    if (kind === undefined) throw new Error(`this cluster has no kind ${name}`);
    return kind;
  }
}

interface DeploymentSpec {
  readonly template: { readonly spec: { readonly containers: readonly [{ args: string[]; env: object[] }] } };
}

/** Returns a function that starts the stage of a test, which ends with the test. */
export function useDoctorStage(): (lacksGroup?: string) => Promise<DoctorStage> {
  let folder = "";
  const started: DoctorStage[] = [];
  beforeEach(async () => void (folder = await mkdtemp(join(tmpdir(), "signalman-doctor-"))));
  afterEach(async () => {
    await Promise.all(started.splice(0).map((it) => it.api.close()));
    await rm(folder, { recursive: true, force: true });
  });
  return async (lacksGroup) => {
    const stage = await new DoctorStage(lacksGroup).start(folder);
    started.push(stage);
    return stage;
  };
}

/** Three clusters in two stages, and two apps, one of which is unhealthy. */
export function addUsualFleet(stage: DoctorStage): DoctorStage {
  stage.fleetConfig("v0.16.1");
  stage.cluster("berlin", { env: "staging" });
  stage.cluster("lisbon", { env: "prod" });
  stage.cluster("tokyo", { env: "prod" });
  stage.app("shop", { berlin: "ready", lisbon: "ready", tokyo: "ready" });
  stage.app("search", { berlin: "ready", lisbon: "applied" });
  return stage;
}

/** The usual fleet, with the README's install. */
export async function withInstall(stage: DoctorStage): Promise<DoctorStage> {
  await addUsualFleet(stage).install();
  return stage;
}

/** The guide's pager, with this filter. */
export function pagerSpec(when = "production"): string {
  const webhook = "{ preset: pagerduty, auth: { body: { secretRef: { name: pagerduty, key: routingKey } } } }";
  return `destinations: [{ name: pager, when: '${when}', webhook: ${webhook} }]`;
}
