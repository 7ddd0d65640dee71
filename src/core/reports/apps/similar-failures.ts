import { isOnlyEdited } from "../../app/health.ts";
import { isAppUnsettled, getAppRecordKey } from "../../delivery/stream/reported-apps.ts";
import { toShortHash } from "../../fleet/short-hash.ts";
import { compareStageNames } from "../../fleet/stage-names.ts";
import { limits } from "../../limits.ts";
import { buildFailureChange, mayFailAgain } from "./alert-change.ts";
import type { AppChange, AppReportContext, AppInstance } from "./app-report-context.ts";
import { compareApp } from "./compared-app.ts";

interface DetectionContext {
  readonly instances: ReadonlyMap<string, AppInstance>;
  /** The context for all clusters of the target. */
  readonly whole: AppReportContext;
  readonly isReportable: (change: AppChange) => boolean;
}

/**
 * Lets the stages of an app that fail in the same way share a message. Their deadlines are seconds or minutes apart. So once one
 * stage has failed, the others count as failed if the verdict on all clusters counts them. Only a failure in `updates` has that
 * effect, so a stage that the rule rejects never opens another stage's alert.
 */
export function addSimilarFailures(
  updates: readonly AppChange[],
  { instances, whole, isReportable }: DetectionContext,
): readonly AppChange[] {
  const opening = updates.filter((it) => opensAlert(it) && it.after.clusterStage !== undefined);
  if (opening.length === 0) return updates;
  // A Map keeps the last value of a key, so the reversed list gives the first failure of each bundle.
  const firstFailures = new Map(opening.toReversed().map((it) => [it.after.identity.bundle, it]));
  const byKey = new Map(updates.map((it) => [getAppRecordKey(it.after), it]));
  const similar = [...instances].flatMap(([key, instance]) => {
    const first = firstFailures.get(instance.bundle.facts.name);
    const own = byKey.get(key);
    if (first === undefined) return [];
    const change = own?.event === "AppFailed" ? own : anticipateFailure(instance, { first, whole });
    return change !== undefined && isSimilarFailure(change, first) && isReportable(change) ? [change] : [];
  });
  // The order of the stages' deadlines is arbitrary. So the earliest stage supplies the cause, and apps with similar failures get
  // the same one.
  similar.sort((one, other) => compareStageNames(one.after.clusterStage ?? "", other.after.clusterStage ?? ""));
  for (const ofApp of Map.groupBy(similar, (it) => it.after.identity.bundle).values())
    for (const change of ofApp) byKey.set(getAppRecordKey(change.after), copyCause(ofApp[0] ?? change, change));
  return [...byKey.values()];
}

function opensAlert({ event, isUpdate }: AppChange): boolean {
  return event === "AppFailed" && isUpdate !== true;
}

/** The cause of a failure that no change introduced is derived from its clusters, so it differs in each stage. */
function isSimilarFailure(change: AppChange, first: AppChange): boolean {
  const areLater = change.details?.isLater === true && first.details?.isLater === true;
  const isSameSeverity = change.after.failure?.harm === first.after.failure?.harm;
  return opensAlert(change) && isSameSeverity && (areLater || change.cause === first.cause);
}

function copyCause({ cause }: AppChange, change: AppChange): AppChange {
  const { failure } = change.after;
  return { ...change, cause, after: { ...change.after, failure: failure && { ...failure, cause } } };
}

/**
 * The failure of an instance whose own grace period is not over; undefined unless the verdict on all clusters counts it as
 * failed.
 */
function anticipateFailure(
  { bundle, context }: AppInstance,
  { first, whole }: { first: AppChange; whole: AppReportContext },
): AppChange | undefined {
  const compared = compareApp(bundle, context);
  const all = whole.targetBundles.byName.get(bundle.facts.name)?.failed;
  const hasAlert = compared.reported?.failure !== undefined && isAppUnsettled(compared.reported);
  const failsAgainWithFirst = compared.before?.stream === first.before?.stream && mayFailAgain(compared);
  if (!all?.failure || first.verdict === undefined) return undefined;
  // A stage with an open alert is reported again only if it shares that alert with `first`, and a newer change has not fixed it.
  if (hasAlert && !failsAgainWithFirst) return undefined;
  const { failed, failedNames } = all.clusters;
  const areNamesTruncated = failed > failedNames.length;
  const failing = bundle
    .clusters()
    .filter((it) => it.symptom !== undefined && (areNamesTruncated || failedNames.includes(it.name)));
  if (failing.length === 0) return undefined;
  const names = failing.map((it) => it.name).sort();
  const counts = context.targetBundles.countClusters([bundle.facts.name]);
  const updatingNames = counts.updatingNames.filter((it) => !names.includes(it));
  const clusters = {
    ...counts,
    failed: names.length,
    failedNames: names,
    updating: counts.updating - names.length,
    updatingNames,
  };
  const failure = { ...all.failure, clusters: all.failure.clusters.filter((it) => names.includes(it.cluster)) };
  const harm = failing.every(isOnlyEdited) ? "edited" : "down";
  const health = {
    kind: "failed",
    verdict: { ...first.verdict, failure, clusters },
    commitVerdict: undefined,
    during: "thisCommit",
    harm,
  } as const;
  const due = {
    harm,
    ...(names.length <= limits.listedClustersMax && { clusters: failing.map((it) => toShortHash(it.key)) }),
  } as const;
  return buildFailureChange(compared, { health, due }, context);
}
