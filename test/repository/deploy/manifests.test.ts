import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { appSecretName } from "../../../src/commands/setup/app-secret.ts";
import { resources } from "../../../src/kubernetes/resources.ts";
import { readManifests } from "../../e2e/servers/control-plane/apply.ts";
import type { Manifest } from "../../e2e/servers/control-plane/apply.ts";

const root = join(import.meta.dirname, "../../..");
const deploy = join(root, "deploy");

interface Rule {
  readonly apiGroups: readonly string[];
  readonly resources: readonly string[];
  readonly resourceNames?: readonly string[];
  readonly verbs: readonly string[];
}

const isRole = (manifest: Manifest) => manifest.kind === "ClusterRole" || manifest.kind === "Role";

/** Maps `group/resource` to its verbs, across all roles in these files. */
async function grants(...files: readonly string[]): Promise<Readonly<Record<string, readonly string[]>>> {
  const manifests = (await Promise.all(files.map((file) => readManifests(join(deploy, file))))).flat();
  const rules = manifests.filter(isRole).flatMap((role) => role["rules"] as readonly Rule[]);
  const granted = rules.flatMap(({ apiGroups, resources, resourceNames, verbs }) => {
    const names = resourceNames === undefined ? "" : ` ${resourceNames.join()}`;
    return apiGroups.flatMap((group) => resources.map((resource) => [`${group}/${resource}${names}`, verbs.toSorted()] as const));
  });
  return Object.fromEntries(granted);
}

const nameOf = ({ group, plural }: { group: string; plural: string }) => `${group}/${plural}`;
const watched = ["get", "list", "watch"];

/** The verbs that src/kubernetes uses on each resource. A new resource needs a line here and a rule in deploy/. */
const needed: Readonly<Record<keyof typeof resources, Readonly<Record<string, readonly string[]>>>> = {
  gitRepos: { [nameOf(resources.gitRepos)]: watched },
  helmOps: { [nameOf(resources.helmOps)]: watched },
  bundles: { [nameOf(resources.bundles)]: watched },
  bundleDeployments: { [nameOf(resources.bundleDeployments)]: watched },
  clusters: { [nameOf(resources.clusters)]: watched },
  clusterGroups: { [nameOf(resources.clusterGroups)]: watched },
  jobs: { [nameOf(resources.jobs)]: watched },
  notifications: {
    [nameOf(resources.notifications)]: watched,
    [`${nameOf(resources.notifications)}/status`]: ["patch"],
  },
  clusterNotifications: {
    [nameOf(resources.clusterNotifications)]: watched,
    [`${nameOf(resources.clusterNotifications)}/status`]: ["patch"],
  },
  deliveries: { [nameOf(resources.deliveries)]: ["create", "delete", "get", "list", "update"] },
  rolloutHistories: { [nameOf(resources.rolloutHistories)]: ["create", "delete", "get", "list", "update"] },
  leases: { [nameOf(resources.leases)]: ["create", "get", "update"] },
  kubernetesEvents: { [nameOf(resources.kubernetesEvents)]: ["create"] },
  secrets: { [nameOf(resources.secrets)]: ["get"] },
  namespaces: { [`${nameOf(resources.namespaces)} kube-system`]: ["get"] },
  configMaps: { [`${nameOf(resources.configMaps)} fleet-controller`]: ["get"] },
  // Only `doctor` and `send` read these, with the user's own permissions.
  pods: {},
  gitRepoRestrictions: {},
  imageScans: {},
  fleetPolicies: {},
  services: {},
  prometheuses: {},
  prometheusAgents: {},
  thanosRulers: {},
  prometheusRules: {},
  podMonitors: {},
  deployments: {},
  roles: {},
  roleBindings: {},
  clusterRoles: {},
  clusterRoleBindings: {},
};

