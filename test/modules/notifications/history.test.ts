import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { runCommand } from "../../repository/docs/run-command.ts";
import { toldOf } from "./told-of.ts";
import { checkCommand } from "../../../src/commands/check.ts";
import { renderCommand } from "../../../src/commands/render.ts";
import { sendCommand } from "../../../src/commands/send.ts";
import { historyEvents } from "../../../src/core/destination/kinds/history-config.ts";
import { resolveRules } from "../../../src/core/notification/resolving/resolve.ts";
import { parseNotification } from "../../../src/core/notification/schema/parse-notification.ts";

const notification = (destinations: string, name = "all") => `apiVersion: signalman.dev/v1alpha1
kind: Notification
metadata: { name: ${name}, namespace: fleet-default }
spec: { helmOps: {}, destinations: [{ name: chat, events: [GitRepoAdded], webhook: { url: "https://a.example.com" } }, ${destinations}] }
`;
const plain = notification("{ name: history, history: {} }");

describe("check", () => {
  test("accepts a history", async () => {
    expect(await runCommand(checkCommand, ["-"], plain)).toMatchObject({ exitCode: 0, stdout: "" });
  });

  test.each(["events: [GitRepoReady]", "when: 'true'", "unchanged: skip", "order: latest"])("rejects %s in it", (field) => {
    const [name] = field.split(":");
    expect(toldOf(notification(`{ name: h, ${field}, history: {} }`))).toContain(
      `UnusedField spec.destinations[1].${name}: A history destination receives every event in order, so it does not support ${name}. Remove it`,
    );
  });

  test("shows the correct syntax if the braces are missing", () => {
    expect(toldOf(notification("{ name: h, history: }"))).toContain("{}");
  });
});

describe("of two Notifications", () => {
  const both = ["first", "second"].flatMap((name) => {
    const parsed = parseNotification(parse(notification("{ name: history, history: {} }", name)));
    return parsed.kind === "invalid" ? [] : [parsed.notification];
  });
  const rulesOf = (name: string) => {
    const gitRepo = {
      namespace: "fleet-default",
      name,
      labels: {},
      repo: "https://git.example.com/a/b",
      branch: "",
      revision: "",
    };
    const { rules, problems } = resolveRules(both).getRules(gitRepo);
    return { writers: rules.filter((it) => it.destination === "history").map((it) => it.notification.name), problems };
  };

  test("one writes the history of a GitRepo, and the other reports the conflict", () => {
    const { writers, problems } = rulesOf("shop");
    expect(writers).toEqual(["first"]);
    expect(problems).toMatchObject([
      {
        notification: { name: "second" },
        problem: { code: "ContextConflict", message: expect.stringContaining("already writes the history") },
      },
    ]);
  });

  test("the older one keeps the history of a HelmOp too", () => {
    expect(rulesOf("helmop/shop")).toMatchObject({ writers: ["first"], problems: [{ problem: { code: "ContextConflict" } }] });
  });
});

test.each(historyEvents.filter((it) => it !== "GitRepoRemoved"))("render shows the write for %s, readably", async (event) => {
  const { exitCode, stdout } = await runCommand(renderCommand, ["-", "--event", event, "--destination", "history"], plain);
  expect(exitCode).toBe(0);
  expect(stdout).toContain(
    "POST https://kubernetes.default.svc/apis/signalman.dev/v1alpha1/namespaces/fleet-default/rollouthistories\n",
  );
  expect(stdout).toMatch(/"rollouts":\[\{"commit":"[0-9a-f]{40}"/);
});

test("send writes no history, and explains why", async () => {
  const { exitCode, stdout, stderr } = await runCommand(
    sendCommand,
    ["-", "--event", "GitRepoReady", "--destination", "history"],
    plain,
  );
  expect({ exitCode, stdout }).toEqual({ exitCode: 0, stdout: "" });
  expect(stderr).toContain('destination "history" sends nothing: test messages are not recorded in the history');
});
