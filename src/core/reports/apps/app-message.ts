import { resolvePullRequests, stripPullRequestState } from "../changes/pull-request-updates.ts";
import { getRemovedSubset } from "../changes/app-clusters.ts";
import { collectPushers } from "../changes/pushers.ts";
import { giveUpIfPending } from "../commits/decide-with-timeout.ts";
import { limits } from "../../limits.ts";
import { type AppUpdate, mergeAppDetails, listedAppsMax } from "../../message/app-update.ts";
import { toMessageCommitText } from "../../message/compose.ts";
import type { Message } from "../../message/message.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import { type AppChange, type AppReportContext, getChangeSeverity } from "./app-report-context.ts";
import { buildShownRollout } from "./shown-rollout.ts";
import type { Rule } from "../../notification/rule.ts";
import { setAcceptedStages } from "../../message/rule-filter.ts";
import { listDistinctStages } from "../../app/stage.ts";
import { listRecordStages } from "../../delivery/stream/reported-apps.ts";
import { summarizeLocations } from "../../app/app-locations.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { unnamedStage } from "../../verdict/empty-values.ts";
import { isWaitingForHost } from "../../delivery/stream/blockers.ts";

/** Where the messages of a batch get their content. */
export interface AppMessageSources {
  /** A message that contains only the GitRepo and its commit. */
  readonly base: Message;
  /** Absent if the GitRepo or the target is gone, or the rule is muted. */
  readonly context?: AppReportContext | undefined;
  readonly rule: Rule;
}

/**
 * The message about these changes, all of one kind. Nothing in it comes from another app. It gets its `alertKey` when it is
 * queued.
 */
export function buildAppMessage(changes: readonly AppChange[], { base, context, rule }: AppMessageSources): Message {
  const [first] = changes as [AppChange];
  const apps = [...new Map(changes.map(({ after: { identity } }) => [identity.bundle, identity])).values()];
  const identities = apps
    .slice(0, listedAppsMax)
    .map((identity, index) => (index === 0 ? identity : { ...identity, labels: undefined }));
  // The change of an app that is still failing is not to blame, and the culprit was cited when the failure began.
  const cited = changes.filter((it) => it.details?.isStillFailing !== true);
  const { pullRequests, pushes } = context === undefined ? { pullRequests: [], pushes: [] } : buildLandingFields(cited, context);
  const shown = context === undefined || first.event === "AppRemoved" ? undefined : buildShownRollout(changes, context);
  const harm = getChangeSeverity(first);
  const headPush = pushes.find((it) => it.commit === base.commit);
  const stage = apps.every((it) => it.stage === first.after.identity.stage) ? first.after.identity.stage : undefined;
  const message: Message = {
    ...base,
    event: first.event,
    rollout: shown?.rollout ?? {
      ...base.rollout,
      phase: context === undefined && first.event === "AppRecovered" ? "ready" : "removed",
    },
    apps: {
      ...(shown?.apps ?? listAppsWithoutVersions(changes, base)),
      ...(first.event === "AppRemoved" && getOnlyCluster(context)),
      stage,
    },
    appUpdate: {
      alertKey: "",
      listed: identities,
      ...buildListedStages(changes, rule),
      count: apps.length,
      pushes,
      ...(harm && { harm }),
      ...buildCaveat(changes),
      ...first.details,
      ...mergeAppDetails(changes.map((it) => it.details ?? {})),
    },
    pullRequests,
    ...(context && collectPushers(collectEntries(cited), rule, context.graph)),
    ...(headPush && { commitText: { author: headPush.author, firstLine: headPush.firstLine } }),
    listsCulprits: first.event === "AppFailed",
  };
  const staged = setAcceptedStages(rule, message, listDistinctStages(changes.flatMap((it) => listRecordStages(it.after, rule))));
  return shown?.apps === undefined ? addStageNames(staged, context) : staged;
}

