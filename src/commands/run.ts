import { once } from "node:events";
import { getErrorMessage } from "../core/text/error-message.ts";
import { toOneLine } from "../core/text/one-line.ts";
import { systemClock } from "../clock/system-clock.ts";
import { createLog, type Log } from "../telemetry/log.ts";
import { version } from "../telemetry/version.ts";
import { redactSecrets } from "../secrets/redact-secrets.ts";
import { waitForFolderChange } from "./run/folder-change.ts";
import { resolveGitHubAccess } from "./run/github-access.ts";
import { startSignalman } from "./run/start-signalman.ts";
import { defineCommand } from "./command.ts";

/**
 * `run`: the watcher and the GitHub App in one process, until SIGTERM. Exit codes: 0; 1 cannot start; 2 invalid settings.
 */
export const runCommand = defineCommand("run", async (call) => {
  const log = createLog({ level: call.settings.logLevel });
  try {
    const { settings, warning } = resolveGitHubAccess(call.settings);
    const signalman = await startSignalman(settings, log);
    log.info({ version, ops: signalman.opsUrl, app: signalman.appUrl }, "started");
    if (warning !== "") log.warn(warning);
    await waitForShutdown(settings.restartOn, { signal: call.signal, log });
    await signalman.stop();
    log.info("stopped");
    return 0;
  } catch (error) {
    log.fatal({ version, error }, `cannot start: ${redactSecrets(toOneLine(getErrorMessage(error)))}`);
    return 1;
  }
});

/** Waits until `signal` is aborted or a file in the folder `restartOn` changes. */
async function waitForShutdown(restartOn: string, { signal, log }: { signal: AbortSignal; log: Log }): Promise<void> {
  if (restartOn !== "") {
    const isChanged = await waitForFolderChange(restartOn, { clock: systemClock, signal });
    if (isChanged) log.info({ folder: restartOn }, "the mounted Secret has changed; exiting to restart with the new values");
    return;
  }
  if (!signal.aborted) await once(signal, "abort");
}
