import { describe, expect, test } from "vitest";
import { notification } from "../../../test/modules/notifications/make-notification.ts";
import { runCommand } from "../../../test/repository/docs/run-command.ts";
import { checkCommand } from "../check.ts";
import { renderCommand } from "../render.ts";

const fileOf = (spec: string, kind = "Notification") =>
  `apiVersion: signalman.dev/v1alpha1\nkind: ${kind}\nmetadata: { name: hook${kind === "Notification" ? ", namespace: fleet-default" : ""} }\nspec: { ${spec} }\n`;
const hook = (webhook: string, fields = "") =>
  `destinations: [{ name: hook, ${fields} webhook: { url: "https://hooks.example.com", ${webhook} } }]`;
const text = "body: '{{type}} {{summary}}'";

async function findErrors(file: string): Promise<readonly string[]> {
  const { stdout, exitCode } = await runCommand(checkCommand, ["-"], file);
  const lines = stdout.split("\n").filter(Boolean);
  expect(exitCode).toBe(lines.length === 0 ? 0 : 1);
  return lines;
}

describe("plain text", () => {
  test.each([
    ["format: text", "set format: template. For plain text, set contentType: text/plain."],
    [`format: template, ${text}`, "{{json x}}. For plain text, set contentType: text/plain."],
    ["format: template, body: Deployed", ". For plain text, set contentType: text/plain."],
    [text, "Add format: template, or remove body. For plain text, set contentType: text/plain."],
  ])("%s gets one error, with a hint", async (webhook, hint) => {
    expect(await findErrors(fileOf(hook(webhook)))).toEqual([expect.stringContaining(hint)]);
  });

  test("an override that inherits JSON gets the hint too", async () => {
    const files = [
      fileOf(hook("format: template, body: '{}'"), "ClusterNotification"),
      fileOf(`destinations: [{ name: hook, webhook: { ${text} } }]`),
    ];
    expect(await findErrors(files.join("---\n"))).toEqual([expect.stringContaining("{{json x}}. For plain text, set")]);
  });

  test.each([`format: template, body: '{"text": {{summary}} }'`, `body: '{"text": "{{summary}}"}'`, "format: tempalte"])(
    "%s gets no such hint",
    async (webhook) => {
      expect(await findErrors(fileOf(hook(webhook)))).toEqual([expect.not.stringContaining("text/plain")]);
    },
  );

  test("the content type that is sent is another spelling of text/plain", async () => {
    const specOf = (type: string) => hook(`format: template, contentType: "${type}", ${text}`);
    const sent = specOf("text/plain; charset=utf-8");
    expect(notification(sent).spec).toEqual(notification(specOf("text/plain")).spec);
    const { stdout } = await runCommand(renderCommand, ["-", "--event=GitRepoReady"], fileOf(sent));
    expect(stdout).toContain("content-type: text/plain; charset=utf-8\n");
    expect(await findErrors(fileOf(specOf("text/plain; charset=latin1")))).toEqual([expect.stringContaining("UnknownValue")]);
  });

  test("a body does not imply its format, because a destination that only a target completes would then send for all clusters", async () => {
    const targets =
      "targets: [{ name: prod, match: { clusterName: c1 }, destinations: [{ name: hook, webhook: { format: template } }] }]";
    const { stdout, exitCode } = await runCommand(
      renderCommand,
      ["-", "--event=GitRepoReady"],
      fileOf(`${hook("body: '{}'")}, ${targets}`),
    );
    expect([exitCode, stdout.match(/^###.*/gm)]).toEqual([0, [expect.stringContaining('target "prod"')]]);
  });
});

describe("the error for a missing object shows its shape", () => {
  test.each([
    [
      "Notification",
      "basic: { secretRef: { name: a, key: b } }",
      '"usernameSecretRef" is required. Set it to { name: …, key: … }.',
    ],
    [
      "Notification",
      "basic: { username: fleet }",
      "Store the value in a Secret, and set usernameSecretRef: { name: …, key: … }.",
    ],
    ["Notification", "basic: { password: hunter2 }", "set passwordSecretRef: { name: …, key: … }."],
    ["ClusterNotification", "bearer: {}", '"secretRef" is required. Set it to { namespace: …, name: …, key: … }.'],
  ])("%s with %s", async (kind, auth, hint) => {
    const errors = (await findErrors(fileOf(hook(`auth: { ${auth} }`), kind))).join("\n");
    expect(errors).toContain(hint);
    expect(errors).not.toContain("hunter2");
  });
});

test.each([
  ["BundleReady", 'Did you mean "BundleDeployed"?'],
  ["BundleModified", 'Did you mean "BundleDrifted"?'],
  ["BundleErrApplied", 'Did you mean "BundleFailed"?'],
  ["BundleNotReady", 'Did you mean "BundleFailed"?'],
  ["GitRepoNotReady", 'Did you mean "GitRepoFailed"?'],
  ["GitRepoDeployed", 'Did you mean "GitRepoReady"?'],
  ["GitRepoCreated", 'Did you mean "GitRepoAdded"?'],
  ["GitRepoRedy", 'Did you mean "GitRepoReady"?'],
  ["Modified", 'Did you mean "BundleDrifted" or "GitRepoDegraded"?'],
  ["ClusterUpgraded", 'Use "ClusterOffline", "ClusterOnline" or "ClusterRemoved".'],
])("the event %s gets: %s", async (event, hint) => {
  expect(await findErrors(fileOf(hook("", `events: [${event}],`)))).toEqual([
    expect.stringContaining(`: Unknown event "${event}". ${hint} [UnknownValue]`),
  ]);
});

describe.each(["Notification", "ClusterNotification"])("a stage in a %s", (kind) => {
  test.each(["stages: [{ name: live }]", "targets: [{ name: live }]", "targets: [{ name: live, match: { stage: live } }]"])(
    "%s gets YAML that is valid",
    async (written) => {
      const errors = (await findErrors(fileOf(`${hook("")}, ${written}`, kind))).join("\n");
      const [, targets, when] = /set (targets: .*\])\. .* set (when: .*")\./.exec(errors) ?? [];
      expect(targets).toBe('targets: [{ name: "live", match: { clusterSelector: { matchLabels: { env: "live" } } } }]');
      expect(await findErrors(fileOf(`${hook("", `${when},`)}, ${targets}`, kind))).toEqual([]);
    },
  );
});
