import { type Settled, settleContexts } from "./context-conflicts.ts";
import { compileCondition } from "../conditions/condition.ts";
import { finalNamesOf } from "./final-destinations.ts";
import { canReport } from "./helm-ops.ts";
import { limits } from "../../limits.ts";
import { isSelectedAlike, matcherWithoutLabels, type SelectedGitRepo } from "./match.ts";
import { type Reservations, settleReserved } from "./reserved-contexts.ts";
import { problemsAmong } from "./resolve-problems.ts";
import { doubtsOf } from "./doubts.ts";
import { type Chain, familiesOf, winningChain, workspaceChain } from "./chains.ts";
import { Levels } from "./levels.ts";
import { memoize } from "./lookup.ts";
import { familyProblems } from "./override-problems.ts";
import { rulesOfChain } from "./rules-of-chain.ts";
import { type ClusterReceiver, clusterReceiversOf, gitRepoRulesOf, workspaceRulesOf } from "./rules-of-family.ts";
import type { InvalidNotification, Notification, NotificationProblem } from "../schema/notification.ts";
import { anyRepository, settlePolicy, withGrant } from "./repository-policy.ts";
import type { Problem, Rule, TargetSet } from "../rule.ts";
import type { IsOwnHost } from "../../destination/account.ts";
import type { Site } from "../../destination/host.ts";
import { gitHubCom } from "../../destination/hosts/github-site.ts";
import { type StageSources, finestTargets, stageSourcesOf } from "./stages.ts";
import { withBoard } from "./with-board.ts";
import { withPages } from "./with-pages.ts";

export interface Resolution {
  /** The rules of a namespace apart from any GitRepo, suspended ones included. A default's GitRepo selector is ignored. */
  clusterRulesOf(namespace: string): readonly Rule[];
  /** Who may get the events of a namespace's Clusters, in one list for each destination. */
  clusterReceiversOf(namespace: string): readonly (readonly ClusterReceiver[])[];
  /** Problems that do not depend on a GitRepo, such as destinations that no level completes. These make no rules. */
  readonly problems: readonly NotificationProblem[];
  /** Likely mistakes that change no rule. */
  readonly warnings: readonly NotificationProblem[];
  warningsOf(own: Notification): readonly Problem[];
  /**
   * The rules of one GitRepo, suspended ones included, and their conflicts. They depend only on its namespace, name, labels and
   * repository, and for a status context on its branch or revision. The result is cached until one of these changes.
   */
  rulesOf(gitRepo: SelectedGitRepo): Settled;
  /** The rules that the GitRepo would have if exactly these levels selected it. */
  rulesUnder(selecting: readonly Notification[], gitRepo: SelectedGitRepo): Settled;
  readonly levels: Levels;
  /** The targets by which the gauge divides the GitRepo's clusters, independent of destinations. */
  finestTargetsOf(gitRepo: SelectedGitRepo): TargetSet;
  /** What gives the stages of a GitRepo's clusters, or of a cluster in this namespace apart from any GitRepo. */
  stageSourcesOf(subject: SelectedGitRepo | string): StageSources;
}

/** The settings that decide which GitRepos are reported on a git host, and where links lead. By default nothing is limited. */
interface HostAccess extends Omit<Reservations, "finalRulesOf"> {
  readonly isOwnHost: IsOwnHost;
  /** The GitHub in Signalman's settings, with or without an account there. */
  readonly ownSite: Site;
  /** `SIGNALMAN_BOARD_URL`; "" if there is none. */
  readonly boardUrl: string;
  /** The cache of `rulesOf`. A caller that passes it on to the next resolution must delete the entries that have changed. */
  readonly knownRules: KnownRules;
}

/** By `namespace/name`. */
export type KnownRules = Map<string, { readonly gitRepo: SelectedGitRepo; readonly rules: Settled }>;

/**
 * Makes the rules of all Notifications (docs/reference/configuration.md#overrides). For one GitRepo:
 *
 * 1. The Notifications that select it (`Levels`) are sorted into families: a default with its overrides (chains.ts).
 * 2. The levels of each family are merged (`gitRepoRulesOf`, `rulesOfChain`). An invalid default suspends the result.
 * 3. A host's destination makes no rule if the GitRepo's namespace may not report to its repository (`settlePolicy`). It makes
 *    none for a HelmOp either, because a chart has no commit (`canReport`).
 * 4. A context that belongs to another namespace, or to a final gate, makes no rule (`settleReserved`).
 * 5. If two commit statuses or check runs have the same name on the GitRepo's host, the younger makes no rule
 *    (`settleContexts`). core/active-rules/context-owners.ts does the same between the GitRepos of one repository.
 */
export function resolveRules(
  notifications: readonly Notification[],
  access: Partial<HostAccess> = {},
  invalid: readonly InvalidNotification[] = [],
): Resolution {
  const unlimited = {
    policy: anyRepository,
    isOwnHost: () => true,
    ownSite: gitHubCom,
    boardUrl: "",
    installation: "",
    isWorkspace: () => false,
    knownRules: new Map(),
  };
  return resolve(notifications, { ...unlimited, ...access }, invalid);
}

// Most GitRepos share the same levels, and an edit changes few of them.
const mergeOnce = memoize<readonly Rule[]>();
const targetsOnce = memoize<TargetSet>();
const sourcesOnce = memoize<StageSources>();

