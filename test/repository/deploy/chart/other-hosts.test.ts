import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { checkCommand } from "../../../../src/commands/check.ts";
import { resolveGitHubAccess } from "../../../../src/commands/run/github-access.ts";
import { root } from "../../docs/markdown.ts";
import { runCommand } from "../../docs/run-command.ts";
import { sampleSettings } from "../../../support/samples/settings.ts";
import { podsOf, render, variablesOf } from "./render.ts";

const guide = (name: string) => readFileSync(join(root, `docs/guide/${name}.md`), "utf8");

/** The page also has a separate section with an install for hosts that need no token. */
const sections = guide("other-hosts").split(/^## /m);
const install = sections.find((it) => it.startsWith("Install\n")) ?? "";

describe.each(["gitea", "gitlab"])("the guide's install for %s", (host) => {
  const page = install.replaceAll("gitea", host);
  const set = [...page.matchAll(/--set '?([^\s']+)/g)].map(([, value = ""]) => value);
  const [, secretName, namespace] = /create secret generic (\S+) --namespace (\S+)/.exec(page) ?? [];

  test("creates the ClusterNotification that first-hour.md waits for, with the guide's Secret", async () => {
    const [, name] = /kubectl wait clusternotification\/(\S+)/.exec(guide("first-hour")) ?? [];
    const notification = render({ set }).get(`ClusterNotification ${name}`);
    const tokenSecretRef = { namespace, name: secretName, key: "token" };
    const account = { apiUrl: `https://${host}.example.com`, auth: { tokenSecretRef } };
    expect(notification?.["spec"]).toEqual({
      helmOps: {},
      destinations: [
        { name: "status", unchanged: "skip", [host]: { ...account, commitStatus: { scope: "apps" } } },
        { name: "pr", unchanged: "skip", [host]: { ...account, pullRequestComment: { announceFailures: true } } },
        { name: "history", history: {} },
      ],
    });
    expect(await runCommand(checkCommand, ["-"], JSON.stringify(notification))).toMatchObject({ exitCode: 0, stdout: "" });
  });

  test("expects no GitHub App, in the Pod, the log or the backup", () => {
    const objects = render({ set: [...set, "rancherBackup.enabled=true"] });
    const restartOn = variablesOf(podsOf(objects))["RESTART_ON"] ?? "";
    expect(resolveGitHubAccess(sampleSettings({ restartOn })).warning).toBe("");
    expect(JSON.stringify(podsOf(objects))).not.toMatch(/github/i);
    expect(objects.get("ResourceSet signalman")?.["resourceSelectors"]).toContainEqual(
      expect.objectContaining({ resourceNames: [secretName] }),
    );
  });
});

test("the default install logs how to get an App", () => {
  const restartOn = variablesOf(podsOf(render()))["RESTART_ON"] ?? "";
  expect(resolveGitHubAccess(sampleSettings({ restartOn })).warning).toContain("signalman setup");
});

test("the token goes only to destinations that name no server and no credentials", () => {
  const auth = { tokenSecretRef: { namespace: "a", name: "b", key: "c" } };
  const kept = [
    { name: "elsewhere", gitlab: { apiUrl: "https://other.example.com", commitStatus: {} } },
    { name: "github", github: { auth, commitStatus: {} } },
    { name: "chat", webhook: { url: "https://hooks.example.com" } },
  ];
  const destinations = JSON.stringify([{ name: "environment", gitlab: { deployment: {} } }, ...kept]);
  const objects = render({
    set: [
      "clusterNotification.history=false,clusterNotification.unchanged=",
      "gitlab.apiUrl=https://gitlab.com",
      "gitlab.sshHost=altssh.gitlab.com",
    ],
    flags: [`--set-json=clusterNotification.spec.destinations=${destinations}`],
  });
  const tokenSecretRef = { namespace: "signalman", name: "signalman-gitlab", key: "token" };
  const gitlab = { apiUrl: "https://gitlab.com", sshHost: "altssh.gitlab.com", auth: { tokenSecretRef }, deployment: {} };
  expect(objects.get("ClusterNotification deployments")?.["spec"]).toEqual({
    destinations: [{ name: "environment", gitlab }, ...kept],
  });
});
