import { type ResolvedRules, resolveContextConflicts } from "./context-conflicts.ts";
import { compileCondition } from "../conditions/condition.ts";
import { getFinalNames } from "./final-destinations.ts";
import { canReportSource } from "./helm-ops.ts";
import { limits } from "../../limits.ts";
import { hasSameRuleInputs, compileMatcherWithoutLabels, type SelectedGitRepo } from "./match.ts";
import { type Reservations, removeReservedContexts } from "./reserved-contexts.ts";
import { findAllSpecProblems } from "./resolve-problems.ts";
import { findNotificationWarnings } from "./warnings.ts";
import { type Chain, groupIntoFamilies, getWinningChain, getWorkspaceChain } from "./chains.ts";
import { Levels } from "./levels.ts";
import { memoize } from "./lookup.ts";
import { findFamilyProblems } from "./override-problems.ts";
import { buildChainRules } from "./rules-of-chain.ts";
import { type ClusterReceiver, buildClusterReceivers, buildFamilyRules, buildWorkspaceRules } from "./rules-of-family.ts";
import type { InvalidNotification, Notification, NotificationProblem } from "../schema/notification.ts";
import { allowAnyRepository, applyRepositoryPolicy, markGrantedHistories } from "./repository-policy.ts";
import type { Problem, Rule, TargetSet } from "../rule.ts";
import type { IsOwnHost } from "../../destination/account.ts";
import type { HostUrls } from "../../destination/host.ts";
import { gitHubComUrls } from "../../destination/hosts/github-urls.ts";
import { type StageSources, selectFinestTargets, collectStageSources } from "./stages.ts";
import { addBoardUrl } from "./board-url.ts";
import { addHostPages } from "./host-pages.ts";

export interface RuleResolution {
  /**
   * The rules of a namespace that are independent of any GitRepo, including suspended ones. A default's GitRepo selector is
   * ignored.
   */
  getClusterRules(namespace: string): readonly Rule[];
  /** The possible receivers of the events of a namespace's Clusters, in one list for each destination. */
  getClusterReceivers(namespace: string): readonly (readonly ClusterReceiver[])[];
  /** Problems that do not depend on a GitRepo, such as destinations that no level completes. These make no rules. */
  readonly problems: readonly NotificationProblem[];
  /** Likely mistakes that change no rule. */
  readonly warnings: readonly NotificationProblem[];
  getWarnings(own: Notification): readonly Problem[];
  /**
   * The rules of one GitRepo, suspended ones included, and their conflicts. They depend only on its namespace, name, labels and
   * repository, and for a status context on its branch or revision. The result is cached until one of these changes.
   */
  getRules(gitRepo: SelectedGitRepo): ResolvedRules;
  /** The rules that the GitRepo would have if exactly these levels selected it. */
  getRulesForLevels(selecting: readonly Notification[], gitRepo: SelectedGitRepo): ResolvedRules;
  readonly levels: Levels;
  /** The targets by which the gauge partitions the GitRepo's clusters, independent of destinations. */
  getFinestTargets(gitRepo: SelectedGitRepo): TargetSet;
  /** The targets that determine the stages of a GitRepo's clusters, or of a cluster in this namespace without a GitRepo. */
  getStageSources(subject: SelectedGitRepo | string): StageSources;
}

/** The settings that decide which GitRepos are reported on a git host, and where links lead. By default nothing is limited. */
interface HostAccess extends Omit<Reservations, "getFinalRules"> {
  readonly isOwnHost: IsOwnHost;
  /** The GitHub in Signalman's settings, with or without an account there. */
  readonly ownUrls: HostUrls;
  /** `SIGNALMAN_BOARD_URL`; "" if there is none. */
  readonly boardUrl: string;
  /** The cache of `getRules`. A caller that passes it on to the next resolution must delete the entries that have changed. */
  readonly ruleCache: RuleCache;
}

/** By `namespace/name`. */
export type RuleCache = Map<string, { readonly gitRepo: SelectedGitRepo; readonly rules: ResolvedRules }>;

/**
 * Builds the rules of all Notifications (docs/reference/configuration.md#overrides). For one GitRepo:
 * 1. The Notifications that select it (`Levels`) are grouped into families: a default with its overrides (chains.ts).
 * 2. The levels of each family are merged (`buildFamilyRules`, `buildChainRules`). An invalid default suspends the result.
 * 3. A host's destination gets no rule if the GitRepo's namespace may not report to its repository (`applyRepositoryPolicy`), or
 * for a HelmOp, because a chart has no commit (`canReportSource`).
 * 4. A context that belongs to another namespace, or to a final gate, gets no rule (`removeReservedContexts`).
 * 5. If two commit statuses or check runs have the same name on the GitRepo's host, the newer gets no rule
 * (`resolveContextConflicts`). core/active-rules/context-owners.ts does the same between the GitRepos of one repository.
 */
export function resolveRules(
  notifications: readonly Notification[],
  access: Partial<HostAccess> = {},
  invalid: readonly InvalidNotification[] = [],
): RuleResolution {
  const unlimited = {
    policy: allowAnyRepository,
    isOwnHost: () => true,
    ownUrls: gitHubComUrls,
    boardUrl: "",
    installation: "",
    isWorkspace: () => false,
    ruleCache: new Map(),
  };
  return buildResolution(notifications, { ...unlimited, ...access }, invalid);
}

// Most GitRepos share the same levels, and an edit changes few of them.
const mergeOnce = memoize<readonly Rule[]>();
const targetsOnce = memoize<TargetSet>();
const sourcesOnce = memoize<StageSources>();

