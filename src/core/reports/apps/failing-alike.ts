import { isOnlyEdited } from "../../app/health.ts";
import { isUnsettled, recordKeyOf } from "../../delivery/stream/told-apps.ts";
import { shortHash } from "../../fleet/short-hash.ts";
import { byStageOrder } from "../../fleet/stage-words.ts";
import { limits } from "../../limits.ts";
import { failureOf, mayFailAgain } from "./alert-change.ts";
import type { AppChange, AppPass, Unit } from "./app-pass.ts";
import { comparedAppOf } from "./compared-app.ts";

interface Found {
  readonly units: ReadonlyMap<string, Unit>;
  readonly whole: AppPass;
  readonly isNews: (change: AppChange) => boolean;
}

/**
 * Lets the stages of an app that fail in the same way share a message. Their deadlines lie seconds or minutes apart. So once one
 * has failed, the others count as the verdict on all clusters counts them. Only a failure in `news` has that effect, so a stage
 * that the rule refuses never opens another's alert.
 */
export function withAlikeFailures(news: readonly AppChange[], { units, whole, isNews }: Found): readonly AppChange[] {
  const opening = news.filter((it) => opensAlert(it) && it.after.clusterStage !== undefined);
  if (opening.length === 0) return news;
  const leaders = new Map(opening.toReversed().map((it) => [it.after.identity.bundle, it]));
  const byKey = new Map(news.map((it) => [recordKeyOf(it.after), it]));
  const alike = [...units].flatMap(([key, unit]) => {
    const [leader, own] = [leaders.get(unit.bundle.facts.name), byKey.get(key)];
    if (leader === undefined) return [];
    const change = own?.event === "AppFailed" ? own : failureAhead(unit, { leader, whole });
    return change !== undefined && isAlike(change, leader) && isNews(change) ? [change] : [];
  });
  // Which stage's deadline comes first is chance. So the earliest stage gives the cause, and apps that fail alike get the same.
  alike.sort((one, other) => byStageOrder(one.after.clusterStage ?? "", other.after.clusterStage ?? ""));
  for (const ofApp of Map.groupBy(alike, (it) => it.after.identity.bundle).values())
    for (const change of ofApp) byKey.set(recordKeyOf(change.after), withCauseOf(ofApp[0] ?? change, change));
  return [...byKey.values()];
}

function opensAlert({ event, isUpdate }: AppChange): boolean {
  return event === "AppFailed" && isUpdate !== true;
}

/** The cause of a failure that no change has brought is made of its clusters, so it differs in each stage. */
function isAlike(change: AppChange, leader: AppChange): boolean {
  const areLater = change.details?.isLater === true && leader.details?.isLater === true;
  const isSameHarm = change.after.failure?.harm === leader.after.failure?.harm;
  return opensAlert(change) && isSameHarm && (areLater || change.cause === leader.cause);
}

function withCauseOf({ cause }: AppChange, change: AppChange): AppChange {
  const { failure } = change.after;
  return { ...change, cause, after: { ...change.after, failure: failure && { ...failure, cause } } };
}

/** The failure of a unit whose own grace period is not over; undefined unless the verdict on all clusters counts it as failed. */
function failureAhead({ bundle, pass }: Unit, { leader, whole }: { leader: AppChange; whole: AppPass }): AppChange | undefined {
  const compared = comparedAppOf(bundle, pass);
  const all = whole.targetBundles.byName.get(bundle.facts.name)?.failed;
  const hasAlert = compared.told?.failure !== undefined && isUnsettled(compared.told);
  const failsAgainWithLeader = compared.before?.stream === leader.before?.stream && mayFailAgain(compared);
  if (!all?.failure || leader.verdict === undefined || (hasAlert && !failsAgainWithLeader)) return undefined;
  const { failed, failedNames } = all.clusters;
  const failing = bundle
    .clusters()
    .filter((it) => it.symptom !== undefined && (failed > failedNames.length || failedNames.includes(it.name)));
  if (failing.length === 0) return undefined;
  const names = failing.map((it) => it.name).sort();
  const counts = pass.targetBundles.countsOf([bundle.facts.name]);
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
    verdict: { ...leader.verdict, failure, clusters },
    ofCommit: undefined,
    during: "thisCommit",
    harm,
  } as const;
  const due = {
    harm,
    ...(names.length <= limits.listedClustersMax && { clusters: failing.map((it) => shortHash(it.key)) }),
  } as const;
  return failureOf(compared, { health, due }, pass);
}
