import { toAppRecordKey } from "../../delivery/stream/reported-apps.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { mayBeOnTarget } from "../../verdict/bundles/target-bundles.ts";
import type { Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { narrowLedgerToStage } from "../changes/cluster-view.ts";
import { type AppReportContext, type AppInstance, findAppRecord } from "./app-report-context.ts";

// Each cluster stage is compared with its own records, as a target would be. So a filter gets one stage at a time, and an
// unhealthy stage does not delay the others. But all stages share the GitRepo's stream and its alert keys, and what happens to
// several stages together is one message (batches.ts).

/** Each bundle in each stage that it has, or may have, by `toAppRecordKey`. `whole` is the context for all clusters. */
export function collectAppInstances(whole: AppReportContext): ReadonlyMap<string, AppInstance> {
  const instances = new Map<string, AppInstance>();
  const getBundle = (key: string) => instances.get(key)?.bundle;
  const add = (context: AppReportContext, isIncluded: (bundle: TargetBundle) => boolean) => {
    for (const [name, bundle] of context.targetBundles.byName)
      if (isIncluded(bundle)) instances.set(toAppRecordKey(name, context.clusterStage), { bundle, context });
  };
  for (const [clusterStage, rollout] of whole.rollout.stages?.verdicts() ?? []) {
    const context = { ...createStageContext(whole, { clusterStage, rollout }), getBundle };
    // While Fleet does not show which clusters get a bundle, the bundle stays in the named stages in which it was reported.
    add(context, (bundle) => bundle.isOnTarget || (!bundle.isKnown && clusterStage !== "" && mayRemain({ bundle, context })));
  }
  // A bundle that is in no stage yet is evaluated on all clusters.
  const assigned = new Set([...instances.values()].map((it) => it.bundle.facts.name));
  add({ ...whole, getBundle }, (it) => mayBeOnTarget(it) && !assigned.has(it.facts.name));
  return instances;
}

/** True if the bundle was reported in this cluster stage, unless the app now gets a stage from its name or folder. */
function mayRemain(instance: AppInstance): boolean {
  const reported = findAppRecord(instance);
  return (
    reported !== undefined &&
    reported.record.isGone !== true &&
    instance.context.getIdentity(instance.bundle.record).stage === undefined
  );
}

function createStageContext(
  whole: AppReportContext,
  { clusterStage, rollout }: { clusterStage: string; rollout: Rollout },
): AppReportContext {
  const { targetBundles = whole.targetBundles } = rollout;
  const stage = clusterStage === "" ? undefined : rollout.stages?.all[0];
  const affectsStage = ({ places }: Entry, bundle: string) => {
    const own = places?.[bundle];
    // An entry lists clusters only for a bundle that it has changed on some of them, and not on all.
    if (own === undefined) return true;
    return clusterStage === "" ? own.isExcept === true || own.clusters.length > 0 : own.stages.includes(clusterStage);
  };
  let ledger: ReturnType<AppReportContext["ledger"]> | undefined;
  return {
    ...whole,
    rollout,
    targetBundles,
    clusterStage,
    // Computed lazily, because only a message needs it.
    ledger: stage === undefined ? whole.ledger : () => (ledger ??= narrowLedgerToStage(whole.ledger(), stage)),
    getEntries: (bundle) => whole.getEntries(bundle).filter((it) => affectsStage(it, bundle)),
  };
}
