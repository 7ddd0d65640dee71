import { execFile } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { onTestFinished } from "vitest";
import { root } from "../../docs/markdown.ts";
import { helm } from "./render.ts";

export interface StoredObject {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly [field: string]: unknown };
  readonly [field: string]: unknown;
}

/** The kinds that the chart looks up. */
const kindsByVersion: Readonly<Record<string, readonly string[]>> = {
  v1: ["Namespace", "Secret"],
  "fleet.cattle.io/v1alpha1": ["GitRepo", "HelmOp", "GitRepoRestriction", "Policy", "Cluster"],
  "apps/v1": ["Deployment"],
  "rbac.authorization.k8s.io/v1": ["Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding"],
  "signalman.dev/v1alpha1": ["Notification", "ClusterNotification"],
};

function groupOf(groupVersion: string): object {
  const [name, version] = groupVersion.split("/");
  return { name, versions: [{ groupVersion, version }] };
}

/** The response to a discovery, a list or a get; undefined if there is no such thing. */
function respond(url: string, objects: readonly StoredObject[]): object | undefined {
  if (url.startsWith("/version")) return { major: "1", minor: "33", gitVersion: "v1.33.0" };
  if (/^\/api(\?|$)/.test(url)) return { kind: "APIVersions", versions: ["v1"] };
  if (/^\/apis(\?|$)/.test(url)) return { kind: "APIGroupList", groups: Object.keys(kindsByVersion).slice(1).map(groupOf) };
  const path = /^\/apis?\/((?:[^/]+\/(?=v\d))?v[^/?]+)(?:\/namespaces\/([^/]+)(?=\/))?(?:\/([^/?]+))?(?:\/([^/?]+))?/;
  const [, apiVersion = "", namespace, kind, name] = path.exec(url)?.map((it) => it && decodeURIComponent(it)) ?? [];
  if (kind === undefined) {
    const resources = kindsByVersion[apiVersion]?.map((it) => ({
      name: it,
      kind: it,
      namespaced: !/^(Namespace|Cluster.+)$/.test(it),
    }));
    return resources && { kind: "APIResourceList", groupVersion: apiVersion, resources };
  }
  const items = objects
    .filter(
      (it) => it.kind.toLowerCase() === kind.toLowerCase() && (namespace ?? it.metadata.namespace) === it.metadata.namespace,
    )
    .map((it) => ({ apiVersion, ...it }));
  return name === undefined ? { apiVersion, kind: "List", items } : items.find((it) => it.metadata.name === name);
}

/** Serves the objects until the test ends, and returns a kubeconfig for them. */
async function serve(objects: readonly StoredObject[]): Promise<object> {
  const server = createServer((request, response) => {
    const body = respond(request.url ?? "", objects);
    response.writeHead(body === undefined ? 404 : 200, { "content-type": "application/json" });
    response.end(JSON.stringify(body ?? { apiVersion: "v1", kind: "Status", status: "Failure", reason: "NotFound", code: 404 }));
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const cluster = { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
  return { clusters: [{ name: "c", cluster }], contexts: [{ name: "c", context: { cluster: "c" } }], "current-context": "c" };
}

/** The notes in a cluster that has `objects`, or Helm's error. */
export async function renderInCluster(
  values: object,
  objects: readonly StoredObject[] = [],
  namespace = "signalman",
): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "signalman-notes-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (name: string, content: object) => {
    writeFileSync(join(folder, name), JSON.stringify(content), { mode: 0o600 });
    return join(folder, name);
  };
  const chart = join(folder, "chart");
  cpSync(join(root, "deploy/chart"), chart, { recursive: true });
  // Helm renders this file last. Its failure carries the notes, and stops Helm before it validates manifests against the server.
  writeFileSync(
    join(chart, "templates/0.yaml"),
    '{{ include "signalman/templates/NOTES.txt" . | b64enc | print "notes=" | fail }}',
  );
  const namespaces = ["kube-system", "fleet-default"].map((name) => ({ kind: "Namespace", metadata: { name } }));
  const args = [
    "template",
    chart,
    "--dry-run=server",
    `--namespace=${namespace}`,
    `--kubeconfig=${write("kubeconfig", await serve([...namespaces, ...objects]))}`,
    `--values=${write("values.json", { image: { repository: "acme/signalman" }, ...values })}`,
    ...Object.entries(kindsByVersion).flatMap(([version, kinds]) => kinds.map((it) => `--api-versions=${version}/${it}`)),
  ];
  const { stderr } = await promisify(execFile)(helm, args, { env: { HOME: folder } }).catch((error: { stderr: string }) => error);
  const [, encoded] = /: notes=(\S+)/.exec(stderr) ?? [];
  return encoded === undefined ? stderr : Buffer.from(encoded, "base64").toString();
}
