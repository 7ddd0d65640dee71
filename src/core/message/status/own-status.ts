import { limits } from "../../limits.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { EntryState } from "../../pull-requests/entry-state.ts";
import { isEntryOpen, isEntrySuccessful } from "../../pull-requests/ledger.ts";
import { truncate, countCodePoints } from "../../text/truncate.ts";
import type { NamedApps } from "../../verdict/bundles/named-apps.ts";
import {
  formatAppWithVersion,
  joinWithAnd,
  listLocationNames,
  applyOwnLocations,
  shortenAppVersion,
  stripPreviousVersion,
  stripAppVersion,
} from "../sentences/app-text.ts";
import { buildFailureSentence } from "../sentences/failure-sentence.ts";
import type { MessageRollout, OwnStatus } from "../message.ts";
import { formatNameList, shortenSha } from "../sentences/names.ts";
import { formatOfflineSuffix, buildProgressSentence } from "../sentences/progress.ts";
import { buildBlockedSentence, formatLandingNames, formatSharedWith } from "../pull-request-view.ts";
import {
  type Sentence,
  parseOptionalCause,
  toPlainSentence,
  applyAppNamesToSentence,
  toWaitSentence,
} from "../sentences/sentence.ts";
import { type CommitState, buildAbandonedStatus, buildLostChangeStatus } from "./status-description.ts";
import { prepareStatus, prepareStatusWithoutError } from "../public/prepared-status.ts";
import { capitalize, uncapitalize } from "../../text/letter-case.ts";
import { type VerdictKind, verdictTexts } from "../sentences/verdict-labels.ts";
import { stripSeenOn } from "../sentences/cause-text.ts";
import { formatStatement, formatStatementSubject } from "../sentences/statement.ts";

// The texts of a status that is about the apps of one landing. Like a comment, they are based on the landing's ledger entry.

/** The data about the current rollout that an entry's status depends on. */
export interface EntryStatusContext {
  /** The verdict on the entry's own bundles now. */
  readonly verdict: MessageRollout;
  /** True if the entry's commit is the one that Fleet shows. */
  readonly isCurrent: boolean;
}

/** The status of a landing that changed the target. */
export function buildEntryStatus(entry: Entry, context: EntryStatusContext): OwnStatus {
  const { state } = entry;
  const by = formatLandingNames(state.by) ?? shortenSha(state.commit);
  // A success that the commit already shows was true at its time, so these statuses do not replace it.
  const unlessSuccess = (it: CommitState): OwnStatus => ({ ...prepareStatusWithoutError(it), overwrites: "unlessSuccess" });
  if (isEntrySuccessful(state)) return { ...prepareStatus("success", { prefix: formatSuccess(entry) }), overwrites: "anything" };
  if (state.status === "open")
    return { ...prepareStatus("pending", buildPendingSentence(entry, context)), overwrites: "unlessSuccess" };
  // The other statuses that count as open are "failed" and "heldUp".
  if (isEntryOpen(state)) return { ...prepareStatus("failure", buildProblemSentence(entry, context)), overwrites: "anything" };
  if (state.status === "rolledBack") return buildDepartureStatus(state);
  const details = { by, reason: state.reason };
  if (state.status === "changed") return unlessSuccess(buildLostChangeStatus("replaced", details));
  return unlessSuccess(buildLostChangeStatus(state.status === "reverted" ? "reverted" : "unconfirmed", details));
}

/** The status of a change that Fleet's commit no longer contains, after a rollback, a force-push, or a switch of branch. */
function buildDepartureStatus({ commit, rollback, ready, total }: EntryState): OwnStatus {
  const how = rollback?.how ?? "rollback";
  if (how !== "rollback") {
    const abandoned = buildAbandonedStatus(how === "switch" ? "switched" : "rewritten", shortenSha(commit));
    return { ...prepareStatusWithoutError(abandoned), overwrites: "pending" };
  }
  const prefix = `${verdictTexts.rolledBack.label} to ${shortenSha(commit)}${total === 1 ? "" : ` on ${ready}/${total} clusters`}`;
  return { ...prepareStatus("failure", { prefix }), overwrites: "anything", isRolledBack: true };
}

/** The stages or the few clusters that all of the entry's apps have in common; "" if the clusters can only be counted. */
function formatLocations({ details: { apps } }: Entry): string {
  const { on } = (apps && applyOwnLocations(apps)) ?? {};
  const isCounted = on === undefined || on.stages.length + on.clusters.length === 0;
  return isCounted ? "" : truncate(joinWithAnd(listLocationNames(on)), locationsMax);
}

/** This leaves space in a description for an app's name. */
const locationsMax = 60;

