import { getHealthyForMs } from "../../core/gate/gate-durations.ts";
import { assignWebhookId } from "../../core/delivery/stream/webhook-id.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { isAppEvent } from "../../core/event-schema/event-types.ts";
import { toOneLine } from "../../core/text/one-line.ts";
import type { Instance } from "../../destinations/destination.ts";
import type { Settings } from "../../settings/settings.ts";
import type { Subcommand } from "../../settings/subcommands.ts";
import { getValidNotification } from "../check/check-source.ts";
import { readNotificationFiles } from "../check/read-notifications.ts";
import { describeClusterError } from "../cluster-problem.ts";
import type { Command } from "../invocation.ts";
import { selectTestMessages } from "./select-test-messages.ts";
import { isLiveEvent, liveEvents } from "./live-events.ts";
import { buildSampleTestMessages } from "./sample-test-messages.ts";
import type { TestMessage, TestMessageSet } from "./test-message.ts";
import { type CommandContext, defineCommand } from "../command.ts";
import type { EventType, Problem } from "../../core/notification/rule.ts";
import { setBoardUrl } from "../../core/message/links/board-link.ts";
import { findNotificationWarnings } from "../../core/notification/resolving/warnings.ts";
import { findLostAuth } from "../../core/notification/resolving/lost-auth.ts";
import { checkDefaultExists } from "../../core/notification/resolving/override-problems.ts";
import { withDefaultNamespace } from "../check/placeholders.ts";
import { resolveGitRepoNamespace, checkNamespaceConflict } from "../named-git-repo.ts";

export interface TestCommandContext extends CommandContext {
  /** The selected rules, each with the message that it would get. */
  readonly tests: readonly TestMessage[];
  readonly notifications: TestMessageSet["notifications"];
  /** The Signalman instance that would send the messages. */
  readonly instance: Instance;
  /** The names of the Secrets that are defined in the files. */
  readonly secretsInFiles: readonly string[];
}

/**
 * Defines `render` or `send`, which reads the files, validates them as `check` does, and resolves them for a sample or for the
 * GitRepo of `--gitrepo`. Its exit code is that of `use`, or:
 * - 1 if a Notification is invalid or the cluster cannot be read
 * - 2 for wrong usage or an unreadable file
 */
export function defineTestMessageCommand(subcommand: Subcommand, use: (call: TestCommandContext) => Promise<number>): Command {
  const run = async (call: CommandContext) => {
    const { settings, operands, printNote, usageError } = call;
    const { event } = settings;
    if (operands.length === 0) return usageError("specify at least one file or folder, or - for standard input.");
    const conflict = event === "" ? "" : checkFlagConflicts(event, settings);
    if (conflict !== "") return usageError(conflict);
    const files = await readNotificationFiles(operands, call);
    if (typeof files === "number") return files;
    const valid = files.notifications.map(getValidNotification).filter((it) => it !== null);
    const notifications = valid.map((it) => withDefaultNamespace(it, settings.shownNamespace));
    if (event === "") return usageError(`--event is required. For example, use --event ${suggestEvent(notifications)}.`);
    for (const { message, code } of listWarnings(notifications)) printNote(`${toOneLine(message)} [${code}]`);
    const built = await buildTestMessages(notifications, event, call);
    const { tests, notes, clusterUid } = built;
    const problems = listErrors(built);
    for (const { message, code } of problems) printNote(`${toOneLine(message)} [${code}]`);
    for (const note of notes) printNote(toOneLine(note));
    const chosen = selectTestMessages(tests, settings);
    if (typeof chosen === "string") return usageError(toOneLine(chosen));
    const instance = { name: settings.name, cluster: clusterUid, shard: "" };
    const prepared = chosen.map((it) => skipIfGate(addBoardLink(setInstallation(it, settings.name), settings.boardUrl)));
    const exitCode = await use({
      ...call,
      tests: prepared,
      notifications: built.notifications,
      instance,
      secretsInFiles: files.secrets,
    });
    return exitCode === 0 && problems.length > 0 ? 1 : exitCode;
  };
  return defineCommand(subcommand, run, describeClusterError);
}

/** An event for which the files send something. */
function suggestEvent(notifications: readonly Notification[]): EventType {
  const rules = buildSampleTestMessages(notifications, "GitRepoReady").tests.map((it) => it.rule);
  const events = rules.filter((it) => !it.suspended).flatMap((it) => [...it.events]);
  return events.find((it) => it === "GitRepoReady") ?? events[0] ?? "GitRepoReady";
}

function listWarnings(valid: readonly Notification[]): readonly Problem[] {
  return valid.flatMap((it) => [
    ...findNotificationWarnings(it, { valid, invalid: [], isComplete: false }),
    ...findLostAuth(it, valid),
  ]);
}

function listErrors({ notifications: valid, problems }: TestMessageSet): readonly Problem[] {
  const orphanOverrides = valid.flatMap((it) => checkDefaultExists(it, { valid, invalid: [] }));
  return [
    ...orphanOverrides.map((it) => ({
      ...it,
      message: `An override requires the file of the Notification that it overrides. In these files: ${it.message}`,
    })),
    ...problems.filter((it) => !it.isWarning).map((it) => it.problem),
  ];
}

/** The error if the flags do not fit the event, or each other; otherwise "". */
function checkFlagConflicts(event: EventType, settings: Settings): string {
  const { gitRepo, sampleApp, sampleAppNamespace, sampleAppLabels } = settings;
  const describesApp = sampleAppNamespace !== "" || sampleAppLabels.length > 0;
  if (!isAppEvent(event) && (describesApp || sampleApp !== ""))
    return `${event} is not an app event. Omit the flags that start with --app, or choose an event such as AppFailed.`;
  if (gitRepo === null) return "";
  if (describesApp) return "with --gitrepo, the app's real namespace and labels are used. Omit --app-namespace and --app-label.";
  if (isLiveEvent(event) || isAppEvent(event)) return checkNamespaceConflict(gitRepo, settings);
  return `${event} cannot be built from a GitRepo's current state. Omit --gitrepo to use a sample, or choose an app event or one of ${liveEvents.join(", ")}.`;
}

/** Sets the installation's name, as `run` does for its rules and messages. */
function setInstallation(test: TestMessage, installation: string): TestMessage {
  if (installation === "") return test;
  const rule = { ...test.rule, installation };
  return { ...test, rule, message: assignWebhookId({ ...test.message, installation }, test.stream, rule) };
}

/** Links the message to the board even without a history destination. `run` requires one, but the files seldom contain it. */
function addBoardLink(test: TestMessage, boardUrl: string): TestMessage {
  if (boardUrl === "") return test;
  const rule = { ...test.rule, boardUrl };
  return { ...test, rule, message: setBoardUrl(rule, test.message) };
}

function skipIfGate(test: TestMessage): TestMessage {
  return getHealthyForMs(test.rule) === 0
    ? test
    : { ...test, skipReason: "it is a gate, which depends on soak time instead of events" };
}

async function buildTestMessages(
  notifications: readonly Notification[],
  event: EventType,
  call: CommandContext,
): Promise<TestMessageSet> {
  const { settings } = call;
  const { gitRepo } = settings;
  if (gitRepo === null || !(isLiveEvent(event) || isAppEvent(event)))
    return buildSampleTestMessages(notifications, event, settings);
  // Imported late, because a sample needs no Kubernetes client.
  const { buildLiveTestMessages } = await import("./live-test-messages.ts");
  return await buildLiveTestMessages(notifications, { ...(await resolveGitRepoNamespace(gitRepo, call)), event }, call);
}
