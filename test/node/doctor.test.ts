import { afterAll, beforeAll, expect, test } from "vitest";
import type { DoctorFinding } from "../../src/commands/doctor/finding.ts";
import { until } from "../e2e/until.ts";
import { apply, namespace, refusal, shell, workspace } from "./cluster.ts";
import { Reader, runTyped } from "./reader.ts";
import { Stage } from "./stage.ts";

// The tests break the README's install in one way after another. Each time, `doctor` must list that problem first, and the
// commands that it prints must fix it. One app is unhealthy throughout.

let stage: Stage;
/** The values that a user would give to the variables in the remedies. */
let env: Readonly<Record<string, string>>;
beforeAll(async () => {
  stage = await Stage.start();
  await stage.fleet.commit("shop");
  await stage.fleet.commit("search", { kind: "applyFails", message: "it is sick" });
  for (const name of ["shop", "search"]) stage.fleet.addGitRepo(name);
  stage.fleet.now.addCluster({ name: "c-m-4kq7x2zp", labels: { "management.cattle.io/cluster-display-name": "oslo" } });
  env = {
    GITHUB_API_URL: stage.gitHubUrl,
    SECRET_PAGERDUTY_ROUTING_KEY: "0".repeat(32),
    IMAGE: "registry.example.com/signalman",
  };
});
afterAll(async () => {
  await shell("kubectl delete namespace fleet-local team-a --ignore-not-found --wait=false");
  await stage?.stop();
});

async function diagnosis(): Promise<{ exitCode: number; findings: readonly DoctorFinding[] }> {
  const printed = await shell('bin/signalman doctor -o json && echo "exit 0" || echo "exit $?"');
  const [json = "", exitCode] = printed.split(/^exit /m);
  return { exitCode: Number(exitCode), findings: (JSON.parse(json) as { findings: DoctorFinding[] }).findings };
}

/** Runs the commands of the first finding as they are printed, and waits until that finding is gone. */
async function mend(code: string, said: string): Promise<void> {
  const [first] = (await diagnosis()).findings;
  expect(first).toMatchObject({ code, message: expect.stringContaining(said) });
  const printed = await shell("bin/signalman doctor || true");
  const [, paragraph = ""] = printed.split("\n\n");
  expect(paragraph).toContain(`[${code}]`);
  const commands = paragraph.split("\n").filter((it) => it.startsWith("    "));
  expect(commands.map((it) => it.trim())).toEqual(first?.commands);
  await runTyped(commands.join("\n"), { env });
}

async function isSound(): Promise<void> {
  await until("doctor finds nothing", async () => (await diagnosis()).findings.length === 0);
  expect((await diagnosis()).exitCode).toBe(0);
  await shell("kubectl wait clusternotifications,notifications --all --all-namespaces --for=condition=Delivering --timeout=60s");
}

/** A commit gets its status, so Signalman really works again. */
async function reports(): Promise<void> {
  const sha = await stage.fleet.commit("shop");
  await until("the status is green", () => stage.status("shop", sha).startsWith("success"));
}

const inWorkspace = `--namespace=${workspace}`;
const pages = () => stage.receiver.requests.filter((it) => it.path === "/pagerduty");

test("before the install, it shows the fleet, and its command labels a cluster that has another name in Rancher", async () => {
  const readme = new Reader("README.md", "Signalman");
  readme.skips("npm run demo");
  await until("it names the sick app", async () => /search: has an error on .*oslo/.test(await shell("bin/signalman doctor")));
  expect(await readme.runs("bin/signalman doctor")).toContain("Signalman is not installed.");
  await until("shop is ready", async () =>
    (await shell(`bin/signalman explain shop -n ${workspace} || true`)).includes("3 of 3 clusters ready"),
  );
  expect(await shell(`bin/signalman explain shop -n ${workspace}`)).not.toContain("not deployed");
  await mend("ProductionByDefault", "berlin, lisbon, oslo");
  expect(await diagnosis()).toEqual({ exitCode: 0, findings: [] });
});

test("1: the chart is installed before the GitHub App is created", async () => {
  const readme = new Reader("README.md", "Install", env);
  const [, tag = ""] = /signalman:(\S+)/.exec(await shell("grep 'docker build' README.md")) ?? [];
  env = { ...env, TAG: tag };
  await readme.runs("docker build");
  readme.skips("bin/signalman setup");
  await shell(`kubectl create namespace ${namespace}`);
  await readme.runs("helm upgrade --install");
  await shell("kubectl wait clusternotification/deployments --for=condition=Delivering=False");
  expect(await shell("kubectl get clusternotifications")).toMatch(/^deployments +True +Valid +False +NotInstalled /m);
  expect((await diagnosis()).exitCode).toBe(1);
  await mend("NotInstalled", "no GitHub App or token");
  for (const name of ["shop", "search"]) stage.github.install(`acme/${name}`);
  await until("it has loaded the keys", async () => (await diagnosis()).exitCode === 0);
  await reports();
});

test("2: the pager is applied without its Secret", async () => {
  // The remedy creates a pager for the real PagerDuty. The node cannot reach it, and nothing is sent without the Secret.
  await mend("NoPager", "search, shop");
  const url = JSON.stringify([{ op: "add", path: "/spec/destinations/0/webhook/url", value: `${stage.receiverUrl}/pagerduty` }]);
  await shell(`kubectl patch notification pagerduty ${inWorkspace} --type=json --patch='${url}'
    kubectl wait notification/pagerduty ${inWorkspace} --for=condition=Ready`);
  expect(await refusal(`kubectl wait notification/pagerduty ${inWorkspace} --for=condition=Delivering --timeout=2s`)).toContain(
    "timed out",
  );
  expect(await shell(`kubectl get notifications ${inWorkspace}`)).toMatch(/^pagerduty +True +Valid +False +SecretMissing /m);
  expect(pages()).toEqual([]);
  await mend("SecretMissing", "does not exist");
  await isSound();
});

