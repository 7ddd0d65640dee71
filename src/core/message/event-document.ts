import { parseRepository, getRepositoryProject } from "../git/parse-repository.ts";
import type { BundleChange, RolloutChanges } from "../verdict/bundles/bundle-changes.ts";
import { createOpenRecord } from "../template/open-record.ts";
import type { EventData, FilterData, TemplateContext } from "../event-schema/event-data.ts";
import { renderField } from "../template/render-field.ts";
import { buildAlertKey, buildAppData } from "./app-update.ts";
import { buildBrief } from "./chat/brief.ts";
import type { Message, MessageGitRepo, MessageRollout } from "./message.ts";
import type { WebhookConfig } from "../destination/kinds/webhook-config.ts";
import { getMentionGroup, listMentions } from "./chat/mentions.ts";
import { formatStreamName } from "./stream-name.ts";
import { formatMessageSummary } from "./sentences/summary.ts";
import { buildCommitUrls } from "./links/commit-urls.ts";
import { buildStageFields, getMessageStageFields } from "./stage-data.ts";
import { buildAppLink } from "./links/board-link.ts";
import { noCauseCommit, unnamedStage } from "../verdict/empty-values.ts";

/** The data that templates and CEL read (core/event-schema/event-data.ts): `buildEventData` plus the GitRepo's annotations. */
export function buildFilterData(message: Message, installation = message.installation ?? ""): FilterData {
  const sent = buildEventData(message);
  const { repo, annotations = {} } = message.gitRepo;
  const project = getRepositoryProject(parseRepository(repo));
  const pullRequestsPending = message.pullRequestsPending === true;
  return {
    ...sent,
    ...buildAppData(message.appUpdate),
    ...(message.event.startsWith("Cluster") && { alertKey: getClusterAlertKey(message) }),
    harm: message.appUpdate?.harm ?? "",
    ...getMessageStageFields(message),
    installation,
    pullRequestsPending,
    gitRepo: { ...sent.gitRepo, project, annotations: createOpenRecord(annotations) },
  };
}

function getClusterAlertKey({ sharedUpdate, cluster }: Message): string {
  const scope = { gitRepoNamespace: cluster?.namespace ?? "", gitRepoName: "", target: "" };
  return sharedUpdate?.alertKey ?? buildAlertKey(scope, `cluster/${cluster?.name}`);
}

/**
 * The documented object that `format: event` and a CloudEvent send as `data`. Times are ISO 8601 in UTC. Objects that do not
 * apply to the event are null. Annotations are omitted, because they may hold data that is not for every receiver. An annotation
 * is sent only if a template uses it.
 */
export function buildEventData(message: Message): EventData {
  const { gitRepo, rollout, installation = "" } = message;
  // A message without `app` was stored by an earlier version, which sent no `stage`. A retry must have the same body.
  const { stage, ...stageFields } = gitRepo.app === undefined ? buildStageFields([]) : getMessageStageFields(message);
  return {
    type: message.event,
    ...(installation !== "" && { installation }),
    summary: formatMessageSummary(message),
    gitRepo: toEventGitRepo(gitRepo),
    commit: message.commit,
    commitAuthor: message.commitText?.author ?? "",
    commitMessage: message.commitText?.firstLine ?? "",
    ...buildCommitUrls(message),
    previousCommit: message.previousCommit,
    lastDeployedCommit: message.lastDeployedCommit ?? "",
    relation: toEventRelation(message),
    rolledBackTo: message.rolledBackTo,
    rolledBackFrom: message.rolledBackFrom,
    endsFailure: message.endsFailure === true,
    rollout: toEventRollout(rollout),
    target: { name: message.target },
    ...(stage !== unnamedStage && { stage }),
    ...(message.stages && stageFields),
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
    ...(message.appUpdate && buildAppData(message.appUpdate)),
    ...(message.appUpdate?.harm && { harm: message.appUpdate.harm }),
  };
}

function toEventRollout(rollout: MessageRollout): EventData["rollout"] {
  const { clusters, failure } = rollout;
  return {
    phase: rollout.phase,
    applied: rollout.applied,
    changed: rollout.changed,
    changes: rollout.changes === undefined ? null : toEventChanges(rollout.changes),
    startedTime: toIsoTime(rollout.startedMs),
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
      sinceTime: toIsoTime(it.sinceMs),
    })),
    ...(rollout.workloadUrl !== undefined && { workloadUrl: rollout.workloadUrl }),
    failure: failure && {
      kind: failure.kind,
      message: failure.message,
      standingSinceTime: failure.standingSinceMs === undefined ? "" : toIsoTime(failure.standingSinceMs),
      causeCommit: failure.causeCommit ?? noCauseCommit,
      clusters: failure.clusters.map((it) => ({ cluster: it.cluster, bundle: it.bundle, message: it.message })),
    },
  };
}

export function toEventChanges({
  added,
  changed,
  removed,
  addedCount,
  changedCount,
  removedCount,
}: RolloutChanges): EventData["rollout"]["changes"] {
  const toEventBundle = ({ name, chartVersion, images = [], sources = [], keepsResources }: BundleChange) => ({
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
    added: added.map(toEventBundle),
    changed: changed.map(toEventBundle),
    removed: removed.map(toEventBundle),
    addedCount,
    changedCount,
    removedCount,
  };
}

function toEventGitRepo({ namespace, name, uid, repo, branch, revision, labels = {} }: MessageGitRepo): EventData["gitRepo"] {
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
    labels: createOpenRecord(labels),
  };
}

/** The body of `format: event`. A pure function of the message: a retry sends the same bytes. */
export function serializeEvent(message: Message, stream: string): string {
  return JSON.stringify({
    type: message.event,
    timestamp: toIsoTime(message.createdMs),
    stream: formatStreamName(message, stream),
    sequence: message.sequence,
    data: buildEventData(message),
  });
}

/** The data that a template reads: the documented object, plus the envelope fields of `format: event`. */
export function buildTemplateContext(
  message: Message,
  stream: string,
  config: Pick<WebhookConfig, "mentions" | "mentionGroup" | "channel"> = {},
): TemplateContext {
  const context = {
    ...buildFilterData(message),
    timestamp: toIsoTime(message.createdMs),
    stream: formatStreamName(message, stream),
    sequence: message.sequence,
    brief: buildBrief(message),
    boardUrl: buildAppLink(message),
    mentions: listMentions(message, config.mentions),
    mentionGroup: getMentionGroup(message, config.mentionGroup),
    channel: "",
  };
  if (config.channel === undefined) return context;
  return { ...context, channel: renderField(config, { source: config.channel, contentType: "text/plain", context }) };
}

/** The commit's relation to `previousCommit`, as one of the values documented for receivers. */
export function toEventRelation({ relation, event }: Pick<Message, "relation" | "event">): EventData["relation"] {
  if (event === "GitRepoRolledBack" || relation === "behind") return "rolledBack";
  return relation === "unknownEver" || relation === "unknownYet" ? "unknown" : relation;
}

export function toIsoTime(ms: number): string {
  return new Date(ms).toISOString();
}
