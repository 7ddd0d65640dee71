import { shaOf } from "../../../bench/rollout-objects.ts";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { type DoctorStage, addUsualFleet, pagerSpec } from "./doctor-stage.ts";
import { LookingAhead, deployedShop, labelledCluster, notified } from "./looking-ahead.ts";
import { readmeInstall } from "./readme-install.ts";

export const hookWith = (name: string, key = "token") =>
  `destinations: [{ name: hook, webhook: { url: https://example.com, auth: { bearer: { secretRef: { name: ${name}, key: ${key} } } } } }]`;

/** Stores the state of `run` after GitHub has rejected every report of fleet-default/shop for half an hour. */
export function addRejectedReports(stage: DoctorStage, reason = "NotInstalled"): void {
  const player = new LookingAhead();
  const message = "the GitHub App is not installed";
  const rejected = { kind: "retry", reason: message, notBeforeMs: 0, endpointUntilMs: 0 } as const;
  // A comment for a commit without a pull request needs no request.
  player.outcome = ({ rule }) => (rule.destination === "pr" ? { kind: "delivered" } : rejected);
  player.restart(
    notified(
      "/deployments",
      "destinations: [{ name: status, github: { commitStatus: {} } }, { name: pr, github: { pullRequestComment: {} } }]",
    ),
    ...labelledCluster("c0", {}),
  );
  player.head = shaOf("one");
  player.pass(60_000, ...deployedShop("one"));
  player.head = shaOf("two");
  player.pass(60_000, ...deployedShop("two"));
  for (let minute = 0; minute < 30; minute += 1) player.pass(60_000);
  for (const { namespace, name, spec } of player.documents.values())
    stage.put({ kind: "Delivery", metadata: { namespace, name }, spec });
  const conditions = [{ type: "Delivering", status: "False", reason, message }];
  stage.notification("/deployments", readmeInstall().spec, { observedGeneration: 1, conditions });
}

/** Changes the metadata of an object that exists. */
export function patchMetadata(stage: DoctorStage, kindName: string, fullName: string, metadata: object): void {
  const [namespace = "", name = ""] = fullName.split("/");
  const kind = stage.objects.kinds.find((it) => it.kind === kindName) ?? kinds.secret;
  stage.objects.patch(kind, { namespace, name, patch: { metadata } }, { nowMs: 0 });
}

export const helmAnnotations = { "meta.helm.sh/release-name": "notifier", "meta.helm.sh/release-namespace": "signalman" };

function addPod(stage: DoctorStage, status: object): void {
  const metadata = { namespace: "signalman", name: "one", labels: { "app.kubernetes.io/name": "signalman" } };
  stage.put({ kind: "Pod", metadata, status: { containerStatuses: [{ name: "signalman", image: "signalman:9", ...status }] } });
}

function addFaultyFleet(stage: DoctorStage): void {
  stage.fleetConfig("v0.16.1", "1m");
  stage.cluster("oslo");
  stage.app("cart", { oslo: "ready" });
  stage.gitRepo("fleet-default/legacy", "https://gitlab.example.com/acme/legacy");
  stage.gitRepo("fleet-default/muted", "https://github.com/acme/muted", { annotations: { "signalman.dev/suspend": "true" } });
  stage.gitRepo("fleet-local/edge", "https://github.com/acme/edge", { labels: { "fleet.cattle.io/shard-ref": "two" } });
  stage.gitRepo("team-a/billing", "https://github.com/billing-team/billing");
}

function addFaultyNotifications(stage: DoctorStage): void {
  stage.notification("fleet-local/pager", pagerSpec());
  stage.notification("fleet-default/unlabelled", hookWith("plain"));
  stage.secret("fleet-default/plain", { token: "t" }, { isLabelled: false });
  stage.notification("fleet-default/keyless", hookWith("other", "missing"));
  stage.secret("fleet-default/other", { token: "t" });
  for (const name of ["typo", "charted"]) stage.notification(`fleet-default/${name}`, "destinations: [{ name: a, histroy: {} }]");
  patchMetadata(stage, "Notification", "fleet-default/charted", { annotations: helmAnnotations });
  const conditions = [{ type: "Delivering", status: "False", reason: "Unauthorized", message: "It fails." }];
  stage.notification("fleet-default/failing", "destinations: [{ name: b, history: {} }]", { observedGeneration: 1, conditions });
}

