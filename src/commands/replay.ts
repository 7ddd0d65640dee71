import { oneLine } from "../core/text/one-line.ts";
import { readNotifications } from "./check/read-notifications.ts";
import { withAssumedSecrets } from "./replay/assumed-secrets.ts";
import { readCommits, readRecording } from "./replay/recording.ts";
import { replayRecording } from "./replay/replay-recording.ts";
import { unselecting } from "./replay/withheld.ts";
import { type Call, command, messageOf } from "./command.ts";

/**
 * `replay FILE… --notification N`: plays recordings under a virtual clock and prints every request that would be sent, one JSON
 * line each. Standard error lists messages that a problem blocks, and Notifications that select no GitRepo. Exit codes:
 * - 0: success
 * - 1: a Notification is invalid, a request cannot be built, or a recording cannot be read
 * - 2: wrong usage, or a Notification cannot be read
 */
export const replay = command("replay", replayFiles, messageOf);

async function replayFiles(call: Call): Promise<number> {
  const { settings, operands, stdout, say } = call;
  if (operands.length === 0 || settings.notifications.length === 0)
    return call.misuse("specify at least one recording and one --notification FILE.");
  const written = await readNotifications(settings.notifications, call);
  if (typeof written === "number") return written;
  const given = settings.commits === "" ? null : await readCommits(settings.commits);
  let exitCode = 0;
  for (const file of operands) {
    const recording = withAssumedSecrets(await readRecording(file));
    const placed = written.notifications.map(({ object }) => withNamespace(object, recording.meta.namespace));
    const withheld = new Set<string>();
    const { gitHubConfirms, name } = settings;
    const commits = given ?? recording.meta.git;
    const input = { recording, commits, notifications: placed, settings, gitHubConfirms, name };
    await replayRecording(
      input,
      (request) => stdout.write(`${JSON.stringify(request)}\n`),
      (reason) => withheld.add(reason),
    );
    for (const it of [...unselecting(placed, recording), ...withheld]) say(oneLine(it));
    if (withheld.size > 0) exitCode = 1;
  }
  return exitCode;
}

/** A Notification without a namespace gets the recording's namespace, as it gets the context's namespace from kubectl. */
function withNamespace(object: unknown, namespace: string): unknown {
  const { kind, metadata } = object as { kind?: string; metadata?: { namespace?: string } };
  if (kind !== "Notification" || metadata === undefined || metadata.namespace !== undefined) return object;
  return { ...(object as object), metadata: { ...metadata, namespace } };
}
