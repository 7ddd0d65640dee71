import { writeFile } from "node:fs/promises";
import { describe, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { runCommand } from "../../test/repository/docs/run-command.ts";
import { type DoctorStage, addUsualFleet, useDoctorStage } from "../../test/support/samples/doctor-stage.ts";
import { readSettings, readRunSettings } from "../settings/settings.ts";
import { settingsTable } from "../settings/settings-table.ts";
import { explainCommand } from "./explain.ts";
import { renderCommand } from "./render.ts";

const start = useDoctorStage();

test.each(settingsTable.kubeconfig.usedBy)("%s reads a cluster, so it takes --context and -n", (subcommand) => {
  const args = ["--context", "rancher", "-n", "team-a"];
  const read = readSettings(subcommand, { args, env: {} });
  // The runtime of a test is not one that `run` accepts, and that is checked only after the flags.
  const problems = read.kind === "refused" ? read.problems.filter((it) => it.code !== "UnsafeRuntime") : [];
  expect(problems).toEqual([]);
  const { kubeContext, namespace, shownNamespace } =
    read.kind === "settings" ? read.settings : readRunSettings({ args, env: {} });
  expect([kubeContext, namespace + shownNamespace]).toEqual(["rancher", "team-a"]);
});

/** The cluster is only in the context `rancher`, whose namespace is fleet-default. */
async function inAnotherContext(stage: DoctorStage): Promise<Record<string, string>> {
  const kubeconfig = parseDocument(stage.api.kubeconfig);
  kubeconfig.setIn(["contexts", 0, "name"], "rancher");
  kubeconfig.setIn(["contexts", 0, "context", "namespace"], "fleet-default");
  kubeconfig.set("current-context", "another");
  await writeFile(stage.kubeconfig, String(kubeconfig));
  return { KUBECONFIG: stage.kubeconfig };
}

describe("explain", () => {
  test.each([["fleet-default/shop"], ["shop"], ["shop -n fleet-default"], ["-n=fleet-default fleet-default/shop"]])(
    "%s, before the install, is ready and not confirmed",
    async (args) => {
      const env = await inAnotherContext(addUsualFleet(await start("signalman.dev")));
      const { exitCode, stdout } = await runCommand(explainCommand, [...args.split(" "), "--context=rancher"], "", env);
      expect(stdout).toContain("\n  ready, but not confirmed by Signalman; 3 of 3 clusters ready\n");
      expect(exitCode).toBe(0);
    },
  );

  test("an unhealthy GitRepo is not a success before the install, and an unconfirmed one is not after it", async () => {
    const stage = addUsualFleet(await start());
    const explained = (name: string) =>
      runCommand(explainCommand, [`fleet-default/${name}`], "", { KUBECONFIG: stage.kubeconfig });
    expect(await explained("search")).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("deploying;") });
    await stage.install();
    expect((await explained("shop")).exitCode).toBe(1);
  });

  test("a namespace may have the same name as a kind", async () => {
    const stage = await start();
    stage.gitRepo("gitrepos/shop", "https://github.com/acme/shop");
    const { stdout } = await runCommand(explainCommand, ["gitrepos/shop"], "", { KUBECONFIG: stage.kubeconfig });
    expect(stdout).toMatch(/^gitrepos\/shop /);
  });

  test("a bare name is found outside the context's empty namespace, unless -n is given or the name is ambiguous", async () => {
    const stage = addUsualFleet(await start("signalman.dev"));
    const explained = (...args: string[]) => runCommand(explainCommand, args, "", { KUBECONFIG: stage.kubeconfig });
    expect((await explained("shop")).stdout).toMatch(/^fleet-default\/shop /);
    expect((await explained("shop", "-n", "default")).stderr).toContain("there is no GitRepo default/shop");
    stage.gitRepo("team-b/shop", "https://github.com/acme/shop");
    expect((await explained("shop")).stderr).toContain("there is no GitRepo ");
  });

  test("conflicting namespaces are rejected", async () => {
    const { exitCode, stderr } = await runCommand(explainCommand, ["fleet-default/shop", "-n", "team-a"]);
    expect([exitCode, stderr]).toEqual([
      2,
      "signalman explain: fleet-default/shop is not in the namespace team-a. Omit -n. [SettingConflict]\n",
    ]);
  });
});

describe("render", () => {
  const file = `{ apiVersion: signalman.dev/v1alpha1, kind: Notification, metadata: { name: hook }, spec: { destinations: [
    { name: hook, events: [AppFailed], webhook: { url: "https://example.com/{{gitRepo.namespace}}/{{gitRepo.name}}" } }] } }`;

  test("-n is the namespace of a file that names none", async () => {
    expect((await runCommand(renderCommand, ["-", "--event=AppFailed", "-n", "team-a"], file)).stdout).toContain(
      "example.com/team-a/",
    );
  });

  test("--gitrepo takes a bare name", async () => {
    const env = await inAnotherContext(addUsualFleet(await start()));
    const { stdout } = await runCommand(
      renderCommand,
      ["-", "--event=AppFailed", "--gitrepo=search", "--context=rancher"],
      file,
      env,
    );
    expect(stdout).toContain("example.com/fleet-default/search");
  });

  test("the error for a missing grant names the flag to pass", async () => {
    const stage = addUsualFleet(await start());
    stage.gitRepo("team-a/billing", "https://github.com/acme/billing");
    const statuses = `{ apiVersion: signalman.dev/v1alpha1, kind: Notification, metadata: { name: status }, spec: { destinations: [
      { name: status, github: { commitStatus: {} } }] } }`;
    const args = ["-", "--event=GitRepoReady", "--gitrepo=team-a/billing", "--repository-policy=team-a=acme/other"];
    const { exitCode, stderr } = await runCommand(renderCommand, args, statuses, { KUBECONFIG: stage.kubeconfig });
    expect(exitCode).toBe(1);
    expect(stderr).toMatch(
      /--repository-policy.*acme\/billing.*\[RepositoryNotAllowed\]\n.*add --repository-policy as shown above\n$/,
    );
  });

  test("without --event, it proposes one for which the file sends something", async () => {
    const [, event = ""] = /use --event (\w+)/.exec((await runCommand(renderCommand, ["docs/recipes/slack.yaml"])).stderr) ?? [];
    expect((await runCommand(renderCommand, ["docs/recipes/slack.yaml", `--event=${event}`])).stdout).toContain("POST");
  });
});
