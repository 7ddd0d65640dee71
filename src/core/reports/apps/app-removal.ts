import { hasLeftTarget } from "../../app/alert.ts";
import type { AppIdentity } from "../../app/apps-on.ts";
import { closingMessage, orphan } from "../commits/orphan.ts";
import { finishByRule } from "../../delivery/stream/attachment.ts";
import type { DeliveryState } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type ToldApp, asksForApps, isAppStream, recordApps } from "../../delivery/stream/told-apps.ts";
import { sourceKindOf } from "../../fleet/helm-op.ts";
import { movedOutText } from "../../message/sentences/app-words.ts";
import { composeNews } from "../../message/compose-news.ts";
import type { Rule } from "../../notification/rule.ts";
import { moveOutOf } from "../../pull-requests/bundle-folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { hasLeft, idOf } from "../../pull-requests/ledger.ts";
import type { AppChange, AppPass } from "./app-pass.ts";
import { batchesOf } from "./batches.ts";
import { type RecordInStream, appRecordsOf, appStreamRule } from "./app-records.ts";
import { tell } from "./tell.ts";
import type { TargetBundle } from "../../verdict/rollout.ts";
import { wholeGitRepo } from "../../verdict/blanks.ts";

/** The change of a record that has no unit any more; undefined while Fleet is still taking the app away. */
export function removalOfApp(before: RecordInStream, pass: AppPass): AppChange | undefined {
  const { rollout, targetBundles, isAdmitted } = pass;
  const { identity, clusterStage = "", isGone, landings } = before.record;
  const { byName, isSettled } = targetBundles;
  if (isGone === true || identity.bundle === wholeGitRepo || !isAdmitted) return undefined;
  const bundle = byName.get(identity.bundle);
  const hasLeftStage = bundle?.isOnTarget === true && bundle.isKnown && !targetBundles.leaving.has(identity.bundle);
  if (!hasLeftStage && !hasLeftTarget(identity.bundle, rollout)) return undefined;
  // The app is not uninstalled if its clusters have only left the target, or if its folder has moved and it runs as another bundle.
  const isMoved = () =>
    [...byName.values()].some((it) => it.isOnTarget && it.isChanged && isSameApp(pass.identityOf(it.record), identity));
  const isStageGone = hasLeftStage && rollout.stages?.hasCluster(clusterStage) !== true;
  const isLeft = bundle === undefined ? isMoved() : isStageGone || haveClustersLeft(bundle, before.record);
  const moveIn = (entry: Entry) => moveOutOf(entry, { gitRepo: rollout.gitRepo.name, bundle: identity.bundle });
  // If Fleet's Job fails for the move, no landing is matched to any bundle.
  const moving = pass.stream.ledger.entries.filter((it) => moveIn(it) !== undefined);
  const entries = [...pass.entriesOf(identity.bundle), ...moving]
    .filter((it) => !landings.includes(idOf(it)) && !hasLeft(it))
    .slice(-1);
  const [move] = isLeft ? [] : entries.map(moveIn);
  const change = removalOf(before, { isUninstalled: !isLeft });
  return {
    ...change,
    cause: `${change.cause} ${entries.map(idOf).join()}`,
    timing: rollout.phase === "deploying" && !isSettled ? "early" : "due",
    entries: isLeft ? [] : entries,
    details: { ...change.details, remark: move && movedOutText(move, rollout.gitRepo.name) },
  };
}

function haveClustersLeft({ facts, isUntargeted }: TargetBundle, { ran }: ToldApp): boolean {
  return isUntargeted || facts.revision === ran?.revision;
}

function isSameApp(one: AppIdentity, other: AppIdentity): boolean {
  return one.name === other.name && one.namespace === other.namespace && one.stage === other.stage;
}

function removalOf(before: RecordInStream, { isUninstalled }: { readonly isUninstalled: boolean }): AppChange {
  const { identity, clusterStage, stages, serial, ran } = before.record;
  const removal = !isUninstalled ? "unreported" : ran?.keepsResources === true ? "unmanaged" : "uninstalled";
  const after = { identity, clusterStage, stages, serial: serial + 1, landings: [], isGone: true } as const;
  return { event: "AppRemoved", before, after, cause: removal, timing: "due", entries: [], changedBy: "", details: { removal } };
}

interface Ending {
  readonly stream: StreamState;
  readonly rule: Rule | null;
  readonly reason: "removed" | "vacant" | "unreported";
}

/**
 * Reports the removal of all apps of a GitRepo or target that is gone, so that no alert stays open. `stream` is the GitRepo's own
 * stream or an app's stream. Calling this again is harmless.
 */
export function endApps(state: DeliveryState, { stream, rule, reason }: Ending, now: number): void {
  if (rule === null || !asksForApps(rule) || !(stream.identity.subject === "" || isAppStream(stream.identity))) return;
  const appRecords = appRecordsOf(state, { rule, identity: stream.identity });
  if (appRecords.own?.apps === undefined && appRecords.appStreams.length === 0) return;
  const remark =
    reason === "removed"
      ? `The ${sourceKindOf(stream.identity.gitRepoName)} was deleted`
      : rule.isFormer === true
        ? "The configuration no longer routes it to this destination"
        : "The stage was removed or has no clusters for it";
  const changes = [...appRecords.byKey.values()]
    .filter((it) => it.record.isGone !== true)
    .map((it) => removalOf(it, { isUninstalled: reason === "removed" }))
    .map((it) => ({ ...it, details: { ...it.details, remark } }));
  const closing = closingMessage(appRecords.own ?? stream, { commitResults: [], pullRequests: [] }, now);
  const {
    gitRepo,
    target,
    rollout: { key },
  } = closing;
  const base = composeNews({ event: "AppRemoved", target, gitRepo, key, startedMs: now, failure: "" }, now);
  for (const batch of batchesOf(changes)) tell(appRecords, { batch, base }, now);
  if (appRecords.own?.apps !== undefined) recordApps(appRecords.own, undefined);
  for (const appStream of appRecordsOf(state, appRecords).appStreams) {
    finishByRule(appStream, appStreamRule(rule));
    orphan(state, { stream: appStream, reason }, now);
  }
}