function buildListedStages(changes: readonly AppChange[], rule: Rule): Pick<AppUpdate, "listedStages"> {
  const byApp = [...Map.groupBy(changes, (it) => it.after.identity.bundle).values()].slice(0, listedAppsMax);
  const listedStages = byApp.map((own) =>
    listDistinctStages(own.flatMap((it) => listRecordStages(it.after, rule))).flatMap((it) => it.name || []),
  );
  return listedStages.every((it) => isSameValue(it, listedStages[0])) ? {} : { listedStages };
}

/**
 * Adds the stages that the rule has accepted to a message without versions. If the message's target or apps already name a stage,
 * the stages are added only if an app was removed from some of a stage's clusters, and not from all.
 */
function addStageNames(message: Message, context: AppReportContext | undefined): Message {
  const { event, apps, target, stages = [] } = message;
  if (apps === undefined || stages.some((it) => it.name === unnamedStage)) return message;
  const getSubsets = (app: NamedApp) =>
    stages.map(({ name }) =>
      context && event === "AppRemoved" ? getRemovedSubset(app.name, name, context.rollout) : { stage: name, clusters: [] },
    );
  const on = summarizeLocations(apps.listed.flatMap(getSubsets));
  const isNamed = apps.stage !== undefined || target !== "";
  return isNamed && on.partly === undefined ? message : { ...message, apps: { ...apps, on } };
}

function buildCaveat(changes: readonly AppChange[]): Pick<AppUpdate, "remark"> {
  const isUncertain = changes.some(
    ({ event, entries }) => event === "AppDeployed" && entries.length > 1 && entries.some((it) => it.isShared),
  );
  return isUncertain ? { remark: "These changes were in the same rollout; some may not affect this app" } : {};
}

/** True if the git host has not yet returned the landings that changed these apps, or their titles. */
export function areLandingsPending(changes: readonly AppChange[], { stream, graph }: AppReportContext): boolean {
  const isOfCommit = changes.some(
    ({ changedBy, event, details }) =>
      changedBy !== "" || details?.reverted || event === "AppRemoved" || event === "AppRolledBack",
  );
  return (isWaitingForHost(stream) && isOfCommit) || resolvePullRequests(collectEntries(changes), graph) === null;
}

function collectEntries(changes: readonly AppChange[]): readonly Entry[] {
  return [...new Set(changes.flatMap((it) => it.entries))].slice(-limits.pullRequestsMax);
}

function buildLandingFields(
  changes: readonly AppChange[],
  { graph }: AppReportContext,
): Pick<Message, "pullRequests"> & Pick<AppUpdate, "pushes"> {
  const entries = collectEntries(changes);
  const nonBlocking = { ...graph, pullRequest: (number: number) => giveUpIfPending(graph.pullRequest(number)) };
  // An entry with the number 0 is a push without a pull request.
  const commits =
    entries.length > 0 ? entries.flatMap((it) => (it.number === 0 ? it.commit : [])) : changes.map((it) => it.changedBy);
  return {
    pullRequests: (resolvePullRequests(entries, nonBlocking) ?? []).map(stripPullRequestState),
    pushes: [...new Set(commits)]
      .filter((it) => it !== "")
      .slice(-limits.namesInDescriptionMax)
      .map((commit) => ({ commit, ...toMessageCommitText(graph.commitText?.(commit) ?? { firstLine: "", author: "" }) })),
  };
}

function getOnlyCluster(context: AppReportContext | undefined): Pick<NamedApps, "cluster"> {
  const bundles = context?.rollout.clusters.total === 1 ? [...context.targetBundles.byName.values()] : [];
  const [cluster] = bundles.find((it) => it.isOnTarget)?.clusters() ?? [];
  return cluster === undefined ? {} : { cluster: cluster.name };
}

function listAppsWithoutVersions(changes: readonly AppChange[], { commit }: Message): NamedApps {
  const [first] = changes as [AppChange];
  const names = [...new Set(first.names ?? changes.map((it) => it.after.identity.name))];
  const listed = names.slice(0, limits.namesInDescriptionMax).map((name) => ({ name, bundle: "" }));
  return { commit, listed, ...(names.length > listed.length && { more: names.length - listed.length }) };
}
