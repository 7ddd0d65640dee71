import { healthyForMsOf } from "../../core/gate/gate-times.ts";
import { withWebhookId } from "../../core/delivery/stream/webhook-id.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { isAppEvent } from "../../core/event-schema/event-types.ts";
import { oneLine } from "../../core/text/one-line.ts";
import type { Instance } from "../../destinations/destination.ts";
import type { Settings } from "../../settings/settings.ts";
import type { Subcommand } from "../../settings/subcommands.ts";
import { validOf } from "../check/check-source.ts";
import { readNotifications } from "../check/read-notifications.ts";
import { clusterProblem } from "../cluster-problem.ts";
import type { Command } from "../invocation.ts";
import { chooseTrials } from "./choose-trials.ts";
import { isLiveEvent, liveEvents } from "./live-events.ts";
import { sampleTrials } from "./sample-trials.ts";
import type { Trial, Trials } from "./trial.ts";
import { type Call, command } from "../command.ts";
import type { EventType, Problem } from "../../core/notification/rule.ts";
import { withBoardOf } from "../../core/message/links/board-link.ts";
import { doubtsOf } from "../../core/notification/resolving/doubts.ts";
import { lostAuthOf } from "../../core/notification/resolving/lost-auth.ts";
import { unknownDefault } from "../../core/notification/resolving/override-problems.ts";
import { withNamespace } from "../check/placed-anywhere.ts";
import { inItsNamespace, namespaceConflict } from "../named-git-repo.ts";

export interface TrialCall extends Call {
  /** The rules that were asked for, each with the message that it would get. */
  readonly trials: readonly Trial[];
  readonly notifications: Trials["notifications"];
  /** The Signalman instance that would send the messages. */
  readonly instance: Instance;
  /** The names of the Secrets that stand in the files. */
  readonly secretsInFiles: readonly string[];
}

/**
 * Makes `render` or `send`, which reads the files, validates them as `check` does, and resolves them for a sample or for the
 * GitRepo of `--gitrepo`. Its exit code is that of `use`, or:
 * - 1 if a Notification is invalid or the cluster cannot be read
 * - 2 for wrong usage or an unreadable file
 */
export function withTrials(subcommand: Subcommand, use: (call: TrialCall) => Promise<number>): Command {
  const perform = async (call: Call) => {
    const { settings, operands, say, misuse } = call;
    const { event } = settings;
    if (operands.length === 0) return misuse("specify at least one file or folder, or - for standard input.");
    const conflict = event === "" ? "" : conflictOf(event, settings);
    if (conflict !== "") return misuse(conflict);
    const written = await readNotifications(operands, call);
    if (typeof written === "number") return written;
    const valid = written.notifications.map(validOf).filter((it) => it !== null);
    const notifications = valid.map((it) => withNamespace(it, settings.shownNamespace));
    if (event === "") return misuse(`--event is required. For example, use --event ${firstEventOf(notifications)}.`);
    for (const { message, code } of doubtsAmong(notifications)) say(`${oneLine(message)} [${code}]`);
    const made = await trialsOf(notifications, event, call);
    const { trials, remarks, clusterUid } = made;
    const problems = problemsOf(made);
    for (const { message, code } of problems) say(`${oneLine(message)} [${code}]`);
    for (const remark of remarks) say(oneLine(remark));
    const chosen = chooseTrials(trials, settings);
    if (typeof chosen === "string") return misuse(oneLine(chosen));
    const instance = { name: settings.name, cluster: clusterUid, shard: "" };
    const asked = chosen.map((it) => unlessGate(linked(named(it, settings.name), settings.boardUrl)));
    const exitCode = await use({
      ...call,
      trials: asked,
      notifications: made.notifications,
      instance,
      secretsInFiles: written.secrets,
    });
    return exitCode === 0 && problems.length > 0 ? 1 : exitCode;
  };
  return command(subcommand, perform, clusterProblem);
}

/** An event for which the files send something. */
function firstEventOf(notifications: readonly Notification[]): EventType {
  const rules = sampleTrials(notifications, "GitRepoReady").trials.map((it) => it.rule);
  const events = rules.filter((it) => !it.suspended).flatMap((it) => [...it.events]);
  return events.find((it) => it === "GitRepoReady") ?? events[0] ?? "GitRepoReady";
}

function doubtsAmong(valid: readonly Notification[]): readonly Problem[] {
  return valid.flatMap((it) => [...doubtsOf(it, { valid, invalid: [], isComplete: false }), ...lostAuthOf(it, valid)]);
}

function problemsOf({ notifications: valid, problems }: Trials): readonly Problem[] {
  const strays = valid.flatMap((it) => unknownDefault(it, { valid, invalid: [] }));
  return [
    ...strays.map((it) => ({
      ...it,
      message: `An override requires the file of the Notification that it overrides. In these files: ${it.message}`,
    })),
    ...problems.filter((it) => !it.isWarning).map((it) => it.problem),
  ];
}

/** The error if the flags do not fit the event, or each other; otherwise "". */
function conflictOf(event: EventType, settings: Settings): string {
  const { gitRepo, triedApp, triedAppNamespace, triedAppLabels } = settings;
  const describesApp = triedAppNamespace !== "" || triedAppLabels.length > 0;
  if (!isAppEvent(event) && (describesApp || triedApp !== ""))
    return `${event} is not an app event. Omit the flags that start with --app, or choose an event such as AppFailed.`;
  if (gitRepo === null) return "";
  if (describesApp) return "with --gitrepo, the app's real namespace and labels are used. Omit --app-namespace and --app-label.";
  if (isLiveEvent(event) || isAppEvent(event)) return namespaceConflict(gitRepo, settings);
  return `${event} cannot be built from a GitRepo's current state. Omit --gitrepo to use a sample, or choose an app event or one of ${liveEvents.join(", ")}.`;
}

/** Gives the trial the installation's name, as `run` does with its rules and messages. */
function named(trial: Trial, installation: string): Trial {
  if (installation === "") return trial;
  const rule = { ...trial.rule, installation };
  return { ...trial, rule, message: withWebhookId({ ...trial.message, installation }, trial.stream, rule) };
}

/** Gives the trial the board's address. The files seldom show the history that `run` would ask for. */
function linked(trial: Trial, boardUrl: string): Trial {
  if (boardUrl === "") return trial;
  const rule = { ...trial.rule, boardUrl };
  return { ...trial, rule, message: withBoardOf(rule, trial.message) };
}

function unlessGate(trial: Trial): Trial {
  return healthyForMsOf(trial.rule) === 0
    ? trial
    : { ...trial, unfit: "it is a gate, which depends on soak time instead of events" };
}

async function trialsOf(notifications: readonly Notification[], event: EventType, call: Call): Promise<Trials> {
  const { settings } = call;
  const { gitRepo } = settings;
  if (gitRepo === null || !(isLiveEvent(event) || isAppEvent(event))) return sampleTrials(notifications, event, settings);
  // Imported late, because a sample needs no Kubernetes client.
  const { liveTrials } = await import("./live-trials.ts");
  return await liveTrials(notifications, { ...(await inItsNamespace(gitRepo, call)), event }, call);
}
