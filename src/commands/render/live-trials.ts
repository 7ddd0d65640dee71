import type { Notification } from "../../core/notification/schema/notification.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { knownPolicy } from "../../core/notification/resolving/repository-policy.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { Rollout, RolloutPhase } from "../../core/rollout/rollout.ts";
import { systemClock } from "../../clock/system-clock.ts";
import { GitReader } from "../../hosts/git-reader.ts";
import { clusterUid } from "../../kubernetes/cluster-uid.ts";
import { Installation } from "../../kubernetes/installation.ts";
import { assumedSite } from "../assumed-site.ts";
import { LiveCluster } from "../live-cluster.ts";
import { liveJudgement } from "../live-rollout.ts";
import { isGrouping } from "../../core/group/repository-group.ts";
import { asGroup } from "./as-group.ts";
import { type LiveEvent, phaseOfEvent } from "./live-events.ts";
import { liveMessage } from "./live-message.ts";
import { streamKeyOf, type Trial, type Trials } from "./trial.ts";
import { withNamespace } from "../check/placed-anywhere.ts";
import { ownSite } from "../../core/destination/hosts/github-site.ts";
import type { Call } from "../command.ts";
import type { GitRepoName } from "../missing-git-repo-error.ts";

/**
 * The messages that Notifications would send for a GitRepo's current state, using the judge and the stored streams of `run`. A
 * trial is unfit if the event does not match the rollout's phase, so nothing untrue is sent. Rejects if the cluster cannot be
 * read or has no such GitRepo.
 */
export async function liveTrials(
  notifications: readonly Notification[],
  { namespace, name, event }: GitRepoName & { readonly event: LiveEvent },
  { settings, connections, signal }: Call,
): Promise<Trials> {
  const client = await connections.kubernetes();
  const cluster = await LiveCluster.look(client, { checkinIntervalMs: settings.agentCheckinIntervalMs, signal });
  const now = systemClock.now();
  const live = cluster.gitRepo({ namespace, name }, now);
  const { gitRepo } = live.view;
  const policy = knownPolicy(settings.repositoryPolicy);
  const host = policy(gitRepo) ? new GitReader({ hostOf: await connections.hosts(signal), clock: systemClock }) : null;
  const resolution = resolveRules(
    notifications.map((it) => withNamespace(it, namespace)),
    {
      policy,
      isOwnHost: (host) => assumedSite(settings, host).hosts.has(host),
      ownSite: ownSite(settings),
    },
  );
  const { rules, problems } = resolution.rulesOf(gitRepo);
  const remarks = new Set<string>();
  if (rules.length === 0)
    remarks.add(
      `none of these Notifications selects ${namespace}/${name}. A Notification selects GitRepos in its own namespace that match spec.gitRepos`,
    );
  const trials: Trial[] = [];
  for (const rule of rules) {
    const { rollout } = liveJudgement(rule, { live, cluster, now });
    const key = streamKeyOf(rule, { event, gitRepo });
    const single = await liveMessage({ rule, rollout, event, stream: cluster.stream(key), host, now }, signal);
    if (single.unknown !== "") remarks.add(`history and pull requests are left out: ${single.unknown}`);
    if (isGrouping(rule))
      remarks.add(`destination "${rule.destination}" covers all GitRepos of the repository, but only this GitRepo is shown`);
    const message = isGrouping(rule) ? asGroup(single.message) : single.message;
    trials.push({ rule, message, stream: streamKeyOf(rule, message), unfit: unfitness(rollout, { event, rule }) });
  }
  const installation = new Installation(await clusterUid(client, signal));
  for (const delivery of cluster.deliveries) installation.learnFrom(delivery);
  return { trials, problems, remarks: [...remarks], clusterUid: installation.id };
}

const shown: Readonly<Record<RolloutPhase, string>> = { ready: "deployed", deploying: "still deploying", failed: "failed" };

/** Why the event does not apply to the rollout; "" if it applies. */
function unfitness(
  { gitRepo: { namespace, name, suspended }, target, phase, clusters }: Rollout,
  { event, rule }: { event: LiveEvent; rule: Rule },
): string {
  const wanted = phaseOfEvent[event];
  if (suspended && !rule.isFinal) return `the annotation signalman.dev/suspend of ${namespace}/${name} mutes it`;
  if (wanted === null) return target === "" ? "" : "events about the whole GitRepo are not sent per target";
  if (target !== "" && clusters.total === 0) return `${namespace}/${name} has no clusters in this target`;
  const hint = phase === "deploying" ? `; "signalman explain ${namespace}/${name}" says what it waits for` : "";
  return wanted === phase ? "" : `${namespace}/${name} is ${shown[phase]}, so ${event} does not apply${hint}`;
}
