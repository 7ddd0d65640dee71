import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { renderNotes, type StoredObject } from "./notes-in-cluster.ts";

const stubs = mkdtempSync(join(tmpdir(), "signalman-stubs-"));
afterAll(() => rmSync(stubs, { recursive: true }));
mkdirSync(join(stubs, "bin"));
for (const name of ["kubectl", "helm", "signalman", "marker"])
  writeFileSync(join(stubs, "bin", name), `#!/bin/sh\nprintf '%s\\t' ${name} "$@" >&3\necho >&3\n`, { mode: 0o755 });

/** Runs every command in the notes against the stubs, and returns the arguments of each call. */
function paste(notes: string): readonly (readonly string[])[] {
  const commands = notes.match(/(?<=^ *|: )(?:kubectl |bin\/signalman |--reset-then-reuse-values |marker).*/gm) ?? [];
  return commands.flatMap((command) => {
    const { output, stderr } = spawnSync("/bin/sh", ["-c", command.replace(/^--/, "helm --")], {
      cwd: stubs,
      env: { PATH: join(stubs, "bin"), TOKEN: "token" },
      encoding: "utf8",
      stdio: ["ignore", "ignore", "pipe", "pipe"],
    });
    expect(stderr, command).toBe("");
    return (output[3] ?? "").split("\t\n").flatMap((it) => (it === "" ? [] : [it.split("\t")]));
  });
}

const apiUrl = "https://git.example.com";
const metadata = (name: string) => ({ name, namespace: "fleet-default" });
const secret = (name: string) => ({ kind: "Secret", metadata: metadata(name), data: { url: "eA==" } });
const hookWith = (urlSecretRef: object) => ({ destinations: [{ name: "hook", webhook: { urlSecretRef } }] });
const naming = (reference: object) => ({
  notifications: [
    {
      kind: "ClusterNotification",
      metadata: { name: "hook" },
      spec: hookWith({ ...metadata("slack"), key: "url", ...reference }),
    },
  ],
});
const prometheus = (matchLabels: object): StoredObject => ({
  kind: "Prometheus",
  metadata: metadata("main"),
  spec: { ruleSelector: { matchLabels } },
});
const alerts = { alerts: { enabled: true } };
const withoutHost = (entry: object) => ({
  github: { enabled: false },
  notifications: [{ metadata: metadata("a"), spec: {}, ...entry }],
});

/** Each input whose text can appear in the notes or in an error. */
const places: Readonly<Record<string, (text: string) => Parameters<typeof renderNotes>>> = {
  publicUrl: (it) => [{ publicUrl: `https://example.com/${it}`, ingress: { enabled: false } }],
  "publicUrl with an Ingress": (it) => [{ publicUrl: `https://example.com/${encodeURIComponent(it)}` }],
  repositoryPolicy: (it) => [
    {
      ...withoutHost({ spec: { destinations: [{ name: "a", webhook: {} }] } }),
      repositoryPolicy: [`${it.replaceAll(/[=,]/g, "")}=a/b`],
    },
  ],
  "gitea.secretName": (it) => [{ gitea: { apiUrl, secretName: it } }],
  "gitea.apiUrl": (it) => [{ gitea: { apiUrl: `${apiUrl}/${it}` } }],
  "image.repository": (it) => [{ image: { repository: `${it}:v1` } }],
  "secrets.namespaces": (it) => [{ ...naming({}), secrets: { namespaces: [it] } }],
  "a Secret's name": (it) => [naming({ name: it })],
  "a Secret's namespace": (it) => [naming({ namespace: it })],
  "a missing Secret's key": (it) => [naming({ key: it })],
  "a stored Secret's key": (it) => [naming({ key: it }), [secret("slack")]],
  "a destination's name": (it) => [withoutHost({ spec: { destinations: [{ name: it, github: {} }] } })],
  "a field of an entry": (it) => [withoutHost({ [it]: 1 })],
  "a field of metadata": (it) => [withoutHost({ metadata: { ...metadata("a"), [it]: 1 } })],
  "a Prometheus' label": (it) => [alerts, [prometheus({ [it]: "a" })]],
  "a Prometheus' label value": (it) => [alerts, [prometheus({ release: it })]],
};

