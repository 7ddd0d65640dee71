import { appsOn } from "../../app/apps-on.ts";
import { findingChanges } from "../../app/changes.ts";
import { healthOf } from "../../app/health.ts";
import { isNewGitRepo } from "../commits/decide.ts";
import { withGitDeadline } from "../git-deadline.ts";
import type { Pass } from "../pass.ts";
import { orderOf } from "../commits/rollback.ts";
import { followGitRepo } from "../../delivery/stream/attachment.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { assumeTold } from "../../delivery/stream/received.ts";
import { type DeliveryState, markUnsaved } from "../../delivery/stream/state.ts";
import { identityOf } from "../../delivery/stream/stream.ts";
import { lacksPage } from "../../delivery/stream/alerted.ts";
import {
  type ToldApp,
  asksForApps,
  asksOnlyForApps,
  noApps,
  noteAppWaits,
  putApps,
  recordApps,
  recordKeyOf,
} from "../../delivery/stream/told-apps.ts";
import { admit } from "../../git/admit.ts";
import { composeNews } from "../../message/compose-news.ts";
import type { Message } from "../../message/message.ts";
import { idOf } from "../../pull-requests/ledger.ts";
import { Alarm } from "../../verdict/alarm.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { takeRule } from "../events/news.ts";
import { changeOfApp, expectedOfApp, isEcho, refreshedRecord } from "./app-change.ts";
import { lacksLandings } from "./app-message.ts";
import { type AppChange, type AppPass, type Unit, nextRecord, placeOf, recordOf } from "./app-pass.ts";
import { removalOfApp } from "./app-removal.ts";
import { Gathering, batchesOf } from "./batches.ts";
import { changeOfGitRepo } from "./git-repo-failure.ts";
import { appRecordsOf, appStreamRule, keepRecords, closeFinishedAppStreams, unsettledIn } from "./app-records.ts";
import { isNewsTo, tell, unreportedRecord } from "./tell.ts";
import { unitsOf } from "./stage-passes.ts";
import { moveRecords, reserveRecords } from "./moved-records.ts";
import { withAlikeFailures } from "./failing-alike.ts";
import type { FollowedStream } from "../commits/consider.ts";
import { unknownCommit } from "../../verdict/blanks.ts";
import { withoutExpectedIfMoved } from "./moved-alerts.ts";
import { showOutlook } from "./outlook.ts";
import { awaitsVerdicts } from "./sibling-wait.ts";

/*
 * The events about apps. Each pass compares the verdict on every bundle with the record of what the receiver knows:
 *
 * 1. stage-passes.ts divides each bundle by the stages of its clusters, and moved-records.ts follows a stage that is renamed.
 * 2. app-change.ts, app-removal.ts and git-repo-failure.ts find what has happened to each app. alert-change.ts has the table for alerts.
 * 3. batches.ts joins the changes of one cause, and lets them wait a moment for each other.
 * 4. tell.ts asks the rule, chooses the stream, and queues the message together with the new records.
 * 5. outlook.ts and sibling-wait.ts let that message meet those of other streams that have its cause.
 *
 * The order and the ledger come from the GitRepo's own stream, so they need no further request to the host.
 */

interface Judged {
  /** The GitRepo's own stream. */
  readonly followed: FollowedStream;
  readonly rollout: Rollout;
}

