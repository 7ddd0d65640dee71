import { copyFile, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import type { DoctorFinding } from "../../src/commands/doctor/finding.ts";
import { version } from "../../src/telemetry/version.ts";
import { until } from "../e2e/until.ts";
import { fleetYaml } from "../repository/deploy/fleet-yaml.ts";
import { readDocuments } from "../repository/docs/markdown.ts";
import { apply, namespace, pods, rolledOut, root, shell, workspace } from "./cluster.ts";
import { Reader, runTyped } from "./reader.ts";
import { Stage } from "./stage.ts";

// The guide, followed with nothing but the files that run.sh has built into release/. A policy requires a label on each Pod.

const owner = "127.0.0.1:5443/acme";
const chart = `oci://${owner}/signalman/charts/signalman:${version}`;
const imageFile = `signalman-image-${version}${process.arch === "arm64" ? "-arm64" : ""}.tar`;
const firstHour = "docs/guide/first-hour.md";
const paging = "docs/guide/chat-and-paging.md";
const authority = join(dirname(process.env["KUBECONFIG"] ?? ""), "certificates/authority.crt");

let stage: Stage;
let folder: string;
let env: Readonly<Record<string, string>>;
beforeAll(async () => {
  stage = await Stage.start();
  await stage.fleet.commit("shop");
  stage.fleet.addGitRepo("shop");
  await shell(`export SSL_CERT_FILE=${authority}
    buildah push --quiet "$(buildah pull --quiet docker-archive:release/${imageFile})" ${owner}/signalman:${version}
    helm push release/signalman-chart-${version}.tgz oci://${owner}/signalman/charts`);
  await requirePodLabel("team");
  folder = await mkdtemp(join(tmpdir(), "signalman-release-"));
  await copyFile(join(root, `release/signalman-${version}.tgz`), join(folder, `signalman-${version}.tgz`));
  const outsideClone = (process.env["PATH"] ?? "").split(delimiter).filter((it) => !it.startsWith(root));
  env = {
    PATH: [join(folder, "npm/bin"), ...outsideClone].join(delimiter),
    npm_config_prefix: join(folder, "npm"),
    npm_lifecycle_event: "",
    SSL_CERT_FILE: authority,
    CHART: chart,
    GITHUB_API_URL: stage.gitHubUrl,
    SLACK_URL: `${stage.receiverUrl}/slack`,
    ROUTING_KEY: "0".repeat(32),
  };
});
afterAll(async () => {
  await shell("kubectl delete validatingadmissionpolicy,validatingadmissionpolicybinding pod-label --ignore-not-found");
  await stage?.stop();
  await rm(folder, { recursive: true, force: true });
});

async function requirePodLabel(label: string): Promise<void> {
  const common = { apiVersion: "admissionregistration.k8s.io/v1", metadata: { name: "pod-label" } };
  const resourceRules = [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["pods"] }];
  const validations = [{ expression: `object.metadata.?labels.${label}.hasValue()`, message: `a Pod needs the label ${label}` }];
  await apply(
    { ...common, kind: "ValidatingAdmissionPolicy", spec: { matchConstraints: { resourceRules }, validations } },
    { ...common, kind: "ValidatingAdmissionPolicyBinding", spec: { policyName: "pod-label", validationActions: ["Deny"] } },
  );
  const tryPod = "kubectl run unlabelled --image=none --dry-run=server 2>&1 || true";
  await until("the policy is in force", async () => (await shell(tryPod)).includes("needs the label"));
}

function open(file: string, heading: string): Reader {
  const reader = new Reader(file, heading, env);
  reader.folder = folder;
  reader.fillIn = (block) => block.replaceAll("ghcr.io/YOUR-ORG", owner);
  return reader;
}

const type = (commands: string) => runTyped(commands, { folder, env });
const bodiesAt = (path: string) => stage.hooks(path).map((it) => it.body);

async function findErrors(): Promise<readonly DoctorFinding[]> {
  const { findings } = JSON.parse(await type("signalman doctor -o json || true")) as { findings: DoctorFinding[] };
  return findings.filter((it) => it.severity === "error");
}

async function expectStatus(): Promise<void> {
  const sha = await stage.fleet.commit("shop");
  await until("the status is green", () => stage.status("shop", sha).startsWith("success"));
}

test("the package and `setup` lead to the release's chart, and `doctor` names the policy that rejects its Pods", async () => {
  const page = open(firstHour, "Install");
  await page.runs("npm install");
  const before = await type("signalman doctor");
  const [install = "?"] = /helm upgrade --install .*/.exec(await page.runs("signalman setup")) ?? [];
  stage.github.install("acme/shop");
  expect(install).toContain(` ${chart} `);
  expect(before).toContain(`    ${install}\n`);

  await type(`! ${install} --timeout=5s`);
  const [cause] = await findErrors();
  expect(cause?.message).toMatch(/is not running.*needs the label team.*podLabels/);
});

