import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { runCommand } from "../../test/repository/docs/run-command.ts";
import { replayCommand } from "./replay.ts";
import type { ReplayedRequest } from "./replay/replay-recording.ts";

const recording = "test/recordings/0.16.1-01-first-deploy.jsonl.gz";

test("an invalid Notification is rejected with the errors of check, and nothing is replayed", async () => {
  const wrong = `apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: deployments }
spec:
  destinations:
    - name: status
      github: { commitStats: {} }
`;
  expect(await runCommand(replayCommand, [recording, "--notification", "-"], wrong)).toMatchInlineSnapshot(`
    {
      "exitCode": 1,
      "stderr": "-:7:17: spec.destinations[0].github.commitStats: Unknown field "commitStats". Did you mean "commitStatus"? [UnknownField]
    -:7:7: spec.destinations[0].github: github has none of commitStatus, checkRun, pullRequestComment, deployment and repositoryDispatch. Add one of them. [DestinationType]
    ",
      "stdout": "",
    }
  `);
});

test("--name is in contexts, events and streams, and `when` reads it", async () => {
  const notification = `apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: deployments }
spec:
  destinations:
    - { name: status, github: { commitStatus: {} } }
    - { name: hook, when: 'installation == "prod"', webhook: { url: "https://hooks.example.com/x" } }
`;
  const played = async (name: string) =>
    (await runCommand(replayCommand, [recording, "--notification", "-", `--name=${name}`], notification)).stdout;
  const stdout = await played("prod");
  for (const it of ['"context":"prod/fleet/', '"installation":"prod"', '"signalman-stream":"prod/Notification/'])
    expect(stdout).toContain(it);
  expect(await played("test")).not.toContain("hooks.example.com");
});

test("a file without a Notification, or no file at all, is a usage error", async () => {
  expect(await runCommand(replayCommand, [recording, "--notification", "/nowhere.yaml"])).toMatchObject({
    exitCode: 2,
    stderr: "signalman replay: /nowhere.yaml cannot be read: it does not exist (ENOENT). [WrongArguments]\n",
  });
  expect(await runCommand(replayCommand, [recording, "--notification", "-"], "kind: ConfigMap\n")).toMatchObject({ exitCode: 2 });
  expect(await runCommand(replayCommand, [recording])).toMatchObject({
    exitCode: 2,
    stderr: "signalman replay: specify at least one recording and one --notification FILE. [WrongArguments]\n",
  });
});

test("each message that a problem blocks is reported once on standard error", async () => {
  const destinations = `
    - { name: hook, webhook: { url: "https://hooks.example.com/x", format: template, body: '{"next": {{#if previousCommit}}1{{/if}}}' } }
    - { name: when, when: "pullRequests[3].number > 1", webhook: { url: "https://hooks.example.com/y" } }`;
  const { exitCode, stderr, stdout } = await runCommand(
    replayCommand,
    [recording, "--notification", "-"],
    notification("", destinations),
  );
  expect(stdout).toBe("");
  expect(exitCode).toBe(1);
  expect(stderr).toMatchInlineSnapshot(`
    "signalman replay: Notification fleet-default/deployments, destination "when" does not send GitRepoReady for fleet-default/s01: "when" cannot be evaluated: index 3 out of bounds [0, -1) [ConditionFailed]
    signalman replay: Notification fleet-default/deployments, destination "hook" does not send GitRepoReady for fleet-default/s01: The template in webhook.body failed at line 1, column 1: The rendered template is not JSON: Unexpected token '}', "{"next": }" is not valid JSON [TemplateFailed]
    "
  `);
});

const status = `
    - { name: status, github: { commitStatus: {} } }`;

/** The same recording, with its repository on another host. */
async function movedTo(repository: string): Promise<string> {
  const text = gunzipSync(await readFile(recording))
    .toString("utf8")
    .replaceAll("https://github.com/acme/s01", repository);
  const file = join(await mkdtemp(join(tmpdir(), "signalman-replay-")), "moved.jsonl");
  await writeFile(file, text);
  return file;
}

test.each(["https://gitlab.com/group/sub/s01", "https://gitlab.com/acme/s01", "https://dev.azure.com/acme/shop/_git/s01"])(
  "%s is not on GitHub, and what run would not send is not shown",
  async (repository) => {
    const file = await movedTo(repository);
    const { exitCode, stdout, stderr } = await runCommand(replayCommand, [file, "--notification", "-"], notification("", status));
    expect({ exitCode, stdout }).toEqual({ exitCode: 1, stdout: "" });
    expect(stderr).toContain(`Signalman connects to GitHub on github.com, not to ${new URL(repository).host}`);
    expect(stderr).toContain("[NotInstalled]");
  },
);

