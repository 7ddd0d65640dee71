import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { checkCommand } from "../../../src/commands/check.ts";
import { renderCommand } from "../../../src/commands/render.ts";
import { sendCommand } from "../../../src/commands/send.ts";
import { resolveRules } from "../../../src/core/notification/resolving/resolve.ts";
import { runCommand } from "../../repository/docs/run-command.ts";
import { type SendStage, startSendStage } from "../../support/samples/send-stage.ts";
import { clusterNotification, gitRepo, notification } from "./make-notification.ts";

// What users type into a Notification, and the errors and warnings that they get.

const slack = "webhook: { preset: slack, urlSecretRef: { name: slack, key: url } }";

/** A Notification with these lines in its only destination. The first of them is line 8. */
function fileOf(...lines: readonly string[]): string {
  const webhook = lines.some((it) => /^(?:webhook|github):/.test(it)) ? [] : [slack];
  return `apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: chat, namespace: fleet-default }
spec:
  timing: { settle: 5s }
  destinations:
    - name: chat
${[...lines, ...webhook].map((it) => `      ${it}\n`).join("")}`;
}

async function checked(lines: readonly string[]) {
  const { exitCode, stdout } = await runCommand(checkCommand, ["-"], fileOf(...lines));
  return { exitCode, said: stdout.split("\n").filter(Boolean) };
}

test.each([
  [["when: stage == “prod”"], /^-:8:22: .*“ is a curly quote. Use straight quotes/],
  [["when: stage == ‘prod’"], /‘ is a curly quote/],
  [['when: stage == "prod" and app.name != "legacy"'], /^-:8:29: .*Use && instead of "and"/],
  [['when: app.name == "a and b" OR production'], /Use \|\| instead of "OR"/],
  [["when: not production"], /Use ! instead of "not"/],
  [['when: stage not in ["dev"]'], /Use !\(a in b\)/],
  [['when: stage = "prod"'], /^-:8:19: .*Use == instead of "="/],
  [['when: stage === "prod"'], /Use == instead of "==="/],
  [['when: stage !== "prod"'], /Use != instead of "!=="/],
  [['when: stage =~ "prod.*"'], /Use a.matches/],
  [["when: production & endsFailure"], /Use && instead of "&"/],
  [["when: !endsFailure"], /^-:8:13: YAML reads "!" as a tag.*Quote the entire expression/],
  [['when: !(stage == "dev")'], /^-:8:13: YAML reads "!" as a tag/],
  [["webhook:", "  preset: slack-api", "  channel: #deploys"], /^-:10:18: "#" starts a comment.*Quote the value/],
  [["webhook: { preset: slack, url: { name: slack, key: url } }"], /use urlSecretRef instead of url/],
])("%j is rejected, with the remedy", async (lines, remedy) => {
  expect(await checked(lines)).toEqual({ exitCode: 1, said: [expect.stringMatching(remedy)] });
});

test.each([
  [['when: harm == "Down"'], /^-:8:21: .*harm is never "Down". Did you mean "down"\? \[IdleFilter\]/],
  [['when: type == "Failed"'], /Did you mean "GitRepoFailed", "BundleFailed" or "AppFailed"\?/],
  [['when: rollout.phase in ["ready", "broken"]'], /never "broken". Use "deploying", "ready", "failed" or "removed"/],
  [['when: rollout.failure.kind != "Job"'], /rollout.failure.kind is never "Job"/],
  [['when: type == "AppDeploying"'], /false for every event of the destination: AppDeployed, /],
  [
    ['when: app.namespace == "payments"', "events: [GitRepoFailed]"],
    /never match the filter: GitRepoFailed. List AppFailed in events/,
  ],
  [['when: app.name != "legacy"', "webhook: { url: https://example.com }"], /are not filtered by app: GitRepoReady, /],
  [
    ['when: harm == "down"', "events: [AppFailed, ClusterOffline]"],
    /never match the filter: ClusterOffline. Filter these events by cluster/,
  ],
  [['when: app.name == "shop"', "github: { commitStatus: {} }"], /never match the filter: .*Filter these events by gitRepo/],
  [["when: ! production"], /YAML reads "!" as a tag/],
  [["when: !endsFailure && production"], /YAML reads "!" as a tag/],
  [[slack.replace("preset: slack", "preset: slack, mentions: { sre: S0123456789 }")], /Set mentionGroup: "S0123456789"/],
  [[slack.replace("preset: slack", 'preset: discord, mentions: { oncall: "1" }')], /Set mentionGroup: "1"/],
  [
    ["webhook: { preset: pagerduty, urlSecretRef: { name: pagerduty, key: routingKey } }"],
    /requires auth.body.*Remove urlSecretRef/,
  ],
  [["webhook: { preset: pagerduty, url: https://events.eu.pagerduty.com/v2/enqueue }"], /requires auth.body/],
])("%j stays valid, and gets a warning", async (lines, warning) => {
  expect(await checked(lines)).toEqual({ exitCode: 0, said: [expect.stringMatching(warning)] });
});

