import { oneLine } from "../core/template/one-line.ts";
import type { Settings } from "../settings/settings.ts";
import type { ShownRequest } from "./assumed-io.ts";
import type { Invocation } from "./invocation.ts";
import { codeOf, renderTrial } from "./render/render-trial.ts";
import { shownRequest } from "./render/shown-request.ts";
import { titleOf, type Trial } from "./render/trial.ts";
import { type Found, withTrials } from "./render/with-trials.ts";

/**
 * `render FILE… --event E`: prints the HTTP requests that Notifications would send for a sample rollout, or for the rollout of
 * `--gitrepo`. Sends nothing. Bodies are exact; secrets are shown as `***`.
 * Exit codes: 0 success; 1 a Notification is invalid or a request cannot be built; 2 wrong usage or an unreadable file.
 */
export async function render(invocation: Invocation): Promise<number> {
  const { stdout, stderr } = invocation;
  return await withTrials("render", invocation, async ({ trials, settings, instance, signal }: Found) => {
    const options = { instance, settings, signal };
    let exitCode = 0;
    for (const trial of trials) {
      const { requests, silence, failure } = await renderTrial(trial, options);
      for (const request of requests) stdout.write(shown(request, { trial, settings }));
      if (silence !== "") stderr.write(`signalman render: ${titleOf(trial)} sends nothing: ${oneLine(silence)}\n`);
      if (failure === null) continue;
      stderr.write(`signalman render: ${titleOf(trial)}: ${oneLine(failure.reason)} [${codeOf(failure)}]\n`);
      exitCode = 1;
    }
    return exitCode;
  });
}

/** As a block of an `.http` file, or as one line of JSON. */
function shown(request: ShownRequest, { trial, settings }: { trial: Trial; settings: Settings }): string {
  if (settings.renderOutput === "text") return shownRequest(request, trial);
  const { notification, destination, target } = trial.rule;
  return `${JSON.stringify({ notification, destination, target, event: settings.event, request })}\n`;
}
