import { computeBundleName } from "../fleet/bundle-name.ts";
import type { AppName, BundleApps, GitRepoRecord } from "../fleet/record.ts";
import type { BundleRecord } from "../fleet/bundle-record.ts";
import type { Ledger } from "../pull-requests/ledger.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { parseAppFolder, createNameShortener } from "./folder.ts";
import { readStageLabels } from "./labels.ts";
import { getGitRepoApp, computeAppNames } from "./name.ts";

/*
 * This folder computes all facts about an app, and the outputs only format them. Nothing is stored here: each receiver's stream
 * stores what was reported to that receiver.
 *
 * | question                          | file                                                               |
 * |-----------------------------------|--------------------------------------------------------------------|
 * | what is it called, and its stage? | name.ts, with same-app.ts, same-bundle.ts, folder.ts and stage.ts  |
 * | which stage does a cluster give?  | cluster-stage.ts                                                   |
 * | which number is its version?      | version.ts chooses among those that bundle-versions.ts finds       |
 * | is it healthy now?                | health.ts                                                          |
 * | which alert should be open?       | alert.ts                                                           |
 * | which changes were its own?       | changes.ts                                                         |
 */

/** The fields of an app that filters and templates can read. All strings are untrusted. */
export interface AppIdentity extends AppName {
  /** The Bundle's name, which is unique in its GitRepo, or else `wholeGitRepo`. */
  readonly bundle: string;
  readonly namespace: string;
  readonly labels?: Readonly<Record<string, string>> | undefined;
}

/** Resolves the app names of one GitRepo's bundles, for one stream. */
export interface AppResolver {
  /** The name of the whole GitRepo, treated as one app. */
  readonly whole: AppName;
  /** True if the GitRepo has only ever had one bundle, or has the label `signalman.dev/app`. Its bundles then share versions. */
  readonly isOneApp: boolean;
  /** True if this is the name that a new folder's Bundle would have, and Fleet has not created it. */
  readonly isNotCreated: (bundle: string) => boolean;
  /** A bundle's app. `stage` is set only if it differs from the GitRepo's. `previous` is the last name of a removed bundle. */
  readonly getName: (bundle: string, previous?: AppName) => AppName;
  /** Like `getName`, but each bundle has its own name even if the GitRepo has the label `signalman.dev/app`. */
  readonly getOwnName: (bundle: string, previous?: AppName) => AppName;
  readonly getIdentity: (bundle: Pick<BundleRecord, "name" | "releaseNamespace" | "labels">) => AppIdentity;
}

/** The resolver for the rollout's GitRepo. Bundle names are looked up lazily. */
export function createAppResolver(
  rollout: Rollout,
  ledger: Pick<Ledger, "hasHadSeveralBundles" | "truncatedFolders">,
): AppResolver {
  const { gitRepo } = rollout;
  const { app: whole, bundleApps } = isNamed(gitRepo) ? gitRepo : computeNamesFromRollout(rollout, ledger);
  const isLabelled = readStageLabels(gitRepo)?.app !== undefined;
  const hasSeveralApps = bundleApps.hasSeveralBundles || ledger.hasHadSeveralBundles === true;
  // `bundleApps` was computed before this ledger read the commit's files, so it misses the new folders until the next evaluation.
  const newFolders = (ledger.truncatedFolders ?? []).filter((it) => !bundleApps.truncatedFolders.includes(it));
  const isNotCreated = (bundle: string) => {
    const createdBundles = rollout.applied ? [] : [...(rollout.targetBundles?.byName.keys() ?? [])];
    // A Bundle that sets its own `name` may belong to any folder, so no folder is then known to lack a Bundle.
    return createdBundles.length > 0 && createdBundles.every((it) => it !== bundle && it.startsWith(`${gitRepo.name}-`));
  };
  const getOwnName = (bundle: string, previous?: AppName) => {
    const isOutdated = hasSeveralApps && newFolders.some((it) => computeBundleName(gitRepo.name, it) === bundle);
    const known = isOutdated ? undefined : (bundleApps.byName.get(bundle) ?? previous);
    return (
      known ?? (hasSeveralApps || isNotCreated(bundle) ? deriveNameFromFolder(bundle, gitRepo, ledger) : { name: whole.name })
    );
  };
  const getName = (bundle: string, previous?: AppName) => (isLabelled ? { name: whole.name } : getOwnName(bundle, previous));
  const getIdentity: AppResolver["getIdentity"] = ({ name: bundle, releaseNamespace: namespace = "", labels }) => {
    const { name, stage = whole.stage } = getName(bundle);
    return { bundle, name, namespace, ...(stage && { stage }), ...(labels && { labels }) };
  };
  return { whole, isOneApp: isLabelled || !hasSeveralApps, isNotCreated, getName, getOwnName, getIdentity };
}

/** The app of an existing Bundle, with the stage from its own name or from its GitRepo. */
export function getBundleApp(gitRepo: GitRepoRecord, bundle: string): AppName {
  const whole = getGitRepoApp(gitRepo);
  const { name, stage = whole.stage } = gitRepo.bundleApps?.byName.get(bundle) ?? whole;
  return { name: readStageLabels(gitRepo)?.app === undefined ? name : whole.name, stage };
}

function isNamed(gitRepo: GitRepoRecord): gitRepo is GitRepoRecord & { app: AppName; bundleApps: BundleApps } {
  return gitRepo.app !== undefined && gitRepo.bundleApps !== undefined;
}

/**
 * Computes the app names from the rollout alone. The state has no names for a group of GitRepos, or for a rollout that a CLI
 * command evaluates.
 */
function computeNamesFromRollout(
  { gitRepo, targetBundles }: Rollout,
  history: Pick<Ledger, "hasHadSeveralBundles" | "truncatedFolders">,
) {
  const input = {
    gitRepo,
    isDivided: history.hasHadSeveralBundles,
    cutFolders: history.truncatedFolders,
    bundles: [...(targetBundles?.byName.values() ?? [])].map((it) => it.record),
    getClusterKeys: (bundle: string) => (targetBundles?.byName.get(bundle)?.clusters() ?? []).map((it) => it.key),
  };
  const bundleApps = { byName: new Map<string, AppName>(), hasSeveralBundles: false, truncatedFolders: [] };
  return computeAppNames([input]).get(input) ?? { app: getGitRepoApp(gitRepo), bundleApps };
}

function deriveNameFromFolder(
  bundle: string,
  gitRepo: GitRepoRecord,
  { truncatedFolders }: Pick<Ledger, "truncatedFolders">,
): AppName {
  const shortName = createNameShortener(gitRepo, truncatedFolders)(bundle);
  return { name: parseAppFolder({ name: bundle, shortName }, gitRepo.folders).name || shortName };
}