const forShell = "a'$(marker)'\"`marker`\"; marker *";
const hostile = [forShell, "a\nmarker\r\u001b[2K\u202e", "--as=admin", "a},image.tag=evil,b={c"];

describe.each(Object.entries(places))("hostile text in %s", (_, inputOf) => {
  test.each(hostile)("%j cannot inject a command, option, value or line", async (text) => {
    const notes = await renderNotes(...inputOf(text));
    // Helm itself rejects a URL with a control character.
    expect(notes).toMatch(/is installed|execution error|unable to parse url/);
    expect(notes).not.toMatch(/^marker|[^\P{C}\n]/mu);
    const calls = paste(notes);
    expect(calls.map(([program]) => program)).not.toContain("marker");
    expect(calls.flat().filter((it) => it.startsWith("--as"))).toEqual([]);
    expect(calls.filter(([program]) => program === "helm").join(" ")).not.toContain("image.tag");
  });
});

test("a value with quotes reaches the program unchanged, as one argument", async () => {
  const calls = paste(await renderNotes({ gitea: { apiUrl, secretName: "a'$(marker)'b" } }, [], "b;marker"));
  const words = ["a'$(marker)'b", "--namespace", "b;marker"];
  expect(calls).toContainEqual(["kubectl", "create", "secret", "generic", ...words, "--from-literal=token=token"]);
  expect(calls.map(([program]) => program)).not.toContain("marker");
});

test("ordinary values get quotes only where a shell needs them", async () => {
  const values = { ...alerts, ...naming({ namespace: "team" }), publicUrl: "https://example.com" };
  const notes = await renderNotes(values, [prometheus({ "example.com/team": "a", release: "b" })], "ops");
  expect(notes).toContain(": signalman setup --organization YOURS --public-url https://example.com --namespace ops\n");
  expect(notes).toContain("kubectl create secret generic slack --namespace team --from-literal=url=VALUE\n");
  expect(notes).toContain("kubectl label secret slack --namespace team --overwrite signalman.dev/secret=true\n");
  expect(notes).toContain("--reset-then-reuse-values --set 'secrets.namespaces={fleet-default,team}'\n");
  expect(notes).toContain("--set-string 'alerts.labels.example\\.com/team=a' --set-string alerts.labels.release=b\n");
  expect(notes).toContain("\n  kubectl logs --namespace ops deployment/signalman --all-pods\n");
});

describe("Fleet's credentials", () => {
  const using = (kind: string, field: string) => ({ kind, metadata: metadata("shop"), spec: { [field]: "slack" } });

  test.each<StoredObject>([
    ...["clientSecretName", "helmSecretName", "helmSecretNameForPaths", "ociRegistrySecret", "webhookSecret"].map((it) =>
      using("GitRepo", it),
    ),
    using("HelmOp", "helmSecretName"),
    { kind: "GitRepoRestriction", metadata: metadata("shop"), defaultClientSecretName: "slack" },
  ])("get no command: %j", async (owner) => {
    const notes = await renderNotes(naming({ key: "password" }), [secret("slack"), owner]);
    expect(notes).toContain(
      `fleet-default/slack (used by notifications[0]) contains the credentials of ${owner.kind} shop. Do not label`,
    );
    expect(notes).not.toMatch(/kubectl \w+ secret/);
  });

  test.each(["gitcredential", "ocistorage"])("include its default Secret %s", async (name) => {
    expect(await renderNotes(naming({ name }), [secret(name)])).not.toContain("kubectl label");
  });

  test("are not labelled as the git host's token", async () => {
    const objects = [secret("slack"), using("GitRepo", "clientSecretName")];
    const notes = await renderNotes({ gitea: { apiUrl, secretName: "slack" } }, objects, "fleet-default");
    expect(notes).toContain("contains the credentials of GitRepo shop");
    expect(notes).not.toContain("kubectl label");
  });

  test("in another namespace do not affect a Secret of the same name", async () => {
    const owner = { ...using("GitRepo", "clientSecretName"), metadata: { name: "shop", namespace: "other" } };
    expect(await renderNotes(naming({}), [secret("slack"), owner])).toContain("kubectl label secret slack");
  });
});
