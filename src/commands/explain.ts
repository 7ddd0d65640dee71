import { parseFullOrBareName } from "../core/fleet/helm-op.ts";
import { systemClock } from "../clock/system-clock.ts";
import { readSettings } from "../settings/settings.ts";
import { settingsTable } from "../settings/settings-table.ts";
import { workloadSettings } from "../settings/workload-settings.ts";
import { describeClusterError } from "./cluster-problem.ts";
import { explainRules } from "./explain/explain-rules.ts";
import { formatExplanations, isReadyButUnconfirmed, toVerdictJson } from "./explain/explanation.ts";
import { listStuckReports, formatStuckReports } from "./explain/stuck-reports.ts";
import { readVerdictWorkloads } from "./explain/read-workloads.ts";
import { readActiveRules } from "./explain/active-rules.ts";
import { formatRulesJson, formatRules } from "./explain/format-rules.ts";
import { findUnseenHead, toUnseenHeadJson, formatUnseenHead } from "./explain/unseen-head.ts";
import { computeOverallRollout, computeLiveVerdicts } from "./explain/verdicts.ts";
import type { Invocation } from "./invocation.ts";
import { LiveCluster } from "./live-cluster.ts";
import { type CommandContext, defineCommand } from "./command.ts";
import type { GitRepoName } from "./missing-git-repo-error.ts";
import { toIsoTime } from "../core/message/event-document.ts";
import { resolveCheckinInterval } from "./checkin-interval.ts";
import { formatOfflineNote, findGitRepoOfflineClusters } from "./explain/offline-clusters.ts";
import { resolveGitRepoNamespace, checkNamespaceConflict } from "./named-git-repo.ts";

/**
 * `explain NS/GITREPO`, or `explain NS/helmop/NAME`: shows whether the commit is deployed, in each target. If not, shows which
 * part of the rule is not met, for which bundle and cluster, and since when. Evaluates as `run` does, with the cluster's current
 * state and the state that `run` stored. If it can query the git host, it shows whether Fleet is behind the branch. Exit codes: 0
 * deployed everywhere, or ready before the install; 1 not (yet) deployed; 2 wrong usage.
 * With `--notifications`: shows what is sent for the GitRepo, and where each field comes from. Exit codes: 0 success; 1 a
 * Notification has a problem; 2 wrong usage.
 */
export function explainCommand(invocation: Invocation): Promise<number> {
  const { env, whyNoHost } = filterUsableVariables(invocation);
  const run = (call: CommandContext) => runExplain(call, whyNoHost);
  return defineCommand("explain", run, (error) => describeClusterError(error, { forbidden: forbiddenRemedy }))({
    ...invocation,
    env,
  });
}

/** The variables without which `explain` would read another cluster, or evaluate differently. */
const { kubeconfig, agentCheckinIntervalMs, repositoryPolicy } = settingsTable;
const essentialVariables = new Set<string>(
  [kubeconfig, agentCheckinIntervalMs, repositoryPolicy, ...Object.values(workloadSettings)].map((it) => it.variable),
);

/**
 * A shell may have an APP_ID or a proxy that is meant for another program. If such a variable is invalid, `explain`
 * continues without the git host, and `whyNoHost` gives the reason.
 */
function filterUsableVariables({ args, env }: Invocation): { env: Invocation["env"]; whyNoHost: string } {
  const parsed = readSettings("explain", { args, env });
  if (parsed.kind !== "refused") return { env, whyNoHost: "" };
  const kept = Object.fromEntries(Object.entries(env).filter(([name]) => essentialVariables.has(name)));
  return { env: kept, whyNoHost: parsed.problems.map((it) => it.message).join(" ") };
}

async function runExplain(call: CommandContext, whyNoHost: string): Promise<number> {
  const { settings, operands, stdout, printNote, usageError } = call;
  const named = parseFullOrBareName(operands[0] ?? "");
  if (operands.length !== 1 || named === null)
    return usageError("specify one GitRepo as NAMESPACE/NAME, or one HelmOp as NAMESPACE/helmop/NAME.");
  const conflict = checkNamespaceConflict(named, settings);
  if (conflict !== "") return call.rejectSettings({ code: "SettingConflict", message: conflict });
  if (whyNoHost !== "" && !settings.explainNotifications)
    printNote(`skipping the check of the branch head on the git host: ${whyNoHost}`);
  const request = { ...(await resolveGitRepoNamespace(named, call)), mayQueryHost: whyNoHost === "" };
  const { text, isOk } = await (settings.explainNotifications
    ? explainNotifications(request, call)
    : explainDeployment(request, call));
  stdout.write(text);
  return isOk ? 0 : 1;
}

