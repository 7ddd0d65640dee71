import { appsOn } from "../../app/apps-on.ts";
import { namedPlaces } from "../../app/placed-apps.ts";
import { distinctStages, stageOf } from "../../app/stage.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { type DeliveryState, streamsNamed } from "../../delivery/stream/state.ts";
import { type StreamState, identityOf, streamKey } from "../../delivery/stream/stream.ts";
import type { GitRepoView } from "../../fleet/inventory.ts";
import { clusterKeyOf } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import { alertKeyOf } from "../../message/app-news.ts";
import { composeNews } from "../../message/compose-news.ts";
import type { Message } from "../../message/message.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { type Untargeted, untargetedKeptMs } from "../../verdict/tracking/absences.ts";
import type { RolloutMemory } from "../../verdict/tracking/memory.ts";
import { untargetedPrefix } from "../events/news-identity.ts";
import { lastTold, reportNews } from "../events/news.ts";
import { appMessage } from "./app-message.ts";
import { type AppChange, mayAskForApp } from "./app-pass.ts";
import { byRoute } from "./routes.ts";
import { closingMessage } from "../commits/orphan.ts";
import { unnamedStage } from "../../verdict/blanks.ts";

// The apps that Fleet has taken off clusters whose labels or groups changed. By then such a cluster is in another stage or
// target, or in none. So this news goes by where the cluster was, and each message has a stream of its own, without records.

interface Reported {
  readonly rule: Rule;
  readonly view: GitRepoView;
  readonly memory: RolloutMemory;
  /** Any verdict on the GitRepo, for the names of its apps. */
  readonly rollout: () => Rollout;
}

/** A Notification that is made or resumed later than this does not get the news. */
const newsForMs = 3_600_000;

/** Reports the apps as removed, or under `untargeted: failure` as failed until their clusters are back. */
export function reportUntargeted(state: DeliveryState, reported: Reported, now: number): DeliveryEffect[] {
  const { rule, view, memory } = reported;
  const { gitRepo } = view;
  const start = streamKey(identityOf(rule, gitRepo, untargetedPrefix));
  const open = streamsNamed(state, `${gitRepo.namespace}/${gitRepo.name}`).filter((it) => it.key.startsWith(start));
  const own = memory.absences.untargeted.filter((it) => it.isConfirmed === true && targetOf(it, rule) === rule.target);
  const due = [...Map.groupBy(own, (it) => it.sinceMs)].flatMap(([sinceMs, together]) => {
    const isOpen = open.some((it) => it.key.startsWith(`${start}${sinceMs}/`));
    return isOpen || now - sinceMs <= newsForMs ? messagesAbout(together, reported, now) : [];
  });
  const isForgotten = ({ key }: StreamState) => now - Number.parseInt(key.slice(start.length), 10) >= untargetedKeptMs;
  const ended = open.filter(({ identity }) => due.every((it) => it.subject !== identity.subject));
  return [
    ...due.flatMap(({ subject, message }) => {
      const news = { identity: identityOf(rule, gitRepo, subject), rule, message, isQuiet: false };
      return reportNews(state, news, now).effects;
    }),
    ...ended.flatMap((stream) => endUntargeted(state, { stream, rule, isResolved: !isForgotten(stream) }, now)),
  ];
}

function targetOf({ former }: Untargeted, rule: Rule): string {
  return rule.targets.targets.find((it) => former?.targets.includes(it.name))?.name ?? "";
}

