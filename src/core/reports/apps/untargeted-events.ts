import { createAppResolver } from "../../app/app-resolver.ts";
import { summarizeLocations } from "../../app/app-locations.ts";
import { listDistinctStages, resolveStage } from "../../app/stage.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { type DeliveryState, listStreamsByName } from "../../delivery/stream/state.ts";
import { type StreamState, buildStreamIdentity, toStreamKey } from "../../delivery/stream/stream.ts";
import type { GitRepoView } from "../../fleet/git-repo-view.ts";
import { getClusterKey } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import { buildAlertKey } from "../../message/app-update.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import type { Message } from "../../message/message.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { type UntargetedBundle, untargetedKeptMs } from "../../verdict/tracking/absences.ts";
import type { RolloutMemory } from "../../verdict/tracking/memory.ts";
import { untargetedPrefix } from "../events/event-identity.ts";
import { getLastReported, reportEvent } from "../events/report-event.ts";
import { buildAppMessage } from "./app-message.ts";
import { type AppChange, mayAcceptApp } from "./app-report-context.ts";
import { groupByRoute } from "./routes.ts";
import { buildClosingMessage } from "../commits/orphan.ts";
import { unnamedStage } from "../../verdict/empty-values.ts";

// Reports the apps that Fleet has removed from clusters whose labels or groups changed. For example, `eu-1` loses the label
// `env: prod`, so Fleet uninstalls `shop` there without a commit. By then the cluster is in another stage or target, or in none,
// so the event is routed by where the cluster was. Each message has its own stream, with the subject `<prefix><time>/<first
// Bundle>`. That stream shows what was reported: the `ReportedAppRecord`s of report-apps.ts are not involved.

interface UntargetedContext {
  readonly rule: Rule;
  readonly view: GitRepoView;
  readonly memory: RolloutMemory;
  /** Any verdict on the GitRepo, for the names of its apps. */
  readonly rollout: () => Rollout;
}

/** A Notification that is created or resumed later than this does not get the event. */
const reportWindowMs = 3_600_000;

/** Reports the apps as removed, or under `untargeted: failure` as failed until their clusters are back. */
export function reportUntargeted(state: DeliveryState, context: UntargetedContext, now: number): DeliveryEffect[] {
  const { rule, view, memory } = context;
  const { gitRepo } = view;
  const keyPrefix = toStreamKey(buildStreamIdentity(rule, gitRepo, untargetedPrefix));
  const open = listStreamsByName(state, `${gitRepo.namespace}/${gitRepo.name}`).filter((it) => it.key.startsWith(keyPrefix));
  const own = memory.absences.untargeted.filter((it) => it.isConfirmed === true && getPreviousTarget(it, rule) === rule.target);
  const due = [...Map.groupBy(own, (it) => it.sinceMs)].flatMap(([sinceMs, losses]) => {
    const isOpen = open.some((it) => it.key.startsWith(`${keyPrefix}${sinceMs}/`));
    return isOpen || now - sinceMs <= reportWindowMs ? buildMessages(losses, context, now) : [];
  });
  // After the prefix, a stream's key continues with the time at which the clusters lost the apps.
  const isExpired = ({ key }: StreamState) => now - Number.parseInt(key.slice(keyPrefix.length), 10) >= untargetedKeptMs;
  const ended = open.filter(({ identity }) => due.every((it) => it.subject !== identity.subject));
  return [
    ...due.flatMap(({ subject, message }) => {
      const update = { identity: buildStreamIdentity(rule, gitRepo, subject), rule, message, isNormal: false };
      return reportEvent(state, update, now).effects;
    }),
    ...ended.flatMap((stream) => closeUntargetedStream(state, { stream, rule, isResolved: !isExpired(stream) }, now)),
  ];
}

function getPreviousTarget({ former }: UntargetedBundle, rule: Rule): string {
  return rule.targets.targets.find((it) => former?.targets.includes(it.name))?.name ?? "";
}

/** An app that has left some clusters, with one loss for each of them. */
interface LostApp {
  readonly change: AppChange;
  readonly losses: readonly UntargetedBundle[];
}

/** One message for the apps that have left the same clusters, and that the rule routes the same way. */
function buildMessages(
  losses: readonly UntargetedBundle[],
  context: UntargetedContext,
  now: number,
): readonly { subject: string; message: Message }[] {
  const { rule, view, rollout } = context;
  const [{ sinceMs, commit }] = losses as [UntargetedBundle];
  const event = rule.untargeted === "failure" ? "AppFailed" : "AppRemoved";
  const apps = listLostApps(losses, event, context);
  const key = { ...rollout().key, commit };
  const base = composeEventMessage(
    { event, target: rule.target, gitRepo: view.gitRepo, key, startedMs: sinceMs, failure: "" },
    now,
  );
  const byRemovalAndClusters = Map.groupBy(apps, (it) =>
    [it.change.details?.removal, ...it.losses.map(getClusterKey).sort()].join(),
  );
  return [...byRemovalAndClusters.values()].flatMap((group) => {
    const clusters = group[0]?.losses.map((it) => view.getCluster(it)?.displayName ?? it.clusterName).sort() ?? [];
    const changes = group.map((it) => it.change);
    return groupByRoute(changes, { base, rule }).map((routed) => {
      const subject = `${untargetedPrefix}${sinceMs}/${routed[0]?.after.identity.bundle}`;
      return { subject, message: addAlertKey(addClusters(buildAppMessage(routed, { base, rule }), clusters), subject) };
    });
  });
}

