import { alertToShare, newAlert } from "../../delivery/sending/joining.ts";
import { type SharedAlert, type SiblingWait, keysOf, noteSharedAlert, noteSiblingWait } from "../../delivery/stream/siblings.ts";
import type { DeliveryState } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import type { Landing } from "../../git/landing.ts";
import type { AppNews } from "../../message/app-news.ts";
import type { Message } from "../../message/message.ts";
import { joinsOf } from "../../notification/presets/joins.ts";
import { withParents } from "../../pull-requests/folders.ts";
import type { AppChange, AppPass } from "./app-pass.ts";
import type { AppRecords } from "./app-records.ts";
import type { Batch, Gathering } from "./batches.ts";
import { deployedCommitOf, prospectKey, sharedCauseOf } from "./outlook.ts";
import { escalated } from "../../app/extent.ts";
import { isPager } from "../../destination/receiver.ts";
import { type Opening, avoidTakenKey, mayHaveMoved, takeOverAlert } from "./moved-alerts.ts";

/** The longest wait for siblings. With storing and sending, a message is at most a minute later, and a page 15 s. */
const waitMaxMs = { message: 58_000, alert: 11_000 };
/** A change that has taken longer was held up by something. */
const heldUpMs = 120_000;
/** How long a page waits for the verdicts on other GitRepos. */
const verdictsMs = 2_000;

interface Queued {
  readonly stream: StreamState;
  readonly message: Message;
  readonly batch: Batch;
  readonly pass?: AppPass | undefined;
  /** Since when the news has waited for the apps of its own GitRepo. */
  readonly beganMs?: number | undefined;
  /** True if the stream had no open alert before this message. */
  readonly opensAlert: boolean;
  /** True if the message adds to an outage whose alert is open. */
  readonly isWorse: boolean;
}

/** Notes whom a message may wait for, and which alert it shares. Returns the fields by which siblings know each copy of it. */
export function meetSiblings(appRecords: AppRecords, queued: Queued): readonly Partial<AppNews>[] {
  const { state, rule } = appRecords;
  const { stream, message, opensAlert, beganMs = message.createdMs } = queued;
  const joins = joinsOf(rule.config);
  const wait = joins && { ...waitOf(appRecords, queued), untilMs: beganMs + waitMaxMs[joins] };
  const part = { stream, rule, message };
  const isNewAlert = isPager(rule.config) && opensAlert && message.event === "AppFailed";
  if (isNewAlert) noteSharedAlert(stream, chooseAlert(state, { ...part, changes: queued.batch.changes }, wait));
  noteSiblingWait(stream, joins === "message" || isNewAlert ? wait : undefined);
  // An app's own alert becomes one that is shared with nobody, to get a further key or to be taken over by another stream.
  const asShared = () => stream.sharedAlert ?? newAlert(part, message.appNews?.alertKey);
  if (joins === "alert" && queued.isWorse)
    noteSharedAlert(stream, { ...asShared(), escalations: escalated(stream.sharedAlert?.escalations) });
  if (isPager(rule.config) && message.endsFailure === true && queued.batch.changes.some(mayHaveMoved))
    return keysOf(asShared()).map((it) => ({ ...it, mayHaveMoved: true }));
  if (stream.sharedAlert !== undefined) return keysOf(stream.sharedAlert).slice(message.endsFailure === true ? 0 : -1);
  return [joins === "message" ? { cause: wait?.cause } : {}];
}

/** The alert of a new failure; undefined if it gets the stream's own key. */
function chooseAlert(state: DeliveryState, opening: Opening, wait: SiblingWait | undefined): SharedAlert | undefined {
  return takeOverAlert(state, opening) ?? (wait && alertToShare(state, opening, wait)) ?? avoidTakenKey(state, opening);
}