/** One message for the apps that have left the same clusters, and that the rule sends the same way. */
function messagesAbout(together: readonly Untargeted[], { rule, view, memory, rollout }: Reported, now: number) {
  const [{ sinceMs, commit }] = together as [Untargeted];
  const event = rule.untargeted === "failure" ? "AppFailed" : "AppRemoved";
  const apps = appsOn(rollout(), {});
  const lost = [...Map.groupBy(together, (it) => it.bundleName)].flatMap(([name, places]) => {
    const bundle = memory.bundlesByName.get(name);
    const identity = apps.identityOf(bundle ?? { name });
    const stageOn = ({ former }: Untargeted) =>
      stageOf({ target: rule.target, named: identity.stage, cluster: { name: "", isProduction: undefined, ...former?.stage } });
    const asked = [...Map.groupBy(places, (it) => JSON.stringify(it.former?.stage)).values()]
      .filter((same) => mayAskForApp(rule, { identity, stages: same.slice(0, 1).map(stageOn) }, { type: event }))
      .flat();
    const after = { identity, stages: distinctStages(asked.map(stageOn)), serial: 0, landings: [] };
    const details = { removal: bundle?.keepsResources === true ? "unmanaged" : "uninstalled" } as const;
    const change = { event, before: undefined, after, cause: "", timing: "due", entries: [], changedBy: "", details } as const;
    return asked.length === 0 ? [] : { change, places: asked };
  });
  const key = { ...rollout().key, commit };
  const base = composeNews({ event, target: rule.target, gitRepo: view.gitRepo, key, startedMs: sinceMs, failure: "" }, now);
  const sorted = lost.sort((one, other) => (one.change.after.identity.bundle < other.change.after.identity.bundle ? -1 : 1));
  const alike = Map.groupBy(sorted, (it) => [it.change.details.removal, ...it.places.map(clusterKeyOf).sort()].join());
  return [...alike.values()].flatMap((same) => {
    const clusters = same[0]?.places.map((it) => view.clusterOf(it)?.displayName ?? it.clusterName) ?? [];
    return byRoute(
      same.map((it) => it.change),
      { base, rule },
    ).map((changes: readonly AppChange[]) => {
      const subject = `${untargetedPrefix}${sinceMs}/${changes[0]?.after.identity.bundle}`;
      return { subject, message: withKey(withClusters(appMessage(changes, { base, rule }), clusters.sort()), subject) };
    });
  });
}

function withClusters(message: Message, clusters: readonly string[]): Message {
  const { event, apps, appNews, rollout } = message;
  if (apps === undefined || appNews === undefined) return message;
  const placed = { ...message, apps: { ...apps, on: namedPlaces([{ stage: unnamedStage, clusters }]) } };
  const whose = clusters.length === 1 ? "the cluster's" : "the clusters'";
  const why = `${whose} labels or groups changed`;
  if (event === "AppRemoved") return { ...placed, appNews: { ...appNews, remark: `No longer targeted because ${why}` } };
  const [text, failedNames] = [`uninstalled because ${why}`, clusters.slice(0, limits.namesInDescriptionMax)];
  const failure = {
    kind: "cluster",
    message: text,
    clusters: failedNames.map((cluster) => ({ cluster, bundle: "", message: text })),
  } as const;
  const counts = { ...rollout.clusters, total: clusters.length, failed: clusters.length, failedNames };
  return {
    ...placed,
    rollout: { ...rollout, phase: "failed", applied: true, failure, clusters: counts },
    appNews: { ...appNews, harm: "down", isLater: true, removal: undefined },
  };
}

function withKey(message: Message, subject: string): Message {
  const { gitRepo, target, appNews } = message;
  const alertKey = alertKeyOf({ gitRepoNamespace: gitRepo.namespace, gitRepoName: gitRepo.name, target }, subject);
  return appNews === undefined ? message : { ...message, appNews: { ...appNews, alertKey } };
}

interface Ending {
  readonly stream: StreamState;
  readonly rule: Rule | null;
  /** False if the apps may still be missing: a day has passed, or their GitRepo or destination is gone. */
  readonly isResolved: boolean;
}

/** Closes the stream of news that no longer holds. An alert is ended first, whatever `when` says. */
export function endUntargeted(state: DeliveryState, { stream, rule, isResolved }: Ending, now: number): DeliveryEffect[] {
  const { identity } = stream;
  if (rule === null || !identity.subject.startsWith(untargetedPrefix)) return [];
  const { gitRepo, target, rollout } = closingMessage(stream, { commitResults: [], pullRequests: [] }, now);
  const base = composeNews({ event: "AppRemoved", target, gitRepo, key: rollout.key, startedMs: now, failure: "" }, now);
  // The stream does not keep its apps. The GitRepo's name stands for them all, and the subject ends with the first one's Bundle.
  const listed = [{ name: gitRepo.app?.name ?? gitRepo.name, namespace: "", bundle: identity.subject.split("/").at(-1) ?? "" }];
  const appNews = { alertKey: "", listed, count: 1, pushes: [], harm: "down" } as const;
  const ending: Pick<Message, "event" | "appNews"> = isResolved
    ? { event: "AppRecovered", appNews: { ...appNews, remark: "Its clusters are targeted again, or were removed intentionally" } }
    : { event: "AppRemoved", appNews: { ...appNews, removal: "unreported", remark: "Its clusters were not targeted again" } };
  const isAlert = lastTold(stream)?.event !== "AppRemoved" || stream.queue.at(-1)?.endsFailure === true;
  const closing = isAlert ? { ...rule, when: null } : { ...rule, events: new Set([]) };
  const message = withKey({ ...base, ...ending, endsFailure: true }, identity.subject);
  return reportNews(state, { identity, rule: closing, message, isQuiet: true }, now).effects;
}
