import { test } from "vitest";
import type { GitRepoRecord } from "../../../src/core/fleet/record.ts";
import { newViolation } from "../../../src/core/verdict/ready-rule/clause.ts";
import { readyRule } from "../../../src/core/verdict/ready-rule/ready-rule.ts";
import { playMishaps } from "./play-mishaps.ts";
import type { Shop } from "./world.ts";
import { undividedAndAlone } from "../random/fleet.ts";
import { expectFound } from "../random/sabotage.ts";

/** Fleet's error is about a chart whose fleet.yaml each change touches, and has a cause that such a change may have. */
function misleadingError(it: Shop): void {
  it.setChartFault = (fault) => it.fleet.mishaps.setChartFault("apps/cart", fault && "versionGone");
  const merge = it.merge.bind(it);
  it.merge = (title, files, passMs) => merge(title, { ...files, "apps/cart/fleet.yaml": `{} # ${it.merges.length}\n` }, passMs);
}

function awaitingOneField(it: Shop): void {
  const updateGeneration = ({ gitRepo }: { gitRepo: GitRepoRecord }) =>
    gitRepo.updateGeneration === gitRepo.forceSyncGeneration ? null : newViolation("ForceSyncNotObserved");
  const rule = { ...readyRule, applied: { ...readyRule.applied, updateGeneration } };
  const { forceSync } = it;
  it.forceSync = () => {
    for (const memory of it.stage.state.memories.values()) Object.assign(memory, { rule });
    forceSync();
  };
}

/** Makes Signalman discard its records of lost objects of one kind. */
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
  ["a chart's server is taken for a change's fault", misleadingError, /^an author is blamed/, 6],
  ["a forced sync waits for the field that Fleet has lost", awaitingOneField, /^an alert without trouble/, 3],
  ["a deleted Bundle is taken as wanted", overlooking("bundles"), /^a deleted app is green/],
  ["a lost label goes unnoticed", overlooking("deployments"), /^a loss is unheard/],
])("sabotage: it is detected if %s", async (_, sabotage, finding, first?: number) => {
  const fleet = { ...undividedAndAlone, stages: { c1: "dev", c2: "prod", c3: "prod" } };
  await expectFound(finding, (seed) => playMishaps(seed, { fleet, sabotage }), first);
});