test.each([
  [["when: '!endsFailure' #why"]],
  [['when: harm != "edited" && harm != ""']],
  [['when: app.name != "legacy"', "events: [AppFailed, ClusterOffline]"]],
  [['when: type == "ClusterOffline" || app.name == "shop"', "events: [AppFailed, ClusterOffline]"]],
  [["when: pullRequests.exists(app, app.number > 1)", "events: [GitRepoReady]"]],
  [["webhook: #ours", "  url: https://example.com"]],
  [["webhook: { preset: pagerduty, url: https://relay.example.com }"]],
])("%j gets no warning", async (lines) => {
  expect(await checked(lines)).toEqual({ exitCode: 0, said: [] });
});

test("a stage that differs from its target in letter case gets a warning", async () => {
  const file = `${fileOf('when: stage == "Prod"')}  targets: [{ name: prod, match: { clusterGroup: prod } }]\n`;
  expect(await runCommand(checkCommand, ["-"], file)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('Did you mean "prod"?') as string,
  });
});

test("`render` prints the warning when it renders nothing", async () => {
  const file = fileOf('when: app.namespace == "payments"', "events: [GitRepoFailed]");
  expect((await runCommand(renderCommand, ["-", "--event=GitRepoFailed"], file)).stderr).toContain("List AppFailed in events");
});

test("in the cluster, a filter is checked against the events that it inherits, and stays in effect", () => {
  const above = clusterNotification("destinations: [{ name: chat, webhook: { url: https://example.com } }]");
  const own = notification(`destinations: [{ name: chat, when: 'app.name == "shop"' }]`);
  const resolution = resolveRules([above, own]);
  expect(resolution.warnings).toMatchObject([{ notification: own.identity, problem: { code: "IdleFilter" } }]);
  expect(resolution.getRules(gitRepo()).rules).toHaveLength(1);
  const mended = clusterNotification(
    "destinations: [{ name: chat, events: [AppFailed], webhook: { url: https://example.com } }]",
  );
  expect(resolveRules([mended, own]).warnings).toEqual([]);
});

describe("`send` with a URL in a Secret", () => {
  let stage: SendStage;
  beforeEach(async () => void (stage = await startSendStage()));
  afterEach(() => stage.stop());

  async function sent(stored: string, file = fileOf()) {
    const data = { url: Buffer.from(stored.replace("URL", `${stage.receiverUrl}/hook`)).toString("base64") };
    stage.objects.create(
      kinds.secret,
      { metadata: { name: "slack", labels: { "signalman.dev/secret": "true" } }, data },
      { nowMs: 0, namespace: "fleet-default" },
    );
    const flags = ["--event=AppFailed", "--allow-egress=127.0.0.0/8", `--kubeconfig=${stage.kubeconfig}`];
    const { stderr } = await runCommand(sendCommand, ["-", ...flags], file);
    return { stderr, paths: stage.receiver.accepted().map((it) => it.path) };
  }

  test.each([" URL ", "\ufeffURL\r\n", "\tURL\u00a0"])("%j is the URL", async (stored) => {
    expect((await sent(stored)).paths).toEqual(["/hook"]);
  });

  test("quotes around it are reported", async () => {
    expect(await sent('"URL"')).toEqual({
      paths: [],
      stderr: expect.stringContaining("a quotation mark before its URL") as string,
    });
  });

  test("Discord's gets wait=true, and keeps its own query", async () => {
    const { paths } = await sent("URL?thread_id=7", fileOf(slack.replace("preset: slack", "preset: discord")));
    expect(paths).toEqual(["/hook?thread_id=7&wait=true"]);
  });

  test("it reports that a Secret in the file is not used, and does not show its value", async () => {
    const secret =
      "apiVersion: v1\nkind: Secret\nmetadata: { name: slack }\nstringData: { url: http://127.0.0.1:1/from-file }\n---\n";
    const { stderr, paths } = await sent("URL", secret + fileOf());
    expect([paths, stderr]).toEqual([["/hook"], expect.stringContaining('the Secret "slack" in the files is not used')]);
    expect(stderr).not.toContain("from-file");
  });
});
