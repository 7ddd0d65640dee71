import type { Writable } from "node:stream";
import { systemClock } from "../../clock/system-clock.ts";
import { helmOpRecordName, parseSourceName } from "../../core/fleet/helm-op.ts";
import { historyName } from "../../core/rollout-history/kept-history.ts";
import { appsOf, gitRepoOf } from "../../core/rollout-history/questions/apps.ts";
import type { RolloutHistory } from "../../core/rollout-history/rollout-history.ts";
import { nearest } from "../../core/template/suggest.ts";
import { printSettings } from "../../settings/print-settings.ts";
import type { SettingProblem } from "../../settings/setting-problem.ts";
import { type Settings, readSettings } from "../../settings/settings.ts";
import { Connections } from "../connections.ts";
import { historyProblem, noHistory, shownNamespace } from "../history-scope.ts";
import type { Invocation } from "../invocation.ts";
import { line, printableJson } from "./table.ts";
import type { Answer, View } from "./view.ts";

/** The width of lines that do not go to a terminal. */
const pipeWidth = 160;

export interface Found {
  /** Everything that was read. */
  readonly all: readonly RolloutHistory[];
  /** The histories of the GitRepo that was named; null if none was. */
  readonly named: readonly RolloutHistory[] | null;
}

/** Reads a verb's own settings. It refuses them before the cluster is asked, or returns how to answer. */
export type Question = (settings: Settings, view: View) => SettingProblem | ((found: Found) => Answer);

/** What `status` and `history` share. Exit codes: 0 answered, also with "not known"; 1 not readable, or no such GitRepo; 2 wrong usage. */
export async function answerFromHistory(verb: "status" | "history", invocation: Invocation, question: Question): Promise<number> {
  const { stdout, stderr, signal = new AbortController().signal } = invocation;
  const refuse = (problem: SettingProblem) => printSettings(verb, { kind: "refused", problems: [problem] }, invocation);
  const read = readSettings(verb, invocation);
  if (read.kind !== "settings") return printSettings(verb, read, invocation);
  const { settings, operands } = read;
  const asked = askedGitRepo(operands, settings);
  if ("code" in asked) return refuse(asked);
  const answerOf = question(settings, viewOf(settings, stdout));
  if (typeof answerOf !== "function") return refuse(answerOf);
  const say = (message: string) => stderr.write(line(`signalman ${verb}: ${message}`));
  const connections = new Connections(settings);
  let { namespace } = asked;
  try {
    const [client, { listRolloutHistories }] = await Promise.all([
      connections.kubernetes(),
      import("../../kubernetes/rollout-histories.ts"),
    ]);
    namespace ||= shownNamespace(settings, client);
    const all = await listRolloutHistories(client, { namespace }, signal);
    const named = asked.name === "" ? null : historiesNamed(asked.name, all);
    if (all.length === 0) say(noHistory(namespace));
    else if (named?.length === 0) say(noSuchHistory({ namespace, name: asked.name }, all));
    if (named?.length === 0) return 1;
    const { text, json } = answerOf({ all, named });
    if (settings.historyOutput === "json") stdout.write(printableJson(json()));
    else if (all.length > 0) stdout.write(text());
    return 0;
  } catch (error) {
    say(historyProblem(error, namespace));
    return 1;
  } finally {
    await connections.close();
  }
}

function viewOf({ historyOutput, allNamespaces }: Settings, stdout: Writable & { readonly columns?: number }): View {
  return {
    now: systemClock.now(),
    offsetAt: (ms) => -new Date(ms).getTimezoneOffset(),
    width: historyOutput === "wide" ? Infinity : stdout.columns || pipeWidth,
    showsNamespaces: allNamespaces,
  };
}

/** Each is "" if it is not given. */
interface AskedGitRepo {
  readonly namespace: string;
  readonly name: string;
}

/** Reads `NAMESPACE/NAME` as `explain` does, and `NAME` or `KIND/NAME` as kubectl does. */
function askedGitRepo(
  operands: readonly string[],
  { shownNamespace: given, askedTime }: Settings,
): AskedGitRepo | SettingProblem {
  // A shell splits `--at 2h ago`, and the duration alone means the same.
  const words = operands.filter((it) => askedTime === "" || it !== "ago");
  const [text] = words;
  if (text === undefined) return { namespace: "", name: "" };
  const [, kind = "", bare] = /^(?:(gitrepo|helmop)s?\/)?([^/]+)$/i.exec(text) ?? [];
  const inContext = (name: string) => ({ namespace: "", name: kind.toLowerCase() === "helmop" ? helmOpRecordName(name) : name });
  const asked = bare === undefined ? parseSourceName(text) : inContext(bare);
  if (words.length > 1 || asked === null || !/^[\w./-]+$/.test(text)) {
    const found = words.map((it) => JSON.stringify(it.slice(0, 100))).join(", ");
    const remedy = askedTime === "" ? "" : " Put a time with spaces in quotes.";
    return { code: "WrongArguments", message: `takes one GitRepo, as NAMESPACE/NAME or NAME, and found ${found}.${remedy}` };
  }
  if (given === "" || asked.namespace === "" || asked.namespace === given) return asked;
  return { code: "SettingConflict", message: `${text} is not in the namespace ${given}. Leave out -n.` };
}

/** Takes each name that a table shows: a GitRepo's, that of one target's object in `kubectl get`, or an app's. */
function historiesNamed(name: string, all: readonly RolloutHistory[]): readonly RolloutHistory[] {
  const ofGitRepo = all.filter((it) => it.gitRepo === name);
  // A GitRepo's name hides the same name of an app or an object only within its own namespace.
  const besides = (found: readonly RolloutHistory[], more: readonly RolloutHistory[]) => {
    const namespaces = new Set(found.map((it) => it.namespace));
    return [...found, ...more.filter((it) => !namespaces.has(it.namespace))];
  };
  const apps = appsOf(all).filter((app) => app.name === name && app.stages.every((it) => it.history.gitRepo !== name));
  const ofApp = apps.flatMap((app) => app.stages.map((it) => it.history));
  const ofObject = all.filter((it) => historyName(it) === name);
  return besides(besides(ofGitRepo, ofApp), ofObject);
}

function noSuchHistory({ namespace, name }: AskedGitRepo, all: readonly RolloutHistory[]): string {
  const near = nearest(name, new Set(all.map((it) => it.gitRepo)));
  const meant = all.find((it) => it.gitRepo === near);
  const remedy =
    meant === undefined
      ? '"signalman status -A" lists the GitRepos that have one. Any other needs a Notification with "history: {}" that selects it.'
      : `Did you mean ${gitRepoOf(meant)}?`;
  return `there is no history of ${namespace === "" ? "" : `${namespace}/`}${name}. ${remedy}`;
}
