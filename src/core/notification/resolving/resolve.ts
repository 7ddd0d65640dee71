import { type Settled, settleContexts } from "./context-conflicts.ts";
import { compileCondition } from "../conditions/condition.ts";
import { attemptsOnFinal, finalNamesOf } from "./final-destinations.ts";
import { canReport } from "./helm-ops.ts";
import type { RuleFrame } from "./make-rule.ts";
import { limits } from "../../limits.ts";
import { compileMatcher, type GitRepoMatcher, isSelectedAlike, matcherWithoutLabels, type SelectedGitRepo } from "./match.ts";
import { type Reservations, settleReserved } from "./reserved-contexts.ts";
import { problemsAmong, warningsOf } from "./resolve-problems.ts";
import { rulesOfPair } from "./rules-of-pair.ts";
import type { InvalidNotification, Notification, NotificationProblem } from "../schema/notification.ts";
import { anyRepository, type RepositoryPolicy, settlePolicy, trustOf, withGrant } from "./repository-policy.ts";
import type { NotificationIdentity, Rule, TargetSet } from "../rule.ts";
import type { IsOwnHost } from "../../destination/account.ts";
import type { Site } from "../../destination/host.ts";
import { gitHubCom } from "../../destination/hosts/github-site.ts";
import { type Pair, type StageSources, finestTargets, hasTarget, pairsOf, stageSourcesOf } from "./stages.ts";
import { type Completed, withTargetsFrom } from "./targets-from.ts";
import { withBoard } from "./with-board.ts";
import { withPages } from "./with-pages.ts";

export interface Resolution {
  /** The rules for the Clusters of a namespace, suspended ones included. A Notification's GitRepo selector is ignored. */
  clusterRulesOf(namespace: string): readonly Rule[];
  /** Problems that do not depend on a GitRepo, such as destinations that no level completes. These make no rules. */
  readonly problems: readonly NotificationProblem[];
  /** Likely mistakes that change no rule. */
  readonly warnings: readonly NotificationProblem[];
  /**
   * The rules of one GitRepo, suspended ones included, and their conflicts. They depend only on its namespace, name, labels and
   * repository, and for a status context on its branch or revision. The result is cached until one of these changes. Costs
   * O(ClusterNotifications + Notifications of the namespace).
   */
  rulesOf(gitRepo: SelectedGitRepo): Settled;
  /** Whether the Notification has the target in that namespace, whatever its destinations are. */
  hasTarget(notification: NotificationIdentity, place: { namespace: string; target: string }): boolean | "unreadable";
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
}

interface Level extends Completed {
  readonly selects: GitRepoMatcher;
}

/**
 * Applies the levels (docs/reference/configuration.md#two-levels), and the targets within them. For one GitRepo:
 *
 * 1. A ClusterNotification that selects the GitRepo applies with all its destinations and targets.
 * 2. So does a Notification that selects it.
 * 3. If both have the same name, their targets are joined: first the ClusterNotification's, in order, then the Notification's
 *    other targets. If both have a target, the Notification's `match` wins. Unclaimed clusters form the unnamed target.
 * 4. In each target, `modified` and each duration of `timing` come from the first of these that sets them: the Notification's
 *    target, the Notification, the ClusterNotification's target, the ClusterNotification.
 * 5. On each level, a target's destinations first override the level's destinations of the same name. Then the Notification's
 *    result overrides the ClusterNotification's. So a Notification wins over a target of the ClusterNotification.
 * 6. An override works field by field: `events`, `when`, `unchanged`, `untargeted`, `order`, `suspend`, and every field of `webhook` and of
 *    each type of `github`. A list or map is one field. An override without a type keeps the type. An override of another
 *    type or preset inherits nothing.
 * 7. An override of a webhook's address (`url`, `urlSecretRef`) inherits no `auth`, `headers`, `signing` or `tls` from any level.
 * 8. A destination that only a target has makes a rule only for that target.
 * 9. A field that no level sets gets its preset's value, or else its default (docs/reference/notification.md).
 * 10. A destination that still lacks a type, a url or a template's body makes no rule. That is a problem (`problemsOf`), unless a
 *     ClusterNotification has the destination but does not select this GitRepo: then there is nothing to override. A target
 *     without a `match` claims no cluster.
 * 11. `suspend` on a Notification, a target or a destination mutes its rules. The caller checks the GitRepo's own annotation.
 * 12. A host's destination makes no rule if the GitRepo's namespace may not report to its repository (`settlePolicy`). It makes
 *     none for a HelmOp either, because a chart has no commit (`canReport`).
 * 13. If two commit statuses or check runs have the same name on the GitRepo's host, the younger makes no rule
 *     (`settleContexts`). core/active-rules/context-owners.ts does the same between the GitRepos of one repository.
 * 14. Events of a cluster follow the rules of its namespace, whichever GitRepos a Notification selects there (`clusterRulesOf`).
 * 15. An invalid Notification suspends, in its namespace, the rules of the ClusterNotification of the same name. The override
 *     might have muted them or changed their address.
 * 16. A destination with `final: true` is exempt from 3 to 7 and 15: only the ClusterNotification makes its rules.
 * 17. A context that belongs to another namespace, or to a final gate, makes no rule (`settleReserved`).
 * 18. A tenant's override that changes a field which is not open to it inherits nothing secret (`inherit`).
 * 19. Before all this, `targetsFrom` gives a level the targets of another (`withTargetsFrom`).
 * 20. An invalid Notification keeps its targets, and has no destinations (`readStages`).
 *
 * An overridden destination keeps the ClusterNotification's identity, so its streams continue when the override is added or
 * removed. A Secret is read from the namespace given by the level that names it.
 */
