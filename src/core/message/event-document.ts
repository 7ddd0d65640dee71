import { parseRepository, projectOf } from "../git/parse-repository.ts";
import type { BundleChange, Changes } from "../verdict/bundles/bundle-changes.ts";
import { openRecord } from "../template/open-record.ts";
import type { EventData, SeenData, TemplateContext } from "../event-schema/event-data.ts";
import { renderField } from "../template/render-field.ts";
import { alertKeyOf, appData } from "./app-news.ts";
import { briefOf } from "./chat/brief.ts";
import type { Message, MessageGitRepo, MessageRollout } from "./message.ts";
import type { WebhookConfig } from "../destination/kinds/webhook-config.ts";
import { groupIn, mentionsIn } from "./chat/mentions.ts";
import { streamName } from "./stream-name.ts";
import { summary } from "./sentences/summary.ts";
import { commitUrls } from "./links/commit-urls.ts";
import { stageData, stageDataOf } from "./stage-data.ts";
import { appLink } from "./links/board-link.ts";
import { noCauseCommit, unnamedStage } from "../verdict/blanks.ts";

/** The data that templates and CEL read (core/event-schema/event-data.ts): `sentDocument` plus the GitRepo's annotations. */
export function eventDocument(message: Message, installation = message.installation ?? ""): SeenData {
  const sent = sentDocument(message);
  const { repo, annotations = {} } = message.gitRepo;
  const project = projectOf(parseRepository(repo));
  const pullRequestsPending = message.pullRequestsPending === true;
  return {
    ...sent,
    ...appData(message.appNews),
    ...(message.event.startsWith("Cluster") && { alertKey: clusterAlertKey(message) }),
    harm: message.appNews?.harm ?? "",
    ...stageDataOf(message),
    installation,
    pullRequestsPending,
    gitRepo: { ...sent.gitRepo, project, annotations: openRecord(annotations) },
  };
}

function clusterAlertKey({ sharedNews, cluster }: Message): string {
  const place = { gitRepoNamespace: cluster?.namespace ?? "", gitRepoName: "", target: "" };
  return sharedNews?.alertKey ?? alertKeyOf(place, `cluster/${cluster?.name}`);
}

/**
 * The documented object that `format: event` and a CloudEvent send as `data`. Times are ISO 8601 in UTC. Objects that do not
 * apply to the event are null. Annotations are left out, because they may hold data that is not for every receiver. An annotation
 * is sent only if a template names it.
 */
export function sentDocument(message: Message): EventData {
  const { gitRepo, rollout, installation = "" } = message;
  // A message without `app` was stored by an earlier version, which sent no `stage`. A retry must have the same body.
  const { stage, ...ofStages } = gitRepo.app === undefined ? stageData([]) : stageDataOf(message);
  return {
    type: message.event,
    ...(installation !== "" && { installation }),
    summary: summary(message),
    gitRepo: sentGitRepo(gitRepo),
    commit: message.commit,
    commitAuthor: message.commitText?.author ?? "",
    commitMessage: message.commitText?.firstLine ?? "",
    ...commitUrls(message),
    previousCommit: message.previousCommit,
    lastDeployedCommit: message.lastDeployedCommit ?? "",
    relation: reportedRelation(message),
    rolledBackTo: message.rolledBackTo,
    rolledBackFrom: message.rolledBackFrom,
    endsFailure: message.endsFailure === true,
    rollout: sentRollout(rollout),
    target: { name: message.target },
    ...(stage !== unnamedStage && { stage }),
    ...(message.stages && ofStages),
    cluster: message.cluster === undefined ? null : { namespace: message.cluster.namespace, name: message.cluster.name },
    bundle: message.bundle === undefined ? null : { namespace: message.bundle.namespace, name: message.bundle.name },
    pullRequests: message.pullRequests.map((it) => ({
      number: it.number,
      title: it.title,
      url: it.url,
      headSha: it.headSha,
      mergeCommit: it.mergeCommit,
      author: it.author ?? "",
    })),
    ...(message.pullRequestsPending && { pullRequestsPending: true }),
    ...(message.appNews && appData(message.appNews)),
    ...(message.appNews?.harm && { harm: message.appNews.harm }),
  };
}