/** No role in one namespace can allow `explain`, because BundleDeployments are in the namespaces of their clusters. */
const forbiddenRemedy =
  'explain requires cluster-wide read access. Use an administrator\'s kubeconfig, or run "signalman status", which only requires the role signalman-viewer.';

interface ExplainResult {
  readonly text: string;
  readonly isOk: boolean;
}

/** Explains whether the commit is deployed. */
async function explainDeployment(
  request: GitRepoName & { readonly mayQueryHost: boolean },
  call: CommandContext,
): Promise<ExplainResult> {
  const { namespace, name } = request;
  const { settings, connections, signal } = call;
  const client = await connections.kubernetes();
  const interval = { namespace, given: settings.agentCheckinIntervalMs, now: systemClock.now() };
  const cluster = await LiveCluster.load(client, {
    checkinIntervalMs: await resolveCheckinInterval(client, interval, signal),
    signal,
  });
  const now = systemClock.now();
  const live = cluster.gitRepo({ namespace, name }, now);
  const { rules, notes: ruleNotes } = await readActiveRules(
    client,
    { namespace, name, grants: settings.repositoryPolicy },
    signal,
  );
  const snapshot = { cluster, live, now };
  const { verdicts, notes: workloadNotes } = await readVerdictWorkloads(computeLiveVerdicts(rules, snapshot), snapshot, call);
  const notes = [...workloadNotes, ...ruleNotes];
  const overallRollout = computeOverallRollout(verdicts, snapshot);
  const stuck = listStuckReports(cluster.streams, live.view.gitRepo.uid);
  const unseen = request.mayQueryHost ? await findUnseenHead(live, rules, call) : null;
  const offline = findGitRepoOfflineClusters(live.view, now);
  // Before the install, Fleet's objects are the only evidence. After it, only a confirmed commit is a success.
  const isBeforeInstall = rules.length === 0 && ruleNotes.length === 0 && cluster.deliveries.length === 0;
  const isOk = overallRollout.phase === "ready" || (isBeforeInstall && isReadyButUnconfirmed(overallRollout, live));
  if (settings.explainOutput === "json") {
    const targets = verdicts.map(({ rollout, notifications }) => ({
      target: rollout.target,
      notifications,
      ...toVerdictJson(rollout),
    }));
    const json = {
      gitRepo: { namespace, name },
      ...toVerdictJson(overallRollout),
      ...toUnseenHeadJson(unseen),
      ...(offline.length > 0 && {
        silentClusters: offline.map((it) => ({ name: it.name, lastSeenTime: toIsoTime(it.lastSeenMs) })),
      }),
      targets,
      heldBack: stuck,
      remarks: notes,
    };
    return { text: `${JSON.stringify(json, null, 2)}\n`, isOk };
  }
  const text = formatExplanations(verdicts, { now, hasStoredMemory: live.hasStoredMemory });
  const behind = formatUnseenHead(unseen, live.view.gitRepo, now);
  return {
    text: [
      text,
      offline.length === 0 ? "" : `  ${formatOfflineNote(offline)}\n`,
      behind,
      formatStuckReports(stuck),
      ...notes.map((it) => `${it}\n`),
    ].join(""),
    isOk,
  };
}

/** Explains which messages are sent for the GitRepo. */
async function explainNotifications(
  { namespace, name }: GitRepoName,
  { settings, connections, signal }: CommandContext,
): Promise<ExplainResult> {
  const client = await connections.kubernetes();
  const rules = await explainRules(client, { namespace, name, grants: settings.repositoryPolicy }, signal);
  const text = settings.explainOutput === "json" ? formatRulesJson(rules) : formatRules(rules);
  return { text, isOk: rules.problems.length === 0 };
}
