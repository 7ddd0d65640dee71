import { getErrorMessage } from "../core/text/error-message.ts";
import { toOneLine } from "../core/text/one-line.ts";
import { readNotificationFiles } from "./check/read-notifications.ts";
import { assumeSecretValues } from "./replay/assumed-secrets.ts";
import { readCommits, readRecording } from "./replay/recording.ts";
import { replayRecording } from "./replay/replay-recording.ts";
import { describeUnusedNotifications } from "./replay/unsent-reasons.ts";
import { type CommandContext, defineCommand } from "./command.ts";

/**
 * `replay FILE… --notification N`: plays recordings under a virtual clock and prints every request that would be sent, one JSON
 * line each. Standard error lists messages that a problem blocks, and Notifications that select no GitRepo. Exit codes:
 * - 0: success
 * - 1: a Notification is invalid, a request cannot be built, or a recording cannot be read
 * - 2: wrong usage, or a Notification cannot be read
 */
export const replayCommand = defineCommand("replay", replayFiles, getErrorMessage);

async function replayFiles(call: CommandContext): Promise<number> {
  const { settings, operands, stdout, printNote } = call;
  if (operands.length === 0 || settings.notifications.length === 0)
    return call.usageError("specify at least one recording and one --notification FILE.");
  const files = await readNotificationFiles(settings.notifications, call);
  if (typeof files === "number") return files;
  const given = settings.commits === "" ? null : await readCommits(settings.commits);
  let exitCode = 0;
  for (const file of operands) {
    const recording = assumeSecretValues(await readRecording(file));
    const namespaced = files.notifications.map(({ object }) => setDefaultNamespace(object, recording.meta.namespace));
    const blocked = new Set<string>();
    const { gitHubConfirms, name } = settings;
    const commits = given ?? recording.meta.git;
    const input = { recording, commits, notifications: namespaced, settings, gitHubConfirms, name };
    const { assumptions } = await replayRecording(
      input,
      (request) => stdout.write(`${JSON.stringify(request)}\n`),
      (reason) => blocked.add(reason),
    );
    for (const it of [...describeUnusedNotifications(namespaced, recording), ...assumptions, ...blocked])
      printNote(toOneLine(it));
    if (blocked.size > 0) exitCode = 1;
  }
  return exitCode;
}

/** A Notification without a namespace gets the recording's namespace, as it gets the context's namespace from kubectl. */
function setDefaultNamespace(object: unknown, namespace: string): unknown {
  const { kind, metadata } = object as { kind?: string; metadata?: { namespace?: string } };
  if (kind !== "Notification" || metadata === undefined || metadata.namespace !== undefined) return object;
  return { ...(object as object), metadata: { ...metadata, namespace } };
}