/** `cart 1.2.0 is deployed to dev and prod`, or `cart 1.2.0 deployed to 3/3 clusters`. */
function formatSuccess(entry: Entry): string {
  const { status, by, commit, ready, total, offline, sharedWith, changedSince } = entry.state;
  const since = changedSince === undefined ? "" : `; later changed by ${changedSince}`;
  const clusters = { offline: offline?.count ?? 0, offlineNames: offline?.names ?? [] };
  const bySuffix = by === undefined ? "" : ` by ${formatLandingNames(by)}`;
  const start = status === "changed" ? `${verdictTexts.replaced.label}${bySuffix}; ` : "";
  const end = `${formatOfflineSuffix({ clusters })}${formatSharedWith(formatLandingNames(sharedWith))}${since}`;
  const locations = formatSuccessLocations(entry);
  const counts = `${ready}/${total} clusters`;
  const where = locations === "" ? counts : `${locations}${ready < total ? ` (${counts})` : ""}`;
  const options = { commit, where, max: limits.statusDescriptionMax - countCodePoints(start + end) };
  const { apps } = entry.details;
  const text = apps?.listed.some((it) => it.isRemoved)
    ? formatDeployedWithRemoval(apps, options)
    : formatDeployed(entry, options);
  return start + (start === "" && apps === undefined ? capitalize(text) : text) + end;
}

/** An app on one cluster is deployed to its stage or to that cluster, and not to "1/1 clusters". */
function formatSuccessLocations(entry: Entry): string {
  const locations = formatLocations(entry);
  if (locations !== "" || entry.state.total !== 1) return locations;
  const { listed = [], stage: gitRepoStage, cluster } = entry.details.apps ?? {};
  const stage = listed.every((it) => it.stage === undefined) ? gitRepoStage : undefined;
  return truncate(stage ?? cluster ?? "", locationsMax);
}

/** The inputs for the start of a success text: the running commit, the text of its locations, and the maximum length. */
interface FitOptions {
  readonly commit: string;
  readonly where: string;
  readonly max: number;
}

function formatDeployed(entry: Entry, { commit, where, max }: FitOptions): string {
  const { label, verb } = verdictTexts.deployed;
  const formatSuffix = (isPlural: boolean) =>
    ` ${formatSuccessLocations(entry) === "" ? uncapitalize(label) : verb?.[isPlural ? "many" : "one"]} to ${where}`;
  const { text, isPlural } = fitSubject(entry, {
    commit,
    max: max - countCodePoints(formatSuffix(hasSeveralApps(entry))),
    kind: "deployed",
  });
  return (text + formatSuffix(isPlural)).trimStart();
}

/** `wiki 2.2.0 is deployed to prod, and kiosk is removed there`. To fit, it drops the versions, and then all but two names. */
function formatDeployedWithRemoval(apps: NamedApps, { commit, where, max }: FitOptions): string {
  const { listed } = applyOwnLocations(apps);
  const { more = 0, moreRemoved = 0 } = apps;
  const names = listed.map(stripAppVersion);
  const few = [names.find((it) => !it.isRemoved), names.find((it) => it.isRemoved)].filter((it) => it !== undefined);
  const removedCount = names.filter((it) => it.isRemoved).length;
  const forms = [
    { apps: apps.commit === commit ? listed.map(stripPreviousVersion) : names, more, moreRemoved },
    { apps: names, more, moreRemoved },
    { apps: few, more: more + names.length - few.length, moreRemoved: moreRemoved + removedCount - 1 },
  ];
  const texts = forms.map((it) => formatStatement({ ...it, kind: "deployed", places: [where], isOnClusters: false }));
  return texts.find((it) => countCodePoints(it) <= max) ?? texts.at(-1) ?? "";
}

/** The apps' names get only this many code points, because an error needs most of a description. */
const appsBeforeCauseMax = 45;

function buildPendingSentence(entry: Entry, { verdict, isCurrent }: EntryStatusContext): Sentence {
  const { text: apps, isPlural } = fitSubject(entry, { commit: entry.commit, max: appsBeforeCauseMax, kind: "underWay" });
  // The status of an earlier commit has no current counts, because each new count would cost one write for each such commit.
  const { wait } = entry.state;
  const earlierCommitSentence = wait
    ? toWaitSentence(wait)
    : { prefix: "Deploying with a later commit", cause: parseOptionalCause(entry.details.cause?.text) };
  if (isCurrent && !verdict.applied) return buildProgressSentence(verdict);
  const sentence = toPlainSentence(isCurrent ? buildProgressSentence(verdict) : earlierCommitSentence);
  const { prefix, names = [], cause } = applyAppNamesToSentence(sentence, entry.details.apps);
  if (prefix !== "") return { ...sentence, cause, prefix: apps === "" ? prefix : `${apps}: ${uncapitalize(prefix)}` };
  // Without a prefix, the sentence has no counts but only a cluster's name and a cause: `cart is deploying to oslo: CAUSE`.
  const { one, many } = verdictTexts.underWay.verb ?? {};
  const verb = isPlural ? many : one;
  return { prefix: `${apps || "The GitRepo"} ${verb} to ${formatNameList(names, 0)}`, cause: cause && stripSeenOn(cause) };
}

