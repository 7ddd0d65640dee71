import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { parse } from "yaml";
import { root } from "../../docs/markdown.ts";
import { helm } from "./render.ts";

// `helm template` prints no notes, so a copy of the chart has them as a manifest. Cases that need a cluster are in test/node.
const chart = mkdtempSync(join(tmpdir(), "signalman-notes-"));
cpSync(join(root, "deploy/chart"), chart, { recursive: true });
writeFileSync(join(chart, "templates/notes.yaml"), 'notes: {{ include "signalman/templates/NOTES.txt" . | toJson }}');
afterAll(() => rmSync(chart, { recursive: true }));

function notes(values: object, ...flags: string[]): string {
  const input = JSON.stringify({ recommended: "byApp", image: { repository: "acme/signalman" }, ...values });
  const cluster = ["--namespace=signalman", "--api-versions=fleet.cattle.io/v1alpha1/GitRepo"];
  const args = ["template", chart, "--values=-", "--show-only=templates/notes.yaml", ...cluster, ...flags];
  return (parse(execFileSync(helm, args, { input, encoding: "utf8" })) as { notes: string }).notes;
}

/** The notes after the first upgrade that they advise. */
function notesAfterRemedy(values: object): string {
  const [, remedy = "?"] = /--reset-then-reuse-values --set '?([^'\s]+)/.exec(notes(values)) ?? [];
  return notes(values, `--set=${remedy}`);
}

const promise = "The next commit that Fleet deploys will be reported.";
const hook = { name: "hook", webhook: { url: "https://example.com" } };
const status = { name: "status", github: { commitStatus: {} } };
const install = (spec: object) => ({ clusterNotification: { spec } });
const everywhere = (spec: object) => ({ kind: "ClusterNotification", metadata: { name: "hook" }, spec });
const inside = (namespace: string, spec: object, name = "hook") => ({ metadata: { name, namespace }, spec });
/** Without a cluster, the Secret of a git host is always missing. */
const onlyWebhooks = (...notifications: object[]) => ({ github: { enabled: false }, notifications });

