import type { Alarm } from "../verdict/alarm.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { type Alert, dueAlert, hasLeftTarget, isBlocked } from "./alert.ts";
import type { AppIdentity, AppsOn } from "./apps-on.ts";
import { healthOf } from "./health.ts";
import { stageOn } from "./stage.ts";

/**
 * An alert of one app on one target, as the gauge shows it. Its names stay as they were when it opened: to Prometheus, a series with
 * another label would be another alert.
 */
export interface FailingApp extends Alert, Pick<AppIdentity, "bundle" | "name" | "namespace"> {
  readonly target: string;
  readonly stage: string;
}

interface Present {
  readonly rollout: Rollout;
  readonly apps: AppsOn;
  readonly settleMs: number;
  readonly alarm: Alarm;
}

/** The alerts that should be open on a target, sorted by bundle. `open` are the alerts that have been open until now. */
export function failingAppsOn(open: readonly FailingApp[], { rollout, apps, settleMs, alarm }: Present): readonly FailingApp[] {
  const { target, targetBundles } = rollout;
  const openOf = new Map(open.map((it) => [it.bundle, it]));
  const named = ({ bundle, name, namespace, stage }: AppIdentity) => ({
    bundle,
    name,
    namespace,
    target,
    stage: stageOn(target, stage),
  });
  const present = [...(targetBundles?.byName ?? [])].flatMap(([name, bundle]): readonly FailingApp[] => {
    const before = openOf.get(name);
    const due = dueAlert(before, { bundle, health: healthOf(bundle, rollout), settleMs, alarm });
    return due === undefined
      ? []
      : [{ ...(before ?? named(apps.identityOf(bundle.record))), harm: due.harm, clusters: due.clusters }];
  });
  const leaving = open.filter((it) => it.bundle !== "" && targetBundles?.byName.has(it.bundle) !== true);
  const ofBundles = [...present, ...leaving].filter((it) => !hasLeftTarget(it.bundle, rollout));
  const blocked = openOf.get("") ?? { ...named({ ...apps.whole, bundle: "", namespace: "" }), harm: "blocked" };
  const all = isBlocked(rollout, openOf.has("")) ? [blocked, ...ofBundles] : ofBundles;
  return all.sort((one, other) => (one.bundle < other.bundle ? -1 : 1));
}
