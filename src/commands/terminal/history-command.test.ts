import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { historyTerminal } from "../../../test/support/samples/history-terminal.ts";
import { sampleHistory, samplePastRollout as rollout, samplePullRequest } from "../../../test/support/samples/rollout-history.ts";
import { stagedHistories } from "../../../test/support/samples/staged-histories.ts";
import { historyCommand } from "../history.ts";
import { statusCommand } from "../status.ts";

describe("each of these gives a message with the remedy", () => {
  test("an empty cluster", async () => {
    const { shown, run } = await historyTerminal([]);
    expect(await shown(statusCommand, "-A")).toMatchInlineSnapshot(
      `"signalman status: the cluster has no rollout history. To record one, add a destination with "history: {}" to a Notification, and check that "kubectl get notifications -A" shows it as ready."`,
    );
    expect(await shown(historyCommand, "team-a/shop")).toMatchInlineSnapshot(`
      "signalman history: the namespace team-a has no rollout history. If your GitRepos are in another namespace, use -n or -A. Otherwise, add a destination with "history: {}" to a Notification, and check that "kubectl get notifications -A" shows it as ready.
      exit 1"
    `);
    expect(await run(statusCommand, "-o", "json")).toMatchObject({ exitCode: 0, stdout: '{\n  "apps": []\n}\n' });
  });

  test("a cluster without the CRD", async () => {
    const { shown } = await historyTerminal(null);
    expect(await shown(statusCommand)).toMatchInlineSnapshot(`
      "signalman status: the cluster has no rollouthistories.signalman.dev. Point --context at the cluster that runs Fleet's controllers, or install or upgrade Signalman there. [KindMissing]
      exit 1"
    `);
  });

  test("a missing permission", async () => {
    const { shown, api } = await historyTerminal(stagedHistories);
    const message = 'rollouthistories.signalman.dev is forbidden: User "tenant" cannot list resource "rollouthistories"';
    api.faults.add({
      fault: { kind: "status", code: 403, reason: "Forbidden", message },
      when: (it) => it.namespace !== "fleet-default",
    });
    expect(await shown(statusCommand, "-A")).toMatchInlineSnapshot(`
      "signalman status: rollouthistories.signalman.dev is forbidden: User "tenant" cannot list resource "rollouthistories". If you only have access to some namespaces, specify one with -n, or ask the cluster admin for the role signalman-viewer. [ClusterForbidden]
      exit 1"
    `);
    expect(await shown(historyCommand, "team-a/shop")).toMatchInlineSnapshot(`
      "signalman history: rollouthistories.signalman.dev is forbidden: User "tenant" cannot list resource "rollouthistories". Specify the namespace of your GitRepos with -n, or ask the cluster admin for the role signalman-viewer. [ClusterForbidden]
      exit 1"
    `);
    expect(await shown(statusCommand)).toContain("shop");
  });

  test("a lost connection", async () => {
    const { shown, api } = await historyTerminal(stagedHistories);
    api.faults.add({ fault: { kind: "cut" } });
    expect(await shown(statusCommand)).toMatchInlineSnapshot(`
      "signalman status: the cluster cannot be reached: other side closed. Check that "kubectl get rollouthistories" works from here, and that --kubeconfig or KUBECONFIG points to the right cluster. [ClusterUnreachable]
      exit 1"
    `);
  });
});

test("no text of a history can control the terminal, or forge a row", async () => {
  const text = "a\u001B[2J\u001B]0;x\u0007\u009B31m\r\nFORGED\b\u007F\u202Eb\u2028\u{E0041}";
  const pullRequests = [samplePullRequest(1, { title: text, url: text, author: text })];
  const failure = { sinceMs: 0, cause: text, error: text };
  const texts = { title: text, author: text, pullRequests, failure, rolledBackFrom: text };
  const rollouts = [rollout(2, { ...texts, commit: text, outcome: "failed" }), rollout(1, texts)];
  const { run } = await historyTerminal(
    [
      sampleHistory({ gitRepo: text, target: text, repo: text, rollouts }),
      sampleHistory({ gitRepo: text, target: "prod", targetIndex: 1, rollouts: [rollout(0)] }),
    ]
      .map((it) => ({ ...it, gitRepo: "shop" }))
      .concat(sampleHistory({ gitRepo: text })),
  );
  const calls = [
    [statusCommand],
    [statusCommand, "shop"],
    [statusCommand, "--pull-request=1"],
    [historyCommand],
    [historyCommand, "--at=now"],
  ] as const;
  for (const [command, ...args] of calls) {
    for (const output of ["text", "wide", "json"]) {
      const { stdout } = await run(command, ...args, "-o", output);
      expect(stdout).toContain("FORGED");
      expect(stdout.replaceAll("\n", "")).not.toMatch(/[\p{C}\u2028]/u);
      expect(stdout).not.toMatch(/^\s*FORGED/m);
    }
  }
  const listed = JSON.parse((await run(historyCommand, "shop", "-o", "json")).stdout) as {
    rollouts: readonly { title: string }[];
  };
  expect(listed.rollouts[0]?.title).toBe(text);
});

test("status loads no library for git hosts, templates, conditions, metrics or logs", async () => {
  const { env } = await historyTerminal(stagedHistories);
  const hook = `import { registerHooks } from "node:module";
    registerHooks({ load: (url, context, next) => (console.error(url), next(url, context)) });`;
  const args = ["--import", `data:text/javascript,${hook}`, join(import.meta.dirname, "../../main.ts"), "status"];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { env });
  const packages = new Set(stderr.match(/(?<=node_modules\/)(@[\w-]+\/)?[\w.-]+/g));
  expect(stdout).toContain("staging");
  // zod checks the objects, undici fetches them, and ipaddr.js comes with the table of settings. The rest is the kubeconfig's reader.
  const reader =
    /^(@kubernetes\/client-node|js-yaml|jsonpath-plus|openid-client|oauth4webapi|jose|rfc4648|hpagent|socks.*|smart-buffer|ip-address|agent-base|debug|ms)$/;
  expect([...packages].filter((it) => !reader.test(it)).sort()).toEqual(["ipaddr.js", "undici", "zod"]);
});
