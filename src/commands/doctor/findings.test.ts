import { readFile } from "node:fs/promises";
import { describe, expect, test } from "vitest";
import {
  type DoctorStage,
  addUsualFleet,
  pagerSpec,
  useDoctorStage,
  withInstall,
} from "../../../test/support/samples/doctor-stage.ts";
import { doctorCodes } from "./finding.ts";
import { LookingAhead, deployedShop, labelledCluster, notified } from "../../../test/support/samples/looking-ahead.ts";

const start = useDoctorStage();

const withPager = (change: (stage: DoctorStage) => unknown) => (stage: DoctorStage) => {
  stage.notification("fleet-default/pager", pagerSpec());
  return change(stage);
};
const pod = (status: object) => (stage: DoctorStage) =>
  stage.put({
    kind: "Pod",
    metadata: { namespace: "signalman", name: "one", labels: { "app.kubernetes.io/name": "signalman" } },
    status,
  });
const container = (status: object) => pod({ containerStatuses: [{ name: "signalman", image: "signalman:9", ...status }] });
const stopped = (change: (stage: DoctorStage) => void) => (stage: DoctorStage) => {
  stage.lease("a-pod", 600_000);
  change(stage);
};
const unpulled = container({ state: { waiting: { reason: "ImagePullBackOff" } } });
const hook = "destinations: [{ name: hook, webhook: { url: https://example.com } }]";

