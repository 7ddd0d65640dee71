import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { root } from "./markdown.ts";

// These tests run the guide's script with a fake kubectl. test/node/workloads.test.ts runs it on a real cluster.

interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly subjects?: readonly { readonly namespace: string }[];
}

/** This kubectl records what is applied, and fails if its arguments contain the word in `FAILING`. */
const kubectl = `#!/bin/sh
case " $* " in *" $FAILING "*) exit 1 ;; esac
if [ "$1" = apply ]; then cat > applied.yaml; fi
`;
const server = "https://berlin.example.com:6443";
const goodArguments = ["berlin", server, "clusters.kubeconfig"];
const manifestsIn = (file: string) => parseAllDocuments(readFileSync(file, "utf8")).map((it) => it.toJS() as Manifest);

function runScript(args: readonly string[], failing = "nothing") {
  const cwd = mkdtempSync(join(tmpdir(), "signalman-workload-account-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, "kubectl"), kubectl, { mode: 0o755 });
  writeFileSync(join(cwd, "own"), "");
  const env = { PATH: `${cwd}${delimiter}${process.env["PATH"]}`, HOME: cwd, KUBECONFIG: join(cwd, "own"), FAILING: failing };
  const { status, stdout, stderr } = spawnSync(join(root, "deploy/workload-kubeconfig.sh"), args, { cwd, env, encoding: "utf8" });
  const applied = join(cwd, "applied.yaml");
  return { status, stdout, stderr, applied: existsSync(applied) ? manifestsIn(applied) : [] };
}

test("the script ends with the line that the guide shows", () => {
  const { status, stdout } = runScript(goodArguments);
  expect(status).toBe(0);
  expect(readFileSync(join(root, "docs/guide/workloads.md"), "utf8")).toContain(`\`\`\`text\n${stdout}\`\`\``);
});

test("the account is in a namespace that the script creates, because GKE Autopilot denies kube-system", () => {
  const { applied } = runScript(goodArguments);
  const used = applied.flatMap(({ metadata, subjects = [] }) => [metadata, ...subjects].flatMap((it) => it.namespace ?? []));
  expect([...new Set(used)]).toEqual(["signalman-workloads"]);
  expect(applied[0]).toMatchObject({ kind: "Namespace", metadata: { name: "signalman-workloads" } });
});

test("neither the manifest nor the script touches the binding that existing accounts in kube-system have", () => {
  expect(manifestsIn(join(root, "deploy/workload-reader.yaml"))).toMatchObject([
    { kind: "ClusterRole", metadata: { name: "signalman-workload-reader" } },
  ]);
  const bindings = runScript(goodArguments).applied.filter((it) => it.kind === "ClusterRoleBinding");
  expect(bindings.map((it) => it.metadata.name)).toEqual(["signalman-workloads"]);
});

test.each([
  [["berlin", server], "Expected three arguments"],
  [["", server, "file"], "NAME is"],
  [["berlin", "berlin.example.com", "file"], "starts with https://"],
  [["berlin", "https://rancher.example.com/k8s/clusters/c-m-berlin", "file"], "direct URL of the cluster's API server."],
  [["berlin", server, "missing/file"], "cannot be written"],
  [["berlin", server, "own"], "your own kubeconfig"],
])("the arguments %j are rejected before the cluster is changed", (args, remedy) => {
  const { status, stderr, applied } = runScript(args);
  expect({ status, applied }).toEqual({ status: 2, applied: [] });
  expect(stderr.split("\n")[0]).toContain(remedy);
  expect(stderr).toContain("Usage: ");
});

test.each([
  ["apply", 1, "kubectl config use-context"],
  ["wait", 1, "controller manager"],
  ["get", 1, "can read Secrets"],
  ["set-credentials", 1, "Specify a new file"],
  ["can-i", 0, "is the cluster of your current context"],
])("if kubectl's %s fails, the script exits with %i, prints the remedy and reports no success", (failing, status, remedy) => {
  expect(runScript(goodArguments, failing)).toMatchObject({ status, stdout: "", stderr: expect.stringContaining(remedy) });
});
