import { once } from "node:events";
import { oneLine } from "../core/text/one-line.ts";
import { systemClock } from "../clock/system-clock.ts";
import { createLog, type Log } from "../telemetry/log.ts";
import { version } from "../telemetry/version.ts";
import { withoutSecrets } from "../secrets/without-secrets.ts";
import { folderChange } from "./run/folder-change.ts";
import { gitHubAccess } from "./run/github-access.ts";
import { startSignalman } from "./run/start-signalman.ts";
import { command, messageOf } from "./command.ts";

/** `run`: the watcher and the GitHub App in one process, until SIGTERM. Exit codes: 0; 1 cannot start; 2 invalid settings. */
export const run = command("run", async (call) => {
  const log = createLog({ level: call.settings.logLevel });
  try {
    const { settings, remark } = gitHubAccess(call.settings);
    const signalman = await startSignalman(settings, log);
    log.info({ version, ops: signalman.opsUrl, app: signalman.appUrl }, "started");
    if (remark !== "") log.warn(remark);
    await ended(settings.restartOn, { signal: call.signal, log });
    await signalman.stop();
    log.info("stopped");
    return 0;
  } catch (error) {
    log.fatal({ version, error }, `cannot start: ${withoutSecrets(oneLine(messageOf(error)))}`);
    return 1;
  }
});

/** Waits until `signal` is aborted or a file in the folder `restartOn` changes. */
async function ended(restartOn: string, { signal, log }: { signal: AbortSignal; log: Log }): Promise<void> {
  if (restartOn !== "") {
    const isChanged = await folderChange(restartOn, { clock: systemClock, signal });
    if (isChanged) log.info({ folder: restartOn }, "the mounted Secret has changed; exiting to restart with the new values");
    return;
  }
  if (!signal.aborted) await once(signal, "abort");
}