/** Costs O(the target's bundles). */
export function reportApps(
  state: DeliveryState,
  { followed, rollout }: Judged,
  now: number,
): { wakeAtMs: number; effects: DeliveryEffect[] } {
  const { stream, rule, knowledge } = followed;
  const { targetBundles, gitRepo } = rollout;
  if (stream.apps !== undefined && !asksForApps(rule)) recordApps(stream, undefined);
  if (stream.repo !== gitRepo.repo || targetBundles === undefined || !asksForApps(rule))
    return { wakeAtMs: Infinity, effects: [] };
  const appRecords = appRecordsOf(state, { rule, identity: identityOf(rule, gitRepo, "") });
  for (const appStream of appRecords.appStreams) {
    if (appStream.gitRepoUid !== gitRepo.uid) followGitRepo(appStream, gitRepo);
    takeRule(state, { stream: appStream, rule: appStreamRule(rule) }, now);
    if (lacksPage(appStream, rule))
      keepRecords(appRecords, { records: unsettledIn(appRecords, appStream).map(asUnreported) }, now);
  }
  const alarm = new Alarm(now);
  const gathering = new Gathering(stream, alarm);
  const isFirstPass = stream.apps === undefined;
  const isAdmitted = admitCommit({ ...followed, rollout }, { gathering, alarm });
  const finding = {
    identityOf: appsOn(rollout, stream.ledger).identityOf,
    entriesOf: findingChanges(stream.ledger, targetBundles),
    clusterStage: "",
    ledger: () => stream.ledger,
    bundleOf: (key: string) => targetBundles.byName.get(key),
  };
  const isForced = isAdmitted && stream.apps?.forceSyncGeneration !== rollout.key.forceSyncGeneration;
  const pass: AppPass = { appRecords, stream, rollout, targetBundles, knowledge, alarm, isAdmitted, isForced, ...finding };
  const units = unitsOf(pass);
  moveRecords(units, pass);
  if (isFirstPass) beginRecords(units, pass);
  reserveRecords(units, pass);
  const effects = tellChanges({ units, pass }, gathering);
  closeFinishedAppStreams(appRecordsOf(state, appRecords), alarm);
  noteAppWaits(stream, gathering.waits);
  // The ledger may forget its landings only once no news waits for them.
  const version = gathering.waits.size === 0 ? stream.ledger.version : stream.toldVersion;
  const isBehind = stream.acknowledged?.commit !== rollout.key.commit || stream.toldVersion !== version;
  if (isAdmitted && isBehind && asksOnlyForApps(rule)) assumeTold(stream, { commit: rollout.key.commit, version });
  return { wakeAtMs: alarm.nextMs, effects };
}

function asUnreported(record: ToldApp): ToldApp {
  return { ...record, failure: record.failure && { ...record.failure, isUnreported: true } };
}

/**
 * Sets `stream.apps.commit` to Fleet's commit, unless that commit may be out of order (core/git/admit.ts). Returns true if the
 * two are equal afterwards.
 */
function admitCommit(
  { stream, rule, rollout, knowledge }: FollowedStream & Pass,
  { gathering, alarm }: { gathering: Gathering; alarm: Alarm },
): boolean {
  const { apps = noApps, guessed, journal } = stream;
  const { commit, forceSyncGeneration } = rollout.key;
  if (commit === unknownCommit || commit === apps.commit) return commit !== unknownCommit;
  const awaitsGitSinceMs = Math.min(stream.awaitsGitSinceMs, stream.appWaits?.get("order") ?? Infinity);
  const known = withGitDeadline(knowledge, { stream: { guessed, awaitsGitSinceMs }, rule }, alarm.now);
  const relation = orderOf({ rule, rollout, journal }, known);
  const seen = apps.commit === "" ? [] : [{ epoch: 0, commit: apps.commit }];
  const admission = admit({ seen, candidate: { commit, wanted: rollout.wanted } }, (base) => relation(base, commit));
  if (admission.kind === "awaitGit") {
    gathering.sinceMs("order");
    alarm.passed(known.deadlineMs);
  }
  if (admission.kind !== "admit") return false;
  recordApps(stream, {
    ...apps,
    commit,
    forceSyncGeneration,
    rolledBackFrom: admission.relation === "behind" ? apps.commit : "",
  });
  return true;
}

/**
 * Records the apps that run at first sight, so that they are not reported as deployed, unless the GitRepo is new. A failure is
 * still reported, and so is a change that is on its way.
 */
