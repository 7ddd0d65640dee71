import { describe, expect, test } from "vitest";
import { stringify } from "yaml";
import type { BundleOutcome } from "../../../simulator/world/fleet-content.ts";
import { renderCommand } from "../../../src/commands/render.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { runCommand } from "../../repository/docs/run-command.ts";
import { readmeInstall } from "../../support/samples/readme-install.ts";
import { bundles, type Estate, startEstate } from "../bundles/estate.ts";
import { deploysMs } from "./agreement-story.ts";

// The engine runs the rollout that the sample describes, with the recommended install. `render` must print the same texts.

const { name, spec } = readmeInstall();
const installed = stringify({ apiVersion: "signalman.dev/v1alpha1", kind: "ClusterNotification", metadata: { name }, spec });
const { commit, rolledBackTo, pullRequests } = createSampleMessage("GitRepoRolledBack");

/** The statuses of the merge commit, of the pull request's head and of the commit before, and the comment without commit ids. */
interface Texts {
  readonly statuses: readonly string[];
  readonly comment: readonly string[];
}

/** Omits the markers and the list of changes, because the sample also changes a chart and a source. */
function visibleLines(comment: string): readonly string[] {
  return comment.split("\n").filter((it) => it !== "" && !/^(<!--|Image:|Changes:)/.test(it));
}

async function renderTexts(event: string, stage: string): Promise<Texts> {
  const flags = ["--event", event, "--output", "json", ...(stage === "" ? [] : ["--stage", stage])];
  const { stdout } = await runCommand(renderCommand, ["-", ...flags], installed);
  const requests = stdout
    .split("\n")
    .flatMap((it) => (it === "" ? [] : (JSON.parse(it).request as { url: string; body: string })));
  const bodiesAt = (end: string) => requests.filter((it) => it.url.endsWith(end)).map((it) => JSON.parse(it.body));
  const statusOn = (sha: string) => bodiesAt(`/statuses/${sha}`).map((it) => `${it.state}: ${it.description}`);
  return {
    statuses: [commit, pullRequests[0]!.headSha, rolledBackTo].map((it) => statusOn(it).join()),
    comment: bodiesAt("/comments").flatMap((it) => visibleLines(it.body)),
  };
}

async function readTexts(estate: Estate, { sha, headSha }: { sha: string; headSha: string }): Promise<Texts> {
  const asSample = (text: string) =>
    text
      .replaceAll(sha, commit)
      .replaceAll(estate.first, rolledBackTo)
      .replaceAll(estate.first.slice(0, 7), rolledBackTo.slice(0, 7));
  const statuses = await Promise.all([sha, headSha, estate.first].map(estate.stateOn));
  const [comment] = estate.gitHub.comments(estate.host.fullName, 1);
  return { statuses: statuses.map(asSample), comment: visibleLines(asSample(comment?.body ?? "")) };
}

/** The sample's GitRepo on 40 clusters, of which c1 and c7 have Helm values of their own. */
async function startShop(stage: string) {
  const stages = Object.fromEntries(Array.from({ length: 40 }, (_, index) => [`c${index + 1}`, stage]));
  const files = bundles({ web: "ghcr.io/acme/web:2.4.0", cart: "ghcr.io/acme/cart:1" });
  const estate = await startEstate({ files, gitRepos: [{ name: "shop" }], stages, hasLabels: stage !== "", isSilent: true });
  for (const cluster of ["c1", "c7"]) estate.stage.fleet.setClusterLabels(cluster, { ...(stage && { stage }), odd: "true" });
  await estate.stage.notify(name, spec);
  return estate;
}

async function mergeUpgrade(estate: Estate, outcome: BundleOutcome, passMs: number) {
  const merged = await estate.merge("Raise the memory limit", bundles({ web: "ghcr.io/acme/web:2.4.1" }), 0);
  const tree = estate.trees.get(merged.sha)!;
  const options = [{ matchLabels: { odd: "true" }, values: "odd", outcome }];
  estate.trees.set(merged.sha, new Map(tree).set("web", { ...tree.get("web")!, options }));
  await estate.stage.pass(passMs);
  return merged;
}

describe.each([
  ["", "success: web 2.4.1 deployed to 40/40 clusters"],
  ["prod", "success: web 2.4.1 is deployed to prod"],
])("with the stage %j, render prints what the engine sends", (stage, success) => {
  test("for GitRepoReady and GitRepoRolledBack", async () => {
    await using estate = await startShop(stage);
    const merged = await mergeUpgrade(estate, { kind: "ok" }, deploysMs);
    const ready = await renderTexts("GitRepoReady", stage);
    expect(ready).toEqual(await readTexts(estate, merged));
    expect(ready.statuses[0]).toBe(success);
    estate.stage.fleet.setRevision("shop", estate.first);
    await estate.stage.pass(deploysMs);
    expect(await renderTexts("GitRepoRolledBack", stage)).toEqual(await readTexts(estate, merged));
  });

  test("for GitRepoFailed", async () => {
    await using estate = await startShop(stage);
    const { message } = createSampleMessage("GitRepoFailed").rollout.failure!;
    const merged = await mergeUpgrade(estate, { kind: "applyFails", message }, deploysMs);
    expect(await renderTexts("GitRepoFailed", stage)).toEqual(await readTexts(estate, merged));
  });

  test("for GitRepoDeploying, apart from the clusters that it waits for", async () => {
    await using estate = await startShop(stage);
    const merged = await mergeUpgrade(estate, { kind: "startsSlowly", message: "Replicas: 0/1" }, 90_000);
    const withoutCounts = (texts: Texts) => ({
      ...texts,
      statuses: texts.statuses.map((it) => it.replace(/\d+(\/40 clusters ready).*/, "$1")),
    });
    expect(withoutCounts(await renderTexts("GitRepoDeploying", stage))).toEqual(withoutCounts(await readTexts(estate, merged)));
  });
});
