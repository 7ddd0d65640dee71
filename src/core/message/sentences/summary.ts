import { followedBranch } from "../../fleet/followed-branch.ts";
import { type Terms, sourceKindOf, termsOf } from "../../fleet/helm-op.ts";
import { limits } from "../../limits.ts";
import { cut } from "../../text/cut.ts";
import { type AppEvent, type EventType, isAppEvent } from "../../event-schema/event-types.ts";
import { oneLine } from "../../text/one-line.ts";
import { errorLine } from "../errors/error-text.ts";
import { degradedSentence, failureSentence } from "./failure-sentence.ts";
import type { Message } from "../message.ts";
import { listNames, shortSha } from "./names.ts";
import { countReady, offlineText, progress } from "./progress.ts";
import { failedCommit, withoutBlame } from "./standing-failure.ts";
import { type Sentence, writeSentence } from "./sentence.ts";
import { appsOf, causeBelow, statementOf, verdictIn } from "./verdict.ts";
import type { Cause } from "../../released/cause.ts";
import { verdictWords } from "./verdict-words.ts";
import { fleetNewsIn } from "./fleet-news.ts";

/**
 * One line of plain text for a chat: `fleet-default/shop: 4f2a91c deployed to 40/40 clusters`. A named target is added in
 * brackets. At most `limits.summaryMax` code points, before `joinedNames`. The line must be clear without the earlier messages.
 */
export function summary(message: Message): string {
  const sentence = happened(message);
  const isSuccess =
    message.event === "GitRepoReady" || message.event === "GitRepoRolledBack" || message.event === "BundleDeployed";
  const recovered = isSuccess && message.endsFailure === true ? "recovered: " : "";
  const pending = message.pullRequestsPending === true ? " (pull requests not known yet)" : "";
  const text = writeSentence(
    {
      ...sentence,
      opening: `${trialMark(message)}${subject(message)}: ${recovered}${sentence.opening}`,
    },
    limits.summaryMax - pending.length,
  );
  return text + pending + joinedNames(message);
}

/** So many names still fit into PagerDuty's summary of 1,024 characters. */
const joinedNamesMax = 8;

/** ` · cart, mail, pay, shop` after a line that only counts some of its apps. Only the pager's preset shows such a summary. */
function joinedNames({ joined, appNews, apps, cluster, sharedNews }: Message): string {
  if (sharedNews !== undefined && cluster?.apps?.length)
    return ` · ${listNames(cluster.apps, cluster.appCount ?? 0, joinedNamesMax)}`;
  if (joined === undefined || (apps?.more === undefined && !appNews?.server)) return "";
  const names = joined.apps.map((it) => it.name);
  return ` · ${listNames(names, appNews?.count ?? 0, joinedNamesMax)}`;
}

/** The prefix for the texts of `signalman send`, so that no reader takes a test message for a real event. */
export function trialMark({ isTrial }: Message): string {
  return isTrial === true ? "Test: " : "";
}

function subject({ gitRepo, cluster, target, joined, sharedNews }: Message): string {
  if (sharedNews !== undefined) return oneLine(cluster?.namespace ?? gitRepo.namespace);
  const scope = target === "" ? "" : ` (${cut(oneLine(target), limits.nameInTextMax)})`;
  if (joined !== undefined && joined.gitRepoCount > 1) return `${oneLine(gitRepo.namespace)}${scope}`;
  if (gitRepo.name !== "" || cluster === undefined) return `${oneLine(gitRepo.namespace)}/${oneLine(gitRepo.name)}${scope}`;
  return `cluster ${oneLine(cluster.namespace)}/${cut(oneLine(cluster.name), limits.nameInTextMax)}${scope}`;
}

function happened(message: Message): Sentence {
  const { event } = message;
  const news = message.sharedNews && fleetNewsIn(message);
  if (news !== undefined) return { opening: news.statement, ...(news.cause !== undefined && { cause: { text: news.cause } }) };
  return isAppEvent(event) ? happenedToApps(message) : sentences[event](message);
}

/** What the summary says after its subject, for each event that is not about apps. */
const sentences: Readonly<Record<Exclude<EventType, AppEvent>, (message: Message) => Sentence>> = {
  GitRepoAdded: (it) => ({ opening: `${sourceKindOf(it.gitRepo.name)} added` }),
  GitRepoRemoved: (it) => ({ opening: removed(it) }),
  GitRepoDeploying: (it) => ({ opening: `deploying ${shortSha(it.commit)}`, cause: waitOf(it) }),
  GitRepoWaiting: (it) => ({ opening: `${shortSha(it.commit)} is still waiting`, cause: waitOf(it) }),
  GitRepoReady: deployed,
  GitRepoFailed: failed,
  GitRepoDegraded: (it) => ({
    opening: `${shortSha(it.commit)} degraded`,
    cause: asCause(degradedSentence(it.rollout, namingOf(it))),
  }),
  GitRepoRolledBack: rolledBack,
  BundleDeployed: (it) => ({ opening: `bundle ${bundleOn(it)} runs ${shortSha(it.commit)}` }),
  BundleFailed: (it) => ({ opening: `bundle ${bundleOn(it)} failed`, ...reasonOf(it) }),
  BundleRemoved: (it) => ({
    opening: `bundle ${bundleOn(it)} was removed${it.endsFailure === true ? "; the failure is resolved" : ""}`,
  }),
  BundleDrifted: (it) => ({ opening: `bundle ${bundleOn(it)} ${verdictWords.edited.verb?.one}`, ...reasonOf(it) }),
  ClusterOffline: (it) => ({ opening: `offline; last check-in on ${isoMinute(it.rollout.startedMs)}` }),
  ClusterOnline: () => ({ opening: "back online" }),
  ClusterRemoved: () => ({ opening: "removed from its workspace" }),
  GitRepoUnreadable: (it) => ({
    opening: `Fleet cannot read the repository and will not detect new ${termsOf(it.gitRepo.name).commit}s`,
    ...reasonOf(it),
  }),
  GitRepoReadable: () => ({ opening: "Fleet can read the repository again" }),
  GitRepoBehind: behind,
  GitRepoCaughtUp: caughtUp,
};

