import { execFile } from "node:child_process";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startControlPlane } from "./servers/control-plane/start.ts";
import type { ControlPlane } from "./servers/control-plane/start.ts";
import { helm } from "../repository/deploy/chart/render.ts";

/** This file checks the objects. test/node checks that the Pods keep working. */

const root = join(import.meta.dirname, "../..");
const execute = promisify(execFile);
let controlPlane: ControlPlane;

beforeAll(async () => {
  controlPlane = await startControlPlane();
  await shell("kubectl create namespace signalman");
});
afterAll(async () => controlPlane?.stop());

async function shell(line: string): Promise<string> {
  const PATH = `${dirname(helm)}:${process.env["PATH"] ?? ""}`;
  const env = { ...process.env, PATH, KUBECONFIG: controlPlane.kubeconfigPath };
  const { stdout } = await execute("bash", ["-euo", "pipefail", "-c", line], { cwd: root, env, maxBuffer: 10_000_000 });
  return stdout.trim();
}

const install = "helm upgrade --install signalman deploy/chart --namespace signalman";
const uidOfKind = () => shell("kubectl get crd deliveries.signalman.dev --output=jsonpath={.metadata.uid}");
const logLevel = () =>
  shell(`kubectl get deployment signalman --namespace=signalman --output=json |
    node -p 'JSON.parse(require("fs").readFileSync(0)).spec.template.spec.containers[0].env.find(({ name }) => name === "LOG_LEVEL").value'`);

test("Helm adopts and updates an installation made with kubectl, as docs/reference/install.md describes", async () => {
  await shell("kubectl apply -k deploy/");
  const uid = await uidOfKind();
  await expect(shell(install)).rejects.toThrow("cannot be imported into the current release");
  await shell(`${install} --take-ownership --server-side=false --set logLevel=warn`);
  expect(await logLevel()).toBe("warn");
  await shell(`${install} --reset-then-reuse-values --set logLevel=debug`);
  expect(await logLevel()).toBe("debug");
  expect(await uidOfKind()).toBe(uid);
});

test("the CRDs and the release's Notification survive an uninstall, and the next release adopts them", async () => {
  const uid = await uidOfKind();
  await shell(`${install} --set clusterNotification.enabled=true`);
  const said = await shell("helm uninstall signalman --namespace signalman");
  const kept = [...said.matchAll(/^\[(\w+)\] (\S+)$/gm)].map(([, kind, name]) => `${kind} ${name}`);
  expect(kept.toSorted()).toEqual([
    "ClusterNotification deployments",
    "CustomResourceDefinition clusternotifications.signalman.dev",
    "CustomResourceDefinition deliveries.signalman.dev",
    "CustomResourceDefinition notifications.signalman.dev",
    "CustomResourceDefinition rollouthistories.signalman.dev",
  ]);
  await shell(install);
  expect(await uidOfKind()).toBe(uid);
  expect(await shell("kubectl get clusternotifications --output=name")).toBe("clusternotification.signalman.dev/deployments");
});

test("after an install, the notes report what is missing, and what is wrong with the App's Secret", async () => {
  const notes = await shell(install);
  expect(notes).toContain("There is no GitHub App yet. Create one: signalman setup");
  await shell(
    "kubectl create secret generic signalman-github-app --namespace=signalman --from-literal=APP_ID=1 --from-literal=PRIVATE_KEY=x",
  );
  expect(await shell(install)).not.toContain("GitHub App");
  expect(await shell(`${install} --set publicUrl=https://signalman.example.com`)).toContain("has no WEBHOOK_SECRET");
});

test("for Gitea, the chart requires the token and not an App, and grants access to only that Secret", async () => {
  const forGitea = `${install} --set gitea.apiUrl=https://gitea.example.com,clusterNotification.enabled=true --set 'secrets.namespaces={default}'`;
  await shell("kubectl delete secret/signalman-github-app clusternotification/deployments --namespace=signalman");
  const notes = await shell(forGitea);
  expect(notes).not.toMatch(/GitHub|signalman setup/);
  await shell(`TOKEN=x; ${/kubectl create secret .*/.exec(notes)?.[0] ?? "false"}`);
  expect(await shell(forGitea)).not.toMatch(/token/);
  const advice = "--set secrets.requireLabel=true";
  expect(notes).toContain(advice);
  await shell(/kubectl label secret signalman-gitea .*/.exec(await shell(`${forGitea} ${advice}`))?.[0] ?? "false");
  expect(await shell(`${forGitea} ${advice}`)).not.toContain("kubectl label");
  const servers = "kubectl get clusternotification deployments --output='jsonpath={.spec.destinations[*].*.apiUrl}'";
  expect(await shell(servers)).toBe("https://gitea.example.com https://gitea.example.com");
  const mayRead = (name: string) =>
    shell(`kubectl auth can-i get secret/${name} --namespace=signalman --as=system:serviceaccount:signalman:signalman || true`);
  expect([await mayRead("signalman-gitea"), await mayRead("other")]).toEqual(["yes", "no"]);
});

