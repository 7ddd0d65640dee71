import { limits } from "../../limits.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { EntryState } from "../../pull-requests/entry-state.ts";
import { isOpen, isGreen } from "../../pull-requests/ledger.ts";
import { cut, lengthOf } from "../../text/cut.ts";
import type { NamedApps } from "../../verdict/bundles/named-apps.ts";
import {
  appText,
  enumerated,
  placeNames,
  withOwnPlaces,
  withShortVersion,
  withoutFormerVersion,
  withoutVersion,
} from "../sentences/app-words.ts";
import { failureSentence } from "../sentences/failure-sentence.ts";
import type { MessageRollout, OwnStatus } from "../message.ts";
import { listNames, shortSha } from "../sentences/names.ts";
import { offlineText, progress } from "../sentences/progress.ts";
import { heldUpSentence, namesText, sharedWithText } from "../pull-request-view.ts";
import { type Sentence, causeIn, plainSentence, sentenceAbout, waitSentenceOf } from "../sentences/sentence.ts";
import { type CommitState, commitState, leftStatus, lostLinesStatus } from "./status-description.ts";
import { capitalised, lowered } from "../../text/letter-case.ts";
import { type VerdictKind, verdictWords } from "../sentences/verdict-words.ts";
import { unseen } from "../sentences/cause-text.ts";
import { statementText, writeSubject } from "../sentences/statement.ts";
// The texts of a status that is about the apps of one landing. They follow the landing's entry in the ledger, as a comment does.

/** What an entry's status needs to know about the current rollout. */
export interface Surroundings {
  /** The verdict on the entry's own bundles now. */
  readonly verdict: MessageRollout;
  /** True if the entry's commit is the one that Fleet shows. */
  readonly isCurrent: boolean;
}

/** The status of a landing that changed the target. */
export function ownStatusOf(entry: Entry, surroundings: Surroundings): OwnStatus {
  const { state } = entry;
  const by = namesText(state.by) ?? shortSha(state.commit);
  // A success that the commit already shows was true at its time, so these statuses do not replace it.
  const unlessSuccess = (it: CommitState): OwnStatus => ({ ...it, over: "unlessSuccess" });
  if (isGreen(state)) return { ...commitState("success", { opening: successText(entry) }), over: "anything" };
  if (state.word === "open") return unlessSuccess(commitState("pending", pendingSentence(entry, surroundings)));
  if (isOpen(state)) return { ...commitState("failure", troubleSentence(entry, surroundings)), over: "anything" };
  if (state.word === "rolledBack") return departureStatus(state);
  const result = state.word === "changed" ? "replaced" : state.word === "reverted" ? "reverted" : "unconfirmed";
  return unlessSuccess(lostLinesStatus(result, { by, reason: state.reason }));
}

function departureStatus({ commit, departure, ready, total }: EntryState): OwnStatus {
  const how = departure?.how ?? "rollback";
  if (how !== "rollback")
    return { ...leftStatus(how === "switch" ? "switched" : "rewritten", shortSha(commit)), over: "pending" };
  const opening = `${verdictWords.rolledBack.label} to ${shortSha(commit)}${total === 1 ? "" : ` on ${ready}/${total} clusters`}`;
  return { ...commitState("failure", { opening }), over: "anything", isRolledBack: true };
}

/** The stages or the few clusters that all of the entry's apps have in common; "" if only a count can say where they are. */
function placesText({ details: { apps } }: Entry): string {
  const { on } = (apps && withOwnPlaces(apps)) ?? {};
  const isCounted = on === undefined || on.stages.length + on.clusters.length === 0;
  return isCounted ? "" : cut(enumerated(placeNames(on)), placesMax);
}

/** This leaves room in a description for an app's name. */
const placesMax = 60;