/** A name, the breakage, and then the one finding: its severity and code, a part of its message, and a part of its commands. */
const breakages: readonly (readonly [string, (stage: DoctorStage) => unknown, string, string, string])[] = [
  [
    "scaled to 0",
    (it) => it.install({ replicas: 0 }),
    "error NotRunning",
    "scaled to 0",
    "scale deployment/signalman --namespace signalman --replicas 2",
  ],
  ["the Lease is old", stopped(() => {}), "error NotRunning", "last seen 10 min ago", "logs deployment/signalman"],
  ["no image", stopped(unpulled), "error NotRunning", "signalman:9 cannot be pulled", 'image.repository="${IMAGE:?}"'],
  ["an update has no image", unpulled, "warning PodsFail", "is running, but one of its Pods is failing", "helm upgrade"],
  [
    "a crash",
    stopped(container({ lastState: { terminated: { exitCode: 2, message: "a\nPRIVATE_KEY is no key." } } })),
    "error NotRunning",
    "exited: PRIVATE_KEY is no key.",
    "logs one",
  ],
  [
    "no node",
    stopped(pod({ conditions: [{ reason: "Unschedulable", message: "no memory" }] })),
    "error NotRunning",
    "the Pod cannot be scheduled: no memory.",
    "describe pod one",
  ],
  [
    "uninstalled",
    stopped((it) => it.remove("Deployment", "signalman/signalman")),
    "error NotRunning",
    "has no Signalman Deployment",
    "helm upgrade --install",
  ],
  [
    "no ClusterRoleBinding",
    (it) => it.remove("ClusterRoleBinding", "/signalman"),
    "error MissingPermission",
    "list clusters.fleet.cattle.io",
    "helm upgrade signalman",
  ],
  [
    "no GitHub App",
    (it) => it.remove("Secret", "signalman/signalman-github-app"),
    "error NotInstalled",
    "no GitHub App or token",
    "bin/signalman setup --organization acme --namespace signalman",
  ],
  [
    "a second host",
    (it) => it.gitRepo("fleet-default/b", "git@gitlab.com:a/b.git"),
    "error NotInstalled",
    "gitlab.com, which has 1 GitRepo: fleet-default/b",
    '"gitRepos":{"names":["b"]},"destinations":[{"name":"status","suspend":true},{"name":"pr","suspend":true}]',
  ],
  [
    "only another host",
    (it) => ["shop", "search"].map((name) => it.gitRepo(`fleet-default/${name}`, `git@gitlab.com:a/${name}`)),
    "error NotInstalled",
    "appears to be GitLab",
    "--set gitlab.apiUrl=https://gitlab.com",
  ],
  [
    "no Secret",
    withPager(() => {}),
    "error SecretMissing",
    "fleet-default/pagerduty does not exist, so Notification fleet-default/pager cannot",
    '--from-literal routingKey="${SECRET_PAGERDUTY_ROUTING_KEY:?}"\nkubectl label secret pagerduty',
  ],
  [
    "no label",
    withPager((it) => it.secret("fleet-default/pagerduty", { routingKey: "k" }, { isLabelled: false })),
    "error SecretMissing",
    "does not have the label",
    "kubectl label secret pagerduty",
  ],
  [
    "another key",
    withPager((it) => it.secret("fleet-default/pagerduty", { routing_key: "k" })),
    "error SecretMissing",
    'has no key "routingKey"',
    "| kubectl patch secret pagerduty",
  ],
  [
    "an empty value",
    withPager((it) => it.secret("fleet-default/pagerduty", { routingKey: "\n" })),
    "error SecretMissing",
    "has an empty value",
    "| kubectl patch secret pagerduty",
  ],
  [
    "a Secret out of reach",
    (it) => [
      it.gitRepo("fleet-local/b", "https://github.com/acme/b"),
      it.notification("fleet-local/pager", pagerSpec()),
      it.secret("fleet-local/pagerduty", { routingKey: "k" }),
    ],
    "error SecretMissing",
    "does not have permission to read the Secret fleet-local/pagerduty",
    `--set-json 'secrets.namespaces=["fleet-default","fleet-local"]'`,
  ],
  [
    "no grant",
    async (it) => [
      await it.install({ env: { REPOSITORY_POLICY: "team-b=git.example.com:b/*:comments" } }),
      it.gitRepo("team-a/b", "https://github.com/acme/b"),
      it.gitRepo("team-a/all", "https://github.com/acme/*"),
    ],
    "error RepositoryNotAllowed",
    "team-a/b",
    `'repositoryPolicy=["team-b=git.example.com:b/*:comments","team-a=acme/b"]'`,
  ],
  [
    "no grant, without Helm",
    async (it) => [await it.install({ isByHelm: false }), it.gitRepo("team-a/b", "https://github.com/acme/b")],
    "error RepositoryNotAllowed",
    "team-a/b",
    "kubectl set env deployment/signalman --namespace signalman REPOSITORY_POLICY=team-a=acme/b",
  ],
  [
    "no shard",
    (it) => it.gitRepo("fleet-default/b", "https://github.com/acme/b", { labels: { "fleet.cattle.io/shard-ref": "two" } }),
    "error NoShard",
    "fleet-default/b",
    `'shards=["two"]'`,
  ],
  [
    "no Notification",
    (it) => it.remove("ClusterNotification", "/deployments"),
    "error Unreported",
    "There are no Notifications",
    "clusterNotification.enabled=true",
  ],
  [
    "a muted GitRepo",
    (it) => it.gitRepo("fleet-default/b", "https://github.com/acme/b", { annotations: { "signalman.dev/suspend": "true" } }),
    "warning Unreported",
    "fleet-default/b",
    "annotate gitrepo/b --namespace fleet-default signalman.dev/suspend-",
  ],
  [
    "a GitRepo left out",
    (it) => it.notification("/deployments", `${hook}\ngitRepos: { names: [shop] }`),
    "warning Unreported",
    "No notifications are sent for fleet-default/search.",
    "explain fleet-default/search --notifications",
  ],
  [
    "an invalid Notification",
    (it) => it.notification("fleet-default/a", hook.replace("name: hook", "name: hook, when: 'stge == 1'")),
    "error ConditionUnknownField",
    'Did you mean "stage"',
    "kubectl edit notification a --namespace fleet-default",
  ],
  [
    "a typo in a selector",
    (it) => it.notification("fleet-default/a", `${hook}\ngitRepos: { names: [shopp] }`),
    "warning NothingSelected",
    'Did you mean "shop"',
    "kubectl edit",
  ],
  [
    "another check-in interval",
    (it) => it.fleetConfig("v0.16.1", "1m"),
    "warning CheckinInterval",
    "offline clusters are reported late",
    "--set env.AGENT_CHECKIN_INTERVAL=1m",
  ],
];

test.each(breakages)("%s", async (...[, breakIt, kind, said, command]) => {
  const stage = await withInstall(await start());
  await breakIt(stage);
  const { exitCode, findings } = await stage.findings();
  expect(findings.map((it) => `${it.severity} ${it.code}`)).toEqual([kind]);
  expect(findings[0]?.message).toContain(said);
  expect(findings[0]?.commands.join("\n")).toContain(command);
  expect(exitCode).toBe(kind.startsWith("error") ? 1 : 0);
});

