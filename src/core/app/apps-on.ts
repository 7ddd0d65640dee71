import { bundleNameOf } from "../fleet/bundle-name.ts";
import type { AppName, BundleApps, BundleRecord, GitRepoRecord } from "../fleet/record.ts";
import type { Ledger } from "../pull-requests/ledger.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { appFolderIn, shortNaming } from "./folder.ts";
import { stageLabelsOf } from "./labels.ts";
import { appOfGitRepo, namesOf } from "./name.ts";

/*
 * This folder computes all facts about an app, and the outputs only format them. Nothing is stored here: each receiver's stream
 * stores what was reported to that receiver.
 *
 * | question                          | file                                                               |
 * |-----------------------------------|--------------------------------------------------------------------|
 * | what is it called, and its stage? | name.ts, with same-app.ts, same-bundle.ts, folder.ts and stage.ts  |
 * | which stage does a cluster give?  | cluster-stage.ts                                                   |
 * | which number is its version?      | version.ts chooses among those that versions-on.ts finds           |
 * | is it healthy now?                | health.ts                                                          |
 * | which alert should be open?       | alert.ts                                                           |
 * | which changes were its own?       | changes.ts                                                         |
 */

/** What filters and templates read of an app. All texts are untrusted. */
export interface AppIdentity extends AppName {
  /** The Bundle's name, which is unique in its GitRepo, or else `wholeGitRepo`. */
  readonly bundle: string;
  readonly namespace: string;
  readonly labels?: Readonly<Record<string, string>> | undefined;
}

/** The apps of one GitRepo, as one stream reads them. */
export interface AppsOn {
  /** The GitRepo taken as one app. */
  readonly whole: AppName;
  /** True if the GitRepo has only ever had one bundle, or has the label `signalman.dev/app`. Its bundles then share versions. */
  readonly isOneApp: boolean;
  /** True if this is the name that a new folder's Bundle would have, and Fleet has not made it. */
  readonly isUnmade: (bundle: string) => boolean;
  /** A bundle's app, with a `stage` only if that is not the GitRepo's. `former` is what a removed bundle was last called. */
  readonly nameOf: (bundle: string, former?: AppName) => AppName;
  /** Like `nameOf`, but each bundle has a name of its own even if the GitRepo has the label `signalman.dev/app`. */
  readonly partOf: (bundle: string, former?: AppName) => AppName;
  readonly identityOf: (bundle: Pick<BundleRecord, "name" | "releaseNamespace" | "labels">) => AppIdentity;
}

/** The apps of the rollout's GitRepo. A bundle's name is looked up only when a caller asks for it. */
export function appsOn(rollout: Rollout, ledger: Pick<Ledger, "isDivided" | "cutFolders">): AppsOn {
  const { gitRepo } = rollout;
  const { app: whole, bundleApps } = isNamed(gitRepo) ? gitRepo : namedAlone(rollout, ledger);
  const isLabelled = stageLabelsOf(gitRepo)?.app !== undefined;
  const isDivided = bundleApps.isDivided || ledger.isDivided === true;
  // `bundleApps` was computed before this ledger read the commit's files, so it lacks the new folders until the next pass.
  const learnt = (ledger.cutFolders ?? []).filter((it) => !bundleApps.cutFolders.includes(it));
  const isUnmade = (bundle: string) => {
    const made = rollout.applied ? [] : [...(rollout.targetBundles?.byName.keys() ?? [])];
    // A Bundle that sets its own `name` may belong to any folder, so no folder is then known to lack a Bundle.
    return made.length > 0 && made.every((it) => it !== bundle && it.startsWith(`${gitRepo.name}-`));
  };
  const partOf = (bundle: string, former?: AppName) => {
    const isOutdated = isDivided && learnt.some((it) => bundleNameOf(gitRepo.name, it) === bundle);
    const known = isOutdated ? undefined : (bundleApps.byName.get(bundle) ?? former);
    return known ?? (isDivided || isUnmade(bundle) ? byFolder(bundle, gitRepo, ledger) : { name: whole.name });
  };
  const nameOf = (bundle: string, former?: AppName) => (isLabelled ? { name: whole.name } : partOf(bundle, former));
  const identityOf: AppsOn["identityOf"] = ({ name: bundle, releaseNamespace: namespace = "", labels }) => {
    const { name, stage = whole.stage } = nameOf(bundle);
    return { bundle, name, namespace, ...(stage && { stage }), ...(labels && { labels }) };
  };
  return { whole, isOneApp: isLabelled || !isDivided, isUnmade, nameOf, partOf, identityOf };
}

/** The app of a Bundle that exists, with the stage that its own name or its GitRepo gives it. */
export function appOfBundle(gitRepo: GitRepoRecord, bundle: string): AppName {
  const whole = appOfGitRepo(gitRepo);
  const { name, stage = whole.stage } = gitRepo.bundleApps?.byName.get(bundle) ?? whole;
  return { name: stageLabelsOf(gitRepo)?.app === undefined ? name : whole.name, stage };
}

function isNamed(gitRepo: GitRepoRecord): gitRepo is GitRepoRecord & { app: AppName; bundleApps: BundleApps } {
  return gitRepo.app !== undefined && gitRepo.bundleApps !== undefined;
}

/**
 * Names the apps from the rollout alone. The state has no names for a group of GitRepos, or for a rollout judged by a command.
 */
function namedAlone({ gitRepo, targetBundles }: Rollout, past: Pick<Ledger, "isDivided" | "cutFolders">) {
  const toName = {
    gitRepo,
    isDivided: past.isDivided,
    cutFolders: past.cutFolders,
    bundles: [...(targetBundles?.byName.values() ?? [])].map((it) => it.record),
    clusterKeysOf: (bundle: string) => (targetBundles?.byName.get(bundle)?.clusters() ?? []).map((it) => it.key),
  };
  const bundleApps = { byName: new Map<string, AppName>(), isDivided: false, cutFolders: [] };
  return namesOf([toName]).get(toName) ?? { app: appOfGitRepo(gitRepo), bundleApps };
}

function byFolder(bundle: string, gitRepo: GitRepoRecord, { cutFolders }: Pick<Ledger, "cutFolders">): AppName {
  const shortName = shortNaming(gitRepo, cutFolders)(bundle);
  return { name: appFolderIn({ name: bundle, shortName }, gitRepo.paths).name || shortName };
}