test("the guide's install with that label runs the release's image, and a commit gets its status", async () => {
  const page = open(firstHour, "Install");
  for (const command of ["npm install", "signalman setup"]) page.skips(command);
  const { fillIn } = page;
  page.fillIn = (block) => `${fillIn(block).trimEnd()} --set commonLabels.team=platform`;
  expect(await page.runs("helm upgrade --install")).toContain("signalman doctor");
  page.isDone();
  expect(new Set((await pods()).map((it) => it.spec.containers[0]?.image))).toEqual(new Set([`${owner}/signalman:${version}`]));

  const status = open(firstHour, "The first status");
  await status.runs("kubectl wait");
  await expectStatus();
  await status.runs("signalman explain");
});

test("the guide continues to a Slack message, and to a page", async () => {
  const slack = open(firstHour, "The first Slack message");
  await slack.runs("kubectl create secret");
  await slack.runs("signalman recipe slack");
  await expectStatus();
  await until("Slack has a message", () => bodiesAt("slack").join().includes("shop is deployed"));
  expect(await open(firstHour, "See what is deployed").runs("signalman status")).toContain("shop");

  const blocks = readDocuments().find((it) => it.file === paging)?.blocks ?? [];
  const pager = blocks.find(({ text }) => text.includes("preset: pagerduty"))?.text ?? "";
  const url = `url: ${stage.receiverUrl}/pagerduty`;
  await writeFile(join(folder, "pager.yaml"), pager.replace(/( +)preset: pagerduty/, `$&\n$1${url}`));
  const page = open(paging, "Page for production");
  page.skips("kubectl label clusters");
  await page.runs("kubectl create secret");
  await shell(`kubectl wait notification/pagerduty --namespace=${workspace} --for=condition=Delivering`);
  await stage.fleet.commit("shop", { kind: "applyFails", message: 'Deployment.apps "web" is invalid: field is immutable' });
  await until("somebody is paged", () => bodiesAt("pagerduty").join().includes("field is immutable"));
});

test("`doctor` restores a role that was changed by hand, on which Helm 4 alone fails", async () => {
  await shell(`kubectl patch clusterrole signalman --type=json --patch='[{"op": "remove", "path": "/rules/1"}]'`);
  const upgrade = `helm upgrade signalman ${chart} --namespace ${namespace} --reset-then-reuse-values`;
  expect(await type(`! ${upgrade}`)).toContain('conflict with "kubectl-patch"');
  const [finding] = await findErrors();
  expect(finding?.code).toBe("MissingPermission");
  await type(finding?.commands.join("\n") ?? "");
  expect(await findErrors()).toEqual([]);
  // The next test starts from server-side apply again, as after the guide's install.
  await type(`${upgrade} --server-side=true --force-conflicts`);
});

/**
 * Upgrades as Fleet's agent does, with the guide's fleet.yaml. The agent is a different field manager from the program `helm`,
 * whose own name cannot be changed. So the fields that `helm` has owned so far get a different manager.
 */
async function deployAsFleet(values: object): Promise<string> {
  await shell(`helm get manifest signalman --namespace=${namespace} |
    kubectl get --filename=- --output=json --show-managed-fields --ignore-not-found |
    sed 's/"manager": "helm"/"manager": "helm-of-the-user"/' | kubectl replace --filename=-`);
  const { repo, version: chartVersion, releaseName } = fleetYaml.helm;
  await writeFile(join(folder, "values.json"), JSON.stringify(values));
  return await type(`helm upgrade ${releaseName} ${repo.replace("ghcr.io/YOUR-ORG", owner)} --version=${chartVersion} \
    --namespace=${fleetYaml.defaultNamespace} --take-ownership --values=values.json \
    --set 'notifications[1].spec.destinations[0].webhook.url=${stage.receiverUrl}/pagerduty' || true`);
}

test("after the guide's move from Helm, Fleet can change the release, and the open alert is resolved", async () => {
  const changed = { ...fleetYaml.helm.values, logLevel: "debug" };
  const labels = { commonLabels: { team: "platform" } };
  expect(await deployAsFleet({ ...changed, ...labels })).toContain('conflict with "helm-of-the-user"');

  const printed = await open("docs/guide/install-in-git.md", "Move from Helm").runs("--server-side=false");
  const values = parse(printed.slice(printed.lastIndexOf("commonLabels:"))) as object;
  for (const logLevel of ["debug", "warn"])
    expect(await deployAsFleet({ ...changed, ...values, logLevel })).toContain("STATUS: deployed");
  await shell(rolledOut);
  await expectStatus();
  await until("the alert is resolved", () => bodiesAt("pagerduty").length > 1);
  expect(bodiesAt("pagerduty").map((it) => JSON.parse(it) as unknown)).toMatchObject([
    { event_action: "trigger" },
    { event_action: "resolve" },
  ]);
  expect(await findErrors()).toEqual([]);
});
