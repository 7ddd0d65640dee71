import type { PreflightRuleUse } from "../../core/active-rules/preflight/rule-uses.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { groupIntoFamilies } from "../../core/notification/resolving/chains.ts";
import { formatNotificationName } from "../../core/notification/resolving/context-conflicts.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { globsMax } from "../../core/notification/schema/git-repos-schema.ts";
import type { RemedyBuilder, DoctorRemedy } from "./remedies.ts";
import type { FleetSurvey } from "./survey.ts";

/**
 * Overrides that suspend only these destinations, and only for these GitRepos. A GitRepo can have only one override of its own, and
 * none changes a final destination. In these cases the message names the Notification to edit.
 */
export function buildMuteRemedy(
  uses: readonly PreflightRuleUse[],
  { survey, remedies }: { survey: FleetSurvey; remedies: RemedyBuilder },
): DoctorRemedy {
  const { levels } = survey.state.notifications.resolution;
  const byGitRepo = Map.groupBy(uses, ({ rule, gitRepo }) => `${gitRepo?.uid} ${rule.notification.name}`);
  const plans = [...byGitRepo.values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined || first.gitRepo === null) return [];
    const { rule, gitRepo } = first;
    const overrides = rule.notification.name;
    const family = groupIntoFamilies(levels.findSelecting(gitRepo)).find((it) => it.name === overrides);
    const toEdit = group.some((it) => it.rule.isFinal) ? rule.notification : family?.narrow[0]?.identity;
    return { gitRepo, overrides, toEdit, suspensions: buildSuspensions(group.map((it) => it.rule)) };
  });
  const groups = Map.groupBy(
    plans.filter((it) => it.toEdit === undefined),
    (it) => JSON.stringify([it.gitRepo.namespace, it.overrides, it.suspensions]),
  );
  const commands = [...groups.values()].flatMap((group) => {
    const sorted = group.sort((one, other) => (one.gitRepo.name < other.gitRepo.name ? -1 : 1));
    return sorted.flatMap(({ gitRepo: { namespace, name }, overrides, suspensions }, index) => {
      if (index % globsMax !== 0) return [];
      const names = sorted.slice(index, index + globsMax).map((it) => it.gitRepo.name);
      // The name includes the first GitRepo, so that the override for a later GitRepo gets a different name.
      const metadata = { name: `${overrides}-not-${name}`.slice(0, 253).replace(/[^a-z0-9]+$/, ""), namespace };
      return remedies.createNotification(metadata, { overrides, gitRepos: { names }, ...suspensions });
    });
  });
  const edits = plans.flatMap(({ gitRepo, toEdit }) =>
    toEdit === undefined ? [] : `${formatNotificationName(toEdit)} (for ${gitRepo.name})`,
  );
  const message =
    edits.length === 0
      ? ""
      : ` A new override would not apply to every GitRepo, so make the change in ${formatNameList(edits, 0)}.`;
  return { message, commands };
}

/** The fields of an override that suspend these rules. A destination that only a target has must be named in that target. */
function buildSuspensions(rules: readonly Rule[]): object {
  const suspend = (group: readonly Rule[]) => group.map((it) => ({ name: it.destination, suspend: true }));
  const specRules = rules.filter((it) => it.target === "");
  const others = rules.filter((rule) => !specRules.some((it) => it.destination === rule.destination));
  const targets = [...Map.groupBy(others, (it) => it.target)].map(([name, group]) => ({ name, destinations: suspend(group) }));
  return { ...(specRules.length > 0 && { destinations: suspend(specRules) }), ...(targets.length > 0 && { targets }) };
}
