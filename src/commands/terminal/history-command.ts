import type { Writable } from "node:stream";
import { systemClock } from "../../clock/system-clock.ts";
import { toHelmOpRecordName, parseSourceNameOrBare } from "../../core/fleet/helm-op.ts";
import { toHistoryName } from "../../core/history/stored-history.ts";
import { type HistoryApp, buildGitRepoApps, getSourceKey } from "../../core/history/queries/apps.ts";
import { buildBundleApps, findBundlesByName } from "../../core/history/queries/bundle-apps.ts";
import { getClusterContents } from "../../core/history/queries/on-cluster.ts";
import { type LiveStatus, emptyLiveStatus } from "../../core/history/queries/live-status.ts";
import { markSettlingTargets } from "../../core/history/queries/settling.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { findClosestMatch } from "../../core/text/suggest.ts";
import { listCheckins, listFleetCounts } from "../../kubernetes/read-live-status.ts";
import type { SettingProblem } from "../../settings/setting-problem.ts";
import type { Settings } from "../../settings/settings.ts";
import { describeHistoryError, describeMissingHistory, nullIfForbidden, resolveNamespace } from "../history-scope.ts";
import { readFleetCheckinInterval } from "../../kubernetes/read-fleet-interval.ts";
import { type StoppedWriter, filterMissedCheckins, checkHistoryWriters } from "../history-writers.ts";
import { type CommandContext, defineCommand } from "../command.ts";
import type { Command } from "../invocation.ts";
import { formatStoppedWriter } from "../stopped-writer-warning.ts";
import { formatLine, toPrintableJson } from "./table.ts";
import { type CommandOutput, type TerminalView, toJsonTime, formatZonedTime, getOutputWidth } from "./view.ts";
import type { GitRepoName } from "../missing-git-repo-error.ts";
import { checkNamespaceConflict } from "../named-git-repo.ts";

export interface HistoryLookup {
  /** Everything that was read. */
  readonly all: readonly RolloutHistory[];
  /** The histories of the GitRepo or the app that was named; null if none was. */
  readonly named: readonly RolloutHistory[] | null;
  /** The cluster that was named; "" if none was. */
  readonly cluster: string;
  readonly present: LiveStatus;
}

/**
 * Parses a subcommand's own settings before the cluster is read. Returns a problem with them, or a function that builds the
 * output or an error message.
 */
export type HistoryHandler = (
  settings: Settings,
  view: TerminalView,
) => SettingProblem | ((found: HistoryLookup) => CommandOutput | string);

/**
 * The part that `status` and `history` share. Exit codes: 0 success, even if the result is "unknown"; 1 not readable, or no such
 * GitRepo; 2 wrong usage.
 */
export function defineHistoryCommand(subcommand: "status" | "history", handler: HistoryHandler): Command {
  return defineCommand(subcommand, (call) => runHistoryCommand(subcommand, call, handler));
}