test("docs/reference/doctor.md explains exactly the codes of doctor", async () => {
  const page = await readFile("docs/reference/doctor.md", "utf8");
  expect([...page.matchAll(/^\| `([A-Z]\w+)` \|/gm)].map((it) => it[1])).toEqual(doctorCodes);
});

describe("a Notification's conditions", () => {
  const status = (reason: string) => ({
    observedGeneration: 1,
    conditions: [{ type: "Delivering", status: "False", reason, message: "It fails." }],
  });

  test("are not repeated where a finding has the remedy", async () => {
    const stage = await withInstall(await start());
    stage.notification("fleet-default/pager", pagerSpec(), status("SecretMissing"));
    expect((await stage.findings()).findings.map((it) => it.commands[0])).toEqual([expect.stringContaining("create secret")]);
    stage.secret("fleet-default/pagerduty", { routingKey: "k" });
    expect((await stage.findings()).findings.map((it) => it.message)).toEqual(["Notification fleet-default/pager: It fails."]);
  });

  test("are ignored while Signalman is stopped, which is reported first", async () => {
    const stage = await withInstall(await start());
    await stage.install({ replicas: 0 });
    stage.notification("fleet-default/pager", pagerSpec(), status("Unauthorized"));
    expect((await stage.findings()).findings.map((it) => it.code)).toEqual(["NotRunning", "SecretMissing"]);
  });

  test("are all that is known of the credentials of a Signalman that runs outside of the cluster", async () => {
    const stage = addUsualFleet(await start());
    stage.lease("a-laptop");
    stage.notification("/deployments", "destinations: [{ name: status, github: { commitStatus: {} } }]", status("NotInstalled"));
    expect(await stage.findings()).toMatchObject({ exitCode: 1, findings: [{ code: "NotInstalled" }] });
  });
});

test("CRDs that were deleted while the Deployment remains are reported", async () => {
  const stage = addUsualFleet(await start("signalman.dev"));
  await stage.install();
  expect(await stage.findings()).toMatchObject({ exitCode: 1, findings: [{ code: "KindMissing" }] });
});

test("reports that are stuck are one finding, in place of the condition", async () => {
  const player = new LookingAhead();
  player.outcome = { kind: "retry", reason: "example.com answered 503", notBeforeMs: 0, endpointUntilMs: 0 };
  player.restart(notified("fleet-default/hook", hook), ...labelledCluster("c0", {}), ...deployedShop("one"));
  player.pass(60_000);
  player.pass(600_000, ...deployedShop("two"));
  const stage = await withInstall(await start());
  const conditions = [{ type: "Delivering", status: "False", reason: "Retrying", message: "example.com answered 503" }];
  stage.notification("fleet-default/hook", hook, { observedGeneration: 1, conditions });
  for (const { namespace, name, spec } of player.documents.values())
    stage.put({ kind: "Delivery", metadata: { namespace, name }, spec });
  const stuck =
    /^Stuck for .*: 1 message from Notification fleet-default\/hook to "hook", about fleet-default\/shop. Cause: example.com answered 503.$/;
  expect(await stage.findings()).toMatchObject({
    exitCode: 1,
    findings: [{ code: "HeldBack", message: expect.stringMatching(stuck) }],
  });
});

test("an invalid edit is shown with the generation in effect, also before its status is written", async () => {
  const stage = await withInstall(await start());
  stage.notification("fleet-default/a", hook.replace("name: hook", "name: hook, when: prodution"));
  stage.lastValid("fleet-default/a", hook);
  const message = expect.stringMatching(/Generation 7 stays in effect.*"prodution"/);
  expect(await stage.findings()).toMatchObject({ exitCode: 1, findings: [{ code: "ConditionUnknownField", message }] });
});

test("an unheld Lease during an update is not a problem", async () => {
  const stage = await withInstall(await start());
  stage.lease("");
  expect(await stage.findings()).toEqual({ exitCode: 0, findings: [] });
});

test("a long list of findings of one kind is truncated", async () => {
  const stage = await withInstall(await start());
  for (let index = 0; index < 20; index += 1)
    stage.notification(`fleet-default/a${index}`, `${hook}\ngitRepos: { names: [none] }`);
  const { stdout } = await stage.doctor();
  expect(stdout.match(/NothingSelected/g)).toHaveLength(3);
  expect(stdout).toContain("and 17 more of this kind");
});
