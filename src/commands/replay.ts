import { oneLine } from "../core/template/one-line.ts";
import { readSettings } from "../settings/settings.ts";
import { printSettings } from "../settings/print-settings.ts";
import { readNotifications } from "./check/read-notifications.ts";
import type { Invocation } from "./invocation.ts";
import { withAssumedSecrets } from "./replay/assumed-secrets.ts";
import { readCommits, readRecording } from "./replay/recording.ts";
import { replayRecording } from "./replay/replay-recording.ts";
import { unselecting } from "./replay/withheld.ts";

/**
 * `replay FILE… --notification N`: plays recordings under a virtual clock and prints every request that would be sent, one JSON
 * line each. Standard error lists messages that a problem blocks, and Notifications that select no GitRepo. Exit codes:
 * - 0: success
 * - 1: a Notification is invalid, a request cannot be built, or a recording cannot be read
 * - 2: wrong usage, or a Notification cannot be read
 */
export async function replay(invocation: Invocation): Promise<number> {
  const { stdin, stdout, stderr, signal } = invocation;
  const read = readSettings("replay", invocation);
  if (read.kind !== "settings") return printSettings("replay", read, invocation);
  const { settings, operands } = read;
  if (operands.length === 0 || settings.notifications.length === 0) {
    stderr.write("signalman replay: name at least one recording and one --notification FILE.\n");
    return 2;
  }
  const written = await readNotifications(settings.notifications, { stdin, ...(signal !== undefined && { signal }) });
  if (written.kind === "misuse") {
    return printSettings(
      "replay",
      { kind: "refused", problems: [{ code: "WrongArguments", message: written.message }] },
      invocation,
    );
  }
  if (written.kind === "wrong") {
    stderr.write(written.text);
    return 1;
  }
  try {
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
      for (const it of [...unselecting(input), ...withheld]) stderr.write(`signalman replay: ${oneLine(it)}\n`);
      if (withheld.size > 0) exitCode = 1;
    }
    return exitCode;
  } catch (error) {
    stderr.write(`signalman replay: ${error instanceof Error ? error.message : String(error)}\n`);
    return 1;
  }
}

/** A Notification without a namespace gets the recording's namespace, as it gets the context's namespace from kubectl. */
function withNamespace(object: unknown, namespace: string): unknown {
  const { kind, metadata } = object as { kind?: string; metadata?: { namespace?: string } };
  if (kind !== "Notification" || metadata === undefined || metadata.namespace !== undefined) return object;
  return { ...(object as object), metadata: { ...metadata, namespace } };
}