/** `cart 1.2.0 is deployed to dev and prod`, or `cart 1.2.0 deployed to 3/3 clusters`. */
function successText(entry: Entry): string {
  const { word, by, commit, ready, total, offline, sharedWith, changedSince } = entry.state;
  const since = changedSince === undefined ? "" : `; later changed by ${changedSince}`;
  const clusters = { offline: offline?.count ?? 0, offlineNames: offline?.names ?? [] };
  const start = word === "changed" ? `${verdictWords.replaced.label}${by === undefined ? "" : ` by ${namesText(by)}`}; ` : "";
  const end = `${offlineText({ clusters })}${sharedWithText(namesText(sharedWith))}${since}`;
  const [places, counts] = [successPlacesText(entry), `${ready}/${total} clusters`];
  const where = places === "" ? counts : `${places}${ready < total ? ` (${counts})` : ""}`;
  const room = { commit, where, max: limits.statusDescriptionMax - lengthOf(start + end) };
  const { apps } = entry.details;
  const text = apps?.listed.some((it) => it.isRemoved) ? withRemovalText(apps, room) : deployedText(entry, room);
  return start + (start === "" && apps === undefined ? capitalised(text) : text) + end;
}

/** An app on one cluster is deployed to its stage or to that cluster, and not to "1/1 clusters". */
function successPlacesText(entry: Entry): string {
  const { listed = [], stage: ofGitRepo, cluster } = (entry.state.total === 1 ? entry.details.apps : undefined) ?? {};
  const stage = listed.every((it) => it.stage === undefined) ? ofGitRepo : undefined;
  return placesText(entry) || cut(stage ?? cluster ?? "", placesMax);
}

/** What the start of a success has to fit: the commit that runs, the text of its places, and its length. */
interface Room {
  readonly commit: string;
  readonly where: string;
  readonly max: number;
}

function deployedText(entry: Entry, { commit, where, max }: Room): string {
  const { label, verb } = verdictWords.deployed;
  const endOf = (isPlural: boolean) =>
    ` ${successPlacesText(entry) === "" ? lowered(label) : verb?.[isPlural ? "many" : "one"]} to ${where}`;
  const { text, isPlural } = fitSubject(entry, { commit, max: max - lengthOf(endOf(hasSeveralApps(entry))), kind: "deployed" });
  return (text + endOf(isPlural)).trimStart();
}

/** `wiki 2.2.0 is deployed to prod, and kiosk is removed there`. To fit, it loses its versions, and then all but two names. */
function withRemovalText(apps: NamedApps, { commit, where, max }: Room): string {
  const [{ listed }, { more = 0, moreRemoved = 0 }] = [withOwnPlaces(apps), apps];
  const names = listed.map(withoutVersion);
  const few = [names.find((it) => !it.isRemoved), names.find((it) => it.isRemoved)].filter((it) => it !== undefined);
  const removedCount = names.filter((it) => it.isRemoved).length;
  const forms = [
    { apps: apps.commit === commit ? listed.map(withoutFormerVersion) : names, more, moreRemoved },
    { apps: names, more, moreRemoved },
    { apps: few, more: more + names.length - few.length, moreRemoved: moreRemoved + removedCount - 1 },
  ];
  const texts = forms.map((it) => statementText({ ...it, kind: "deployed", places: [where], isOnClusters: false }));
  return texts.find((it) => lengthOf(it) <= max) ?? texts.at(-1) ?? "";
}

/** The apps' names get only this many code points, because an error needs most of a description. */
const appsBeforeCauseMax = 45;

function pendingSentence(entry: Entry, { verdict, isCurrent }: Surroundings): Sentence {
  const { text: apps, isPlural } = fitSubject(entry, { commit: entry.commit, max: appsBeforeCauseMax, kind: "underWay" });
  // The status of an earlier commit has no current counts, because each new count would cost one write for each such commit.
  const { wait } = entry.state;
  const later = wait
    ? waitSentenceOf(wait)
    : { opening: "Deploying with a later commit", cause: causeIn(entry.details.cause?.text) };
  if (isCurrent && !verdict.applied) return progress(verdict);
  const sentence = plainSentence(isCurrent ? progress(verdict) : later);
  const { opening, names = [], cause } = sentenceAbout(sentence, entry.details.apps);
  if (opening !== "") return { ...sentence, cause, opening: apps === "" ? opening : `${apps}: ${lowered(opening)}` };
  const { one, many } = verdictWords.underWay.verb ?? {};
  const verb = isPlural ? many : one;
  return { opening: `${apps || "The GitRepo"} ${verb} to ${listNames(names, 0)}`, cause: cause && unseen(cause) };
}