function hasSeveralApps({ details: { apps } }: Entry): boolean {
  return (apps?.listed.length ?? 0) + (apps?.more ?? 0) > 1;
}

/** The text for an entry that has failed itself ("failed"), or that another failure blocks ("heldUp"). */
function buildProblemSentence(entry: Entry, { verdict }: EntryStatusContext): Sentence {
  const { status, by, sharedWith, commit, jobError, isStalled } = entry.state;
  // A change that is "heldUp" without a known blocker waits for a pre-existing failure, which is described below.
  const hasKnownBlocker = (by ?? jobError ?? isStalled) !== undefined;
  if (status === "heldUp" && hasKnownBlocker) return buildBlockedSentence(entry.state);
  const { failure, clusters, applied } = verdict;
  const found =
    failure === null ? { prefix: "", cause: parseOptionalCause(entry.details.cause?.text) } : buildFailureSentence(verdict);
  const fitApps = (kind: VerdictKind) => {
    const { text, isPlural } = fitSubject(entry, { commit, max: appsBeforeCauseMax, kind });
    return { apps: text || "The GitRepo", isPlural };
  };
  const sentence = applyAppNamesToSentence(found, getAppsWithBundle(entry));
  if (status === "heldUp") {
    const { apps, isPlural } = fitApps("failingSince");
    return { ...sentence, prefix: `${apps} ${isPlural ? "were" : "was"} failing before this commit` };
  }
  const shared = formatSharedWith(formatLandingNames(sharedWith));
  // Fleet has not applied the commit, so the text is about Fleet and names no app: `Fleet could not apply this commit`.
  if (failure !== null && !applied && status === "failed") return { ...found, prefix: found.prefix + shared };
  // The apps fail on clusters. Modified resources count as an edit outside git only if this change was deployed before.
  const kind = failure?.isOnlyModified === true && entry.firstSuccess !== undefined ? "edited" : "failed";
  const { apps, isPlural } = fitApps(kind);
  const verb = verdictTexts[kind].verb?.[isPlural ? "many" : "one"];
  const located = setFailureLocation(sentence, entry, clusters);
  return { ...located, prefix: `${apps} ${verb}${located.prefix}${shared}` };
}

/** Sets the sentence's prefix to the location: ` in prod`, or without stages ` on 2/40 clusters` or ` on oslo`. */
function setFailureLocation(sentence: Sentence, entry: Entry, { failed, total }: MessageRollout["clusters"]): Sentence {
  const stages = entry.details.apps?.on?.stages.length ? formatLocations(entry) : "";
  if (stages !== "") return { ...sentence, prefix: ` in ${stages}` };
  const { names = [], cause } = sentence;
  if (total === 1 && names.length === 1) return { prefix: ` on ${formatNameList(names, 0)}`, cause: cause && stripSeenOn(cause) };
  return { ...sentence, prefix: failed === 0 || total === 1 ? "" : ` on ${failed}/${total} clusters` };
}

/** The entry's apps. An earlier version did not store an app's Bundle, which is filled in if the entry has only one bundle. */
function getAppsWithBundle({ details: { apps }, bundles = [] }: Entry): NamedApps | undefined {
  return apps && bundles.length === 1 ? { ...apps, listed: apps.listed.map((it) => ({ bundle: bundles[0], ...it })) } : apps;
}

interface Subject {
  readonly text: string;
  readonly isPlural: boolean;
}

/** `cart 1.2.0 and pay`; "" if the apps are not known. Versions are shown only if they belong to `commit` and fit into `max`. */
function fitSubject(
  { details: { apps } }: Entry,
  { commit, max, kind }: Omit<FitOptions, "where"> & { readonly kind: VerdictKind },
): Subject {
  if (apps === undefined) return { text: "", isPlural: false };
  const { listed } = applyOwnLocations(apps);
  const { more = 0 } = apps;
  const names = listed.map(stripAppVersion);
  const versioned = apps.commit === commit ? [listed.map(stripPreviousVersion), listed.map(shortenAppVersion)] : [];
  // `joinWithAnd` would only count some of these names, so the complete list is tried first.
  const hasMany = more === 0 && names.length > limits.namesInDescriptionMax + 1;
  const shortest = formatStatementSubject({ kind, apps: names.slice(0, 1), more: more + names.length - 1 });
  const forms = [
    ...(hasMany ? [{ text: names.map(formatAppWithVersion).join(", "), isPlural: true }] : []),
    ...[...versioned, names].map((it) => formatStatementSubject({ kind, apps: it, more })),
    shortest,
  ];
  return forms.find((it) => countCodePoints(it.text) <= max) ?? { ...shortest, text: truncate(shortest.text, Math.max(max, 20)) };
}