function deployed({ commit, rollout }: Message): Sentence {
  const { ready, total } = rollout.clusters;
  const outcome = rollout.changed ? `deployed to ${ready}/${total} clusters` : `has no changes; ${countReady(rollout)}`;
  return { opening: `${shortSha(commit)} ${outcome}${offlineText(rollout)}` };
}

function rolledBack({ commit, rolledBackTo, rollout }: Message): Sentence {
  const { ready, total } = rollout.clusters;
  return {
    opening: `${shortSha(commit)} rolled back to ${shortSha(rolledBackTo)} on ${ready}/${total} clusters${offlineText(rollout)}`,
  };
}

function behind(message: Message): Sentence {
  const since = isoMinute(message.rollout.startedMs);
  return {
    opening: `Fleet has not picked up ${shortSha(message.commit)}, the head of ${branchOf(message)}, and has been behind since ${since}`,
    ...reasonOf(message),
  };
}

function caughtUp(message: Message): Sentence {
  if (message.gitRepo.revision !== "") return { opening: "no longer behind: now pinned to a revision" };
  return { opening: `Fleet has caught up with ${branchOf(message)} at ${shortSha(message.commit)}` };
}

/** The headline for a chat, without its icon, and the cause. */
function happenedToApps(message: Message): Sentence {
  const verdict = verdictIn(message);
  if (verdict === undefined) throw new Error(`${message.event} has no verdict`);
  const said = { ...verdict, ...appsOf(message) };
  return { opening: statementOf(message, said) + (verdict.rest ?? ""), cause: { text: causeBelow(message, said) } };
}

function removed({ gitRepo, commit, endsRollout, endsFailure }: Message): string {
  const [kind, sha] = [sourceKindOf(gitRepo.name), shortSha(commit)];
  if (endsRollout === "gitRepo") return `${kind} deleted; the rollout of ${sha} was canceled`;
  if (endsRollout === "target") return `${sha} is no longer reported here: the target was removed or has no clusters`;
  return endsFailure === true ? `${sha} is no longer failing here: the ${kind} or the target was removed` : `${kind} deleted`;
}

/**
 * The sentence for GitRepoFailed. It names the commit that caused the failure, even if a later commit has replaced that commit
 * before the failure was reported.
 */
function failed(message: Message): Sentence {
  const { rollout, commit } = message;
  const sentence = failureSentence(rollout, namingOf(message));
  if (rollout.failure?.isDrift === true) return { opening: shortSha(commit), cause: asCause(sentence) };
  const own = failedCommit(message);
  if (own === undefined)
    return { opening: shortSha(commit), cause: asCause(withoutBlame(message, sentence, namingOf(message).terms)) };
  return { opening: `${shortSha(own)} failed`, cause: asCause(sentence) };
}

/** `2026-11-23 at 12:01 UTC`. A message may be read much later, when "52 min ago" would no longer be true. */
function isoMinute(ms: number): string {
  const time = new Date(ms).toISOString();
  return `${time.slice(0, 10)} at ${time.slice(11, 16)} UTC`;
}

function branchOf({ gitRepo }: Message): string {
  return cut(oneLine(followedBranch(gitRepo)), limits.nameInTextMax);
}

/** `web on edge-7`. */
function bundleOn({ bundle, cluster }: Message): string {
  const [name, place] = [bundle?.name ?? "", cluster?.name ?? ""].map((it) => cut(oneLine(it), limits.nameInTextMax));
  return `${name} on ${place}`;
}

function reasonOf({ rollout: { failure } }: Message): Pick<Sentence, "cause"> {
  return failure === null ? {} : { cause: { text: errorLine(failure.message) } };
}

function namingOf({ gitRepo }: Message): { readonly terms: Terms } {
  return { terms: termsOf(gitRepo.name) };
}

function waitOf(message: Message): Cause {
  return asCause(progress(message.rollout, namingOf(message).terms));
}

/** Uses a whole sentence as the cause of another sentence. */
function asCause(sentence: Sentence): Cause {
  return { text: writeSentence(sentence, limits.summaryMax) };
}