function sentRollout(rollout: MessageRollout): EventData["rollout"] {
  const { clusters, failure } = rollout;
  return {
    phase: rollout.phase,
    applied: rollout.applied,
    changed: rollout.changed,
    changes: rollout.changes === undefined ? null : sentChanges(rollout.changes),
    startedTime: isoTime(rollout.startedMs),
    generation: rollout.key.generation,
    forceSyncGeneration: rollout.key.forceSyncGeneration,
    bundles: rollout.bundles,
    clusters: {
      total: clusters.total,
      ready: clusters.ready,
      updating: clusters.updating,
      failed: clusters.failed,
      offline: clusters.offline,
      paused: clusters.paused,
      updatingNames: [...clusters.updatingNames],
      failedNames: [...clusters.failedNames],
      offlineNames: [...clusters.offlineNames],
      pausedNames: [...clusters.pausedNames],
    },
    waitingFor: rollout.waitingFor.map((it) => ({
      code: it.code,
      bundle: it.bundle,
      cluster: it.cluster,
      message: it.message,
      sinceTime: isoTime(it.sinceMs),
    })),
    ...(rollout.workloadUrl !== undefined && { workloadUrl: rollout.workloadUrl }),
    failure: failure && {
      kind: failure.kind,
      message: failure.message,
      standingSinceTime: failure.standingSinceMs === undefined ? "" : isoTime(failure.standingSinceMs),
      causeCommit: failure.causeCommit ?? noCauseCommit,
      clusters: failure.clusters.map((it) => ({ cluster: it.cluster, bundle: it.bundle, message: it.message })),
    },
  };
}

export function sentChanges({
  added,
  changed,
  removed,
  addedCount,
  changedCount,
  removedCount,
}: Changes): EventData["rollout"]["changes"] {
  const sent = ({ name, chartVersion, images = [], sources = [], keepsResources }: BundleChange) => ({
    name,
    chartVersion: { before: chartVersion?.before ?? "", after: chartVersion?.after ?? "" },
    images: images.map((it) => ({
      name: it.name,
      before: it.before,
      after: it.after,
      ...(it.isSetInValues && { isSetInValues: true }),
    })),
    sources: sources.map((it) => ({ name: it.name, before: it.before, after: it.after })),
    keepsResources: keepsResources === true,
  });
  return {
    added: added.map(sent),
    changed: changed.map(sent),
    removed: removed.map(sent),
    addedCount,
    changedCount,
    removedCount,
  };
}

function sentGitRepo({ namespace, name, uid, repo, branch, revision, labels = {} }: MessageGitRepo): EventData["gitRepo"] {
  const repository = parseRepository(repo);
  return {
    namespace,
    name,
    uid,
    repo,
    branch,
    revision,
    owner: repository?.owner ?? "",
    repository: repository?.name ?? "",
    labels: openRecord(labels),
  };
}

/** The body of `format: event`. A pure function of the message: a retry sends the same bytes. */
export function eventBody(message: Message, stream: string): string {
  return JSON.stringify({
    type: message.event,
    timestamp: isoTime(message.createdMs),
    stream: streamName(message, stream),
    sequence: message.sequence,
    data: sentDocument(message),
  });
}

/** The data that a template reads: the documented object, plus the envelope fields of `format: event`. */
export function templateContext(
  message: Message,
  stream: string,
  config: Pick<WebhookConfig, "mentions" | "mentionGroup" | "channel"> = {},
): TemplateContext {
  const context = {
    ...eventDocument(message),
    timestamp: isoTime(message.createdMs),
    stream: streamName(message, stream),
    sequence: message.sequence,
    brief: briefOf(message),
    boardUrl: appLink(message),
    mentions: mentionsIn(message, config.mentions),
    mentionGroup: groupIn(message, config.mentionGroup),
    channel: "",
  };
  if (config.channel === undefined) return context;
  return { ...context, channel: renderField(config, { source: config.channel, contentType: "text/plain", context }) };
}

/** The commit's relation to `previousCommit`, as one of the values documented for receivers. */
export function reportedRelation({ relation, event }: Pick<Message, "relation" | "event">): EventData["relation"] {
  if (event === "GitRepoRolledBack" || relation === "behind") return "rolledBack";
  return relation === "unknownEver" || relation === "unknownYet" ? "unknown" : relation;
}

export function isoTime(ms: number): string {
  return new Date(ms).toISOString();
}