function beginRecords(units: ReadonlyMap<string, Unit>, { appRecords, stream, rollout, alarm: { now } }: AppPass): void {
  const found = isNewGitRepo(rollout, appRecords.rule, now) ? [] : [...units.values()];
  const records = found.flatMap((unit) => {
    const { bundle, pass } = unit;
    const { facts, isOnTarget, isChanged, isApplied } = bundle;
    const before = recordOf(unit);
    const isUnderWay = isChanged && !isApplied && healthOf(bundle, pass.rollout).kind !== "failed";
    if (!isOnTarget || isUnderWay || (before !== undefined && before.record.isGone !== true)) return [];
    return nextRecord(before, { ...placeOf(unit), ran: facts, landings: pass.entriesOf(facts.name).map(idOf) });
  });
  putApps(stream, []);
  keepRecords(appRecords, { records, into: stream }, now);
  // After a restart without the records, the apps of a new GitRepo would look old.
  markUnsaved(appRecords.state, stream, { isUrgent: true, now });
}

function tellChanges(
  { units, pass }: { units: ReadonlyMap<string, Unit>; pass: AppPass },
  gathering: Gathering,
): DeliveryEffect[] {
  const { appRecords, alarm } = pass;
  const all = [...units.values()];
  keepRecords(appRecords, { records: all.flatMap((it) => refreshedRecord(it.bundle, it.pass) ?? []) }, alarm.now);
  const ofUnits = new Map(all.map((it) => [it, changeOfApp(it.bundle, it.pass)]));
  const removals = [...appRecords.byKey].map(([key, it]) => (units.has(key) ? undefined : removalOfApp(it, pass)));
  const found = [...ofUnits.values(), ...removals, changeOfGitRepo(pass)].filter((it) => it !== undefined);
  const isNews = (it: AppChange) => isNewsTo(appRecords.rule, it) && !isEcho(it);
  const { due = [], others = [] } = Object.groupBy(found, (it) => (isNews(it) ? "due" : "others"));
  keepRecords(appRecords, { records: others.flatMap(unreportedRecord) }, alarm.now);
  const news = withAlikeFailures(due, { units, whole: pass, isNews });
  showOutlook(pass, { units: all, news, isNews });
  if (news.length === 0) return [];
  const changed = new Set(news.map((it) => recordKeyOf(it.after)));
  const expected = [...units].flatMap(([key, it]) =>
    ofUnits.get(it) || changed.has(key) ? [] : expectedOfApp(it.bundle, it.pass),
  );
  const base = baseMessage(pass);
  const batches = batchesOf([...news, ...expected.filter(isNews)]).map((it) => withoutExpectedIfMoved(it, pass));
  const effects = batches.flatMap((batch) => {
    if (!gathering.isDue(batch, { lacksDetails: lacksLandings(batch.changes, pass) }) || awaitsVerdicts(batch, pass, gathering))
      return [];
    // The commit that a message names is stored with it, for the order after a restart.
    markUnsaved(appRecords.state, pass.stream, { isUrgent: false, now: alarm.now });
    return tell(appRecords, { batch, base, pass, beganMs: gathering.beganMs(batch) }, alarm.now);
  });
  const isUntold = ({ after, before }: AppChange) =>
    appRecords.byKey.get(recordKeyOf(after))?.record.serial === before?.record.serial &&
    before?.record.failure?.isUnreported !== true;
  showOutlook(pass, { units: all, news: news.filter(isUntold), isNews });
  return effects;
}

function baseMessage({ stream, rollout, alarm }: AppPass): Message {
  const { commit, rolledBackFrom } = stream.apps ?? noApps;
  const { gitRepo, target, key, startedMs } = rollout;
  const message = composeNews(
    { event: "AppDeployed", target, gitRepo, key: { ...key, commit }, startedMs, failure: "" },
    alarm.now,
  );
  return rolledBackFrom === "" ? message : { ...message, rolledBackFrom, previousCommit: rolledBackFrom, relation: "behind" };
}