describe("deploy/", () => {
  test("grants what the program uses, and nothing else", async () => {
    const expected = Object.assign({}, ...Object.values(needed)) as Record<string, readonly string[]>;
    expect(await grants("signalman.yaml", "secrets-all-namespaces.yaml", "secrets-one-namespace.yaml")).toEqual(expected);
  });

  test("no tenant role may write a status, which stores the effective spec", async () => {
    expect(Object.keys(await grants("tenant-roles.yaml")).filter((it) => /\*|\/status/.test(it))).toEqual([]);
  });

  test("Secrets are read only by name, through a role in one namespace", async () => {
    expect(Object.keys(await grants("signalman.yaml"))).not.toContain("/secrets");
    expect(await grants("secrets-all-namespaces.yaml")).toEqual({});
    expect(await grants("secrets-one-namespace.yaml")).toEqual({ "/secrets": ["get"] });
    const one = (await readManifests(join(deploy, "secrets-one-namespace.yaml"))).map(({ kind }) => kind);
    expect(one).toEqual(["Role", "RoleBinding"]);
  });

  test("access to Leases is limited to Signalman's own namespace", async () => {
    const roles = (await readManifests(join(deploy, "signalman.yaml"))).filter(isRole);
    const leases = roles.filter(({ rules }) => (rules as readonly Rule[]).some((rule) => rule.resources.includes("leases")));
    expect(leases.map(({ kind, metadata }) => `${kind} ${metadata.namespace}`)).toEqual(["Role signalman"]);
  });

  test("the container runs as non-root, with a read-only file system and no capabilities", async () => {
    const { pod, container } = await deployment();
    expect(pod.securityContext).toMatchObject({ runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } });
    expect(container.securityContext).toEqual({
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ["ALL"] },
    });
    const dockerfile = await readFile(join(root, "Dockerfile"), "utf8");
    expect(dockerfile).toContain(`USER ${pod.securityContext.runAsUser}:${pod.securityContext.runAsGroup}\n`);
  });

  test("an installation with only webhooks starts without a Secret", async () => {
    const { container } = await deployment();
    expect(container.envFrom).toEqual([{ secretRef: { name: appSecretName, optional: true } }]);
  });

  test("it listens on all addresses, because a cluster may have only IPv6", async () => {
    const { container } = await deployment();
    expect(container.env.map(({ name }) => name)).not.toContain("HOST");
  });

  test("the grace period after SIGTERM exceeds the 10 s in which work is finished or abandoned", async () => {
    const { pod } = await deployment();
    expect(pod.terminationGracePeriodSeconds).toBeGreaterThanOrEqual(20);
  });

  test("the Deployment uses the image's entry point, which has Node's flags", async () => {
    expect((await deployment()).container.command).toBeUndefined();
  });

  test("probes and the Service refer to ports that the container has", async () => {
    const { container } = await deployment();
    const ports = container.ports.map(({ name }) => name);
    for (const probe of [container.livenessProbe, container.readinessProbe, container.startupProbe]) {
      expect(ports).toContain(probe.httpGet.port);
    }
    const service = (await readManifests(join(deploy, "signalman.yaml"))).find(({ kind }) => kind === "Service");
    expect(service?.["spec"]).toMatchObject({ ports: [{ targetPort: "hooks" }] });
    expect(ports).toContain("hooks");
  });

  test("kustomization.yaml lists every CRD, and only files that exist", async () => {
    const kustomization = parse(await readFile(join(deploy, "kustomization.yaml"), "utf8")) as { resources: readonly string[] };
    const crds = (await readdir(join(deploy, "crds"))).map((file) => `crds/${file}`);
    expect(kustomization.resources.filter((file) => file.startsWith("crds/")).toSorted()).toEqual(crds.toSorted());
    for (const file of kustomization.resources) expect((await readManifests(join(deploy, file))).length).toBeGreaterThan(0);
  });
});

interface Container {
  readonly command?: readonly string[];
  readonly ports: readonly { readonly name: string }[];
  readonly env: readonly { readonly name: string }[];
  readonly envFrom: unknown;
  readonly securityContext: unknown;
  readonly livenessProbe: Probe;
  readonly readinessProbe: Probe;
  readonly startupProbe: Probe;
}

interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string };
}

interface PodSpec {
  readonly securityContext: { readonly runAsUser: number; readonly runAsGroup: number };
  readonly terminationGracePeriodSeconds: number;
  readonly containers: readonly [Container];
}

async function deployment(): Promise<{ pod: PodSpec; container: Container }> {
  const found = (await readManifests(join(deploy, "signalman.yaml"))).find(({ kind }) => kind === "Deployment");
  if (found === undefined) throw new Error("deploy/signalman.yaml has no Deployment");
  const pod = (found["spec"] as { template: { spec: PodSpec } }).template.spec;
  return { pod, container: pod.containers[0] };
}
