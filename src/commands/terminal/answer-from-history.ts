import type { Writable } from "node:stream";
import { systemClock } from "../../clock/system-clock.ts";
import { helmOpRecordName, parseSourceNameOrBare } from "../../core/fleet/helm-op.ts";
import { historyName } from "../../core/history/kept-history.ts";
import { type App, appsOf, gitRepoOf } from "../../core/history/questions/apps.ts";
import { bundleAppsOf, bundlesNamed } from "../../core/history/questions/bundle-apps.ts";
import { contentsOf } from "../../core/history/questions/on-cluster.ts";
import { type Present, nothingPresent } from "../../core/history/questions/present.ts";
import { withSettling } from "../../core/history/questions/settling.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { nearest } from "../../core/text/suggest.ts";
import { listCheckins, listFleetCounts } from "../../kubernetes/read-present.ts";
import type { SettingProblem } from "../../settings/setting-problem.ts";
import type { Settings } from "../../settings/settings.ts";
import { historyProblem, noHistory, nullIfForbidden, shownNamespace } from "../history-scope.ts";
import { type SilentWriter, silentAmong, writersOf } from "../history-writers.ts";
import { type Call, command } from "../command.ts";
import type { Command } from "../invocation.ts";
import { silenceText } from "../silence-text.ts";
import { line, printableJson } from "./table.ts";
import { type Answer, type View, timeJson, timeText, widthFor } from "./view.ts";
import type { GitRepoName } from "../missing-git-repo-error.ts";
import { namespaceConflict } from "../named-git-repo.ts";

export interface Found {
  /** Everything that was read. */
  readonly all: readonly RolloutHistory[];
  /** The histories of the GitRepo or the app that was named; null if none was. */
  readonly named: readonly RolloutHistory[] | null;
  /** The cluster that was named; "" if none was. */
  readonly cluster: string;
  readonly present: Present;
}

/** Reads a subcommand's own settings before the cluster is asked. It refuses them, or returns how to answer or why it cannot. */
export type Question = (settings: Settings, view: View) => SettingProblem | ((found: Found) => Answer | string);

/** What `status` and `history` share. Exit codes: 0 answered, also with "not known"; 1 not readable, or no such GitRepo; 2 wrong usage. */
export function answerFromHistory(subcommand: "status" | "history", question: Question): Command {
  return command(subcommand, (call) => ask(subcommand, call, question));
}

async function ask(subcommand: "status" | "history", call: Call, question: Question): Promise<number> {
  const { settings, operands, connections, signal, stdout, stderr, refuse } = call;
  const asked = askedGitRepo(operands, settings);
  if ("code" in asked) return refuse(asked);
  const view = viewOf(settings, stdout);
  const answerOf = question(settings, view);
  if (typeof answerOf !== "function") return refuse(answerOf);
  const say = (message: string) => stderr.write(line(`signalman ${subcommand}: ${message}`));
  let { namespace } = asked;
  try {
    const [client, { listRolloutHistories }] = await Promise.all([
      connections.kubernetes(),
      import("../../kubernetes/rollout-histories.ts"),
    ]);
    const list = (it: string) => listRolloutHistories(client, { namespace: it }, signal);
    const mayBeCluster = subcommand === "status" && settings.askedPullRequest === null && settings.askedCommit === null;
    namespace ||= shownNamespace(settings, client);
    const listed = await listInScope(list, { subcommand, namespace, isGiven: asked.namespace + settings.shownNamespace !== "" });
    const { all } = listed;
    namespace = listed.namespace;
    const [counts, checkins, writers] = await Promise.all([
      subcommand === "status" ? listFleetCounts(client, namespace, signal) : nothingPresent.counts,
      subcommand === "status" ? listCheckins(client, namespace, signal) : new Map<string, number>(),
      writersOf(all, { client, now: view.now, signal }),
    ]);
    const { silent, doubt } = writers;
    const read = { counts, silent, silentClusters: silentAmong(checkins, writers, view.now) };
    const found = foundOf(all, { ...asked, cluster: settings.askedCluster, mayBeCluster });
    if (all.length === 0) say(noHistory(namespace));
    else if (found.named?.length === 0) say(noSuchHistory({ namespace, name: asked.name }, all));
    if (found.named?.length === 0) return 1;
    const answer = answerOf({ ...found, present: withSettling(read, { histories: all, now: view.now }).present });
    if (typeof answer === "string") say(answer);
    else if (settings.historyOutput === "json") stdout.write(printableJson({ ...silentJson(silent), ...answer.json() }));
    else if (all.length > 0) stdout.write(silent.map((it) => silentLine(it, view)).join("") + answer.text());
    if (doubt !== "") stderr.write(line(`signalman ${subcommand}: ${doubt}`, view.width));
    return typeof answer === "string" ? 1 : 0;
  } catch (error) {
    say(historyProblem(error, namespace));
    return 1;
  }
}