async function runHistoryCommand(
  subcommand: "status" | "history",
  call: CommandContext,
  handler: HistoryHandler,
): Promise<number> {
  const { settings, operands, connections, signal, stdout, stderr, rejectSettings } = call;
  const requested = parseGitRepoOperand(operands, settings);
  if ("code" in requested) return rejectSettings(requested);
  const view = createTerminalView(settings, stdout);
  const buildOutput = handler(settings, view);
  if (typeof buildOutput !== "function") return rejectSettings(buildOutput);
  const printNote = (message: string) => stderr.write(formatLine(`signalman ${subcommand}: ${message}`));
  let { namespace } = requested;
  try {
    const [client, { listRolloutHistories }] = await Promise.all([
      connections.kubernetes(),
      import("../../kubernetes/rollout-histories.ts"),
    ]);
    const list = (it: string) => listRolloutHistories(client, { namespace: it }, signal);
    const mayBeCluster = subcommand === "status" && settings.queryPullRequest === null && settings.queryCommit === null;
    namespace ||= resolveNamespace(settings, client);
    const listed = await listInScope(list, {
      subcommand,
      namespace,
      isGiven: requested.namespace + settings.shownNamespace !== "",
    });
    const { all } = listed;
    namespace = listed.namespace;
    const [counts, checkins, writers] = await Promise.all([
      subcommand === "status" ? listFleetCounts(client, namespace, signal) : emptyLiveStatus.counts,
      subcommand === "status" ? listCheckins(client, namespace, signal) : new Map<string, number>(),
      checkHistoryWriters(all, { client, now: view.now, signal }),
    ]);
    const { silent: stoppedWriters, doubt: warning } = writers;
    const intervals = {
      ownMs: writers.checkinIntervalMs ?? settings.agentCheckinIntervalMs,
      readFleetMs: () => readFleetCheckinInterval(client, signal),
    };
    const read = { counts, stoppedWriters, offlineClusters: await filterMissedCheckins(checkins, intervals, view.now) };
    const found = lookUpHistories(all, { ...requested, cluster: settings.queryCluster, mayBeCluster });
    if (all.length === 0) printNote(describeMissingHistory(namespace));
    else if (found.named?.length === 0) printNote(describeUnknownHistory({ namespace, name: requested.name }, all));
    if (found.named?.length === 0) return 1;
    const output = buildOutput({ ...found, present: markSettlingTargets(read, { histories: all, now: view.now }).present });
    if (typeof output === "string") printNote(output);
    else if (settings.historyOutput === "json")
      stdout.write(toPrintableJson({ ...toNotRunningJson(stoppedWriters), ...output.json() }));
    else if (all.length > 0) stdout.write(stoppedWriters.map((it) => formatWriterWarning(it, view)).join("") + output.text());
    if (warning !== "") stderr.write(formatLine(`signalman ${subcommand}: ${warning}`, view.width));
    return typeof output === "string" ? 1 : 0;
  } catch (error) {
    printNote(describeHistoryError(error, namespace));
    return 1;
  }
}

/**
 * If no namespace is given, `status` shows all namespaces, and so does `history` if the context's namespace has no history. Both
 * need the permission for that.
 */
async function listInScope(
  list: (namespace: string) => Promise<readonly RolloutHistory[]>,
  { subcommand, namespace, isGiven }: { subcommand: string; namespace: string; isGiven: boolean },
) {
  if (isGiven || namespace === "") return { namespace, all: await list(namespace) };
  const inNamespace = subcommand === "history" ? await list(namespace) : null;
  const clusterWide = inNamespace === null || inNamespace.length === 0 ? await list("").catch(nullIfForbidden) : null;
  return clusterWide === null ? { namespace, all: inNamespace ?? (await list(namespace)) } : { namespace: "", all: clusterWide };
}

function formatWriterWarning(writer: StoppedWriter, view: TerminalView): string {
  const text = formatStoppedWriter(writer, view.now, (ms) => formatZonedTime(ms, view));
  return `${formatLine(text, view.width)}\n`;
}

function toNotRunningJson(stopped: readonly StoppedWriter[]): object {
  const notRunning = stopped.map(({ lease, lastSeenMs }) => ({ lease, lastSeenTime: toJsonTime(lastSeenMs ?? undefined) }));
  return notRunning.length === 0 ? {} : { notRunning };
}

/** A name that no GitRepo and no app has may be a cluster's. */
export function lookUpHistories(
  all: readonly RolloutHistory[],
  { name, cluster, mayBeCluster }: { readonly name: string; readonly cluster: string; readonly mayBeCluster: boolean },
): Omit<HistoryLookup, "present"> {
  if (name === "") return { all, named: null, cluster };
  const apps = buildBundleApps(buildGitRepoApps(all), { splitsLabelled: true });
  const gitRepoHistories = findHistoriesByName(name, all);
  const named = [
    ...gitRepoHistories,
    ...findBundlesByName(name, apps).filter((it) => !gitRepoHistories.includes(it.parent ?? it)),
  ];
  const isCluster =
    named.length === 0 &&
    cluster === "" &&
    mayBeCluster &&
    getClusterContents(buildGitRepoApps(all), name, emptyLiveStatus).apps.length > 0;
  if (isCluster) return { all, named: null, cluster: name };
  return { all, named: named.length > 0 ? named : findBundlesByName(name, apps, { isLoose: true }), cluster };
}

