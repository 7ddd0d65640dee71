import { healthyForMsOf } from "../../core/gate/gate-times.ts";
import { withWebhookId } from "../../core/delivery/stream/webhook-id.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { oneLine } from "../../core/template/one-line.ts";
import { nearest } from "../../core/template/suggest.ts";
import type { Instance } from "../../destinations/destination.ts";
import type { Settings } from "../../settings/settings.ts";
import type { Subcommand } from "../../settings/subcommands.ts";
import { validOf } from "../check/check-source.ts";
import { readNotifications } from "../check/read-notifications.ts";
import { clusterProblem } from "../cluster-problem.ts";
import type { Command } from "../invocation.ts";
import { isLiveEvent, liveEvents } from "./live-events.ts";
import { sampleTrials } from "./sample-trials.ts";
import type { Trial, Trials } from "./trial.ts";
import { type Call, command } from "../command.ts";
import type { EventType } from "../../core/notification/rule.ts";

export interface TrialCall extends Call {
  /** The rules that were asked for, each with the message that it would get. */
  readonly trials: readonly Trial[];
  /** The Signalman instance that would send the messages. */
  readonly instance: Instance;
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
    const { event, gitRepo } = settings;
    if (operands.length === 0) return misuse("name at least one file, folder, or - for the standard input.");
    if (event === "") return misuse("--event is missing. Write --event GitRepoReady, for instance.");
    if (gitRepo !== null && !isLiveEvent(event)) {
      const can = liveEvents.join(", ");
      return misuse(
        `${event} cannot be built from a GitRepo's current state. Omit --gitrepo to use a sample, or choose one of ${can}.`,
      );
    }
    const written = await readNotifications(operands, call);
    if (typeof written === "number") return written;
    const notifications = written.map(validOf).filter((it) => it !== null);
    const { trials, problems, remarks, clusterUid } = await trialsOf(notifications, event, call);
    for (const { problem } of problems) say(`${oneLine(problem.message)} [${problem.code}]`);
    for (const remark of remarks) say(oneLine(remark));
    const unknown = unknownName(trials, settings);
    if (unknown !== "") return misuse(unknown);
    const instance = { name: settings.name, cluster: clusterUid, shard: "" };
    const asked = trials.filter((it) => isAskedFor(it, settings)).map((it) => unlessGate(named(it, settings.name)));
    const exitCode = await use({ ...call, trials: asked, instance });
    return exitCode === 0 && problems.length > 0 ? 1 : exitCode;
  };
  return command(subcommand, perform, clusterProblem);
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

async function trialsOf(notifications: readonly Notification[], event: EventType, call: Call): Promise<Trials> {
  const { settings } = call;
  const { gitRepo } = settings;
  if (gitRepo === null || !isLiveEvent(event)) return sampleTrials(notifications, event, settings);
  // Imported late, because a sample needs no Kubernetes client.
  const { liveTrials } = await import("./live-trials.ts");
  return await liveTrials(notifications, { ...gitRepo, event }, call);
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
