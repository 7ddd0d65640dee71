import { oneLine } from "../core/text/one-line.ts";
import { traceRule } from "../core/notification/resolving/trace-rule.ts";
import { isMerged, originsJson, originsText } from "./explain/rule-origins.ts";
import type { ShownRequest } from "./assumed-io.ts";
import { codeOf, renderTrial } from "./render/render-trial.ts";
import { shownRequest } from "./render/shown-request.ts";
import { titleOf, type Trial } from "./render/trial.ts";
import { type TrialCall, withTrials } from "./render/with-trials.ts";

/**
 * `render FILE… --event E`: prints the HTTP requests that Notifications would send for a sample rollout, or for the rollout of
 * `--gitrepo`. Sends nothing. Bodies are exact; secrets are shown as `***`.
 * Exit codes: 0 success; 1 a Notification is invalid or a request cannot be built; 2 wrong usage or an unreadable file.
 */
export const render = withTrials("render", async (call) => {
  const { trials, stdout, say } = call;
  let exitCode = 0;
  for (const trial of trials) {
    const { requests, silence, failure } = await renderTrial(trial, call);
    for (const request of requests) stdout.write(shown(request, trial, call));
    if (silence !== "") say(`${titleOf(trial)} sends nothing: ${oneLine(silence)}`);
    if (failure === null) continue;
    say(`${titleOf(trial)}: ${oneLine(failure.reason)} [${codeOf(failure)}]`);
    exitCode = 1;
  }
  return exitCode;
});

/** As a block of an `.http` file, or as one line of JSON. A destination that is written in several places shows them. */
function shown(request: ShownRequest, trial: Trial, { settings, notifications }: TrialCall): string {
  const { rule } = trial;
  const traced = traceRule(rule, notifications);
  const showsOrigins = isMerged({ rule, traced });
  if (settings.renderOutput === "text") return shownRequest(request, trial, showsOrigins ? originsText(traced, "# ") : "");
  const { notification, destination, target } = rule;
  const origins = showsOrigins && originsJson({ rule, traced });
  return `${JSON.stringify({ notification, destination, target, event: settings.event, request, ...origins })}\n`;
}
