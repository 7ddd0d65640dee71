import { oneLine } from "../core/template/one-line.ts";
import { systemClock } from "../clock/system-clock.ts";
import { readSettings } from "../settings/settings.ts";
import { createLog, type Log } from "../telemetry/log.ts";
import { version } from "../telemetry/version.ts";
import { withoutSecrets } from "../secrets/without-secrets.ts";
import { printSettings } from "../settings/print-settings.ts";
import type { Invocation } from "./invocation.ts";
import { folderChange } from "./run/folder-change.ts";
import { gitHubAccess } from "./run/github-access.ts";
import { startSignalman } from "./run/start-signalman.ts";

/** `run`: the watcher and the GitHub App in one process, until SIGTERM. Exit codes: 0; 1 cannot start; 2 invalid settings. */
export async function run(invocation: Invocation): Promise<number> {
  const read = readSettings("run", invocation);
  if (read.kind !== "settings") return printSettings("run", read, invocation);
  const log = createLog({ level: read.settings.logLevel });
  try {
    const { settings, remark } = gitHubAccess(read.settings);
    const signalman = await startSignalman(settings, log);
    log.info({ version, ops: signalman.opsUrl, app: signalman.appUrl }, "started");
    if (remark !== "") log.warn(remark);
    await ended(settings.restartOn, { signal: invocation.signal ?? new AbortController().signal, log });
    await signalman.stop();
    log.info("stopped");
    return 0;
  } catch (error) {
    log.fatal(
      { version, error },
      `cannot start: ${withoutSecrets(oneLine(error instanceof Error ? error.message : String(error)))}`,
    );
    return 1;
  }
}

/** Waits until `signal` is aborted or a file in the folder `restartOn` changes. */
async function ended(restartOn: string, { signal, log }: { signal: AbortSignal; log: Log }): Promise<void> {
  if (restartOn !== "") {
    const isChanged = await folderChange(restartOn, { clock: systemClock, signal });
    if (isChanged) log.info({ folder: restartOn }, "the mounted Secret has changed; exiting to restart with the new values");
    return;
  }
  if (signal.aborted) return;
  await new Promise<void>((resolve) => signal.addEventListener("abort", () => resolve(), { once: true }));
}
