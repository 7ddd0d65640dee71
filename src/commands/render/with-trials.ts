import { healthyForMsOf } from "../../core/gate/gate-times.ts";
import { withWebhookId } from "../../core/delivery/stream/webhook-id.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { oneLine } from "../../core/template/one-line.ts";
import { nearest } from "../../core/template/suggest.ts";
import type { Instance } from "../../destinations/destination.ts";
import { readSettings, type Settings } from "../../settings/settings.ts";
import type { Verb } from "../../settings/verbs.ts";
import { printSettings } from "../../settings/print-settings.ts";
import { validOf } from "../check/check-source.ts";
import { readNotifications } from "../check/read-notifications.ts";
import { clusterProblem } from "../cluster-problem.ts";
import { Connections } from "../connections.ts";
import type { Invocation } from "../invocation.ts";
import { isLiveEvent, liveEvents } from "./live-events.ts";
import { sampleTrials } from "./sample-trials.ts";
import type { Trial, Trials } from "./trial.ts";

/** The trials: the rules that were asked for, each with the message that it would get. */
export interface Found {
  readonly trials: readonly Trial[];
  readonly settings: Settings;
  /** The Signalman instance that would send the messages. */
  readonly instance: Instance;
  readonly connections: Connections;
  readonly signal: AbortSignal;
}

/**
 * Prepares the trials for `render` and `send`: reads the files, validates them as `check` does, and resolves them for a sample or
 * for the GitRepo of `--gitrepo`. Returns the exit code of `use`, or:
 * - 1 if a Notification is invalid or the cluster cannot be read
 * - 2 for wrong usage or an unreadable file
 */
export async function withTrials(verb: Verb, invocation: Invocation, use: (found: Found) => Promise<number>): Promise<number> {
  const { stdin, stderr, signal = new AbortController().signal } = invocation;
  const read = readSettings(verb, invocation);
  if (read.kind !== "settings") return printSettings(verb, read, invocation);
  const { settings, operands } = read;
  const misuse = (message: string) => {
    return printSettings(verb, { kind: "refused", problems: [{ code: "WrongArguments", message }] }, invocation);
  };
  const wrong = wrongCall(settings, operands);
  if (wrong !== "") return misuse(wrong);
  const written = await readNotifications(operands, { stdin, signal });
  if (written.kind === "misuse") return misuse(written.message);
  if (written.kind === "wrong") {
    stderr.write(written.text);
    return 1;
  }
  const notifications = written.notifications.map(validOf).filter((it) => it !== null);
  const connections = new Connections(settings);
  try {
    const { trials, problems, remarks, clusterUid } = await trialsOf(notifications, { settings, connections }, signal);
    for (const { problem } of problems) stderr.write(`signalman ${verb}: ${oneLine(problem.message)} [${problem.code}]\n`);
    for (const remark of remarks) stderr.write(`signalman ${verb}: ${oneLine(remark)}\n`);
    const unknown = unknownName(trials, settings);
    if (unknown !== "") return misuse(unknown);
    const instance = { name: settings.name, cluster: clusterUid, shard: "" };
    const asked = trials.filter((it) => isAskedFor(it, settings)).map((it) => unlessGate(named(it, settings.name)));
    const exitCode = await use({ trials: asked, settings, instance, connections, signal });
    return exitCode === 0 && problems.length > 0 ? 1 : exitCode;
  } catch (error) {
    stderr.write(`signalman ${verb}: ${clusterProblem(error)}\n`);
    return 1;
  } finally {
    await connections.close();
  }
}

/** Gives the trial the installation's name, as `run` does with its rules and messages. */
function named(trial: Trial, installation: string): Trial {
  if (installation === "") return trial;
  const rule = { ...trial.rule, installation };
  return { ...trial, rule, message: withWebhookId({ ...trial.message, installation }, trial.stream, rule) };
}

function unlessGate(trial: Trial): Trial {
  return healthyForMsOf(trial.rule) === 0
    ? trial
    : { ...trial, unfit: "it is a gate, which follows healthy time and not events" };
}

function wrongCall({ event, gitRepo }: Settings, operands: readonly string[]): string {
  if (operands.length === 0) return "name at least one file, folder, or - for the standard input.";
  if (event === "") return "--event is missing. Write --event GitRepoReady, for instance.";
  if (gitRepo === null || isLiveEvent(event)) return "";
  const can = liveEvents.join(", ");
  return `${event} cannot be built from a GitRepo's current state. Omit --gitrepo to use a sample, or choose one of ${can}.`;
}

async function trialsOf(
  notifications: readonly Notification[],
  { settings, connections }: { settings: Settings; connections: Connections },
  signal: AbortSignal,
): Promise<Trials> {
  const { event, gitRepo } = settings;
  if (event === "") throw new Error("no event was asked for");
  if (gitRepo === null || !isLiveEvent(event)) return sampleTrials(notifications, event, settings);
  // Imported late, because a sample needs no Kubernetes client.
  const { liveTrials } = await import("./live-trials.ts");
  return await liveTrials(notifications, { gitRepo, event, settings, connections }, signal);
}

function isAskedFor({ rule }: Trial, { destination, notificationName }: Settings): boolean {
  const isNotification = notificationName === "" || rule.notification.name === notificationName;
  return isNotification && (destination === "" || rule.destination === destination);
}

/** The error if `--notification` or `--destination` matches nothing; otherwise "". */
function unknownName(trials: readonly Trial[], { destination, notificationName }: Settings): string {
  const names = [...new Set(trials.map((it) => it.rule.notification.name))];
  if (notificationName !== "" && !names.includes(notificationName))
    return notThere({ what: "Notification", name: notificationName, names });
  const within = trials.filter((it) => notificationName === "" || it.rule.notification.name === notificationName);
  const destinations = [...new Set(within.map((it) => it.rule.destination))];
  if (destination === "" || destinations.includes(destination)) return "";
  return notThere({ what: "destination", name: destination, names: destinations });
}

function notThere({ what, name, names }: { what: string; name: string; names: readonly string[] }): string {
  const meant = nearest(name, names);
  const remedy = meant === null ? `There are: ${names.join(", ") || "none"}.` : `Did you mean ${meant}?`;
  return `there is no ${what} ${JSON.stringify(name)}. ${remedy}`;
}