/** True while a sudden failure, as after a start, must wait for other GitRepos to show whether they have it too. */
export function awaitsVerdicts(
  { event, changes }: Batch,
  { appRecords, stream, rollout, alarm }: AppPass,
  gathering: Gathering,
): boolean {
  const { state, rule } = appRecords;
  if (event !== "AppFailed" || joinsOf(rule.config) === undefined || state.toJudge.size === 0) return false;
  const [first] = changes as [AppChange];
  const prospect = stream.outlook?.prospects[prospectKey(sharedCauseOf(first, rule, rollout.gitRepo), first)];
  const isSudden = first.before?.record.failure === undefined && alarm.now < (prospect?.sinceMs ?? 0) + verdictsMs;
  return isSudden && !alarm.passed(gathering.sinceMs("verdicts") + verdictsMs);
}

function waitOf({ rule, own }: AppRecords, { message, batch: { changes }, pass }: Queued): Omit<SiblingWait, "untilMs"> {
  const [first] = changes as [AppChange];
  const { gitRepo, createdMs } = message;
  const cause = sharedCauseOf(first, rule, gitRepo);
  const commit = deployedCommitOf(first);
  const sinceMs = own?.outlook?.prospects[prospectKey(cause, first)]?.sinceMs ?? createdMs;
  const arrivedMs = Math.min(sinceMs, message.rollout.startedMs, first.entries.at(-1)?.state.ms ?? Infinity);
  return {
    cause,
    commit,
    sinceMs,
    branch: own?.outlook?.branch ?? "",
    gitRepoUid: gitRepo.uid,
    bundles: changes.map((it) => it.after.identity.bundle),
    isFreed: commit !== undefined && createdMs - arrivedMs > heldUpMs,
    ...reachOf(first, pass),
  };
}

/** Which other GitRepos will meet the change's cause when they get its commit. */
function reachOf(
  { entries, changedBy, details }: AppChange,
  pass: AppPass | undefined,
): Pick<SiblingWait, "earlierCommits" | "folders"> {
  if (pass !== undefined && details?.server !== undefined) {
    const { commit } = pass.rollout.key;
    return { earlierCommits: commitsBefore({ commit, cameWith: commit }, pass.stream), folders: "all" };
  }
  const newest = entries.at(-1) ?? { commit: changedBy, cameWith: changedBy };
  if (pass === undefined || details?.isLater === true || newest.commit === "") return { earlierCommits: [], folders: new Set() };
  return { earlierCommits: commitsBefore(newest, pass.stream), folders: foldersIn(pass.knowledge.landingAt?.(newest.commit)) };
}

/** The stream's own memory has the order, so the git host is not asked. "" is where a new GitRepo stands. */
function commitsBefore(
  { commit, cameWith }: { commit: string; cameWith: string },
  { journal, ledger }: StreamState,
): readonly string[] {
  const [turns, landings] = [journal.turns.map((it) => it.commit), ledger.entries.map((it) => it.commit)];
  const before = (all: readonly string[], end: string) => all.slice(0, Math.max(0, all.indexOf(end)));
  // `cameWith` may be a later commit, if Fleet went on before it showed what this one does.
  const later = new Set(landings.includes(commit) ? landings.slice(landings.indexOf(commit)) : [commit]);
  const earlier = ["", ...before(turns, turns.includes(commit) ? commit : cameWith), ...before(landings, commit)];
  return [...new Set(earlier)].filter((it) => !later.has(it));
}

/** A cache, because each of hundreds of GitRepos asks about a landing that has touched them all. */
const knownFolders = new WeakMap<Landing, ReadonlySet<string>>();

function foldersIn(landing: Landing | undefined): SiblingWait["folders"] {
  if (landing === undefined) return new Set();
  // The host lists no files of a very large change.
  if (landing.files === null) return "all";
  const folders = knownFolders.get(landing) ?? new Set(landing.files.flatMap((it) => [it.path, it.oldPath]).flatMap(withParents));
  knownFolders.set(landing, folders);
  return folders;
}
