import { hasLeftTarget } from "../../app/alert.ts";
import type { AppIdentity } from "../../app/app-resolver.ts";
import { buildClosingMessage, orphanStream } from "../commits/orphan.ts";
import { setOrphanRule } from "../../delivery/stream/attachment.ts";
import type { DeliveryState } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type ReportedAppRecord, hasAppEvents, isAppStream, setReportedApps } from "../../delivery/stream/reported-apps.ts";
import { getSourceKind } from "../../fleet/helm-op.ts";
import { describeMovedFolder } from "../../message/sentences/app-text.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import type { Rule } from "../../notification/rule.ts";
import { findFolderMove } from "../../pull-requests/bundle-folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { isEntryAbsent, getEntryId } from "../../pull-requests/ledger.ts";
import type { AppChange, AppReportContext } from "./app-report-context.ts";
import { groupIntoBatches } from "./batches.ts";
import { type RecordInStream, collectAppRecords, toAppStreamRule } from "./app-records.ts";
import { queueBatch } from "./queue-batch.ts";
import type { TargetBundle } from "../../verdict/rollout.ts";
import { wholeGitRepo } from "../../verdict/empty-values.ts";

/**
 * The AppRemoved for a record; undefined while Fleet is still removing the app. Call this only for a record whose bundle is no
 * longer in the record's stage, that is, whose key is not in the result of `collectAppInstances`.
 */
export function detectAppRemoval(before: RecordInStream, context: AppReportContext): AppChange | undefined {
  const { rollout, targetBundles, isAdmitted } = context;
  const { identity, isGone, landings } = before.record;
  const { byName, isSettled } = targetBundles;
  if (isGone === true || identity.bundle === wholeGitRepo) return undefined;
  // While the order of Fleet's commit is unknown, the app may only be missing from an outdated commit.
  if (!isAdmitted) return undefined;
  const bundle = byName.get(identity.bundle);
  const isInOtherStage = bundle?.isOnTarget === true && bundle.isKnown && !targetBundles.leaving.has(identity.bundle);
  if (!isInOtherStage && !hasLeftTarget(identity.bundle, rollout)) return undefined;
  const isStillInstalled = isAppStillInstalled(before.record, { bundle, isInOtherStage }, context);
  const findMove = (entry: Entry) => findFolderMove(entry, { gitRepo: rollout.gitRepo.name, bundle: identity.bundle });
  // If Fleet's Job fails for the move, no landing is matched to any bundle.
  const moving = context.stream.ledger.entries.filter((it) => findMove(it) !== undefined);
  // The message cites at most one landing: the last unreported one, and preferably a move of the app's folder.
  const entries = [...context.getEntries(identity.bundle), ...moving]
    .filter((it) => !landings.includes(getEntryId(it)) && !isEntryAbsent(it))
    .slice(-1);
  const [move] = isStillInstalled ? [] : entries.map(findMove);
  const change = buildRemovalChange(before, { isUninstalled: !isStillInstalled });
  return {
    ...change,
    cause: `${change.cause} ${entries.map(getEntryId).join()}`,
    timing: rollout.phase === "deploying" && !isSettled ? "early" : "due",
    entries: isStillInstalled ? [] : entries,
    details: { ...change.details, remark: move && describeMovedFolder(move, rollout.gitRepo.name) },
  };
}

/** True if the app has left the record's stage or target although Fleet has uninstalled nothing. */
function isAppStillInstalled(
  { identity, clusterStage = "", ran }: ReportedAppRecord,
  { bundle, isInOtherStage }: { bundle: TargetBundle | undefined; isInOtherStage: boolean },
  { rollout, targetBundles, getIdentity }: AppReportContext,
): boolean {
  // The Bundle is gone. If the app's folder has only moved, the app now runs as another bundle.
  if (bundle === undefined)
    return [...targetBundles.byName.values()].some(
      (it) => it.isOnTarget && it.isChanged && isSameApp(getIdentity(it.record), identity),
    );
  // The record's stage has no clusters left, and the app runs in another stage.
  if (isInOtherStage && rollout.stages?.hasCluster(clusterStage) !== true) return true;
  // If no commit has removed the app from its clusters, the clusters themselves must have left the stage or target.
  return bundle.isUntargeted || bundle.facts.revision === ran?.revision;
}

function isSameApp(one: AppIdentity, other: AppIdentity): boolean {
  return one.name === other.name && one.namespace === other.namespace && one.stage === other.stage;
}

function buildRemovalChange(before: RecordInStream, { isUninstalled }: { readonly isUninstalled: boolean }): AppChange {
  const { identity, clusterStage, stages, serial, ran } = before.record;
  const uninstallKind = ran?.keepsResources === true ? "unmanaged" : "uninstalled";
  const removal = isUninstalled ? uninstallKind : "unreported";
  const after = { identity, clusterStage, stages, serial: serial + 1, landings: [], isGone: true } as const;
  return { event: "AppRemoved", before, after, cause: removal, timing: "due", entries: [], changedBy: "", details: { removal } };
}

interface StreamClosure {
  readonly stream: StreamState;
  readonly rule: Rule | null;
  /**
   * removed: the GitRepo is deleted. vacant: it has no cluster in the target, or the rule is gone and a pager still waits for its
   * resolve. unreported: the destination or target is gone.
   */
  readonly reason: "removed" | "vacant" | "unreported";
}

/**
 * Reports the removal of all apps of a GitRepo or target that is gone, so that no alert stays open. `stream` is the GitRepo's own
 * stream or an app's stream. Calling this again is harmless.
 */
export function reportAllAppsRemoved(state: DeliveryState, { stream, rule, reason }: StreamClosure, now: number): void {
  if (rule === null || !hasAppEvents(rule) || !(stream.identity.subject === "" || isAppStream(stream.identity))) return;
  const appRecords = collectAppRecords(state, { rule, identity: stream.identity });
  if (appRecords.own?.apps === undefined && appRecords.appStreams.length === 0) return;
  const remark = describeClosure({ stream, rule, reason });
  const changes = [...appRecords.byKey.values()]
    .filter((it) => it.record.isGone !== true)
    .map((it) => buildRemovalChange(it, { isUninstalled: reason === "removed" }))
    .map((it) => ({ ...it, details: { ...it.details, remark } }));
  const closing = buildClosingMessage(appRecords.own ?? stream, { commitResults: [], pullRequests: [] }, now);
  const { gitRepo, target } = closing;
  const { key } = closing.rollout;
  const base = composeEventMessage({ event: "AppRemoved", target, gitRepo, key, startedMs: now, failure: "" }, now);
  for (const batch of groupIntoBatches(changes)) queueBatch(appRecords, { batch, base }, now);
  if (appRecords.own?.apps !== undefined) setReportedApps(appRecords.own, undefined);
  for (const appStream of collectAppRecords(state, appRecords).appStreams) {
    setOrphanRule(appStream, toAppStreamRule(rule));
    orphanStream(state, { stream: appStream, reason }, now);
  }
}

function describeClosure({ stream, rule, reason }: StreamClosure): string {
  if (reason === "removed") return `The ${getSourceKind(stream.identity.gitRepoName)} was deleted`;
  if (rule?.isPrevious === true) return "The configuration no longer routes it to this destination";
  return "The stage was removed or has no clusters for it";
}
