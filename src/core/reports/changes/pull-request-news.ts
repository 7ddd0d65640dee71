import { changesOfAny } from "../../app/changes.ts";
import { healthOf } from "../../app/health.ts";
import { hosts } from "../../destination/hosts.ts";
import { traitsOf } from "../../destination/traits.ts";
import { mayAskFor } from "../../message/asks-for.ts";
import { reportedPullRequest } from "../../message/compose.ts";
import type { CommitResult, Message, NamedPullRequest } from "../../message/message.ts";
import { resultOfState } from "../../message/pull-request-view.ts";
import { type EventType, type Rule, marksByApp } from "../../notification/rule.ts";
import { mayConcern } from "../../pull-requests/folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import {
  type Ledger,
  changesNoBundle,
  copiedAs,
  hasLeft,
  hasWord,
  impactOf,
  isGreen,
  isOpen,
  mayHaveChanged,
} from "../../pull-requests/ledger.ts";
import type { Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { meansDeployed, meansFailed } from "../../delivery/stream/event-meaning.ts";
import { isWithoutSuccess } from "../../delivery/stream/journal.ts";
import { asksForApps, asksOnlyForApps } from "../../delivery/stream/told-apps.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import type { Draft } from "../pass.ts";
import { awaitsList } from "../../delivery/stream/received.ts";
import { pushersAmong } from "./pushers.ts";

// News is the difference between the ledger and what was reported to the receiver. These functions put it into a message.

const namingEvents: readonly EventType[] = [
  "GitRepoWaiting",
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoDegraded",
  "GitRepoRolledBack",
];

/** A cache, because every pass asks, and the answer costs up to five evaluations of `when`. */
const namingRules = new WeakMap<Rule, boolean>();

/** True if some message of the rule can name pull requests. */
export function namesPullRequests(rule: Rule): boolean {
  if (!traitsOf(rule.config.type).namesPullRequests) return false;
  const names = namingRules.get(rule) ?? (asksForApps(rule) || namingEvents.some((type) => mayAskFor(rule, { type })));
  namingRules.set(rule, names);
  return names;
}

/** True if this message lists pull requests. A history also lists those of a rollout that has just begun. */
export function isNaming(draft: Draft): boolean {
  const { rule, event } = draft;
  return (
    namesPullRequests(rule) &&
    (namingEvents.includes(event) || traitsOf(rule.config.type).keepsRollouts === true || hasNews(draft))
  );
}

/**
 * True if a pull request gets the outcome of its own bundles: in a comment, a history, a status with `scope: apps`, and for a
 * rule with only app events. Everywhere else it gets the outcome of the whole GitRepo.
 */
export function followsBundles(rule: Rule): boolean {
  const { keepsRow, keepsRollouts = false } = traitsOf(rule.config.type);
  return keepsRollouts || asksOnlyForApps(rule) || marksByApp(rule) || (keepsRow && rule.events.has("GitRepoReady"));
}

export function numberPrefixOf({ account }: Pick<Rule, "account">): string {
  return hosts[account?.host ?? "github"].numberPrefix;
}

/** True if the destination shows a state on each pull request, and corrects it. The others get lists with each success. */
function showsWords({ config }: Rule): boolean {
  const { marksCommits, keepsRow } = traitsOf(config.type);
  return marksCommits || keepsRow;
}

/** True if a change of this target has a state that was not reported yet, and that the rollout's event can bring. */
export function hasNews({ rule, rollout, ledger, received }: Pick<Draft, "rule" | "rollout" | "ledger" | "received">): boolean {
  const { repeatsMessage, keepsRow } = traitsOf(rule.config.type);
  // If the whole GitRepo is about to succeed, the new states wait for that success, so that one message reports them all.
  if (rollout.confirming) return false;
  if (rollout.phase === "deploying" && !marksByApp(rule))
    return keepsRow && ledger.entries.some((it) => it.version > received.toldVersion && hasOwnOutcome(it));
  if (rollout.phase === "failed" && !showsWords(rule)) return false;
  const versionOf = (it: Entry) => (repeatsMessage ? (it.ran?.version ?? 0) : it.version);
  return ledger.entries.some((it) => versionOf(it) > received.toldVersion && it.impact === "own" && hasWord(it));
}

/** True if the entry's bundles have an outcome, which need not wait for that of their GitRepo. */
function hasOwnOutcome({ bundles = [], state }: Entry): boolean {
  if (state.crash !== undefined || state.wait !== undefined) return true;
  return bundles.length > 0 && (isOpen(state) ? state.failure !== undefined : state.isUnderWay !== true);
}

/** True if a webhook got its success without pull requests, and there are some to list now. */
export function hasLateList({
  rule,
  rollout,
  ledger,
  received,
}: Pick<Draft, "rule" | "rollout" | "ledger" | "received">): boolean {
  if (rollout.phase !== "ready" || !awaitsList(received, rollout.key.commit)) return false;
  const isUnlisted = (it: Entry) => isGreen(it.state) && (it.ran?.version ?? 0) > received.toldVersion;
  return ledger.entries.some((it) => it.number !== 0 && isAskedFor(it, rule) && isUnlisted(it));
}

/** Adds the pull requests, and the results of their commits. null: an answer is missing. */
export function withNews(draft: Draft, message: Message, knowledge: Knowledge): Message | null {
  const { rule, ledger, event } = draft;
  const { marksCommits, repeatsMessage } = traitsOf(rule.config.type);
  const { listed, others } = newsIn(draft);
  const [pullRequests, alsoConcerned] = [namedPullRequests(listed, knowledge), namedPullRequests(others, knowledge)];
  if (pullRequests === null || alsoConcerned === null) return null;
  const commitResults =
    marksCommits && !draft.isRestated && !marksByApp(rule) ? resultsOfMerges([...listed, ...others], draft) : [];
  return {
    ...message,
    // A webhook stores its whole message, and shows no more than the list.
    pullRequests: repeatsMessage ? pullRequests.map(withoutState) : pullRequests,
    ...pushersAmong(inFocus(listed, draft), rule, knowledge),
    ...(alsoConcerned.length > 0 && { alsoConcerned }),
    ...((meansDeployed(event) || (showsWords(rule) && !(marksCommits && draft.isRestated))) && { ledgerVersion: ledger.version }),
    ...(repeatsMessage && meansFailed(event) && { listsCulprits: listed.some((it) => it.state.word === "failed") }),
    commitResults: [...message.commitResults, ...commitResults],
  };
}

/** If the message names only some of the failing apps: the entries that have changed those. */
function inFocus(entries: readonly Entry[], { ledger, focus }: Draft): readonly Entry[] {
  const bundles = focus?.named.map((it) => it.name) ?? [];
  return bundles.length === 0 ? entries : changesOfAny({ ...ledger, entries }, bundles);
}

export function withoutState({ impact: _impact, state: _state, ...pullRequest }: NamedPullRequest): NamedPullRequest {
  return pullRequest;
}

/** The entries that the event is about, and the others that have a new state. */
export function newsIn(draft: Draft): { readonly listed: readonly Entry[]; readonly others: readonly Entry[] } {
  const { rule, ledger, received } = draft;
  const entries = ledger.entries.filter((it) => isAskedFor(it, rule));
  const { repeatsMessage } = traitsOf(rule.config.type);
  const isNews = (it: Entry) => it.version > received.toldVersion || (!repeatsMessage && isOfThisOutcome(it, draft));
  const listed = listedIn(entries, draft, isNews);
  const others = repeatsMessage ? [] : entries.filter((it) => isNews(it) && hasWord(it) && !listed.includes(it));
  return { listed, others };
}

/** An event that is sent again, such as a failure with new counts, names the same pull requests as the first time. */
function isOfThisOutcome({ state, isLeftOut }: Entry, { rollout, rolledBackFrom }: Draft): boolean {
  if (state.commit !== rollout.key.commit || isLeftOut === true || isOpen(state) === (rollout.phase === "ready")) return false;
  return rolledBackFrom === "" || state.ms >= rollout.startedMs;
}

function listedIn(
  entries: readonly Entry[],
  { rule, received, rollout, event }: Draft,
  isNews: (entry: Entry) => boolean,
): readonly Entry[] {
  const isShown = showsWords(rule);
  if (event === "GitRepoRolledBack") return entries.filter((it) => it.state.word === "rolledBack" && isNews(it));
  // A message about another bundle's outcome has acknowledged the entries that were open then, without reporting them.
  const isUntold = ({ bundles, state }: Entry) =>
    event === "GitRepoWaiting" && bundles !== undefined && rollout.startedMs - state.ms < rule.timing.notReadyDeadlineMs;
  const present = entries.filter(
    (it) => !hasLeft(it) && (!isShown || (it.state.changedSince === undefined && (isNews(it) || isUntold(it)))),
  );
  // A list has each pull request once, also if it fails and recovers later.
  if (event === "GitRepoReady")
    return present.filter((it) => isGreen(it.state) && (isShown || (it.ran?.version ?? 0) > received.toldVersion));
  if (event === "GitRepoDeploying") return present.filter((it) => !isShown && isOpen(it.state) && showsProgress(it, rule));
  if (!meansFailed(event))
    return present.filter(
      (it) => it.state.word === "open" && mayHaveChanged(it) && !changesNoBundle(it) && !isBesideCause(it, rollout),
    );
  const isStanding = rollout.failure?.standingSinceMs !== undefined;
  const troubled = present.filter(
    ({ state, bundles }) => (!isStanding && bundles === undefined) || state.commit === rollout.key.commit,
  );
  const failed = troubled.filter((it) => it.state.word === "failed");
  return failed.length > 0 ? failed : troubled.filter((it) => it.state.word === "heldUp");
}

/** True if only other bundles have a fault of Pods. That is reported at once, but not to a pull request whose Pods just start. */
function isBesideCause({ bundles }: Entry, rollout: Rollout): boolean {
  const own = bundles?.flatMap((it) => rollout.targetBundles?.byName.get(it) ?? []);
  const isCalm = (bundle: TargetBundle) => (healthOf(bundle, rollout).ofCommit?.causeId ?? bundle.trouble) === undefined;
  return rollout.causeId !== undefined && own?.every(isCalm) === true;
}

/** Under `unchanged: skip`, a pull request that changed nothing on the target gets no report. */
export function isAskedFor({ impact }: Pick<Entry, "impact">, rule: Rule | null): boolean {
  return impact !== "none" || rule?.unchanged !== "skip";
}

/**
 * True if the entry may be shown as in progress. A landing outside the GitRepo's folders counts as a change only until a later
 * commit explains Fleet's ids better (`withImpacts`). Under `unchanged: skip` it then gets no outcome, so it must not have shown
 * progress.
 */
export function showsProgress(entry: Entry, rule: Rule | null): boolean {
  return mayHaveChanged(entry) && (rule?.unchanged !== "skip" || (mayConcern(entry.place) && !changesNoBundle(entry)));
}

/** See `Rows.settling`. */
export function settlingIn({ entries }: Ledger, { rule, rollout }: Pick<Draft, "rule" | "rollout">): readonly number[] {
  const runs = ({ bundles }: Entry) => {
    const { updating, failed, paused } = (bundles && rollout.targetBundles?.countsOf(bundles)) ?? rollout.clusters;
    return updating + failed + paused === 0;
  };
  return entries.filter((it) => isOpen(it.state) && showsProgress(it, rule) && runs(it)).map((it) => it.number);
}

/** The pull requests among the entries. null: an answer is missing. */
export function namedPullRequests(entries: readonly Entry[], knowledge: Knowledge): readonly NamedPullRequest[] | null {
  const found = entries.flatMap((entry) => {
    const { number, commit, pullRequest, impact, state } = entry;
    if (number === 0) return [];
    const known = pullRequest ?? knowledge.pullRequest(number);
    if (known === "unknownYet") return [null];
    // A comment needs only the number.
    const details = known === "unknownEver" ? { number, headSha: "", title: "", url: "" } : known;
    return [
      {
        ...reportedPullRequest({ ...details, mergeCommit: commit }),
        impact: impactOf({ impact, state }),
        state,
        ...(copiedAs(entry) && { copiedAs: copiedAs(entry) }),
      },
    ];
  });
  return found.every((it) => it !== null) ? found : null;
}

/**
 * Corrects the successes among the results by the ledger. In git, a later commit contains an earlier one even after a revert, so
 * only the earlier commit's lines show whether it shares the success.
 */
export function withEvidence(commitResults: readonly CommitResult[], { entries }: Ledger): readonly CommitResult[] {
  return commitResults.map((result) => {
    if (result.result !== "deployed" && result.result !== "ran") return result;
    const lacking = entries.find((it) => it.commit === result.commit && copiedAs(it) === undefined && lacksEvidence(it));
    if (lacking === undefined) return result;
    return {
      ...result,
      ...(isOpen(lacking.state) ? { result: "unconfirmed", reason: "notSeenRunning" } : resultOfState(lacking.state)),
    };
  });
}

function lacksEvidence({ state, ran, impact }: Entry): boolean {
  return isOpen(state) ? ran === undefined && impact !== "none" : !isGreen(state) && state.word !== "rolledBack";
}

/** The results of merge commits that Fleet never deployed on their own, because they came between two of its polls. */
function resultsOfMerges(entries: readonly Entry[], { stream, rollout }: Draft): readonly CommitResult[] {
  const shown = new Map(stream.journal.turns.map((it) => [it.commit, it]));
  return entries.flatMap(({ number, commit, state }): readonly CommitResult[] => {
    const turn = shown.get(commit);
    // The journal gives the results of its own commits, but cannot know that a change is back.
    // The `wait` command gives a push without a status the success of a later commit, and cannot know of its trouble.
    const isOwed = number !== 0 || (state.word === "changed" && !isGreen(state));
    const isNew = turn === undefined ? isOwed : isWithoutSuccess(turn) && isGreen(state);
    const result = resultOfState(state, rollout);
    return isNew && result !== undefined ? [{ commit, ...result, isRevised: true }] : [];
  });
}
