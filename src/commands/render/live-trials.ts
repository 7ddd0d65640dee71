import { shellCommand } from "../../core/text/shell-command.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { knownPolicy } from "../../core/notification/resolving/repository-policy.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { Rollout, RolloutPhase } from "../../core/verdict/rollout.ts";
import { systemClock } from "../../clock/system-clock.ts";
import { type AppEvent, isAppEvent } from "../../core/event-schema/event-types.ts";
import { GitReader } from "../../hosts/git-reader.ts";
import { clusterUid } from "../../kubernetes/cluster-uid.ts";
import { Installation } from "../../kubernetes/installation.ts";
import { assumedSite } from "../assumed-site.ts";
import { LiveCluster } from "../live-cluster.ts";
import { liveJudgement, liveStaging } from "../live-rollout.ts";
import { isGrouping } from "../../core/group/repository-group.ts";
import { asGroup } from "./as-group.ts";
import { appTrials, withLiveNames } from "./live-apps.ts";
import { type LiveEvent, phaseOfEvent } from "./live-events.ts";
import { liveMessage } from "./live-message.ts";
import { appliedNotifications, withLiveTargets } from "./live-targets.ts";
import { streamKeyOf, type Trial, type Trials } from "./trial.ts";
import { withNamespace } from "../check/placed-anywhere.ts";
import { ownSite } from "../../core/destination/hosts/github-site.ts";
import type { Call } from "../command.ts";
import type { GitRepoName } from "../missing-git-repo-error.ts";
import { stageRemarks } from "./sample-trials.ts";
import { distinctStages } from "../../core/app/stage.ts";
import { isSameValue } from "../../core/fleet/same-record.ts";

/**
 * The messages that Notifications would send for a GitRepo's current state, using the judge and the stored streams of `run`. A
 * trial is unfit if the event does not match the rollout's phase, so nothing untrue is sent. An App event is always a sample.
 * Rejects if the cluster cannot be read or has no such GitRepo.
 */
export async function liveTrials(
  notifications: readonly Notification[],
  { namespace, name, event }: GitRepoName & { readonly event: LiveEvent | AppEvent },
  { settings, connections, signal }: Call,
): Promise<Trials> {
  const client = await connections.kubernetes();
  const cluster = await LiveCluster.look(client, { checkinIntervalMs: settings.agentCheckinIntervalMs, signal });
  const now = systemClock.now();
  const policy = knownPolicy(settings.repositoryPolicy);
  const seen = cluster.gitRepo({ namespace, name }, now);
  const { gitRepo } = seen.view;
  const host = policy(gitRepo) ? new GitReader({ hostOf: await connections.hosts(signal), clock: systemClock }) : null;
  const placed = notifications.map((it) => withNamespace(it, namespace));
  const applied = await appliedNotifications(client, namespace, signal);
  const resolution = resolveRules(withLiveTargets(placed, applied), {
    policy,
    isOwnHost: (host) => assumedSite(settings, host).hosts.has(host),
    ownSite: ownSite(settings),
  });
  const { rules, problems } = resolution.rulesOf(gitRepo);
  const remarks = new Set<string>();
  if (problems.some((it) => it.problem.code === "RepositoryNotAllowed"))
    remarks.add(
      "this command uses only the grants that you pass. To allow the repository here, add --repository-policy as shown above",
    );
  else if (rules.length === 0)
    remarks.add(
      `none of these Notifications selects ${namespace}/${name}. A Notification selects GitRepos in its own namespace that match spec.gitRepos`,
    );
  // The files replace the Notifications of their names. All others give stages too.
  const others = applied.filter((one) => placed.every((it) => !isSameValue(it.identity, one.identity)));
  const stageSources = resolveRules([...placed, ...others]).stageSourcesOf(gitRepo);
  const live = withLiveNames(seen, cluster, { policy, stageSources });
  const snapshot = { live, cluster, now, stageSources };
  const stages = distinctStages(rules.flatMap((it) => liveStaging(it, snapshot)?.all() ?? []));
  // The Notification's other GitRepos may have further stages.
  for (const it of stageRemarks(placed, { stages, isComplete: false })) remarks.add(it);
  const trials: Trial[] = [];
  for (const rule of rules) {
    const { rollout } = liveJudgement(rule, snapshot);
    if (isAppEvent(event)) {
      trials.push(...appTrials(rule, { rollout, event, unfit: mutedText(gitRepo, rule) }));
      continue;
    }
    const key = streamKeyOf(rule, { event, gitRepo });
    const single = await liveMessage({ rule, rollout, event, stream: cluster.stream(key), host, now }, signal);
    if (single.unknown !== "") remarks.add(`history and pull requests are omitted: ${single.unknown}`);
    if (isGrouping(rule))
      remarks.add(`destination "${rule.destination}" covers all GitRepos of the repository, but only this GitRepo is shown`);
    const message = isGrouping(rule) ? asGroup(single.message) : single.message;
    trials.push({ rule, message, stream: streamKeyOf(rule, message), unfit: unfitness(rollout, { event, rule }) });
  }
  if (isAppEvent(event) && rules.length > 0)
    remarks.add(
      trials.length === 0
        ? `${namespace}/${name} has no app on any cluster`
        : "the GitRepo, the app and its stage are real; the rest is sample data",
    );
  const installation = new Installation(await clusterUid(client, signal));
  for (const delivery of cluster.deliveries) installation.learnFrom(delivery);
  return { trials, notifications: placed, problems, remarks: [...remarks], clusterUid: installation.id };
}

const shown: Readonly<Record<RolloutPhase, string>> = { ready: "deployed", deploying: "still deploying", failed: "failed" };

/** Why the event does not apply to the rollout; "" if it applies. */
function unfitness({ gitRepo, target, phase, clusters }: Rollout, { event, rule }: { event: LiveEvent; rule: Rule }): string {
  const wanted = phaseOfEvent[event];
  const { namespace, name } = gitRepo;
  const muted = mutedText(gitRepo, rule);
  if (muted !== "") return muted;
  if (wanted === null) return "";
  if (target !== "" && clusters.total === 0) return `${namespace}/${name} has no clusters in this target`;
  const explain = shellCommand(["signalman", "explain", `${namespace}/${name}`]);
  const hint = phase === "deploying" ? `; "${explain}" shows what it is waiting for` : "";
  return wanted === phase ? "" : `${namespace}/${name} is ${shown[phase]}, so ${event} does not apply${hint}`;
}

function mutedText({ namespace, name, suspended }: Rollout["gitRepo"], { isFinal }: Rule): string {
  return suspended && !isFinal ? `it is muted by the annotation signalman.dev/suspend on ${namespace}/${name}` : "";
}
