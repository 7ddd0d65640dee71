import { parseFullOrBareName } from "../core/fleet/helm-op.ts";
import { systemClock } from "../clock/system-clock.ts";
import { readSettings } from "../settings/settings.ts";
import { settingsTable } from "../settings/settings-table.ts";
import { workloadSettings } from "../settings/workload-settings.ts";
import { clusterProblem } from "./cluster-problem.ts";
import { explainRules } from "./explain/explain-rules.ts";
import { explanations, isUnconfirmed, rolloutJson } from "./explain/explanation.ts";
import { stuckReports, stuckText } from "./explain/stuck-reports.ts";
import { readWorkloads } from "./explain/read-workloads.ts";
import { rulesInForce } from "./explain/rules-in-force.ts";
import { rulesJson, rulesText } from "./explain/rules-text.ts";
import { unseenHead, unseenHeadJson, unseenHeadText } from "./explain/unseen-head.ts";
import { overall, verdictsOf } from "./explain/verdicts.ts";
import type { Invocation } from "./invocation.ts";
import { LiveCluster } from "./live-cluster.ts";
import { type Call, command } from "./command.ts";
import type { GitRepoName } from "./missing-git-repo-error.ts";
import { isoTime } from "../core/message/event-document.ts";
import { checkinIntervalIn, silenceLine, silentClustersIn } from "./explain/silent-clusters.ts";
import { inItsNamespace, namespaceConflict } from "./named-git-repo.ts";

/**
 * `explain NS/GITREPO`, or `explain NS/helmop/NAME`: shows whether the commit is deployed, in each target. If not, shows which part of the rule
 * is not met, for which bundle and cluster, and since when. Uses the judge of `run`, with the cluster's current state and the
 * state that `run` stored. If it can ask the git host, it says whether Fleet is behind the branch.
 * Exit codes: 0 deployed everywhere, or ready before the install; 1 not (yet) deployed; 2 wrong usage.
 *
 * With `--notifications`: shows what is sent for the GitRepo, and where each field comes from.
 * Exit codes: 0 success; 1 a Notification has a problem; 2 wrong usage.
 */
export function explain(invocation: Invocation): Promise<number> {
  const { env, whyNoHost } = usableVariables(invocation);
  const perform = (call: Call) => answer(call, whyNoHost);
  return command("explain", perform, (error) => clusterProblem(error, { forbidden }))({ ...invocation, env });
}

/** The variables without which `explain` would read another cluster, or judge in another way. */
const { kubeconfig, agentCheckinIntervalMs, repositoryPolicy } = settingsTable;
const essential = new Set<string>(
  [kubeconfig, agentCheckinIntervalMs, repositoryPolicy, ...Object.values(workloadSettings)].map((it) => it.variable),
);

/**
 * A terminal may have an APP_ID or a proxy that is meant for another program. If such a variable is unusable, `explain` goes on
 * without the git host, and `whyNoHost` says why.
 */
function usableVariables({ args, env }: Invocation): { env: Invocation["env"]; whyNoHost: string } {
  const whole = readSettings("explain", { args, env });
  if (whole.kind !== "refused") return { env, whyNoHost: "" };
  const kept = Object.fromEntries(Object.entries(env).filter(([name]) => essential.has(name)));
  return { env: kept, whyNoHost: whole.problems.map((it) => it.message).join(" ") };
}

async function answer(call: Call, whyNoHost: string): Promise<number> {
  const { settings, operands, stdout, say, misuse } = call;
  const named = parseFullOrBareName(operands[0] ?? "");
  if (operands.length !== 1 || named === null)
    return misuse("specify one GitRepo as NAMESPACE/NAME, or one HelmOp as NAMESPACE/helmop/NAME.");
  const conflict = namespaceConflict(named, settings);
  if (conflict !== "") return call.refuse({ code: "SettingConflict", message: conflict });
  if (whyNoHost !== "" && !settings.explainNotifications)
    say(`skipping the check of the branch head on the git host: ${whyNoHost}`);
  const asked = { ...(await inItsNamespace(named, call)), mayAskHost: whyNoHost === "" };
  const { text, isOk } = await (settings.explainNotifications ? sendings(asked, call) : deployment(asked, call));
  stdout.write(text);
  return isOk ? 0 : 1;
}

/** No role in one namespace can allow `explain`, because BundleDeployments are in the namespaces of their clusters. */
const forbidden =
  'explain requires cluster-wide read access. Use an administrator\'s kubeconfig, or run "signalman status", which only requires the role signalman-viewer.';

interface Answer {
  readonly text: string;
  readonly isOk: boolean;
}

/** Is the commit deployed? */
async function deployment(asked: GitRepoName & { readonly mayAskHost: boolean }, call: Call): Promise<Answer> {
  const { namespace, name } = asked;
  const { settings, connections, signal } = call;
  const client = await connections.kubernetes();
  const interval = { namespace, given: settings.agentCheckinIntervalMs, now: systemClock.now() };
  const cluster = await LiveCluster.look(client, {
    checkinIntervalMs: await checkinIntervalIn(client, interval, signal),
    signal,
  });
  const now = systemClock.now();
  const live = cluster.gitRepo({ namespace, name }, now);
  const { rules, remarks: ofRules } = await rulesInForce(client, { namespace, name, grants: settings.repositoryPolicy }, signal);
  const snapshot = { cluster, live, now };
  const { verdicts, remarks: ofWorkloads } = await readWorkloads(verdictsOf(rules, snapshot), snapshot, call);
  const remarks = [...ofWorkloads, ...ofRules];
  const whole = overall(verdicts, snapshot);
  const stuck = stuckReports(cluster.streams, live.view.gitRepo.uid);
  const unseen = asked.mayAskHost ? await unseenHead(live, rules, call) : null;
  const silent = silentClustersIn(live.view, now);
  // Before the install, nobody can rely on more than Fleet's objects show. After it, only a confirmed commit is a success.
  const isBeforeInstall = rules.length === 0 && ofRules.length === 0 && cluster.deliveries.length === 0;
  const isOk = whole.phase === "ready" || (isBeforeInstall && isUnconfirmed(whole, live));
  if (settings.explainOutput === "json") {
    const targets = verdicts.map(({ rollout, notifications }) => ({
      target: rollout.target,
      notifications,
      ...rolloutJson(rollout),
    }));
    const json = {
      gitRepo: { namespace, name },
      ...rolloutJson(whole),
      ...unseenHeadJson(unseen),
      ...(silent.length > 0 && { silentClusters: silent.map((it) => ({ name: it.name, lastSeenTime: isoTime(it.lastSeenMs) })) }),
      targets,
      heldBack: stuck,
      remarks,
    };
    return { text: `${JSON.stringify(json, null, 2)}\n`, isOk };
  }
  const text = explanations(verdicts, { now, isRemembered: live.isRemembered });
  const behind = unseenHeadText(unseen, live.view.gitRepo, now);
  return {
    text: [
      text,
      silent.length === 0 ? "" : `  ${silenceLine(silent)}\n`,
      behind,
      stuckText(stuck),
      ...remarks.map((it) => `${it}\n`),
    ].join(""),
    isOk,
  };
}

/** Explains which messages are sent for the GitRepo. */
async function sendings({ namespace, name }: GitRepoName, { settings, connections, signal }: Call): Promise<Answer> {
  const client = await connections.kubernetes();
  const rules = await explainRules(client, { namespace, name, grants: settings.repositoryPolicy }, signal);
  const text = settings.explainOutput === "json" ? rulesJson(rules) : rulesText(rules);
  return { text, isOk: rules.problems.length === 0 };
}
