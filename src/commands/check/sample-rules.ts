import { isSameValue } from "../../core/fleet/same-record.ts";
import { groupIntoFamilies, hasOwnName, findLevelsAbove, dedupeNotifications } from "../../core/notification/resolving/chains.ts";
import type { ResolvedRules } from "../../core/notification/resolving/context-conflicts.ts";
import type { SelectedGitRepo } from "../../core/notification/resolving/match.ts";
import type { RuleResolution } from "../../core/notification/resolving/resolve.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { isRuleForStream } from "../../core/state/rule-for-deleted-git-repo.ts";

/**
 * The rules of the files, for a GitRepo that all of them select. Overrides that select only some GitRepos exclude each other, so
 * each one with its own name is applied separately and adds the rules that it changes. The same applies to a Notification that a
 * later file repeats.
 */
export function resolveSampleRules(resolution: RuleResolution, gitRepo: SelectedGitRepo): ResolvedRules {
  const all = resolution.levels.listVisibleIn(gitRepo.namespace);
  const narrow = new Set(groupIntoFamilies(all).flatMap((it) => it.narrow.filter(hasOwnName)));
  const shared = new Set(dedupeNotifications(all).filter((it) => !narrow.has(it)));
  const separate = all.filter((it) => !shared.has(it));
  const overrideResults = separate.map((override): ResolvedRules => {
    const above = findLevelsAbove(override, all);
    const before = resolution.getRulesForLevels(above, gitRepo).rules;
    const { rules, problems } = resolution.getRulesForLevels([...above, override], gitRepo);
    return {
      rules: rules.filter((it) => isChanged(it, before)),
      problems: problems.filter((it) => it.notification === override.identity),
    };
  });
  const parts = [resolution.getRulesForLevels([...shared], gitRepo), ...overrideResults];
  return { rules: parts.flatMap((it) => it.rules), problems: parts.flatMap((it) => it.problems) };
}

function isChanged(rule: Rule, before: readonly Rule[]): boolean {
  const previous = before.find((it) => isRuleForStream(it, rule));
  const isConfigured = rule.levels?.at(-1)?.configured !== undefined;
  return isConfigured || !isSameValue([previous?.suspended, previous?.targets.key], [rule.suspended, rule.targets.key]);
}