export function resolveRules(
  notifications: readonly Notification[],
  access: Partial<HostAccess> = {},
  invalid: readonly InvalidNotification[] = [],
): Resolution {
  // Resolve on first use. At startup each arriving Notification changes the result, and only the last result is read.
  let made: Resolution | null = null;
  const unlimited = {
    policy: anyRepository,
    isOwnHost: () => true,
    ownSite: gitHubCom,
    boardUrl: "",
    installation: "",
    isWorkspace: () => false,
  };
  const resolution = () => (made ??= resolve(notifications, { ...unlimited, ...access }, invalid));
  return {
    get problems() {
      return resolution().problems;
    },
    get warnings() {
      return resolution().warnings;
    },
    clusterRulesOf: (namespace) => resolution().clusterRulesOf(namespace),
    rulesOf: (gitRepo) => resolution().rulesOf(gitRepo),
    hasTarget: (notification, place) => resolution().hasTarget(notification, place),
    finestTargetsOf: (gitRepo) => resolution().finestTargetsOf(gitRepo),
    stageSourcesOf: (subject) => resolution().stageSourcesOf(subject),
  };
}

function resolve(
  notifications: readonly Notification[],
  access: HostAccess,
  invalid: readonly InvalidNotification[],
): Resolution {
  const all = [...notifications, ...invalid.flatMap((it) => it.stages ?? [])];
  const completed = all.map((it) => withTargetsFrom(it, all));
  const [upper, lower] = [levelsOf(completed, "ClusterNotification"), levelsOf(completed, "Notification")];
  const lowerByNamespace = Map.groupBy(lower, (it) => it.notification.identity.namespace);
  // Many rules share a condition.
  const conditionOf = cachedBy((source: string) => source, compileCondition);
  const { installation, policy } = access;
  const named = (rule: Rule): Rule => (installation === "" ? rule : { ...rule, installation });
  // Most GitRepos share the same set of levels. There are no more sets than GitRepos.
  const rulesOfSelection = cachedBy(selectionKey, (selected) => rulesOfLevels(selected, { conditionOf, policy }).map(named));
  const muted = new Set(invalid.filter((it) => it.kind === "Notification").map((it) => `${it.namespace}/${it.name}`));
  const rulesIn = (namespace: string, selection: Selection) =>
    rulesOfSelection(selection).map((rule) => {
      const { kind, name } = rule.notification;
      const isMuted = kind === "ClusterNotification" && !rule.isFinal && muted.has(`${namespace}/${name}`);
      return isMuted ? { ...rule, suspended: true } : rule;
    });
  const notifying = new Set([...lowerByNamespace.keys(), ...invalid.map((it) => it.namespace)]);
  const reservations: Reservations = {
    ...access,
    isWorkspace: (namespace) => notifying.has(namespace) || access.isWorkspace(namespace),
    finalRulesOf: finalRulesAmong(upper, rulesOfSelection),
  };
  const selectionOf = (gitRepo: SelectedGitRepo): Selection => ({
    over: upper.filter((it) => it.selects(gitRepo)),
    under: (lowerByNamespace.get(gitRepo.namespace) ?? []).filter((it) => it.selects(gitRepo)),
  });
  const targetsOfSelection = cachedBy(selectionKey, (selected) => finestTargets(pairsIn(selected)));
  const sourcesOfSelection = cachedBy(selectionKey, (selected) => stageSourcesOf(pairsIn(selected)));
  const selectionIn = (namespace: string): Selection => ({ over: upper, under: lowerByNamespace.get(namespace) ?? [] });
  return {
    problems: problemsAmong(completed.slice(0, notifications.length), policy),
    hasTarget: (notification, place) => hasTarget(notification, { ...place, completed, invalid }),
    finestTargetsOf: (gitRepo) => targetsOfSelection(selectionOf(gitRepo)),
    stageSourcesOf: (it) => sourcesOfSelection(typeof it === "string" ? selectionIn(it) : selectionOf(it)),
    warnings: warningsOf(notifications, invalid),
    // These rules are needed each time the clusters are checked.
    clusterRulesOf: cachedBy(
      (namespace) => namespace,
      (namespace) => rulesIn(namespace, selectionIn(namespace)),
    ),
    rulesOf: onceForEach((gitRepo) => {
      const { over, under } = selectionOf(gitRepo);
      const applicable = rulesIn(gitRepo.namespace, { over, under }).filter((it) => canReport(it, gitRepo));
      const linked = withPages(applicable, gitRepo, access.ownSite);
      const allowed = settlePolicy(linked, { gitRepo, policy });
      const unreserved = settleReserved(allowed.rules, gitRepo, reservations);
      const settled = settleContexts(unreserved.rules, gitRepo, access);
      const attempts = under.flatMap(({ notification }) => {
        const above = over.find((it) => it.notification.identity.name === notification.identity.name);
        return above === undefined ? [] : attemptsOnFinal(above.notification, notification);
      });
      const problems = [...allowed.problems, ...unreserved.problems, ...settled.problems, ...attempts];
      return { rules: withBoard(withGrant(settled.rules, { gitRepo, policy }), access.boardUrl), problems };
    }),
  };
}

