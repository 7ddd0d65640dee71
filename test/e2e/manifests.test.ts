import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { resources } from "../../src/kubernetes/resources.ts";
import { toResourcePath } from "../../src/kubernetes/resource-path.ts";
import { ApiClient } from "./contract/api-client.ts";
import { apply, installCrds, readManifests } from "./servers/control-plane/apply.ts";
import { startControlPlane } from "./servers/control-plane/start.ts";
import type { ControlPlane } from "./servers/control-plane/start.ts";

const deploy = join(import.meta.dirname, "../../deploy");
const fleetCrds = join(import.meta.dirname, "./servers/control-plane/fleet-crds.yaml");

describe("deploy/ on a real API server", () => {
  let controlPlane: ControlPlane;
  let client: ApiClient;

  beforeAll(async () => {
    controlPlane = await startControlPlane();
    client = new ApiClient(controlPlane);
    const crds = (await readdir(join(deploy, "crds"))).map((file) => join(deploy, "crds", file));
    await installCrds(client, [fleetCrds, ...crds]);
    // Not a dry run, because later objects need the namespace.
    const namespaces = (await readManifests(join(deploy, "signalman.yaml"))).filter(({ kind }) => kind === "Namespace");
    const fleet = { apiVersion: "v1", kind: "Namespace", metadata: { name: "fleet-default" } };
    for (const namespace of [...namespaces, fleet]) await apply(client, namespace, { dryRun: false });
  });

  afterAll(async () => {
    await client.close();
    await controlPlane.stop();
  });

  test("every manifest is accepted, with strict field validation and the Pod Security level of the namespace", async () => {
    // Their kinds are kustomize's, the Prometheus operator's, rancher-backup's and Rancher's.
    const foreign = new Set([
      "kustomization.yaml",
      "alerts.yaml",
      "pod-monitor.yaml",
      "rancher-backup.yaml",
      "workload-reader-rancher.yaml",
    ]);
    const files = (await readdir(deploy)).filter((file) => file.endsWith(".yaml") && !foreign.has(file));
    expect(files.length).toBeGreaterThanOrEqual(4);
    for (const file of files) {
      for (const manifest of await readManifests(join(deploy, file))) {
        const { code, headers, body } = await apply(client, manifest, { dryRun: true });
        expect({ file, kind: manifest.kind, code, body: code < 300 ? "" : body }).toEqual({
          file,
          kind: manifest.kind,
          code: code === 201 ? 201 : 200,
          body: "",
        });
        expect(headers["warning"], `${file} ${manifest.kind}`).toBeUndefined();
      }
    }
  });

  test("the ServiceAccount may do what the program does, and cannot list Secrets or read other things", async () => {
    for (const file of ["signalman.yaml", "secrets-all-namespaces.yaml", "secrets-one-namespace.yaml"]) {
      for (const manifest of await readManifests(join(deploy, file))) {
        if (manifest.kind.startsWith("Cluster") || manifest.kind.startsWith("Role"))
          await apply(client, manifest, { dryRun: false });
      }
    }
    const token = controlPlane.serviceAccountToken;
    const code = async (path: string) => (await client.request("GET", path, { token })).code;
    const { gitRepos, bundles, bundleDeployments, clusters, jobs, notifications, clusterNotifications, deliveries } = resources;
    for (const resource of [
      gitRepos,
      bundles,
      bundleDeployments,
      clusters,
      jobs,
      notifications,
      clusterNotifications,
      deliveries,
    ]) {
      await expect.poll(() => code(toResourcePath(resource)), { timeout: 10_000 }).toBe(200);
    }
    expect(await code(toResourcePath(resources.namespaces, { name: "kube-system" }))).toBe(200);
    expect(await code(toResourcePath(resources.namespaces, { name: "default" }))).toBe(403);
    await expect.poll(() => code(toResourcePath(resources.secrets, { namespace: "fleet-default", name: "none" }))).toBe(404);
    expect(await code(toResourcePath(resources.secrets, { namespace: "kube-system", name: "none" }))).toBe(403);
    expect(await code(toResourcePath(resources.configMaps, { namespace: "default", name: "fleet-controller" }))).toBe(404);
    expect(await code(toResourcePath(resources.configMaps, { namespace: "default", name: "other" }))).toBe(403);
    expect(await code(toResourcePath(resources.secrets, { namespace: "fleet-default" }))).toBe(403);
    expect(await code(toResourcePath(resources.leases, { namespace: "signalman", name: "none" }))).toBe(404);
    expect(await code(toResourcePath(resources.leases, { namespace: "default", name: "none" }))).toBe(403);
    const body = { spec: { paused: true } };
    const path = toResourcePath(gitRepos, { namespace: "fleet-default", name: "none" });
    expect((await client.request("PATCH", path, { token, body, contentType: "application/merge-patch+json" })).code).toBe(403);
  });

  test("a bound tenant may get the Lease that shows whether Signalman runs, and has no other access to Leases", async () => {
    for (const manifest of await readManifests(join(deploy, "tenant-roles.yaml")))
      await apply(client, manifest, { dryRun: false });
    const binding = {
      apiVersion: "rbac.authorization.k8s.io/v1",
      kind: "RoleBinding",
      metadata: { name: "team", namespace: "signalman" },
      roleRef: { kind: "Role", name: "signalman-lease-reader" },
      subjects: [{ kind: "Group", name: "team" }],
    };
    await apply(client, binding, { dryRun: false });
    const may = async (verb: string, name: string, groups = ["team"]) => {
      const resourceAttributes = { namespace: "signalman", group: resources.leases.group, resource: "leases", verb, name };
      const body = { spec: { user: "tenant", groups, resourceAttributes } };
      const answer = await client.request("POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews", { body });
      return (answer.body as { status: { allowed: boolean } }).status.allowed;
    };
    await expect.poll(() => may("get", "signalman"), { timeout: 10_000 }).toBe(true);
    const refused = [
      may("update", "signalman"),
      may("get", "other"),
      may("list", ""),
      may("get", "signalman", ["system:authenticated"]),
    ];
    expect(await Promise.all(refused)).toEqual([false, false, false, false]);
  });
});
