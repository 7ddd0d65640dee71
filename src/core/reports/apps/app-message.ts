import { namedPullRequests, withoutState } from "../changes/pull-request-news.ts";
import { vacatedSite } from "../changes/place-apps.ts";
import { pushersAmong } from "../changes/pushers.ts";
import { withoutWait } from "../commits/decide-in-time.ts";
import { limits } from "../../limits.ts";
import { type AppNews, joinDetails, listedAppsMax } from "../../message/app-news.ts";
import { reportedText } from "../../message/compose.ts";
import type { Message } from "../../message/message.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import { type AppChange, type AppPass, harmIn } from "./app-pass.ts";
import { shownRollout } from "./shown-rollout.ts";
import type { Rule } from "../../notification/rule.ts";
import { withStages } from "../../message/asks-for.ts";
import { distinctStages } from "../../app/stage.ts";
import { stagesOfRecord } from "../../delivery/stream/told-apps.ts";
import { namedPlaces } from "../../app/placed-apps.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { unnamedStage } from "../../verdict/blanks.ts";
import { awaitsHost } from "../../delivery/stream/obstacles.ts";

/** Where the messages of a batch get their content. */
export interface Sources {
  /** A message about the GitRepo and its commit that says nothing else. */
  readonly base: Message;
  /** Absent if the GitRepo or the target is gone, or the rule is muted. */
  readonly pass?: AppPass | undefined;
  readonly rule: Rule;
}

/**
 * The message about these changes, all of one kind. Nothing in it comes from another app. It gets its `alertKey` when it is
 * queued.
 */
export function appMessage(changes: readonly AppChange[], { base, pass, rule }: Sources): Message {
  const [first] = changes as [AppChange];
  const apps = [...new Map(changes.map(({ after: { identity } }) => [identity.bundle, identity])).values()];
  const identities = apps
    .slice(0, listedAppsMax)
    .map((identity, index) => (index === 0 ? identity : { ...identity, labels: undefined }));
  // The change of an app that is still failing is not at fault, and the culprit was cited when the failure began.
  const cited = changes.filter((it) => it.details?.isStillFailing !== true);
  const { pullRequests, pushes } = pass === undefined ? { pullRequests: [], pushes: [] } : landingsOf(cited, pass);
  const shown = pass === undefined || first.event === "AppRemoved" ? undefined : shownRollout(changes, pass);
  const harm = harmIn(first);
  const own = pushes.find((it) => it.commit === base.commit);
  const stage = apps.every((it) => it.stage === first.after.identity.stage) ? first.after.identity.stage : undefined;
  const message: Message = {
    ...base,
    event: first.event,
    rollout: shown?.rollout ?? {
      ...base.rollout,
      phase: pass === undefined && first.event === "AppRecovered" ? "ready" : "removed",
    },
    apps: { ...(shown?.apps ?? plainApps(changes, base)), ...(first.event === "AppRemoved" && onlyClusterOf(pass)), stage },
    appNews: {
      alertKey: "",
      listed: identities,
      ...listedStagesOf(changes, rule),
      count: apps.length,
      pushes,
      ...(harm && { harm }),
      ...caveatOf(changes),
      ...first.details,
      ...joinDetails(changes.map((it) => it.details ?? {})),
    },
    pullRequests,
    ...(pass && pushersAmong(entriesIn(cited), rule, pass.knowledge)),
    ...(own && { commitText: { author: own.author, firstLine: own.firstLine } }),
    listsCulprits: first.event === "AppFailed",
  };
  const staged = withStages(rule, message, distinctStages(changes.flatMap((it) => stagesOfRecord(it.after, rule))));
  return shown?.apps === undefined ? withStagesNamed(staged, pass) : staged;
}

