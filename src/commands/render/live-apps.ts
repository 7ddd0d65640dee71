import { appsOn } from "../../core/app/apps-on.ts";
import { namesOf } from "../../core/app/name.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { reportedGitRepo } from "../../core/message/compose.ts";
import { sampleMessage } from "../../core/message/sample-message.ts";
import type { RepositoryPolicy } from "../../core/notification/resolving/repository-policy.ts";
import type { StageSources } from "../../core/notification/resolving/stages.ts";
import type { Rule } from "../../core/notification/rule.ts";
import type { Rollout } from "../../core/verdict/rollout.ts";
import { ClusterStages } from "../../core/state/cluster-stages.ts";
import { pastIn, productionIn, toNameOf } from "../../core/state/app-names.ts";
import type { AppEvent } from "../../core/event-schema/event-types.ts";
import type { LiveCluster, LiveGitRepo } from "../live-cluster.ts";
import { streamKeyOf, type Trial } from "./trial.ts";
import { stagesIn } from "../../core/message/stage-data.ts";
import { namedPlaces } from "../../core/app/placed-apps.ts";

interface Naming {
  readonly policy: RepositoryPolicy;
  /** Without them, no cluster overrules the stage in a name. */
  readonly stageSources: StageSources | undefined;
}

/** Gives the GitRepo's apps the names and stages that `run` gives them. They depend on the other GitRepos too. */
export function withLiveNames(
  live: LiveGitRepo,
  { inventory, streams }: LiveCluster,
  { policy, stageSources }: Naming,
): LiveGitRepo {
  const streamsByUid = Map.groupBy(streams, (it) => it.gitRepoUid);
  const toName = (gitRepo: GitRepoRecord) =>
    toNameOf(gitRepo, { inventory, policy, past: pastIn(streamsByUid.get(gitRepo.uid) ?? []) });
  const production =
    stageSources && productionIn(live.view, new ClusterStages(stageSources, inventory), live.memory.absences.untargeted);
  const own = { ...toName(live.view.gitRepo), production: production && (() => production) };
  const others = [...inventory.gitRepos()].filter((it) => it.uid !== own.gitRepo.uid);
  const names = namesOf([own, ...others.map(toName)]).get(own);
  return { ...live, view: { ...live.view, gitRepo: { ...own.gitRepo, ...names } } };
}

/** A sample of the event for each app and stage in the rule's target. A filter for failures must be tried while the app is healthy. */
export function appTrials(
  rule: Rule,
  { rollout, event, unfit }: { rollout: Rollout; event: AppEvent; unfit: string },
): readonly Trial[] {
  const { identityOf } = appsOn(rollout, {});
  const place = { target: rule.target, gitRepo: reportedGitRepo(rollout.gitRepo) };
  const bundles = [...(rollout.targetBundles?.byName.values() ?? [])].filter((it) => it.isOnTarget);
  return bundles.flatMap(({ record }) => {
    const sample = sampleMessage(event, place, identityOf(record));
    return (rollout.stages?.ofBundle(record.name) ?? stagesIn(sample)).map((stage) => {
      const on = stage.isOfCluster && namedPlaces([{ stage: stage.name, clusters: [] }]);
      const message = { ...sample, stages: [stage], ...(on && sample.apps && { apps: { ...sample.apps, on } }) };
      return { rule, message, stream: streamKeyOf(rule, message), unfit };
    });
  });
}
