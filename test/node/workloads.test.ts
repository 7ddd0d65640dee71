import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { request as requestOverTls } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { type HttpFace, startHttpFace } from "../../simulator/faces/http-face.ts";
import { type Authority, createAuthority } from "../../simulator/world/certificates.ts";
import type { BundleOutcome } from "../../simulator/world/fleet-content.ts";
import { version } from "../../src/telemetry/version.ts";
import { until } from "../e2e/until.ts";
import { allCases, cases, healthyPod, manifestOf, marker, registry } from "../support/workloads/cases.ts";
import { apply, get, namespace, root, shell, workspace } from "./cluster.ts";
import { Reader } from "./reader.ts";
import { Stage, outside } from "./stage.ts";

// The node is the management cluster, and also Fleet's cluster berlin. Fleet is simulated, so the test applies its manifests.

const page = new Reader("docs/guide/workloads.md", "Pod diagnostics");
const namespaces = [...Object.keys(cases), "shop"].join(" ");
const commits = new Map<string, string>();
const faces: HttpFace[] = [];
let stage: Stage;
let folder: string;
let token: string;
let node: { server: string; "certificate-authority-data": string };

beforeAll(async () => {
  stage = await Stage.start();
  folder = await mkdtemp(join(tmpdir(), "signalman-workloads-"));
  node = parse(await readFile(process.env["KUBECONFIG"] ?? "", "utf8")).clusters[0].cluster;
  faces.push(
    await startHttpFace(
      async ({ url = "" }, response) => void response.writeHead(url.includes("private") ? 403 : 404).end(),
      registry,
    ),
  );
  await shell(`kubectl delete namespace ${namespaces} --ignore-not-found
    for name in ${namespace} ${namespaces}; do kubectl create namespace $name; done`);
  await apply({
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: "signalman-github-app", namespace },
    stringData: stage.secret,
  });
  await shell(`helm install signalman deploy/chart --namespace=${namespace} --wait --set replicaCount=1`);
});
afterAll(async () => {
  await shell(`kubectl delete namespace ${namespaces} --ignore-not-found
    kubectl delete clusterrolebinding,namespace signalman-workloads --ignore-not-found`);
  await Promise.all([stage.stop(), ...faces.map((it) => it.close()), rm(folder, { recursive: true })]);
});

const applyIn = (name: string, input: string) => shell(`kubectl apply --namespace=${name} --filename=-`, { input });
const comment = (name: string) =>
  stage.github
    .comments(`acme/${name}`, 1)
    .map((it) => it.body.replaceAll(/[\\\u200b\u2060]/g, ""))
    .join();

async function deploy(name: string, manifest: string, outcome: BundleOutcome): Promise<void> {
  const sha = await stage.fleet.commit(name, outcome, manifest);
  commits.set(name, sha);
  stage.fleet.pullRequest(name, { number: 1, sha });
  stage.github.install(`acme/${name}`);
  stage.fleet.addGitRepo(name);
}

test("the page sets up a kubeconfig, whose role reads workloads and Pods and nothing else", async () => {
  const file = join(folder, "kubeconfig");
  const printed = await page.runs("deploy/workload-kubeconfig.sh", { FILE: file, NAME: "berlin", SERVER: node.server });
  expect(printed).toContain(`${file} can now read the workloads of berlin.`);
  token = parse(await readFile(file, "utf8")).users[0].user.token;
  await page.runs("kubeconfigSecretName", { FILE: file });
  for (const action of [
    "get secrets",
    "get configmaps",
    "list events",
    "get pods --subresource=log",
    "watch pods",
    "delete pods",
  ]) {
    const answer = await shell(
      `kubectl auth can-i --as=system:serviceaccount:signalman-workloads:signalman-workload-reader ${action} || true`,
    );
    expect(answer.trim(), action).toBe("no");
  }
  for (const [name, { kind, pod, formerPod }] of allCases) {
    if (formerPod !== undefined) {
      await applyIn(name, manifestOf(formerPod));
      await until("the former Pod has its fault", async () =>
        /ImagePull/.test(await shell(`kubectl get pods --namespace=${name}`)),
      );
    }
    await applyIn(name, manifestOf(pod, kind));
    await deploy(name, manifestOf(pod, kind), { kind: "neverReady", message: "Replicas: 0/1" });
  }
});