/** The apps of these losses, sorted by bundle. A loss is omitted if the rule rejects the app in the cluster's previous stage. */
function listLostApps(
  losses: readonly UntargetedBundle[],
  event: "AppFailed" | "AppRemoved",
  { rule, memory, rollout }: UntargetedContext,
): readonly LostApp[] {
  const resolver = createAppResolver(rollout(), {});
  const apps = [...Map.groupBy(losses, (it) => it.bundleName)].flatMap(([name, bundleLosses]) => {
    const bundle = memory.bundlesByName.get(name);
    const identity = resolver.getIdentity(bundle ?? { name });
    const getPreviousStage = ({ former }: UntargetedBundle) =>
      resolveStage({
        target: rule.target,
        named: identity.stage,
        cluster: { name: unnamedStage, isProduction: undefined, ...former?.stage },
      });
    // The filter is evaluated once for each stage, with the first of its losses.
    const accepted = [...Map.groupBy(bundleLosses, (it) => JSON.stringify(it.former?.stage)).values()]
      .filter((ofStage) => mayAcceptApp(rule, { identity, stages: ofStage.slice(0, 1).map(getPreviousStage) }, { type: event }))
      .flat();
    // The change only serves to build the message. It is never batched or stored, so `serial`, `cause` and `timing` are unused.
    const after = { identity, stages: listDistinctStages(accepted.map(getPreviousStage)), serial: 0, landings: [] };
    const details = { removal: bundle?.keepsResources === true ? "unmanaged" : "uninstalled" } as const;
    const change = { event, before: undefined, after, cause: "", timing: "due", entries: [], changedBy: "", details } as const;
    return accepted.length === 0 ? [] : { change, losses: accepted };
  });
  return apps.sort((one, other) => (one.change.after.identity.bundle < other.change.after.identity.bundle ? -1 : 1));
}

/** Names the clusters that have lost the apps, and why. An AppFailed also gets a failure on each of these clusters. */
function addClusters(message: Message, clusters: readonly string[]): Message {
  const { event, apps, appUpdate, rollout } = message;
  if (apps === undefined || appUpdate === undefined) return message;
  const withLocations = { ...message, apps: { ...apps, on: summarizeLocations([{ stage: unnamedStage, clusters }]) } };
  const whose = clusters.length === 1 ? "the cluster's" : "the clusters'";
  const why = `${whose} labels or groups changed`;
  if (event === "AppRemoved")
    return { ...withLocations, appUpdate: { ...appUpdate, remark: `No longer targeted because ${why}` } };
  const text = `uninstalled because ${why}`;
  const failedNames = clusters.slice(0, limits.namesInDescriptionMax);
  const failure = {
    kind: "cluster",
    message: text,
    clusters: failedNames.map((cluster) => ({ cluster, bundle: "", message: text })),
  } as const;
  const counts = { ...rollout.clusters, total: clusters.length, failed: clusters.length, failedNames };
  return {
    ...withLocations,
    rollout: { ...rollout, phase: "failed", applied: true, failure, clusters: counts },
    // `isLater`: the apps had run before they failed. Only an AppRemoved has a `removal`.
    appUpdate: { ...appUpdate, harm: "down", isLater: true, removal: undefined },
  };
}

function addAlertKey(message: Message, subject: string): Message {
  const { gitRepo, target, appUpdate } = message;
  const alertKey = buildAlertKey({ gitRepoNamespace: gitRepo.namespace, gitRepoName: gitRepo.name, target }, subject);
  return appUpdate === undefined ? message : { ...message, appUpdate: { ...appUpdate, alertKey } };
}

interface StreamClosure {
  readonly stream: StreamState;
  readonly rule: Rule | null;
  /** False if the apps may still be missing: a day has passed, or their GitRepo or destination is gone. */
  readonly isResolved: boolean;
}

/** Closes the stream of an event that no longer applies. An alert is resolved first, regardless of `when`. */
export function closeUntargetedStream(
  state: DeliveryState,
  { stream, rule, isResolved }: StreamClosure,
  now: number,
): DeliveryEffect[] {
  const { identity } = stream;
  if (rule === null || !identity.subject.startsWith(untargetedPrefix)) return [];
  const { gitRepo, target, rollout } = buildClosingMessage(stream, { commitResults: [], pullRequests: [] }, now);
  const base = composeEventMessage({ event: "AppRemoved", target, gitRepo, key: rollout.key, startedMs: now, failure: "" }, now);
  // The stream does not store its apps. The GitRepo's name represents them all, and the subject ends with the first one's Bundle.
  const listed = [{ name: gitRepo.app?.name ?? gitRepo.name, namespace: "", bundle: identity.subject.split("/").at(-1) ?? "" }];
  const commonFields = { alertKey: "", listed, count: 1, pushes: [], harm: "down" } as const;
  const closingFields: Pick<Message, "event" | "appUpdate"> = isResolved
    ? {
        event: "AppRecovered",
        appUpdate: { ...commonFields, remark: "Its clusters are targeted again, or were removed intentionally" },
      }
    : {
        event: "AppRemoved",
        appUpdate: { ...commonFields, removal: "unreported", remark: "Its clusters were not targeted again" },
      };
  // The closing message of an alert can itself be an AppRemoved. While it is queued, only `endsFailure` distinguishes it from the
  // AppRemoved that reported the loss.
  const isClosingQueued = stream.queue.at(-1)?.endsFailure === true;
  const wasReportedAsRemoved = getLastReported(stream)?.event === "AppRemoved" && !isClosingQueued;
  // A removal opens no alert and needs no closing message, so its stream is closed with a rule that subscribes to no event.
  const closing = wasReportedAsRemoved ? { ...rule, events: new Set([]) } : { ...rule, when: null };
  const message = addAlertKey({ ...base, ...closingFields, endsFailure: true }, identity.subject);
  return reportEvent(state, { identity, rule: closing, message, isNormal: true }, now).effects;
}
