import { buildShellCommand } from "../../core/text/shell-command.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { createCommandPolicy } from "../../core/notification/resolving/repository-policy.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { Rollout, RolloutPhase } from "../../core/verdict/rollout.ts";
import { systemClock } from "../../clock/system-clock.ts";
import { type AppEvent, isAppEvent } from "../../core/event-schema/event-types.ts";
import { GitReader } from "../../hosts/git-reader.ts";
import { fetchClusterUid } from "../../kubernetes/cluster-uid.ts";
import { Installation } from "../../kubernetes/installation.ts";
import { guessGitHubUrls } from "../assumed-urls.ts";
import { resolveCheckinInterval } from "../checkin-interval.ts";
import { LiveCluster } from "../live-cluster.ts";
import { evaluateLiveRule, getLiveStageResolver } from "../live-rollout.ts";
import { isGroupingRule } from "../../core/group/repository-group.ts";
import { toGroupMessage } from "./group-message.ts";
import { buildAppTestMessages, applyLiveAppNames } from "./live-apps.ts";
import { type LiveEvent, phaseOfEvent } from "./live-events.ts";
import { buildLiveMessage } from "./live-message.ts";
import { readAppliedNotifications, applyLiveTargets } from "./live-targets.ts";
import { getTestStreamKey, type TestMessage, type TestMessageSet } from "./test-message.ts";
import { withDefaultNamespace } from "../check/placeholders.ts";
import { getOwnGitHubUrls } from "../../core/destination/hosts/github-urls.ts";
import type { CommandContext } from "../command.ts";
import type { GitRepoName } from "../missing-git-repo-error.ts";
import { listUnknownStageWarnings } from "./sample-test-messages.ts";
import { listDistinctStages } from "../../core/app/stage.ts";
import { isSameValue } from "../../core/fleet/same-record.ts";

/**
 * The messages that Notifications would send for a GitRepo's current state, using the evaluation and the stored streams of `run`.
 * A message is skipped if the event does not match the rollout's phase, so nothing untrue is sent. An App event is always a
 * sample. Rejects if the cluster cannot be read or has no such GitRepo.
 */
export async function buildLiveTestMessages(
  notifications: readonly Notification[],
  { namespace, name, event }: GitRepoName & { readonly event: LiveEvent | AppEvent },
  { settings, connections, signal }: CommandContext,
): Promise<TestMessageSet> {
  const client = await connections.kubernetes();
  const interval = { namespace, given: settings.agentCheckinIntervalMs, now: systemClock.now() };
  const cluster = await LiveCluster.load(client, {
    checkinIntervalMs: await resolveCheckinInterval(client, interval, signal),
    signal,
  });
  const now = systemClock.now();
  const policy = createCommandPolicy(settings.repositoryPolicy);
  const liveGitRepo = cluster.gitRepo({ namespace, name }, now);
  const { gitRepo } = liveGitRepo.view;
  const host = policy(gitRepo) ? new GitReader({ getHost: await connections.hosts(signal), clock: systemClock }) : null;
  const namespaced = notifications.map((it) => withDefaultNamespace(it, namespace));
  const applied = await readAppliedNotifications(client, namespace, signal);
  const resolution = resolveRules(applyLiveTargets(namespaced, applied), {
    policy,
    isOwnHost: (host) => guessGitHubUrls(settings, host).hosts.has(host),
    ownUrls: getOwnGitHubUrls(settings),
  });
  const { rules, problems } = resolution.getRules(gitRepo);
  const notes = new Set<string>();
  if (problems.some((it) => it.problem.code === "RepositoryNotAllowed"))
    notes.add(
      "this command uses only the grants that you pass. To allow the repository here, add --repository-policy as shown above",
    );
  else if (rules.length === 0)
    notes.add(
      `none of these Notifications selects ${namespace}/${name}. A Notification selects GitRepos in its own namespace that match spec.gitRepos`,
    );
  // The files replace the cluster's Notifications of the same names. The other Notifications also define stages.
  const others = applied.filter((one) => namespaced.every((it) => !isSameValue(it.identity, one.identity)));
  const stageSources = resolveRules([...namespaced, ...others]).getStageSources(gitRepo);
  const live = applyLiveAppNames(liveGitRepo, cluster, { policy, stageSources });
  const snapshot = { live, cluster, now, stageSources };
  const stages = listDistinctStages(rules.flatMap((it) => getLiveStageResolver(it, snapshot)?.listAll() ?? []));
  // The Notification's other GitRepos may have further stages.
  for (const it of listUnknownStageWarnings(namespaced, { stages, isComplete: false })) notes.add(it);
  const tests: TestMessage[] = [];
  for (const rule of rules) {
    const { rollout } = evaluateLiveRule(rule, snapshot);
    if (isAppEvent(event)) {
      tests.push(...buildAppTestMessages(rule, { rollout, event, skipReason: getMuteReason(gitRepo, rule) }));
      continue;
    }
    const key = getTestStreamKey(rule, { event, gitRepo });
    const single = await buildLiveMessage({ rule, rollout, event, stream: cluster.stream(key), host, now }, signal);
    if (single.omitReason !== "") notes.add(`history and pull requests are omitted: ${single.omitReason}`);
    if (isGroupingRule(rule))
      notes.add(`destination "${rule.destination}" covers all GitRepos of the repository, but only this GitRepo is shown`);
    const message = isGroupingRule(rule) ? toGroupMessage(single.message) : single.message;
    tests.push({ rule, message, stream: getTestStreamKey(rule, message), skipReason: getSkipReason(rollout, { event, rule }) });
  }
  if (isAppEvent(event) && rules.length > 0)
    notes.add(
      tests.length === 0
        ? `${namespace}/${name} has no app on any cluster`
        : "the GitRepo, the app and its stage are real; the rest is sample data",
    );
  const installation = new Installation(await fetchClusterUid(client, signal));
  for (const delivery of cluster.deliveries) installation.restoreFrom(delivery);
  return { tests, notifications: namespaced, problems, notes: [...notes], clusterUid: installation.id };
}

const phaseLabels: Readonly<Record<RolloutPhase, string>> = { ready: "deployed", deploying: "still deploying", failed: "failed" };

/** Why the event does not apply to the rollout; "" if it applies. */
function getSkipReason({ gitRepo, target, phase, clusters }: Rollout, { event, rule }: { event: LiveEvent; rule: Rule }): string {
  const requiredPhase = phaseOfEvent[event];
  const { namespace, name } = gitRepo;
  const muted = getMuteReason(gitRepo, rule);
  if (muted !== "") return muted;
  if (requiredPhase === null) return "";
  if (target !== "" && clusters.total === 0) return `${namespace}/${name} has no clusters in this target`;
  const explain = buildShellCommand(["signalman", "explain", `${namespace}/${name}`]);
  const hint = phase === "deploying" ? `; "${explain}" shows what it is waiting for` : "";
  return requiredPhase === phase ? "" : `${namespace}/${name} is ${phaseLabels[phase]}, so ${event} does not apply${hint}`;
}

function getMuteReason({ namespace, name, suspended }: Rollout["gitRepo"], { isFinal }: Rule): string {
  return suspended && !isFinal ? `it is muted by the annotation signalman.dev/suspend on ${namespace}/${name}` : "";
}