/** If no namespace is given, `status` shows all, and so does `history` if that of the context has none. Both need the permission. */
async function listInScope(
  list: (namespace: string) => Promise<readonly RolloutHistory[]>,
  { subcommand, namespace, isGiven }: { subcommand: string; namespace: string; isGiven: boolean },
) {
  if (isGiven || namespace === "") return { namespace, all: await list(namespace) };
  const own = subcommand === "history" ? await list(namespace) : null;
  const ofCluster = own === null || own.length === 0 ? await list("").catch(nullIfForbidden) : null;
  return ofCluster === null ? { namespace, all: own ?? (await list(namespace)) } : { namespace: "", all: ofCluster };
}

function silentLine(writer: SilentWriter, view: View): string {
  return `${line(
    silenceText(writer, view.now, (ms) => timeText(ms, view)),
    view.width,
  )}\n`;
}

function silentJson(silent: readonly SilentWriter[]): object {
  const notRunning = silent.map(({ lease, lastSeenMs }) => ({ lease, lastSeenTime: timeJson(lastSeenMs ?? undefined) }));
  return notRunning.length === 0 ? {} : { notRunning };
}

/** A name that no GitRepo and no app has may be a cluster's. */
export function foundOf(
  all: readonly RolloutHistory[],
  { name, cluster, mayBeCluster }: { readonly name: string; readonly cluster: string; readonly mayBeCluster: boolean },
): Omit<Found, "present"> {
  if (name === "") return { all, named: null, cluster };
  const apps = bundleAppsOf(appsOf(all), { dividesLabelled: true });
  const wholes = historiesNamed(name, all);
  const named = [...wholes, ...bundlesNamed(name, apps).filter((it) => !wholes.includes(it.whole ?? it))];
  const isCluster =
    named.length === 0 && cluster === "" && mayBeCluster && contentsOf(appsOf(all), name, nothingPresent).apps.length > 0;
  if (isCluster) return { all, named: null, cluster: name };
  return { all, named: named.length > 0 ? named : bundlesNamed(name, apps, { isLoose: true }), cluster };
}

function viewOf({ historyOutput, allNamespaces }: Settings, stdout: Writable & { readonly columns?: number }): View {
  return {
    now: systemClock.now(),
    offsetAt: (ms) => -new Date(ms).getTimezoneOffset(),
    width: widthFor(historyOutput, stdout),
    showsNamespaces: allNamespaces,
  };
}

/** Reads `NAMESPACE/NAME` as `explain` does, and `NAME` or `KIND/NAME` as kubectl does. What is not given is "". */
function askedGitRepo(operands: readonly string[], settings: Settings): GitRepoName | SettingProblem {
  const { askedTime } = settings;
  // A shell splits `--at 2h ago`, and the duration alone means the same.
  const words = operands.filter((it) => askedTime === "" || it !== "ago");
  const [text] = words;
  if (text === undefined) return { namespace: "", name: "" };
  const asked = parseSourceNameOrBare(text);
  if (words.length > 1 || asked === null || !/^[\w./-]+$/.test(text)) {
    const found = words.map((it) => JSON.stringify(it.slice(0, 100))).join(", ");
    const remedy = askedTime === "" ? "" : " Quote a time that contains spaces.";
    return { code: "WrongArguments", message: `expected one GitRepo (NAMESPACE/NAME or NAME), but found ${found}.${remedy}` };
  }
  const conflict = namespaceConflict(asked, settings);
  return conflict === "" ? asked : { code: "SettingConflict", message: conflict };
}

/** Takes each name that a table shows: a GitRepo's, that of one target's object in `kubectl get`, or an app's. */
function historiesNamed(name: string, all: readonly RolloutHistory[]): readonly RolloutHistory[] {
  const ofGitRepo = all.filter((it) => it.gitRepo === name);
  // A GitRepo's name hides the same name of an app or an object only within its own namespace.
  const besides = (found: readonly RolloutHistory[], more: readonly RolloutHistory[]) => {
    const namespaces = new Set(found.map((it) => it.namespace));
    return [...found, ...more.filter((it) => !namespaces.has(it.namespace))];
  };
  const isCalled = (app: App) => [name, helmOpRecordName(name)].some((it) => it.toLowerCase() === app.name.toLowerCase());
  const apps = appsOf(all).filter((app) => isCalled(app) && app.stages.every((it) => it.history.gitRepo !== name));
  const ofApp = apps.flatMap((app) => app.stages.map((it) => it.history));
  const ofObject = all.filter((it) => historyName(it) === name);
  return besides(besides(ofGitRepo, ofApp), ofObject);
}

function noSuchHistory({ namespace, name }: GitRepoName, all: readonly RolloutHistory[]): string {
  const known = [
    ...all,
    ...[appsOf(all)].flatMap((it) => [...it, ...bundleAppsOf(it)]).map((it) => ({ namespace: it.namespace, gitRepo: it.name })),
  ];
  const near = nearest(name, new Set(known.map((it) => it.gitRepo)));
  const meant = known.find((it) => it.gitRepo === near);
  const remedy =
    meant === undefined
      ? '"signalman status -A" lists the GitRepos that have a history. To record one, select the GitRepo in a Notification with "history: {}".'
      : `Did you mean ${gitRepoOf(meant)}?`;
  return `there is no history for ${namespace === "" ? "" : `${namespace}/`}${name}. ${remedy}`;
}