function createTerminalView(
  { historyOutput, allNamespaces }: Settings,
  stdout: Writable & { readonly columns?: number },
): TerminalView {
  return {
    now: systemClock.now(),
    offsetAt: (ms) => -new Date(ms).getTimezoneOffset(),
    width: getOutputWidth(historyOutput, stdout),
    showsNamespaces: allNamespaces,
  };
}

/** Parses `NAMESPACE/NAME` as `explain` does, and `NAME` or `KIND/NAME` as kubectl does. A part that is not given is "". */
function parseGitRepoOperand(operands: readonly string[], settings: Settings): GitRepoName | SettingProblem {
  const { queryTime } = settings;
  // A shell splits `--at 2h ago`, and the duration alone means the same.
  const words = operands.filter((it) => queryTime === "" || it !== "ago");
  const [text] = words;
  if (text === undefined) return { namespace: "", name: "" };
  const requested = parseSourceNameOrBare(text);
  if (words.length > 1 || requested === null || !/^[\w./-]+$/.test(text)) {
    const found = words.map((it) => JSON.stringify(it.slice(0, 100))).join(", ");
    const remedy = queryTime === "" ? "" : " Quote a time that contains spaces.";
    return { code: "WrongArguments", message: `expected one GitRepo (NAMESPACE/NAME or NAME), but found ${found}.${remedy}` };
  }
  const conflict = checkNamespaceConflict(requested, settings);
  return conflict === "" ? requested : { code: "SettingConflict", message: conflict };
}

/** Accepts each name that a table shows: a GitRepo's, that of one target's object in `kubectl get`, or an app's. */
function findHistoriesByName(name: string, all: readonly RolloutHistory[]): readonly RolloutHistory[] {
  const byGitRepo = all.filter((it) => it.gitRepo === name);
  // A GitRepo's name hides the same name of an app or an object only within its own namespace.
  const addOtherNamespaces = (found: readonly RolloutHistory[], more: readonly RolloutHistory[]) => {
    const namespaces = new Set(found.map((it) => it.namespace));
    return [...found, ...more.filter((it) => !namespaces.has(it.namespace))];
  };
  const hasName = (app: HistoryApp) => [name, toHelmOpRecordName(name)].some((it) => it.toLowerCase() === app.name.toLowerCase());
  const apps = buildGitRepoApps(all).filter((app) => hasName(app) && app.stages.every((it) => it.history.gitRepo !== name));
  const byApp = apps.flatMap((app) => app.stages.map((it) => it.history));
  const byObject = all.filter((it) => toHistoryName(it) === name);
  return addOtherNamespaces(addOtherNamespaces(byGitRepo, byApp), byObject);
}

function describeUnknownHistory({ namespace, name }: GitRepoName, all: readonly RolloutHistory[]): string {
  const gitRepoApps = buildGitRepoApps(all);
  const apps = [...gitRepoApps, ...buildBundleApps(gitRepoApps)];
  const candidates = [...all, ...apps.map((it) => ({ namespace: it.namespace, gitRepo: it.name }))];
  const near = findClosestMatch(name, new Set(candidates.map((it) => it.gitRepo)));
  const suggestion = candidates.find((it) => it.gitRepo === near);
  const remedy =
    suggestion === undefined
      ? '"signalman status -A" lists the GitRepos that have a history. To record one, select the GitRepo in a Notification with "history: {}".'
      : `Did you mean ${getSourceKey(suggestion)}?`;
  return `there is no history for ${namespace === "" ? "" : `${namespace}/`}${name}. ${remedy}`;
}
