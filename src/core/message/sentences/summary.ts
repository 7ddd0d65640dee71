import { getTrackedRef } from "../../fleet/tracked-ref.ts";
import { type SourceTerms, getSourceKind, getSourceTerms } from "../../fleet/helm-op.ts";
import { limits } from "../../limits.ts";
import { type AppEvent, type EventType, isAppEvent } from "../../event-schema/event-types.ts";
import { toOneLine } from "../../text/one-line.ts";
import { shortenName } from "./app-text.ts";
import { summarizeError } from "../errors/error-text.ts";
import { buildDegradedSentence, buildFailureSentence } from "./failure-sentence.ts";
import type { Message } from "../message.ts";
import { formatNameList, shortenSha } from "./names.ts";
import { formatReadyCount, formatOfflineSuffix, buildProgressSentence } from "./progress.ts";
import { findBlamedCommit, removeBlame } from "./preexisting-failure.ts";
import { type Sentence, formatSentence } from "./sentence.ts";
import { formatCauseLine, formatMessageStatement } from "./message-statement.ts";
import { getMessageApps, getMessageVerdict } from "./message-verdict.ts";
import type { Cause } from "../../released/cause.ts";
import { verdictTexts } from "./verdict-labels.ts";
import { describeFleetEvent } from "./fleet-event-text.ts";

/**
 * One line of plain text for a chat: `fleet-default/shop: 4f2a91c deployed to 40/40 clusters`. A named target is added in
 * parentheses. At most `limits.summaryMax` code points, not counting `formatJoinedNames`. The line must be clear without the
 * earlier messages.
 */
export function formatMessageSummary(message: Message): string {
  const sentence = describeEvent(message);
  const isSuccess =
    message.event === "GitRepoReady" || message.event === "GitRepoRolledBack" || message.event === "BundleDeployed";
  const recovered = isSuccess && message.endsFailure === true ? "recovered: " : "";
  const pending = message.pullRequestsPending === true ? " (pull requests not known yet)" : "";
  const text = formatSentence(
    {
      ...sentence,
      prefix: `${getTestPrefix(message)}${formatSummarySubject(message)}: ${recovered}${sentence.prefix}`,
    },
    limits.summaryMax - pending.length,
  );
  return text + pending + formatJoinedNames(message);
}

/** This many names still fit into PagerDuty's summary of 1,024 characters. */
const joinedNamesMax = 8;

/** ` · cart, mail, pay, shop` after a line that only counts some of its apps. Only the pager's preset shows such a summary. */
function formatJoinedNames({ joined, appUpdate, apps, cluster, sharedUpdate }: Message): string {
  if (sharedUpdate !== undefined && cluster?.apps?.length)
    return ` · ${formatNameList(cluster.apps, cluster.appCount ?? 0, joinedNamesMax)}`;
  // The line about a failing server counts GitRepos, and names no app.
  const namesAllApps = apps?.more === undefined && !appUpdate?.server;
  if (joined === undefined || namesAllApps) return "";
  const names = joined.apps.map((it) => it.name);
  return ` · ${formatNameList(names, appUpdate?.count ?? 0, joinedNamesMax)}`;
}

/** The prefix for the texts of `signalman send`, so that nobody mistakes a test message for a real event. */
export function getTestPrefix({ isTest }: Message): string {
  return isTest === true ? "Test: " : "";
}

function formatSummarySubject({ gitRepo, cluster, target, joined, sharedUpdate }: Message): string {
  if (sharedUpdate !== undefined) return toOneLine(cluster?.namespace ?? gitRepo.namespace);
  const scope = target === "" ? "" : ` (${shortenName(target)})`;
  if (joined !== undefined && joined.gitRepoCount > 1) return `${toOneLine(gitRepo.namespace)}${scope}`;
  const isClusterEvent = gitRepo.name === "" && cluster !== undefined;
  if (!isClusterEvent) return `${toOneLine(gitRepo.namespace)}/${toOneLine(gitRepo.name)}${scope}`;
  return `cluster ${toOneLine(cluster.namespace)}/${shortenName(cluster.name)}${scope}`;
}

function describeEvent(message: Message): Sentence {
  const { event } = message;
  const eventText = message.sharedUpdate && describeFleetEvent(message);
  if (eventText !== undefined)
    return { prefix: eventText.statement, ...(eventText.cause !== undefined && { cause: { text: eventText.cause } }) };
  return isAppEvent(event) ? describeAppEvent(message) : sentenceByEvent[event](message);
}