function hasSeveralApps({ details: { apps } }: Entry): boolean {
  return (apps?.listed.length ?? 0) + (apps?.more ?? 0) > 1;
}

function troubleSentence(entry: Entry, { verdict }: Surroundings): Sentence {
  const { word, by, sharedWith, commit, jobError, isStalled } = entry.state;
  if (word === "heldUp" && (by ?? jobError ?? isStalled) !== undefined) return heldUpSentence(entry.state);
  const { failure, clusters, applied } = verdict;
  const found = failure === null ? { opening: "", cause: causeIn(entry.details.cause?.text) } : failureSentence(verdict);
  const shared = sharedWithText(namesText(sharedWith));
  if (failure !== null && !applied && word === "failed") return { ...found, opening: found.opening + shared };
  const isDrift = failure?.isOnlyModified === true && entry.ran !== undefined;
  const kind = word === "heldUp" ? "failingSince" : isDrift ? "edited" : "failed";
  const { text, isPlural } = fitSubject(entry, { commit, max: appsBeforeCauseMax, kind });
  const apps = text || "The GitRepo";
  const sentence = sentenceAbout(found, withBundle(entry));
  if (word === "heldUp") return { ...sentence, opening: `${apps} ${isPlural ? "were" : "was"} failing before this commit` };
  const verb = verdictWords[kind].verb?.[isPlural ? "many" : "one"];
  const placed = withFailurePlace(sentence, entry, clusters);
  return { ...placed, opening: `${apps} ${verb}${placed.opening}${shared}` };
}

/** The sentence with its place as the opening: ` in prod`, or without stages ` on 2/40 clusters` or ` on oslo`. */
function withFailurePlace(sentence: Sentence, entry: Entry, { failed, total }: MessageRollout["clusters"]): Sentence {
  const stages = entry.details.apps?.on?.stages.length ? placesText(entry) : "";
  if (stages !== "") return { ...sentence, opening: ` in ${stages}` };
  const { names = [], cause } = sentence;
  if (total === 1 && names.length === 1) return { opening: ` on ${listNames(names, 0)}`, cause: cause && unseen(cause) };
  return { ...sentence, opening: failed === 0 || total === 1 ? "" : ` on ${failed}/${total} clusters` };
}

/** The entry's apps. An earlier version did not store an app's Bundle, which is filled in if the entry has only one bundle. */
function withBundle({ details: { apps }, bundles = [] }: Entry): NamedApps | undefined {
  return apps && bundles.length === 1 ? { ...apps, listed: apps.listed.map((it) => ({ bundle: bundles[0], ...it })) } : apps;
}

interface Subject {
  readonly text: string;
  readonly isPlural: boolean;
}

/** `cart 1.2.0 and pay`; "" if the apps are not known. Versions are shown only if they belong to `commit` and fit into `max`. */
function fitSubject(
  { details: { apps } }: Entry,
  { commit, max, kind }: Omit<Room, "where"> & { readonly kind: VerdictKind },
): Subject {
  if (apps === undefined) return { text: "", isPlural: false };
  const [{ listed }, { more = 0 }] = [withOwnPlaces(apps), apps];
  const names = listed.map(withoutVersion);
  const versioned = apps.commit === commit ? [listed.map(withoutFormerVersion), listed.map(withShortVersion)] : [];
  const hasMany = more === 0 && names.length > limits.namesInDescriptionMax + 1;
  const shortest = writeSubject({ kind, apps: names.slice(0, 1), more: more + names.length - 1 });
  const forms = [
    ...(hasMany ? [{ text: names.map(appText).join(", "), isPlural: true }] : []),
    ...[...versioned, names].map((it) => writeSubject({ kind, apps: it, more })),
    shortest,
  ];
  return forms.find((it) => lengthOf(it.text) <= max) ?? { ...shortest, text: cut(shortest.text, Math.max(max, 20)) };
}
