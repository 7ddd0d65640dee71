import { createAppResolver } from "../../core/app/app-resolver.ts";
import { computeAppNames } from "../../core/app/name.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { toMessageGitRepo } from "../../core/message/compose.ts";
import { createSampleMessage } from "../../core/message/sample-message.ts";
import type { RepositoryPolicy } from "../../core/notification/resolving/repository-policy.ts";
import type { StageSources } from "../../core/notification/resolving/stages.ts";
import type { Rule } from "../../core/notification/rule.ts";
import type { Rollout } from "../../core/verdict/rollout.ts";
import { ClusterStages } from "../../core/state/cluster-stages.ts";
import { collectNamingHistory, computeProductionByBundle, buildNamingInput } from "../../core/state/app-names.ts";
import type { AppEvent } from "../../core/event-schema/event-types.ts";
import type { LiveCluster, LiveGitRepo } from "../live-cluster.ts";
import { getTestStreamKey, type TestMessage } from "./test-message.ts";
import { getMessageStages } from "../../core/message/stage-data.ts";
import { summarizeLocations } from "../../core/app/app-locations.ts";

interface NamingOptions {
  readonly policy: RepositoryPolicy;
  /** Without them, no cluster overrides the stage in a name. */
  readonly stageSources: StageSources | undefined;
}

/** Gives the GitRepo's apps the names and stages that `run` gives them. They depend on the other GitRepos too. */
export function applyLiveAppNames(
  live: LiveGitRepo,
  { inventory, streams }: LiveCluster,
  { policy, stageSources }: NamingOptions,
): LiveGitRepo {
  const streamsByUid = Map.groupBy(streams, (it) => it.gitRepoUid);
  const toName = (gitRepo: GitRepoRecord) =>
    buildNamingInput(gitRepo, { inventory, policy, history: collectNamingHistory(streamsByUid.get(gitRepo.uid) ?? []) });
  const production =
    stageSources &&
    computeProductionByBundle(live.view, new ClusterStages(stageSources, inventory), live.memory.absences.untargeted);
  const subject = { ...toName(live.view.gitRepo), production: production && (() => production) };
  const others = [...inventory.gitRepos()].filter((it) => it.uid !== subject.gitRepo.uid);
  const names = computeAppNames([subject, ...others.map(toName)]).get(subject);
  return { ...live, view: { ...live.view, gitRepo: { ...subject.gitRepo, ...names } } };
}

/**
 * A sample of the event for each app and stage in the rule's target. Samples let the user test a filter for failures while the
 * app is healthy.
 */
export function buildAppTestMessages(
  rule: Rule,
  { rollout, event, skipReason }: { rollout: Rollout; event: AppEvent; skipReason: string },
): readonly TestMessage[] {
  const { getIdentity } = createAppResolver(rollout, {});
  const sampleFields = { target: rule.target, gitRepo: toMessageGitRepo(rollout.gitRepo) };
  const bundles = [...(rollout.targetBundles?.byName.values() ?? [])].filter((it) => it.isOnTarget);
  return bundles.flatMap(({ record }) => {
    const sample = createSampleMessage(event, sampleFields, getIdentity(record));
    return (rollout.stages?.listForBundle(record.name) ?? getMessageStages(sample)).map((stage) => {
      const on = stage.isOfCluster && summarizeLocations([{ stage: stage.name, clusters: [] }]);
      const message = { ...sample, stages: [stage], ...(on && sample.apps && { apps: { ...sample.apps, on } }) };
      return { rule, message, stream: getTestStreamKey(rule, message), skipReason };
    });
  });
}
