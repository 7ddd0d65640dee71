import { expect, test } from "vitest";
import type { GitRepoRecord } from "../../src/core/fleet/record.ts";
import { broken } from "../../src/core/verdict/ready-rule/clause.ts";
import { readyRule } from "../../src/core/verdict/ready-rule/ready-rule.ts";
import { playMishaps } from "./play-mishaps.ts";
import type { Shop } from "./world.ts";

const first = Number(process.env["PROPERTY_SEED"] ?? 1);
const seeds = Array.from({ length: 8 }, (_, index) => first + index);

test.each(seeds)("mishaps %i: no author is blamed, nothing gone is green, and each alert has its trouble", async (seed) => {
  const { story, findings } = await playMishaps(seed);
  expect(findings, story.join("\n")).toEqual([]);
});

/** Fleet's error names the folder of a changed app, and a cause that the change may have. */
function misleadingError(it: Shop): void {
  it.setChartFault = (fault) => it.fleet.mishaps.setChartFault("apps/cart", fault && "versionGone");
}

function awaitingOneField(it: Shop): void {
  const updateGeneration = ({ gitRepo }: { gitRepo: GitRepoRecord }) =>
    gitRepo.updateGeneration === gitRepo.forceSyncGeneration ? null : broken("ForceSyncNotObserved");
  const rule = { ...readyRule, applied: { ...readyRule.applied, updateGeneration } };
  const { forceSync } = it;
  it.forceSync = () => {
    for (const memory of it.stage.state.memories.values()) Object.assign(memory, { rule });
    forceSync();
  };
}

/** Signalman does not keep what it loses of one kind. */
const overlooking = (kind: "bundles" | "deployments") => (it: Shop) => {
  const { pass } = it;
  it.pass = (ms) => {
    const { losses } = it.stage.state;
    const take = losses.take.bind(losses);
    losses.take = (uid, now) => ({ ...take(uid, now), [kind]: [] });
    return pass(ms);
  };
};

test.each([
  ["a chart's server is taken for a change's fault", misleadingError, /^an author is blamed/],
  ["a forced sync waits for the field that Fleet has lost", awaitingOneField, /^an alert without trouble/],
  ["a deleted Bundle is taken as wanted", overlooking("bundles"), /^a deleted app is green/],
  ["a lost label goes unnoticed", overlooking("deployments"), /^a loss is unheard/],
])("sabotage: it is found if %s", async (_, sabotage, finding) => {
  const findings: string[] = [];
  for (let seed = 1; seed <= 12 && !findings.some((it) => finding.test(it)); seed += 1)
    findings.push(...(await playMishaps(seed, sabotage)).findings);
  expect(findings).toContainEqual(expect.stringMatching(finding));
});
