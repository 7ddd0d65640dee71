import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { expect, onTestFinished, test } from "vitest";
import { gitHubUnderTest } from "../../../../simulator/faces/github-api-under-test.ts";
import { setupCommand } from "../../../../src/commands/setup.ts";
import type { Manifest } from "../../../e2e/servers/control-plane/apply.ts";
import { commandsIn } from "../../../support/samples/broken-installs.ts";
import { followManifest } from "../../../support/samples/browser.ts";
import { type DoctorStage, addUsualFleet, useDoctorStage } from "../../../support/samples/doctor-stage.ts";
import { paste } from "../../../support/samples/paste.ts";
import { Terminal } from "../../../support/samples/setup-terminal.ts";
import { root } from "../../docs/markdown.ts";
import { fleetYaml } from "../fleet-yaml.ts";
import { untouchedFormValues } from "./rancher-form.ts";
import { parseObjects, podsOf, render, renderValues, runKustomize } from "./render.ts";

type Objects = ReadonlyMap<string, Manifest>;

const start = useDoctorStage();

/** Renders the chart with the values that a shell passes to the one call of Helm in `text`. */
function renderCommand(text: string): Objects {
  const [command = "", ...others] = text.match(/helm upgrade (?:.*\\\n)*.*/g) ?? [];
  expect(others).toEqual([]);
  const [call = []] = paste(command, { env: { IMAGE: "registry.example.com/signalman", CHART: "chart" } }).calls;
  expect(call).toContain("--wait");
  return render({ flags: call.flatMap((it, index) => (it.startsWith("--set") ? call.slice(index, index + 2) : [])) });
}

async function renderSetup(): Promise<Objects> {
  const [stage, gitHub, terminal] = [await start("signalman.dev"), await gitHubUnderTest(), new Terminal()];
  onTestFinished(() => gitHub.close());
  const env = { KUBECONFIG: stage.kubeconfig, GITHUB_API_URL: gitHub.url };
  const exitCode = setupCommand({ args: ["--port=0"], env, stdin: Readable.from([]), stdout: terminal, stderr: terminal });
  await followManifest(await terminal.page);
  expect(await exitCode).toBe(0);
  return renderCommand(terminal.text);
}

const renderDoctor = (arrange: (stage: DoctorStage) => unknown) => async () => {
  const stage = addUsualFleet(await start());
  await arrange(stage);
  return renderCommand(commandsIn((await stage.doctor()).stdout).join("\n"));
};

const pages = globSync(["README.md", "deploy/chart/README.md", "docs/guide/*.md"], { cwd: root }).flatMap((file) =>
  (readFileSync(join(root, file), "utf8").match(/^helm upgrade --install[^`]+/gm) ?? []).map((command) => ({ file, command })),
);

const paths: readonly (readonly [string, () => Objects | Promise<Objects>])[] = [
  ...pages.map(({ file, command }) => [file, () => renderCommand(command)] as const),
  ["the guide's fleet.yaml", () => renderValues(fleetYaml.helm.values)],
  ["setup", renderSetup],
  ["doctor, before the install", renderDoctor(() => {})],
  ["doctor, after the Deployment was deleted", renderDoctor((it) => it.notification("/a", "destinations: []"))],
  ["Rancher's form", () => renderValues(untouchedFormValues())],
  ["the Kustomize overlay", () => parseObjects(runKustomize(join(root, "overlays/recommended")))],
];

/** The permissions and what is reported. An install for another git host has its own token and destinations. */
function summarize(objects: Objects) {
  const bindings = [...objects].filter(
    ([key]) => key.includes("Binding") && !/token|^ClusterRoleBinding .*secrets|lease/.test(key),
  );
  const notification = JSON.stringify(objects.get("ClusterNotification deployments")?.["spec"] ?? null);
  return {
    bindings: Object.fromEntries(bindings.map(([key, it]) => [key, it["subjects"]])),
    allSecrets: objects.get("ClusterRole signalman-secrets")?.["rules"] ?? [],
    leaseReaders: objects.get("RoleBinding signalman-lease-reader")?.["subjects"] ?? [],
    args: podsOf(objects).containers[0].args,
    settings: notification.match(/"(?:scope|unchanged|announceFailures|history)":[^,}]*/g)?.toSorted() ?? [],
  };
}

const defaults = summarize(render());

test.each(paths)("%s gives the default install", async (_, renderPath) => {
  const objects = await renderPath();
  const hasGitHost = objects.has("Service signalman");
  expect(summarize(objects)).toEqual(hasGitHost ? defaults : { ...defaults, settings: [] });
});

test("the pages with an install are found", () => {
  expect(pages.map((it) => it.file)).toEqual(
    expect.arrayContaining(["README.md", "deploy/chart/README.md", "docs/guide/first-hour.md", "docs/guide/other-hosts.md"]),
  );
});
