import { namedAppsOf } from "../changes/name-apps.ts";
import { namedPullRequests, withoutState } from "../changes/pull-request-news.ts";
import { withValueTags } from "../changes/versions.ts";
import { withoutWait } from "../commits/decide-in-time.ts";
import { limits } from "../../limits.ts";
import { type AppNews, listedAppsMax } from "../../message/app-news.ts";
import { withoutVersion } from "../../message/sentences/app-words.ts";
import { changesSince } from "../../message/changes.ts";
import { reportedRollout, reportedText } from "../../message/compose.ts";
import type { Message } from "../../message/message.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { NamedApps } from "../../verdict/bundles/named-apps.ts";
import type { Failure, Rollout } from "../../verdict/rollout.ts";
import { type AppChange, type AppPass, harmIn } from "./app-pass.ts";

/** Where the messages of a batch get their content. */
export interface Sources {
  /** A message about the GitRepo and its commit that says nothing else. */
  readonly base: Message;
  /** Absent if the GitRepo or the target is gone. */
  readonly pass?: AppPass | undefined;
}

/**
 * The message about these changes, all of one kind. Nothing in it comes from another app. It gets its `alertKey` when it is
 * queued.
 */
export function appMessage(changes: readonly AppChange[], { base, pass }: Sources): Message {
  const [first] = changes as [AppChange];
  const identities = changes
    .slice(0, listedAppsMax)
    .map(({ after: { identity } }, index) => (index === 0 ? identity : { ...identity, labels: undefined }));
  const { pullRequests, pushes } = pass === undefined ? { pullRequests: [], pushes: [] } : landingsOf(changes, pass);
  const shown = pass === undefined || first.event === "AppRemoved" ? undefined : shownRollout(changes, pass);
  const harm = harmIn(first);
  const own = pushes.find((it) => it.commit === base.commit);
  return {
    ...base,
    event: first.event,
    rollout: shown?.rollout ?? { ...base.rollout, phase: "removed" },
    apps: { ...(shown?.apps ?? plainApps(changes, base)), stage: first.after.identity.stage },
    appNews: {
      alertKey: "",
      listed: identities,
      count: changes.length,
      pushes,
      ...(harm && { harm }),
      ...caveatOf(changes),
      ...first.details,
    },
    pullRequests,
    ...(own && { commitText: { author: own.author, firstLine: own.firstLine } }),
    listsCulprits: first.event === "AppFailed",
  };
}

function caveatOf(changes: readonly AppChange[]): Pick<AppNews, "remark"> {
  const isInDoubt = changes.some(
    ({ event, entries }) => event === "AppDeployed" && entries.length > 1 && entries.some((it) => it.isShared),
  );
  return isInDoubt ? { remark: "These changes came in one rollout, and some may have changed nothing here" } : {};
}

/** True if the git host has not yet said which landings changed these apps, or what they are called. */
export function lacksLandings(changes: readonly AppChange[], { stream, knowledge }: AppPass): boolean {
  const isBehind = stream.awaitsDetailsSinceMs !== Infinity || stream.awaitsGitSinceMs !== Infinity;
  const isOfCommit = changes.some((it) => it.changedBy !== "" || it.event === "AppRemoved" || it.event === "AppRolledBack");
  return (isBehind && isOfCommit) || namedPullRequests(entriesIn(changes), knowledge) === null;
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

/** Names apps without their versions. */
function plainApps(changes: readonly AppChange[], { commit }: Message): NamedApps {
  const [first] = changes as [AppChange];
  const names = [...new Set(first.names ?? changes.map((it) => it.after.identity.name))];
  const listed = names.slice(0, limits.namesInDescriptionMax).map((name) => ({ name, bundle: "" }));
  return { commit, listed, ...(names.length > listed.length && { more: names.length - listed.length }) };
}

/** The rollout as it would be if the GitRepo had only these apps. */
function shownRollout(changes: readonly AppChange[], pass: AppPass): Pick<Message, "rollout" | "apps"> {
  const { rollout, targetBundles, stream } = pass;
  const [first] = changes as [AppChange];
  const { event, verdict, details, after } = first;
  const bundles = changes.map((it) => it.after.identity.bundle);
  const isWhole = after.identity.bundle === "";
  const counted = isWhole ? { ...rollout.clusters, failed: 0, failedNames: [] } : targetBundles.countsOf(bundles);
  const clusters = event === "AppFailed" && !isWhole ? (verdict?.clusters ?? counted) : counted;
  const phase = shownPhase(changes, pass);
  const failure = shownFailure(first);
  const ran = changes.flatMap((it) => it.before?.record.ran ?? []);
  const now = new Map(bundles.flatMap((it) => targetBundles.byName.get(it) ?? []).map((it) => [it.facts.name, it]));
  const sources = { rollout, ledger: stream.ledger, journal: stream.journal };
  const moved = withValueTags(changesSince({ bundles: ran, touched: bundles }, now), sources);
  const { workloadUrl, causeId, waitingFor = [] } = verdict ?? {};
  const { workloadUrl: _workloadUrl, causeId: _causeId, ...whole } = rollout;
  const changed = details?.isLater !== true && (event !== "AppRecovered" || moved.changedCount > 0);
  const reported = reportedRollout({
    ...whole,
    phase,
    confirming: false,
    changed,
    clusters,
    failure,
    waitingFor,
    bundles: isWhole ? rollout.bundles : bundles.length,
    ...(workloadUrl !== undefined && { workloadUrl }),
    ...(causeId !== undefined && { causeId }),
  });
  if (isWhole) return { rollout: reported };
  const named = namedAppsOf({ bundles, changes: moved }, sources);
  // While some clusters still wait for the fix, the message must not say that the whole stage runs the fix's version.
  const listed = event === "AppRecovered" && phase !== "ready" ? named.listed.map(withoutVersion) : named.listed;
  const counts = rollout.bundles > 1 ? { ready: clusters.ready, total: clusters.total } : undefined;
  return { rollout: { ...reported, changes: moved }, apps: { ...named, listed, counts } };
}

/** Apps count as ready if the present content of each is the content that last ran well. */
function shownPhase(changes: readonly AppChange[], { targetBundles }: AppPass): Rollout["phase"] {
  const [{ event }] = changes as [AppChange];
  if (event === "AppFailed") return "failed";
  const runsPresentContent = ({ after }: AppChange) => after.ran === targetBundles.byName.get(after.identity.bundle)?.facts;
  return changes.every(runsPresentContent) ? "ready" : "deploying";
}

/**
 * The failure of an AppFailed. It omits whether the failure is older than Fleet's commit, as the message names the app's own
 * change.
 */
function shownFailure({ event, verdict, details }: AppChange): Failure | null {
  if (event !== "AppFailed" || !verdict?.failure) return null;
  const { kind, message, clusters, uninstalled, isOnlyModified } = verdict.failure;
  const failure: Failure = { kind, message, clusters, ...(uninstalled && { uninstalled }) };
  return isOnlyModified && details?.isLater === true ? { ...failure, isOnlyModified, isDrift: true } : failure;
}
