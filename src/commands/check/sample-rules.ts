import { isSameValue } from "../../core/fleet/same-record.ts";
import { familiesOf, hasOwnName, levelsAbove, withoutTwins } from "../../core/notification/resolving/chains.ts";
import type { Settled } from "../../core/notification/resolving/context-conflicts.ts";
import type { SelectedGitRepo } from "../../core/notification/resolving/match.ts";
import type { Resolution } from "../../core/notification/resolving/resolve.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { isRuleOf } from "../../core/state/rule-for-deleted-git-repo.ts";

/**
 * The rules of files for a GitRepo that each of them selects. Overrides for some GitRepos exclude each other. So each one that has
 * a name of its own is applied by itself, and adds the rules that it changes. So is a Notification that a later file repeats.
 */
export function sampleRules(resolution: Resolution, gitRepo: SelectedGitRepo): Settled {
  const all = resolution.levels.in(gitRepo.namespace);
  const narrow = new Set(familiesOf(all).flatMap((it) => it.narrow.filter(hasOwnName)));
  const shared = new Set(withoutTwins(all).filter((it) => !narrow.has(it)));
  const apart = all.filter((it) => !shared.has(it));
  const ofOverrides = apart.map((override): Settled => {
    const above = levelsAbove(override, all);
    const before = resolution.rulesUnder(above, gitRepo).rules;
    const { rules, problems } = resolution.rulesUnder([...above, override], gitRepo);
    return {
      rules: rules.filter((it) => isChanged(it, before)),
      problems: problems.filter((it) => it.notification === override.identity),
    };
  });
  const parts = [resolution.rulesUnder([...shared], gitRepo), ...ofOverrides];
  return { rules: parts.flatMap((it) => it.rules), problems: parts.flatMap((it) => it.problems) };
}

function isChanged(rule: Rule, before: readonly Rule[]): boolean {
  const former = before.find((it) => isRuleOf(it, rule));
  const isWritten = rule.levels?.at(-1)?.written !== undefined;
  return isWritten || !isSameValue([former?.suspended, former?.targets.key], [rule.suspended, rule.targets.key]);
}