/** The text after the summary's subject, for each event that is not about apps. */
const sentenceByEvent: Readonly<Record<Exclude<EventType, AppEvent>, (message: Message) => Sentence>> = {
  GitRepoAdded: (it) => ({ prefix: `${getSourceKind(it.gitRepo.name)} added` }),
  GitRepoRemoved: (it) => ({ prefix: describeRemoved(it) }),
  GitRepoDeploying: (it) => ({ prefix: `deploying ${shortenSha(it.commit)}`, cause: getWaitCause(it) }),
  GitRepoWaiting: (it) => ({ prefix: `${shortenSha(it.commit)} is still waiting`, cause: getWaitCause(it) }),
  GitRepoReady: describeDeployed,
  GitRepoFailed: describeFailed,
  GitRepoDegraded: (it) => ({
    prefix: `${shortenSha(it.commit)} degraded`,
    cause: toCause(buildDegradedSentence(it.rollout, getNaming(it))),
  }),
  GitRepoRolledBack: describeRolledBack,
  BundleDeployed: (it) => ({ prefix: `bundle ${formatBundleOnCluster(it)} runs ${shortenSha(it.commit)}` }),
  BundleFailed: (it) => ({ prefix: `bundle ${formatBundleOnCluster(it)} failed`, ...getErrorCause(it) }),
  BundleRemoved: (it) => ({
    prefix: `bundle ${formatBundleOnCluster(it)} was removed${it.endsFailure === true ? "; the failure is resolved" : ""}`,
  }),
  BundleDrifted: (it) => ({
    prefix: `bundle ${formatBundleOnCluster(it)} ${verdictTexts.edited.verb?.one}`,
    ...getErrorCause(it),
  }),
  ClusterOffline: (it) => ({ prefix: `offline; last check-in on ${formatDateAndTime(it.rollout.startedMs)}` }),
  ClusterOnline: () => ({ prefix: "back online" }),
  ClusterRemoved: () => ({ prefix: "removed from its workspace" }),
  GitRepoUnreadable: (it) => ({
    prefix: `Fleet cannot read the repository and will not detect new ${getSourceTerms(it.gitRepo.name).commit}s`,
    ...getErrorCause(it),
  }),
  GitRepoReadable: () => ({ prefix: "Fleet can read the repository again" }),
  GitRepoBehind: describeBehind,
  GitRepoCaughtUp: describeCaughtUp,
};

function describeDeployed({ commit, rollout }: Message): Sentence {
  const { ready, total } = rollout.clusters;
  const outcome = rollout.changed ? `deployed to ${ready}/${total} clusters` : `has no changes; ${formatReadyCount(rollout)}`;
  return { prefix: `${shortenSha(commit)} ${outcome}${formatOfflineSuffix(rollout)}` };
}

function describeRolledBack({ commit, rolledBackTo, rollout }: Message): Sentence {
  const { ready, total } = rollout.clusters;
  return {
    prefix: `${shortenSha(commit)} rolled back to ${shortenSha(rolledBackTo)} on ${ready}/${total} clusters${formatOfflineSuffix(rollout)}`,
  };
}

function describeBehind(message: Message): Sentence {
  const since = formatDateAndTime(message.rollout.startedMs);
  return {
    prefix: `Fleet has not picked up ${shortenSha(message.commit)}, the head of ${formatBranch(message)}, and has been behind since ${since}`,
    ...getErrorCause(message),
  };
}

function describeCaughtUp(message: Message): Sentence {
  if (message.gitRepo.revision !== "") return { prefix: "no longer behind: now pinned to a revision" };
  return { prefix: `Fleet has caught up with ${formatBranch(message)} at ${shortenSha(message.commit)}` };
}

/** The headline for a chat, without its icon, and the cause. */
function describeAppEvent(message: Message): Sentence {
  const verdict = getMessageVerdict(message);
  if (verdict === undefined) throw new Error(`${message.event} has no verdict`);
  const appVerdict = { ...verdict, ...getMessageApps(message) };
  return {
    prefix: formatMessageStatement(message, appVerdict) + (verdict.rest ?? ""),
    cause: { text: formatCauseLine(message, appVerdict) },
  };
}

function describeRemoved({ gitRepo, commit, endsRollout, endsFailure }: Message): string {
  const kind = getSourceKind(gitRepo.name);
  const sha = shortenSha(commit);
  if (endsRollout === "gitRepo") return `${kind} deleted; the rollout of ${sha} was canceled`;
  if (endsRollout === "target") return `${sha} is no longer reported here: the target was removed or has no clusters`;
  return endsFailure === true ? `${sha} is no longer failing here: the ${kind} or the target was removed` : `${kind} deleted`;
}

/**
 * The sentence for GitRepoFailed. It names the commit that caused the failure, even if a later commit has replaced that commit
 * before the failure was reported.
 */
function describeFailed(message: Message): Sentence {
  const { rollout, commit } = message;
  const sentence = buildFailureSentence(rollout, getNaming(message));
  if (rollout.failure?.isDrift === true) return { prefix: shortenSha(commit), cause: toCause(sentence) };
  const blamedCommit = findBlamedCommit(message);
  if (blamedCommit === undefined)
    return { prefix: shortenSha(commit), cause: toCause(removeBlame(message, sentence, getNaming(message).terms)) };
  return { prefix: `${shortenSha(blamedCommit)} failed`, cause: toCause(sentence) };
}

/** `2026-11-23 at 12:01 UTC`. A message may be read much later, when "52 min ago" would no longer be true. */
function formatDateAndTime(ms: number): string {
  const time = new Date(ms).toISOString();
  return `${time.slice(0, 10)} at ${time.slice(11, 16)} UTC`;
}

function formatBranch({ gitRepo }: Message): string {
  return shortenName(getTrackedRef(gitRepo));
}

/** `web on edge-7`. */
function formatBundleOnCluster({ bundle, cluster }: Message): string {
  return `${shortenName(bundle?.name ?? "")} on ${shortenName(cluster?.name ?? "")}`;
}

function getErrorCause({ rollout: { failure } }: Message): Pick<Sentence, "cause"> {
  return failure === null ? {} : { cause: { text: summarizeError(failure.message) } };
}

function getNaming({ gitRepo }: Message): { readonly terms: SourceTerms } {
  return { terms: getSourceTerms(gitRepo.name) };
}

function getWaitCause(message: Message): Cause {
  return toCause(buildProgressSentence(message.rollout, getNaming(message).terms));
}

/** Uses a whole sentence as the cause of another sentence. */
function toCause(sentence: Sentence): Cause {
  return { text: formatSentence(sentence, limits.summaryMax) };
}