function buildResolution(
  notifications: readonly Notification[],
  access: HostAccess,
  invalid: readonly InvalidNotification[],
): RuleResolution {
  const levels = new Levels(notifications, invalid);
  // Many rules share a condition.
  const compileCached = memoizeByKey(compileCondition);
  const { installation, policy } = access;
  const merge = (chain: Chain) =>
    mergeOnce([policy, ...chain], () => buildChainRules(chain, { compileCached, policy })).map((rule): Rule => ({
      ...rule,
      ...(installation !== "" && { installation }),
      ...(!rule.isFinal && levels.isBlocked(chain) && { suspended: true }),
    }));
  // Rules are large, so the GitRepos of one chain share them.
  const shareOnce = memoize<readonly Rule[]>();
  const getChainRules = (chain: Chain) => shareOnce(chain, () => merge(chain));
  const reservations: HostAccess & Reservations = {
    ...access,
    isWorkspace: (namespace) => levels.namespaces.has(namespace) || access.isWorkspace(namespace),
    getFinalRules: createFinalRuleFinder(levels.clusterWide, getChainRules),
  };
  const getTargets = (all: Chain) => targetsOnce(all, () => selectFinestTargets(groupIntoFamilies(all).map(getWinningChain)));
  const getSources = (all: Chain) => sourcesOnce(all, () => collectStageSources(groupIntoFamilies(all).map(getWinningChain)));
  // These three are needed each time the clusters are checked.
  const getNamespaceSources = memoizeByKey((it) =>
    collectStageSources(groupIntoFamilies(levels.listVisibleIn(it)).map(getWorkspaceChain)),
  );
  const getClusterRules = memoizeByKey((it) =>
    groupIntoFamilies(levels.listVisibleIn(it)).flatMap((family) => buildWorkspaceRules(family, getChainRules)),
  );
  const getClusterReceivers = memoizeByKey((it) =>
    groupIntoFamilies(levels.listVisibleIn(it)).flatMap((family) => buildClusterReceivers(family, getChainRules, it)),
  );
  const getRulesForLevels: RuleResolution["getRulesForLevels"] = (selecting, gitRepo) =>
    resolveForGitRepo(gitRepo, { selecting, merge: getChainRules }, reservations);
  let problems: RuleResolution["problems"] | undefined;
  const context = { valid: notifications, invalid, isComplete: true };
  return {
    levels,
    get problems() {
      return (problems ??= findAllSpecProblems(levels.valid, { policy, invalid }));
    },
    get warnings() {
      return notifications.flatMap((it) =>
        findNotificationWarnings(it, context).map((problem) => ({ notification: it.identity, problem })),
      );
    },
    getWarnings: (own) => findNotificationWarnings(own, context),
    getFinestTargets: (gitRepo) => getTargets(levels.findSelecting(gitRepo)),
    getStageSources: (it) => (typeof it === "string" ? getNamespaceSources(it) : getSources(levels.findSelecting(it))),
    getClusterRules,
    getClusterReceivers,
    getRules: memoizeByGitRepo(access.ruleCache, (gitRepo) => getRulesForLevels(levels.findSelecting(gitRepo), gitRepo)),
    getRulesForLevels,
  };
}

type Merge = (chain: Chain) => readonly Rule[];

function resolveForGitRepo(
  gitRepo: SelectedGitRepo,
  { selecting, merge }: { selecting: readonly Notification[]; merge: Merge },
  access: HostAccess & Reservations,
): ResolvedRules {
  const { policy } = access;
  const families = groupIntoFamilies(selecting);
  const applicable = families.flatMap((it) => buildFamilyRules(it, merge)).filter((it) => canReportSource(it, gitRepo));
  const linked = addHostPages(applicable, gitRepo, access.ownUrls);
  const allowed = applyRepositoryPolicy(linked, { gitRepo, policy });
  const unreserved = removeReservedContexts(allowed.rules, gitRepo, access);
  const resolved = resolveContextConflicts(unreserved.rules, gitRepo, access);
  const overrideProblems = families.flatMap((it) => findFamilyProblems(it, gitRepo));
  const problems = [...allowed.problems, ...unreserved.problems, ...resolved.problems, ...overrideProblems];
  return { rules: addBoardUrl(markGrantedHistories(resolved.rules, { gitRepo, policy }), access.boardUrl), problems };
}

function createFinalRuleFinder(upper: readonly Notification[], merge: Merge): Reservations["getFinalRules"] {
  const withFinal = upper
    .filter((it) => getFinalNames(it.spec).size > 0)
    .map((level) => ({ selects: compileMatcherWithoutLabels(level), rules: merge([level]).filter((it) => it.isFinal) }));
  return (gitRepo) => withFinal.filter((it) => it.selects(gitRepo)).flatMap((it) => it.rules);
}

/**
 * Caches a GitRepo's rules until a field that they depend on changes. Each poll creates a new record of the GitRepo, and each of
 * its streams needs the rules. Bounded by `limits.cachedGitReposMax`.
 */
function memoizeByGitRepo(cache: RuleCache, make: RuleResolution["getRules"]): RuleResolution["getRules"] {
  return (gitRepo) => {
    const key = `${gitRepo.namespace}/${gitRepo.name}`;
    const before = cache.get(key);
    if (before !== undefined && hasSameRuleInputs(before.gitRepo, gitRepo)) return before.rules;
    if (cache.size >= limits.cachedGitReposMax) cache.clear();
    const rules = make(gitRepo);
    cache.set(key, { gitRepo, rules });
    return rules;
  };
}

/** Calls `make` once for each key. The results are kept until a Notification changes. */
function memoizeByKey<Result>(make: (key: string) => Result): (key: string) => Result {
  const cache = new Map<string, Result>();
  return (key) => {
    const result = cache.get(key) ?? make(key);
    cache.set(key, result);
    return result;
  };
}