test.each(allCases)("%s: the status and the comment name the cause, and the cluster", async (name, { cause }) => {
  const said = new RegExp(`${cause.source} \\((?:[^()]*: )?seen on berlin[,)]`);
  const patience = { timeout: 150_000, interval: 500 };
  await expect.poll(() => stage.status(name, commits.get(name)!), patience).toMatch(said);
  // A comment omits the restarts, because each would require an edit.
  await expect.poll(() => comment(name), patience).toMatch(new RegExp(said.source.replace(String.raw`, \d+ restarts?`, "")));
});

test("nothing of an environment, a command or a termination message is sent, stored or logged", async () => {
  const kept = await shell(`kubectl get deliveries,rollouthistories --all-namespaces --output=yaml
    kubectl logs deployment/signalman --namespace=${namespace}`);
  expect(kept).toContain("cannot be pulled");
  expect([kept, ...Object.keys(cases).map(comment)].join()).not.toContain(marker);
  if (process.env["RECORD_WORKLOADS"] !== undefined) await record();
});

test("through a proxy with Rancher's paths, a success shows the image that runs, and a failure has its link", async () => {
  const authority = createAuthority("private CA");
  const rancher = await startRancherProxy(authority);
  faces.push(rancher);
  stage.fleet.now.setClusterLabels("berlin", { "management.cattle.io/cluster-name": "c-m-berlin" });
  await apply({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "rancher", namespace },
    data: { "ca.crt": authority.certificate },
  });
  await shell(`helm upgrade signalman deploy/chart --namespace=${namespace} --reset-then-reuse-values \
    --set workloads.kubeconfigSecretName=,workloads.rancherUrl=${rancher.url},certificateAuthorities.configMapName=rancher`);
  await page.runs("rancherTokenSecretName", { RANCHER_URL: rancher.url, TOKEN: token });
  await applyIn("shop", manifestOf(healthyPod));
  await shell("kubectl rollout status deployment/web --namespace=shop");
  await deploy("shop", manifestOf(healthyPod).replace(version, "{{ .Values.image.tag }}"), { kind: "ok" });
  await expect.poll(() => comment("shop")).toContain(`shop (signalman ${version}) is deployed`);
  expect(await page.runs("explain")).toContain(`shop-app runs signalman ${version} (seen on berlin)`);
  page.isDone();

  const explain = () =>
    shell(
      `kubectl exec deployment/signalman --namespace=${namespace} -- node /signalman/src/main.js explain ${workspace}/tag || true`,
    );
  const explained = await explain();
  expect(explained).toMatch(cases.tag.cause);
  expect(explained).toContain(`${rancher.url}/dashboard/c/c-m-berlin/explorer/apps.deployment/tag/web`);
  await shell("kubectl delete clusterrolebinding signalman-workloads");
  await expect
    .poll(explain)
    .toMatch(/Cluster berlin could not be read: .*is forbidden.*signalman-workload-reader on that cluster/);
});

/** Forwards the requests for berlin to the node's API server, with their token. */
function startRancherProxy(authority: Authority): Promise<HttpFace> {
  const ca = Buffer.from(node["certificate-authority-data"], "base64");
  return startHttpFace(
    async ({ url = "", headers: { authorization = "" } }, response) => {
      const path = /^\/k8s\/clusters\/c-m-berlin(\/.*)/.exec(url)?.[1];
      if (path === undefined) return void response.writeHead(404).end();
      requestOverTls(node.server + path, { ca, headers: { authorization } }, (it) =>
        it.pipe(response.writeHead(it.statusCode!)),
      ).end();
    },
    { host: outside, tls: authority.issue("rancher", { hosts: [outside] }) },
  );
}

/** Writes the objects of each case for the quick tests, one in each line. */
async function record(): Promise<void> {
  const lines: string[] = [];
  for (const name of Object.keys(cases)) {
    const { items } = await get(`deployments,statefulsets,daemonsets,replicasets,pods --namespace=${name}`);
    lines.push(
      ...items.map((it) =>
        JSON.stringify(it, (key, value: unknown) => (key.endsWith("last-applied-configuration") ? undefined : value)),
      ),
    );
  }
  await writeFile(join(root, "test/support/workloads/recorded.jsonl"), `${lines.join("\n")}\n`);
}