function finalRulesAmong(
  upper: readonly Level[],
  rulesOfSelection: (selection: Selection) => readonly Rule[],
): Reservations["finalRulesOf"] {
  const withFinal = upper
    .filter((it) => finalNamesOf(it.notification.spec).size > 0)
    .map((level) => ({
      selects: matcherWithoutLabels(level.notification),
      rules: rulesOfSelection({ over: [level], under: [] }).filter((it) => it.isFinal),
    }));
  return (gitRepo) => withFinal.filter((it) => it.selects(gitRepo)).flatMap((it) => it.rules);
}

/**
 * Caches a GitRepo's rules until a field that they depend on changes. Each poll makes a new record of the GitRepo, and each of
 * its streams asks for the rules. Bounded by `limits.gitReposKnownMax`.
 */
function onceForEach(make: Resolution["rulesOf"]): Resolution["rulesOf"] {
  const known = new Map<string, { gitRepo: SelectedGitRepo; rules: Settled }>();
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

/** The ClusterNotifications (`over`) and the Notifications (`under`) that select a GitRepo. */
interface Selection {
  readonly over: readonly Level[];
  readonly under: readonly Level[];
}

function selectionKey({ over, under }: Selection): string {
  return JSON.stringify([...over, ...under].map(({ notification }) => notification.identity));
}

function pairsIn({ over, under }: Selection): readonly Pair[] {
  const notificationsOf = (levels: readonly Level[]) => levels.map((it) => it.notification);
  return pairsOf(notificationsOf(over), notificationsOf(under));
}

function rulesOfLevels(
  selection: Selection,
  { conditionOf, policy }: { conditionOf: RuleFrame["conditionOf"]; policy: RepositoryPolicy },
): Rule[] {
  const merging = { conditionOf, trust: trustOf(selection.under[0]?.notification.identity.namespace ?? "", policy) };
  return pairsIn(selection).flatMap((it) => rulesOfPair(it, merging));
}

function levelsOf(notifications: readonly Completed[], kind: "Notification" | "ClusterNotification"): readonly Level[] {
  return notifications
    .filter((it) => it.notification.identity.kind === kind)
    .map((it) => ({ ...it, selects: compileMatcher(it.notification) }));
}

/** Calls `make` once for each key. The results are kept until a Notification changes. */
function cachedBy<Input, Result>(keyOf: (input: Input) => string, make: (input: Input) => Result): (input: Input) => Result {
  const known = new Map<string, Result>();
  return (input) => {
    const key = keyOf(input);
    const result = known.get(key) ?? make(input);
    known.set(key, result);
    return result;
  };
}