function listedStagesOf(changes: readonly AppChange[], rule: Rule): Pick<AppNews, "listedStages"> {
  const byApp = [...Map.groupBy(changes, (it) => it.after.identity.bundle).values()].slice(0, listedAppsMax);
  const listedStages = byApp.map((own) =>
    distinctStages(own.flatMap((it) => stagesOfRecord(it.after, rule))).flatMap((it) => it.name || []),
  );
  return listedStages.every((it) => isSameValue(it, listedStages[0])) ? {} : { listedStages };
}

/**
 * A message without versions names the stages that its rule has accepted. If its target or its apps name one, that is needed only
 * for an app which has left a part of the stage.
 */
function withStagesNamed(message: Message, pass: AppPass | undefined): Message {
  const { event, apps, target, stages = [] } = message;
  if (apps === undefined || stages.some((it) => it.name === unnamedStage)) return message;
  const sitesOf = (app: NamedApp) =>
    stages.map(({ name }) =>
      pass && event === "AppRemoved" ? vacatedSite(app.name, name, pass.rollout) : { stage: name, clusters: [] },
    );
  const on = namedPlaces(apps.listed.flatMap(sitesOf));
  const isNamed = apps.stage !== undefined || target !== "";
  return isNamed && on.partly === undefined ? message : { ...message, apps: { ...apps, on } };
}

function caveatOf(changes: readonly AppChange[]): Pick<AppNews, "remark"> {
  const isInDoubt = changes.some(
    ({ event, entries }) => event === "AppDeployed" && entries.length > 1 && entries.some((it) => it.isShared),
  );
  return isInDoubt ? { remark: "These changes were in the same rollout; some may not affect this app" } : {};
}

/** True if the git host has not yet said which landings changed these apps, or what they are called. */
export function lacksLandings(changes: readonly AppChange[], { stream, knowledge }: AppPass): boolean {
  const isOfCommit = changes.some(
    ({ changedBy, event, details }) =>
      changedBy !== "" || details?.reverted || event === "AppRemoved" || event === "AppRolledBack",
  );
  return (awaitsHost(stream) && isOfCommit) || namedPullRequests(entriesIn(changes), knowledge) === null;
}

function entriesIn(changes: readonly AppChange[]): readonly Entry[] {
  return [...new Set(changes.flatMap((it) => it.entries))].slice(-limits.pullRequestsMax);
}

function landingsOf(
  changes: readonly AppChange[],
  { knowledge }: AppPass,
): Pick<Message, "pullRequests"> & Pick<AppNews, "pushes"> {
  const entries = entriesIn(changes);
  const answered = { ...knowledge, pullRequest: (number: number) => withoutWait(knowledge.pullRequest(number)) };
  const commits =
    entries.length > 0 ? entries.flatMap((it) => (it.number === 0 ? it.commit : [])) : changes.map((it) => it.changedBy);
  return {
    pullRequests: (namedPullRequests(entries, answered) ?? []).map(withoutState),
    pushes: [...new Set(commits)]
      .filter((it) => it !== "")
      .slice(-limits.namesInDescriptionMax)
      .map((commit) => ({ commit, ...reportedText(knowledge.commitText?.(commit) ?? { firstLine: "", author: "" }) })),
  };
}

function onlyClusterOf(pass: AppPass | undefined): Pick<NamedApps, "cluster"> {
  const bundles = pass?.rollout.clusters.total === 1 ? [...pass.targetBundles.byName.values()] : [];
  const [cluster] = bundles.find((it) => it.isOnTarget)?.clusters() ?? [];
  return cluster === undefined ? {} : { cluster: cluster.name };
}

/** Names apps without their versions. */
function plainApps(changes: readonly AppChange[], { commit }: Message): NamedApps {
  const [first] = changes as [AppChange];
  const names = [...new Set(first.names ?? changes.map((it) => it.after.identity.name))];
  const listed = names.slice(0, limits.namesInDescriptionMax).map((name) => ({ name, bundle: "" }));
  return { commit, listed, ...(names.length > listed.length && { more: names.length - listed.length }) };
}