test("GHE_HOST selects the GitHub that run uses; the default is the recording's host", async () => {
  const file = await movedTo("https://github.acme.example/acme/s01");
  const urlsWith = async (env: Record<string, string>) => {
    const { stdout } = await runCommand(replayCommand, [file, "--notification", "-"], notification("", status), env);
    return new Set([...stdout.matchAll(/"url":"(.*?)\/repos\//g)].map(([, url]) => url));
  };
  expect(await urlsWith({})).toEqual(new Set(["https://github.acme.example/api/v3"]));
  expect(await urlsWith({ GHE_HOST: "github.acme.example" })).toEqual(new Set(["https://github.acme.example/api/v3"]));
  expect(await urlsWith({ GHE_HOST: "acme.ghe.com" })).toEqual(new Set());
});

test("a Notification that selects none of the recording's GitRepos is named", async () => {
  const destinations = `
    - { name: hook, webhook: { url: "https://hooks.example.com/x" } }`;
  const elsewhere = notification("namespace: elsewhere", destinations);
  expect(await runCommand(replayCommand, [recording, "--notification", "-"], elsewhere)).toMatchInlineSnapshot(`
    {
      "exitCode": 0,
      "stderr": "signalman replay: Notification elsewhere/deployments selects no GitRepo in the recording: it selects GitRepos in its own namespace that match spec.gitRepos, and the recording has fleet-default/s01
    ",
      "stdout": "",
    }
  `);
});

/** The requests about `events`, and those of a gate, as `event cluster` or as the gate's description. */
async function replayedAs(name: string, events: string): Promise<readonly string[]> {
  const destinations = `
    - { name: hook, events: [${events}], webhook: { url: "https://hooks.example.com/x" } }
    - { name: gate, github: { commitStatus: { healthyFor: 2h } } }`;
  const args = [`test/recordings/${name}.jsonl.gz`, "--notification", "-"];
  const { stdout } = await runCommand(replayCommand, args, notification("", destinations));
  const requests = stdout
    .trimEnd()
    .split("\n")
    .map((it) => JSON.parse(it) as ReplayedRequest);
  return requests.map((it) => (it.request.body as { description?: string }).description ?? `${it.event} ${it.cluster}`.trim());
}

test.each(["0.16.1-01-first-deploy", "0.13.15-02-second-commit"])(
  "no cluster goes offline only because %s ends",
  async (name) => {
    const lines = await replayedAs(name, "ClusterOffline, GitRepoReady");
    expect(lines).toContain("GitRepoReady");
    expect(lines.filter((it) => /ClusterOffline|is not checking in/.test(it))).toEqual([]);
  },
);

test.each([
  ["beside-gitea/keep", "edge"],
  ["0.16.1-05b-fix-while-an-agent-is-away", "display-d2"],
])("only the agent that stopped checking in within %s is reported", async (name, cluster) => {
  const lines = await replayedAs(name, "ClusterOffline");
  expect(lines.filter((it) => it.startsWith("ClusterOffline"))).toEqual([`ClusterOffline ${cluster}`]);
});

test("an agent that was restarted shortly before the end does not go offline", async () => {
  expect((await replayedAs("0.16.1-68-only-cluster-offline", "ClusterOffline")).join()).not.toContain("ClusterOffline");
});

test("a deadline still passes after the end of a recording", async () => {
  expect(await replayedAs("0.13.15-29-three-partitions-first-stuck", "GitRepoFailed")).toContain("GitRepoFailed");
});

function notification(namespace: string, destinations: string): string {
  return `apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: deployments${namespace === "" ? "" : `, ${namespace}`} }
spec:
  destinations: ${destinations}
`;
}

test.each([
  ["", "signalman replay: the errors are shown as for a private repository. Any other gets them as with errors: allowlist.\n"],
  ["errors: allowlist", ""],
])("a note says if the requests depend on the repository's visibility: %s", async (field, stderr) => {
  const notification = `apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: deployments }
spec:
  destinations:
    - name: status
      ${field}
      gitea:
        apiUrl: https://gitea.example.com
        auth: { tokenSecretRef: { name: gitea, key: token } }
        commitStatus: {}
`;
  const ran = await runCommand(
    replayCommand,
    ["test/recordings/beside-gitea/chart.jsonl.gz", "--notification", "-"],
    notification,
  );
  expect([ran.stderr, ran.stdout.includes("index.yaml")]).toEqual([stderr, stderr !== ""]);
});