test("Slack in place of the install's destinations gets a note for both problems", () => {
  const values = parse(readFileSync(join(import.meta.dirname, "typed/slack.values.yaml"), "utf8")) as object;
  const text = notes(values);
  expect(text).toContain("Signalman will post no commit status and no pull request comment");
  expect(text).toContain("Signalman is not allowed to read the Secret signalman/slack (used by clusterNotification)");
  expect(notesAfterRemedy(values)).not.toContain("not allowed to read");
  const advised = parse(text.match(/- \{ name: .*/g)?.join("\n") ?? "") as object[];
  expect(notes(install({ destinations: [hook, ...advised] }))).not.toContain("Signalman will post no");
});

test.each([
  [install({ destinations: [status] }), "will post no pull request comment, because"],
  [
    { ...install({ destinations: [hook] }), notifications: [everywhere({ destinations: [status] })] },
    "will post no pull request",
  ],
  [{ ...install({ destinations: [hook] }), gitea: { apiUrl: "https://git.example.com" } }, "will post no commit status and"],
  [install({ destinations: [] }), "Nothing is reported, because no Notification has a Git host or a webhook"],
  [install({ destinations: null }), "Nothing is reported, because no Notification has a Git host or a webhook"],
  [install({ suspend: true }), "every destination is suspended. Remove `suspend: true` from clusterNotification.spec."],
  [onlyWebhooks(everywhere({ destinations: [{ ...hook, suspend: true }] })), "`suspend: true` from notifications[0].spec."],
  [onlyWebhooks(inside("a", { targets: [{ suspend: true, destinations: [hook] }] })), "every destination is suspended"],
  [onlyWebhooks(inside("signalman", { destinations: [hook] })), "covers only the GitRepos in Signalman's own namespace"],
  [
    onlyWebhooks(everywhere({ destinations: [status] })),
    "the destination status on GitHub, but this installation has no GitHub credentials",
  ],
  [onlyWebhooks(), "There is no Notification yet"],
])("%j: %s", (values, line) => {
  expect(notes(values)).toContain(line);
});

test.each([
  { replicas: 0 },
  { replicaCount: 0 },
  { replicaCount: 0, replicas: 0 },
  { recommended: false },
  { clusterNotification: { enabled: false } },
  { ...onlyWebhooks(), ...install({ destinations: [hook] }) },
])("%j reports nothing, until the remedy is followed", (values) => {
  expect(notes(values)).toMatch(/nothing is reported/i);
  expect(notesAfterRemedy(values)).not.toMatch(/nothing is reported/i);
});

test("the notes promise to report the next commit if a destination gets every GitRepo", () => {
  expect(notes(onlyWebhooks(everywhere({ destinations: [hook] })))).toContain(promise);
});

test.each([
  onlyWebhooks(inside("a", { destinations: [hook] })),
  onlyWebhooks(everywhere({ gitRepos: { names: ["shop"] }, destinations: [hook] })),
  onlyWebhooks(everywhere({ destinations: [{ ...hook, when: "production" }] })),
  onlyWebhooks(everywhere({ destinations: [{ ...hook, events: ["ClusterOffline"] }] })),
  onlyWebhooks(everywhere({ destinations: [{ name: "pager", webhook: { preset: "pagerduty" } }] })),
  onlyWebhooks(everywhere({ destinations: [hook] }), inside("a", { suspend: true })),
  onlyWebhooks(everywhere({ destinations: [hook] }), inside("a", { overrides: "hook", suspend: true }, "quiet")),
  onlyWebhooks(everywhere({ suspend: true, destinations: [hook] }), inside("a", { suspend: false })),
  { ...onlyWebhooks(everywhere({ destinations: [hook] })), repositoryPolicy: ["fleet-default=acme/shop"] },
])("the notes do not promise this for %j", (values) => {
  expect(notes(values)).toContain("determine which commits are reported");
});

const reference = { name: "key", key: "value" };

test.each([
  { webhook: { auth: { bearer: { secretRef: reference } } } },
  { webhook: { signing: { previousSecretRef: reference } } },
  { webhook: { tls: { clientCertSecretRef: { name: "key" } } } },
  { github: { auth: { appSecretRef: { name: "key" } } } },
])("the Secret of %j is found in a target, and one remedy allows all namespaces", (destination) => {
  const spec = { targets: [{ destinations: [destination] }] };
  const values = { notifications: ["a", "b", "fleet-default"].map((it) => inside(it, spec)) };
  expect(notes(values)).toContain(
    "not allowed to read the Secret a/key (used by notifications[0]) or the Secret b/key (used by notifications[1]), because",
  );
  expect(notesAfterRemedy(values)).not.toContain("not allowed to read");
  expect(notes({ ...values, recommended: false })).not.toContain("not allowed to read");
});

const naming = (urlSecretRef: object) => ({ destinations: [{ name: "hook", webhook: { urlSecretRef } }] });

test("the git host's token is readable without secrets.namespaces, but another Secret in its namespace is not", () => {
  const values = { gitea: { apiUrl: "https://git.example.com" }, secrets: { namespaces: null } };
  const notifications = [everywhere(naming({ ...reference, namespace: "signalman" }))];
  expect(notes({ ...values, notifications })).toContain(
    "not allowed to read the Secret signalman/key (used by notifications[0]), because",
  );
});

test.each([
  [everywhere(naming(reference)), "references the Secret key without a namespace"],
  [inside("a", naming({ ...reference, namespace: "b" })), "references the Secret b/key, but can use only Secrets in a"],
])("%j: %s", (entry, line) => {
  expect(notes({ notifications: [entry] })).toContain(line);
});

test("no command assumes a clone", () => {
  const text = [{}, onlyWebhooks(), onlyWebhooks(inside("a", { destinations: [hook] }))].map((it) => notes(it)).join("");
  for (const subcommand of ["setup", "doctor", "explain", "recipe"]) expect(text).toContain(`signalman ${subcommand}`);
  expect(text).not.toMatch(/bin\/signalman|clone|docs\//);
});

test("a first install without `recommended` is advised to set it, even if it already reports", () => {
  const values = { ...onlyWebhooks(everywhere({ destinations: [hook] })), recommended: undefined };
  const advice = "--set recommended=byApp";
  expect(notes(values)).toContain(advice);
  expect(notes(values, "--is-upgrade")).not.toContain(advice);
  expect(notes({ ...values, recommended: false })).not.toContain(advice);
});

test("a GitHub token in extraEnv is not reported as missing", () => {
  const extraEnv = [{ name: "GITHUB_TOKEN", valueFrom: { secretKeyRef: { name: "vault", key: "token" } } }];
  expect(notes({ extraEnv })).toContain(promise);
});