test("3: the Secret is recreated without its label, and a page waits for it", async () => {
  await shell(`kubectl label secret pagerduty ${inWorkspace} signalman.dev/secret-
    kubectl wait notification/pagerduty ${inWorkspace} --for=condition=Delivering=False --timeout=90s`);
  const before = pages().length;
  const sha = await stage.fleet.commit("shop", {
    kind: "applyFails",
    message: 'Deployment.apps "web" is invalid: spec.selector: field is immutable',
  });
  await until("the status is red", () => stage.status("shop", sha).startsWith("failure"));
  const pending = `kubectl get notification pagerduty ${inWorkspace} --output=jsonpath={.status.streams.pending}`;
  await until("the page waits", async () => Number(await shell(pending)) > 0);
  expect(pages()).toHaveLength(before);
  await mend("SecretMissing", "does not have the label");
  await shell(`kubectl wait notification/pagerduty ${inWorkspace} --for=condition=Delivering --timeout=60s`);
  expect(
    pages()
      .slice(before)
      .map((it) => it.body)
      .join(),
  ).toContain("field is immutable");
  await reports();
  await isSound();
});

test("4: the Secret has a different key", async () => {
  await shell(`kubectl patch secret pagerduty ${inWorkspace} --patch='{"data":{"routingKey":null,"routing_key":"a2V5"}}'`);
  await mend("SecretMissing", 'has no key "routingKey"');
  await isSound();
});

test("5: the pager and its Secret are copied to fleet-local, where `send` warns about them", async () => {
  const copy = (what: string) =>
    `kubectl get ${what} pagerduty ${inWorkspace} --output=yaml | sed '/^  \\(uid\\|resourceVersion\\):/d; s/${workspace}/fleet-local/'`;
  await shell(
    `kubectl get namespace fleet-local || kubectl create namespace fleet-local; ${copy("secret")} | kubectl create --filename=-; ${copy("notification")} | kubectl create --filename=-`,
  );
  await apply(gitRepo("fleet-local", "https://github.com/acme/shop.git"));
  const sent = await shell(
    `${copy("notification")} | bin/signalman send - --event AppRecovered --stage prod --require-secret-label 2>&1`,
  );
  expect(sent).toMatch(/was delivered\n.*warning: .*secrets\.namespaces/);
  await shell("kubectl wait notification/pagerduty --namespace=fleet-local --for=condition=Delivering=False");
  await mend("SecretMissing", "does not have permission to read the Secret fleet-local/pagerduty");
  await isSound();
});

function gitRepo(itsNamespace: string, repo: string, name = "billing"): object {
  return { apiVersion: "fleet.cattle.io/v1alpha1", kind: "GitRepo", metadata: { namespace: itsNamespace, name }, spec: { repo } };
}

test("6: a team's namespace has no grant", async () => {
  await shell("kubectl create namespace team-a");
  await apply(gitRepo("team-a", "https://github.com/acme/billing.git"));
  await mend("RepositoryNotAllowed", "team-a/billing");
  await isSound();
});

test("7: a GitRepo is on another git host", async () => {
  await apply(gitRepo(workspace, "git@gitlab.example.com:acme/legacy.git", "legacy"));
  await shell("kubectl wait clusternotification/deployments --for=condition=Delivering=False");
  await mend("NotInstalled", "gitlab.example.com");
  await isSound();
});

test("8: Signalman was scaled to 0, and forgotten", async () => {
  await shell(`kubectl scale deployment/signalman --namespace=${namespace} --replicas=0`);
  await mend("NotRunning", "scaled to 0");
  await isSound();
});

test("9: an upgrade names an image that was never pushed", async () => {
  await shell(
    `helm upgrade signalman deploy/chart --namespace ${namespace} --reset-then-reuse-values --set-string image.tag=9.9.9`,
  );
  await until("the Pod has given up", async () => (await diagnosis()).findings.length > 0);
  await mend("PodsFail", "9.9.9 cannot be pulled");
  await isSound();
});

test("10: a clean-up has deleted its ClusterRoleBinding", async () => {
  await shell("kubectl delete clusterrolebinding signalman");
  await mend("MissingPermission", "does not have permission");
  await isSound();
  await reports();
});

test("11: a tenant has a Deployment with Signalman's label", async () => {
  const labels = { "app.kubernetes.io/name": "signalman" };
  const annotations = { "meta.helm.sh/release-name": "signalman$(false)" };
  const template = { metadata: { labels }, spec: { containers: [{ name: "signalman", image: "none", args: ["run"] }] } };
  await apply({
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { namespace: "team-a", name: "signalman", labels, annotations },
    spec: { replicas: 0, selector: { matchLabels: labels }, template },
  });
  const finding = { code: "InstallNotChosen", message: expect.stringContaining(`${namespace}, team-a`), commands: [] };
  expect(await diagnosis()).toMatchObject({ exitCode: 3, findings: expect.arrayContaining([expect.objectContaining(finding)]) });
  expect(await shell(`bin/signalman doctor --signalman-namespace ${namespace}`)).toContain("0 errors, 0 warnings.");
  await shell("kubectl delete deployment signalman --namespace=team-a");
  await isSound();
});

test("the guide Operating begins with doctor", async () => {
  expect(await new Reader("docs/guide/operating.md", "Operating").runs("signalman doctor")).toContain("0 errors, 0 warnings.");
});
