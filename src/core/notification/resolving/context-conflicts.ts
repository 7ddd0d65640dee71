import { hostKinds, formatMarkName, isOnHost } from "../../destination/kinds.ts";
import { parseRepository } from "../../git/parse-repository.ts";
import type { MarkScope } from "../../destination/kind.ts";
import type { SelectedGitRepo } from "./match.ts";
import type { NotificationProblem } from "../schema/notification.ts";
import { getContextKey } from "../../destination/status-context.ts";
import { type NotificationIdentity, type FieldOrigin, type Rule, type TargetSet, getRuleAuthor } from "../rule.ts";
import { type IsOwnHost, getAccountUrls } from "../../destination/account.ts";
import { getDestinationTraits } from "../../destination/traits.ts";

export interface ResolvedRules {
  readonly rules: readonly Rule[];
  readonly problems: readonly RuleProblem[];
}

export interface RuleProblem extends NotificationProblem {
  /** Set if the problem affects only clusters outside of these targets. Often there are none, and then nothing is missing. */
  readonly outsideOf?: TargetSet;
}

/**
 * Keeps one history for each target, and one commit status or check run for each name. Two streams would overwrite each other,
 * and a branch rule that requires one would also wait for the other (github-facts §1.2). Names ignore case, as on GitHub.
 *
 * A final destination wins, then the oldest Notification. At equal age, kind, namespace and name decide, then the order of
 * destinations. Suspended rules and rules for another server do not compete.
 */
export function resolveContextConflicts(
  rules: readonly Rule[],
  gitRepo: SelectedGitRepo,
  { isOwnHost, installation }: { isOwnHost: IsOwnHost; installation: string },
): ResolvedRules {
  const competitors = rules
    .filter((it) => (isHistoryRule(it) && !it.suspended) || getClaimedMarkName(it, gitRepo, isOwnHost) !== "")
    .sort(compareRulePriority);
  const winners = new Map<string, Rule>();
  const losers = new Set<Rule>();
  const problems: RuleProblem[] = [];
  for (const rule of competitors) {
    const markName = getRuleMarkName(rule, gitRepo);
    const key = isHistoryRule(rule) ? `history ${rule.target}` : `mark ${getContextKey(installation, markName)}`;
    const winner = winners.get(key);
    if (winner === undefined) winners.set(key, rule);
    else {
      losers.add(rule);
      problems.push(buildConflictProblem(rule, { winner, gitRepo, markName, other: null }));
    }
  }
  return losers.size === 0 ? { rules, problems } : { rules: rules.filter((it) => !losers.has(it)), problems };
}

/** The name of a rule's marks on the commits of a GitRepo; "" if they cannot collide with other marks. */
export function getRuleMarkName({ config, target }: Rule, gitRepo: MarkScope["gitRepo"]): string {
  return formatMarkName(config, { gitRepo, target });
}

/** Like `getRuleMarkName`, but "" if the rule cannot write now: it is suspended, or its server does not host the repository. */
export function getClaimedMarkName(rule: Rule, gitRepo: SelectedGitRepo, isOwnHost: IsOwnHost): string {
  return rule.suspended ? "" : getHostedMarkName(rule, gitRepo, isOwnHost);
}

/** Like `getRuleMarkName`, but "" if the rule's server does not host the repository. */
export function getHostedMarkName(rule: Rule, gitRepo: SelectedGitRepo, isOwnHost: IsOwnHost): string {
  const repository = parseRepository(gitRepo.repo);
  if (repository === null) return "";
  const isHosted = getAccountUrls(rule.account)?.hosts.has(repository.host) ?? isOwnHost(repository.host);
  return isHosted ? getRuleMarkName(rule, gitRepo) : "";
}

export function isHistoryRule({ config }: Rule): boolean {
  return getDestinationTraits(config.type).keepsRollouts === true;
}

export function isGateRule({ config }: Rule): boolean {
  return "healthyForMs" in config;
}

