import { recordKey } from "../../delivery/stream/told-apps.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { mayBeOnTarget } from "../../verdict/bundles/target-bundles.ts";
import type { Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { ledgerInStage } from "../changes/on-cluster.ts";
import { type AppPass, type Unit, recordOf } from "./app-pass.ts";

// Each stage that clusters give is compared with records of its own, as a target would be. So a filter sees one stage at a time,
// and a stage that is ill holds no other back. But all share the GitRepo's stream and the keys of its alerts, and what happens
// to several stages together is one message (batches.ts).

/** Each bundle in each stage that it has, or may have, by `recordKey`. `whole` is the pass over all clusters. */
export function unitsOf(whole: AppPass): ReadonlyMap<string, Unit> {
  const units = new Map<string, Unit>();
  const bundleOf = (key: string) => units.get(key)?.bundle;
  const add = (pass: AppPass, isThere: (bundle: TargetBundle) => boolean) => {
    for (const [name, bundle] of pass.targetBundles.byName)
      if (isThere(bundle)) units.set(recordKey(name, pass.clusterStage), { bundle, pass });
  };
  for (const [clusterStage, rollout] of whole.rollout.stages?.verdicts() ?? []) {
    const pass = { ...passOn(whole, { clusterStage, rollout }), bundleOf };
    add(pass, (bundle) => bundle.isOnTarget || (!bundle.isKnown && clusterStage !== "" && mayRemain({ bundle, pass })));
  }
  // A bundle that no stage has so far is judged on all clusters.
  const placed = new Set([...units.values()].map((it) => it.bundle.facts.name));
  add({ ...whole, bundleOf }, (it) => mayBeOnTarget(it) && !placed.has(it.facts.name));
  return units;
}

/** True if the receiver knows the bundle in this stage. An app that has got a stage of its own is in none that clusters give. */
function mayRemain(unit: Unit): boolean {
  const told = recordOf(unit);
  return told !== undefined && told.record.isGone !== true && unit.pass.identityOf(unit.bundle.record).stage === undefined;
}

function passOn(whole: AppPass, { clusterStage, rollout }: { clusterStage: string; rollout: Rollout }): AppPass {
  const { targetBundles = whole.targetBundles } = rollout;
  const [stage] = clusterStage === "" ? [] : (rollout.stages?.all ?? []);
  const isHere = ({ places }: Entry, bundle: string) => {
    const own = places?.[bundle];
    if (own === undefined) return true;
    return clusterStage === "" ? own.isExcept === true || own.clusters.length > 0 : own.stages.includes(clusterStage);
  };
  let ledger: ReturnType<AppPass["ledger"]> | undefined;
  return {
    ...whole,
    rollout,
    targetBundles,
    clusterStage,
    // Only a message needs this.
    ledger: stage === undefined ? whole.ledger : () => (ledger ??= ledgerInStage(whole.ledger(), stage)),
    entriesOf: (bundle) => whole.entriesOf(bundle).filter((it) => isHere(it, bundle)),
  };
}