function resolve(
  notifications: readonly Notification[],
  access: HostAccess,
  invalid: readonly InvalidNotification[],
): Resolution {
  const levels = new Levels(notifications, invalid);
  // Many rules share a condition.
  const conditionOf = cached(compileCondition);
  const { installation, policy } = access;
  const merge = (chain: Chain) =>
    mergeOnce([policy, ...chain], () => rulesOfChain(chain, { conditionOf, policy })).map((rule): Rule => ({
      ...rule,
      ...(installation !== "" && { installation }),
      ...(!rule.isFinal && levels.isHeldBack(chain) && { suspended: true }),
    }));
  // Rules are large, so the GitRepos of one chain share them.
  const shareOnce = memoize<readonly Rule[]>();
  const share = (chain: Chain) => shareOnce(chain, () => merge(chain));
  const reservations: HostAccess & Reservations = {
    ...access,
    isWorkspace: (namespace) => levels.namespaces.has(namespace) || access.isWorkspace(namespace),
    finalRulesOf: finalRulesAmong(levels.clusterWide, share),
  };
  const targetsUnder = (all: Chain) => targetsOnce(all, () => finestTargets(familiesOf(all).map(winningChain)));
  const sourcesUnder = (all: Chain) => sourcesOnce(all, () => stageSourcesOf(familiesOf(all).map(winningChain)));
  // These three are needed each time the clusters are checked.
  const sourcesIn = cached((it) => stageSourcesOf(familiesOf(levels.in(it)).map(workspaceChain)));
  const rulesIn = cached((it) => familiesOf(levels.in(it)).flatMap((family) => workspaceRulesOf(family, share)));
  const receiversIn = cached((it) => familiesOf(levels.in(it)).flatMap((family) => clusterReceiversOf(family, share, it)));
  const rulesUnder: Resolution["rulesUnder"] = (selecting, gitRepo) => settle(gitRepo, { selecting, merge: share }, reservations);
  let problems: Resolution["problems"] | undefined;
  const around = { valid: notifications, invalid, isComplete: true };
  return {
    levels,
    get problems() {
      return (problems ??= problemsAmong(levels.valid, { policy, invalid }));
    },
    get warnings() {
      return notifications.flatMap((it) => doubtsOf(it, around).map((problem) => ({ notification: it.identity, problem })));
    },
    warningsOf: (own) => doubtsOf(own, around),
    finestTargetsOf: (gitRepo) => targetsUnder(levels.selecting(gitRepo)),
    stageSourcesOf: (it) => (typeof it === "string" ? sourcesIn(it) : sourcesUnder(levels.selecting(it))),
    clusterRulesOf: rulesIn,
    clusterReceiversOf: receiversIn,
    rulesOf: onceForEach(access.knownRules, (gitRepo) => rulesUnder(levels.selecting(gitRepo), gitRepo)),
    rulesUnder,
  };
}

type Merge = (chain: Chain) => readonly Rule[];

function settle(
  gitRepo: SelectedGitRepo,
  { selecting, merge }: { selecting: readonly Notification[]; merge: Merge },
  access: HostAccess & Reservations,
): Settled {
  const { policy } = access;
  const families = familiesOf(selecting);
  const applicable = families.flatMap((it) => gitRepoRulesOf(it, merge)).filter((it) => canReport(it, gitRepo));
  const linked = withPages(applicable, gitRepo, access.ownSite);
  const allowed = settlePolicy(linked, { gitRepo, policy });
  const unreserved = settleReserved(allowed.rules, gitRepo, access);
  const settled = settleContexts(unreserved.rules, gitRepo, access);
  const ofOverrides = families.flatMap((it) => familyProblems(it, gitRepo));
  const problems = [...allowed.problems, ...unreserved.problems, ...settled.problems, ...ofOverrides];
  return { rules: withBoard(withGrant(settled.rules, { gitRepo, policy }), access.boardUrl), problems };
}

function finalRulesAmong(upper: readonly Notification[], merge: Merge): Reservations["finalRulesOf"] {
  const withFinal = upper
    .filter((it) => finalNamesOf(it.spec).size > 0)
    .map((level) => ({ selects: matcherWithoutLabels(level), rules: merge([level]).filter((it) => it.isFinal) }));
  return (gitRepo) => withFinal.filter((it) => it.selects(gitRepo)).flatMap((it) => it.rules);
}

/**
 * Caches a GitRepo's rules until a field that they depend on changes. Each poll makes a new record of the GitRepo, and each of
 * its streams asks for the rules. Bounded by `limits.gitReposKnownMax`.
 */
function onceForEach(known: KnownRules, make: Resolution["rulesOf"]): Resolution["rulesOf"] {
  return (gitRepo) => {
    const key = `${gitRepo.namespace}/${gitRepo.name}`;
    const before = known.get(key);
    if (before !== undefined && isSelectedAlike(before.gitRepo, gitRepo)) return before.rules;
    if (known.size >= limits.gitReposKnownMax) known.clear();
    const rules = make(gitRepo);
    known.set(key, { gitRepo, rules });
    return rules;
  };
}

/** Calls `make` once for each key. The results are kept until a Notification changes. */
function cached<Result>(make: (key: string) => Result): (key: string) => Result {
  const known = new Map<string, Result>();
  return (key) => {
    const result = known.get(key) ?? make(key);
    known.set(key, result);
    return result;
  };
}
