import { expect, test } from "vitest";
import { toHelmOptions } from "../../../../src/commands/helm-options.ts";
import { buildShellCommand } from "../../../../src/core/text/shell-command.ts";
import { brokenInstalls, commandsIn } from "../../../support/samples/broken-installs.ts";
import { type DoctorStage, useDoctorStage } from "../../../support/samples/doctor-stage.ts";
import { paste } from "../../../support/samples/paste.ts";
import { podsOf, render, variablesOf } from "./render.ts";

const start = useDoctorStage();

/** The options that set values in a Helm command, as the shell passes them to Helm. */
function valueOptionsOf(command: string): readonly string[] {
  const [call = []] = paste(command, { env: { IMAGE: "registry.example.com/signalman", TAG: "1.0", PRODUCT: "gitea" } }).calls;
  return call.flatMap((it, index) => (it.startsWith("--set") ? call.slice(index, index + 2) : []));
}

const onlyOn = (repo: string) => async (stage: DoctorStage) => {
  await stage.install();
  stage.gitRepo("fleet-default/shop", repo);
};
const hosts = ["gitlab.example.com:8443/a", "gitea.example.com/a", "github.example.com/a", "dev.azure.com/a/p/_git"];
const worlds = Object.entries(brokenInstalls).filter(([name]) => !/from manifests|crashing/.test(name));

test.each([...worlds, ...hosts.map((it) => [`only ${it}`, onlyOn(`https://${it}/b`)] as const)])(
  "%s: the chart accepts the values that doctor prints",
  async (_, arrange) => {
    const stage = await start();
    await arrange(stage);
    const commands = commandsIn((await stage.doctor("-o", "wide")).stdout).filter((it) => it.startsWith("helm"));
    const flags = commands.flatMap(valueOptionsOf);
    expect(flags).not.toEqual([]);
    expect(render({ flags }).has("Deployment signalman")).toBe(true);
  },
);

test.each(["a,image.repository=theirs", "{a}", String.raw`a\b`, "007", "1e3", "null", "True", "a'b $(marker)"])(
  "the text %s is one value for Helm",
  (text) => {
    const flags = valueOptionsOf(buildShellCommand(["helm", ...toHelmOptions({ "env.GHE_HOST": text })]));
    expect(variablesOf(podsOf(render({ flags })))["GHE_HOST"]).toBe(text);
  },
);