async function breakEverything(stage: DoctorStage, isByHelm: boolean): Promise<void> {
  await addUsualFleet(stage).install({ isByHelm, env: { REPOSITORY_POLICY: "team-b=acme/b" } });
  addFaultyFleet(stage);
  addFaultyNotifications(stage);
  addRejectedReports(stage);
  addPod(stage, { state: { waiting: { reason: "ImagePullBackOff" } } });
  stage.remove("ClusterRoleBinding", "/signalman");
}

async function relyOnOldDefaults(stage: DoctorStage, isByHelm: boolean): Promise<void> {
  await stage.installOldDefault({ isByHelm, args: ["--app-metrics"] });
  stage.gitRepo("team-a/billing", "https://github.com/billing-team/billing");
  stage.notification("team-a/hook", hookWith("plain").replace("example.com", "bot.team-a.svc"));
  stage.secret("team-a/plain", { token: "t" }, { isLabelled: false });
  const labels = { "app.kubernetes.io/name": "signalman" };
  stage.put({ kind: "PodMonitor", metadata: { namespace: "signalman", name: "signalman", labels } });
  const spec = { podMonitorSelector: { matchLabels: { "example.com/team": "7" } }, podMonitorNamespaceSelector: {} };
  stage.put({ kind: "Prometheus", metadata: { namespace: "monitoring", name: "main" }, spec });
}

/** Clusters in which `doctor` prints commands. Together they have each kind of command. */
export const brokenInstalls: Readonly<Record<string, (stage: DoctorStage) => Promise<void>>> = {
  "a Helm install with many faults": (stage) => breakEverything(stage, true),
  "an install from manifests with many faults": (stage) => breakEverything(stage, false),
  "a Helm install before an upgrade": (stage) => relyOnOldDefaults(stage, true),
  "an install from manifests before an upgrade": (stage) => relyOnOldDefaults(stage, false),
  "a crashing install without a GitHub App": async (stage) => {
    await stage.install({ env: { GHE_HOST: "github.example.com" } });
    stage.gitRepo("fleet-default/shop", "https://github.example.com/acme/shop");
    stage.remove("Secret", "signalman/signalman-github-app");
    addPod(stage, { lastState: { terminated: { exitCode: 2, message: "It has failed." } } });
  },
  "a stopped install, with GitRepos on an unknown host": async (stage) => {
    await stage.install({ replicas: 0 });
    stage.gitRepo("fleet-default/shop", "https://git.example.com/acme/shop");
  },
  "an install without a Notification": async (stage) => {
    await stage.install();
    stage.remove("ClusterNotification", "/deployments");
    stage.lease("a-pod", 600_000);
  },
  "an install that was removed": async (stage) => {
    stage.gitRepo("fleet-local/shop", "https://github.com/acme/shop");
    stage.notification("/deployments", readmeInstall().spec);
    stage.lease("a-pod", 600_000);
  },
  "a fleet before the install": async (stage) => {
    addFaultyFleet(stage);
    for (const name of ["a", "b", "c", "d"]) stage.gitRepo(`fleet-default/${name}`, `https://gitlab.example.com/acme/${name}`);
  },
};

/** The commands and Helm options in the text that `doctor` prints. Options get the command that they belong to. */
export function commandsIn(text: string): readonly string[] {
  const lines = [
    ...text.matchAll(/^ {4}((?:kubectl|helm|echo|env|bin\/|--set).*)$|^Apps with problems \(for details: (.*)\)$/gm),
  ];
  return lines.map(([, command, explain = ""]) => command?.replace(/^--set/, "helm --set") ?? explain);
}
