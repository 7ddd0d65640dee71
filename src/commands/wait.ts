import { systemClock } from "../clock/system-clock.ts";
import type { SettingProblem } from "../settings/setting-problem.ts";
import type { Settings } from "../settings/settings.ts";
import { type WaitResult, followStatus } from "./wait/follow-status.ts";
import { StatusReader } from "./wait/status-reader.ts";
import { createWaitHost } from "./wait/wait-host.ts";
import { defineCommand } from "./command.ts";

const exitCodes: Readonly<Record<WaitResult["kind"], number>> = { deployed: 0, failed: 1, refused: 2, timeUp: 3 };

/**
 * `wait --repository OWNER/NAME --commit SHA --context NAME`: follows the status that `run` writes on the commit, and prints each
 * change. Only calls the git host, with the workflow's token. Exit codes:
 * - 0: deployed, possibly as part of a newer commit
 * - 1: failed, reverted or rolled back
 * - 2: wrong usage, or the host rejects the request
 * - 3: timed out
 */
export const waitCommand = defineCommand("wait", async ({ settings, connections, signal, stdout, printNote, rejectSettings }) => {
  const problems = checkRequiredSettings(settings);
  const { repository, commit, context, waitTimeoutMs: timeoutMs } = settings;
  if (problems.length > 0 || repository === null) return rejectSettings(...problems);
  const http = await connections.http();
  const waitHost = createWaitHost(settings, http.unguardedFetch);
  const statusRef = { owner: repository.owner, repository: repository.name, commit, context, branch: settings.waitBranch };
  const reader = new StatusReader(waitHost, statusRef);
  const { kind, reason } = await followStatus(
    {
      statusRef,
      timeoutMs,
      clock: systemClock,
      poll: (now, stopped) => reader.poll(now, stopped),
      onStatus: (text) => void stdout.write(`${text}\n`),
      onNote: printNote,
    },
    signal,
  );
  if (reason !== "") printNote(reason);
  return exitCodes[kind];
});

function checkRequiredSettings({
  repository,
  commit,
  context,
  gitHubToken,
  gitHost,
  gitHostUrl,
  gitHostToken,
}: Settings): readonly SettingProblem[] {
  const isGitHub = gitHost === "github";
  const remedies = [
    repository === null && "--repository is required. Use --repository OWNER/NAME.",
    commit === "" && "--commit is required. Specify the full SHA. In a workflow, use ${{ github.sha }}.",
    context === "" && "--context is required. Specify the context of the commit status, such as fleet/fleet-default/shop.",
    isGitHub &&
      repository?.owner.includes("/") === true &&
      "--repository must have the format OWNER/NAME, such as acme/shop. For GitLab subgroups, add --git-host gitlab.",
    isGitHub && gitHostUrl !== "" && "--api-url requires a --git-host other than github. For GitHub, set GITHUB_API_URL.",
    !isGitHub && gitHostUrl === "" && `--api-url is required. Specify the server URL, such as https://${gitHost}.example.com.`,
    !isGitHub && gitHostToken === "" && "GIT_HOST_TOKEN is not set. Set it to a token that can read the repository.",
    isGitHub && gitHubToken === "" && "GITHUB_TOKEN is not set. In a workflow, set it to ${{ github.token }}.",
  ];
  return remedies.filter((it) => it !== false).map((message) => ({ code: "MissingSetting", message }));
}