/** Where a problem with the name of the rule's marks is shown: at the name, which an override may have set. */
export function getMarkNameOrigin(rule: Rule): FieldOrigin {
  return rule.namedAt ?? { notification: getRuleAuthor(rule), path: ["spec", "destinations"] };
}

/** Describes what the rule writes, for an error message: `the commit status "fleet/fleet-default/shop"`. */
function describeMark(rule: Rule, markName: string): string {
  const { config } = rule;
  if (isHistoryRule(rule)) return "the history";
  const noun = isOnHost(config) ? (hostKinds[config.type].naming?.noun ?? "") : "";
  return `the ${noun} "${markName}"`;
}

interface Conflict {
  readonly winner: Rule;
  readonly gitRepo: SelectedGitRepo;
  readonly markName: string;
  /** The other GitRepo of the repository that owns the name; null if `gitRepo` itself owns it. */
  readonly other: Pick<SelectedGitRepo, "namespace" | "name"> | null;
}

/** The problem that is reported for the rule that lost the name. */
export function buildConflictProblem(
  rule: Rule,
  { winner, gitRepo: { namespace, name }, markName, other }: Conflict,
): RuleProblem {
  const { notification } = rule;
  const isAmongTargets =
    other === null &&
    rule.target !== winner.target &&
    formatNotificationName(notification) === formatNotificationName(winner.notification);
  const where = other === null ? "" : ` for GitRepo ${other.namespace}/${other.name} of the same repository`;
  const remedy = isAmongTargets
    ? "Add {{target.name}} to the context to make it unique for each target."
    : suggestRemedy(namespace, other);
  const overrideHint = other === null ? formatOverrideHint(rule, winner) : "";
  const writer = isAmongTargets ? "" : `${formatNotificationName(getRuleAuthor(winner))}, `;
  const message =
    `Destination "${rule.destination}"${formatTargetSuffix(rule)} is skipped for GitRepo ${namespace}/${name}: ${writer}destination ` +
    `"${winner.destination}"${formatTargetSuffix(winner)} already writes ${describeMark(winner, markName)}${where}. ${remedy}${overrideHint}`;
  return {
    notification: getMarkNameOrigin(rule).notification,
    problem: { code: "ContextConflict", path: ["spec", "destinations"], message },
    ...(isOutsideTargets(rule) && { outsideOf: rule.targets }),
  };
}

function suggestRemedy(namespace: string, other: Conflict["other"]): string {
  if (other === null) return "Keep one of them, or select other GitRepos.";
  const fields = other.namespace === namespace ? "gitRepo.name" : "gitRepo.namespace and gitRepo.name";
  return `Add ${fields} to the context, or select other GitRepos.`;
}

/**
 * The hint for a Notification that conflicts with a ClusterNotification. Its author probably meant to override the
 * ClusterNotification.
 */
function formatOverrideHint({ notification: own }: Rule, { notification, destination, isFinal }: Rule): string {
  if (isFinal || own.kind !== "Notification" || notification.kind !== "ClusterNotification") return "";
  return ` To override it, set "overrides: ${notification.name}" and name the destination "${destination}".`;
}

/** True if the Notification has targets, and this rule is for the clusters that none of them matches. */
function isOutsideTargets({ target, targets }: Rule): boolean {
  return target === "" && targets.targets.length > 1;
}

function formatTargetSuffix(rule: Rule): string {
  if (rule.target !== "") return ` of target "${rule.target}"`;
  return isOutsideTargets(rule) ? " of the unnamed target" : "";
}

/** Negative if the first argument has priority. */
export function compareRulePriority(one: Rule, other: Rule): number {
  if (one.isFinal !== other.isFinal) return one.isFinal ? -1 : 1;
  const byCreation = one.creationMs - other.creationMs;
  if (byCreation !== 0) return byCreation;
  const [left, right] = [formatNotificationName(one.notification), formatNotificationName(other.notification)];
  return Number(left > right) - Number(left < right);
}

/** `Notification fleet-default/deployments`. */
export function formatNotificationName({ kind, namespace, name }: NotificationIdentity): string {
  return `${kind} ${namespace === "" ? name : `${namespace}/${name}`}`;
}