test("an upgrade reports that the board is closed, and the flags in the notes open it", async () => {
  const policy = "kubectl get networkpolicy signalman-board --namespace=signalman --output=jsonpath={.spec.ingress}";
  const notes = await shell(`${install} --reuse-values --set board.enabled=true`);
  expect(notes).toMatch(/Access to the board is blocked.*\nRequests from the Rancher menu.* time out/);
  // A new user turns the board on by an upgrade too.
  expect(notes).not.toMatch(/version/i);
  expect(await shell(policy)).toBe("");
  await shell(/kubectl get nodes .*/.exec(notes)?.[0] ?? "false");
  await shell(`${install} ${/--reset-then-reuse-values .*/.exec(notes)?.[0] ?? "--none"}`);
  expect(await shell(`${install} --reuse-values`)).toContain("is open to the sources in board.from");
  expect(JSON.parse(await shell(policy))).toMatchObject([{ from: [{ ipBlock: { cidr: "10.42.0.0/32" } }] }]);
  expect(await shell(`${install} --reuse-values --set-json 'board.from=[]'`)).toContain("Access to the board is blocked");
  expect(await shell(policy)).toBe("");
});

test("the notes of a first install lead to the recommended settings, and name the values that override them", async () => {
  await shell("helm uninstall signalman --namespace=signalman && kubectl delete clusternotification/deployments");
  const notes = await shell(install);
  expect(notes).not.toMatch(/version/i);
  const advised = `${install} ${/There is no Notification.*: (--.*)/.exec(notes)?.[1] ?? "--none"}`;
  await expect(shell(advised)).rejects.toThrow(/no such namespace.*secrets.namespaces=\{fleet-local\}/);
  await shell("kubectl create namespace fleet-default");
  expect(await shell(advised)).not.toMatch(/There is no Notification|requireLabel|override/);
  expect(await shell("kubectl get clusternotification deployments --output=jsonpath={..unchanged}")).toBe("skip skip");
  expect(await shell("kubectl get clusternotification deployments --output=jsonpath={..scope}")).toBe("apps");
  expect(await shell("kubectl get rolebindings --namespace=signalman --output=yaml")).not.toContain("system:authenticated");
  expect(await shell(`${advised} --set clusterNotification.history=false`)).toContain(
    "These values override `recommended`: clusterNotification.history.",
  );
});

test("a list that null has emptied stays empty in an upgrade with --reuse-values", async () => {
  await shell(`${install} --set secrets.namespaces=null,leaseReaderGroups=null`);
  await shell(`${install} --reuse-values`);
  const bindings = await shell("kubectl get rolebindings,clusterrolebindings --all-namespaces --output=name");
  expect(bindings).not.toMatch(/signalman-(secrets|lease-reader)/);
});

test("after an install, the notes warn if no Prometheus would load the rules, and their remedy fixes that", async () => {
  const apply = (object: object) => shell(`echo '${JSON.stringify(object)}' | kubectl apply --filename=-`);
  const [group, schema] = [
    "monitoring.coreos.com",
    { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } },
  ];
  for (const [kind, plural] of Object.entries({
    Prometheus: "prometheuses",
    PrometheusRule: "prometheusrules",
    PodMonitor: "podmonitors",
  })) {
    const spec = {
      group,
      scope: "Namespaced",
      names: { kind, plural },
      versions: [{ name: "v1", served: true, storage: true, schema }],
    };
    await apply({
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: `${plural}.${group}` },
      spec,
    });
    await shell(`kubectl wait --for=condition=Established crd/${plural}.${group}`);
  }
  const select = (matchLabels: object) =>
    apply({
      apiVersion: `${group}/v1`,
      kind: "Prometheus",
      metadata: { name: "main" },
      spec: { ruleSelector: { matchLabels }, podMonitorSelector: {} },
    });
  const withAlerts = `${install} --set appAlerts.enabled=true`;
  await select({ release: "kube-prometheus-stack" });
  expect(await shell(withAlerts)).not.toContain("Prometheus");
  await select({ release: "watch", "example.com/team": "1" });
  const [, remedy] =
    /No Prometheus loads Signalman's rules.* For default\/main, upgrade with: (.*)/.exec(await shell(withAlerts)) ?? [];
  expect(remedy).toContain("alerts.labels.release=watch");
  expect(await shell(`${install} ${remedy}`)).not.toContain("Prometheus");
  expect(
    await shell("kubectl get prometheusrules --namespace=signalman --selector=release=watch,example.com/team=1 --output=name"),
  ).toContain("signalman-apps");
});
