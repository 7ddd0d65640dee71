import type { Use } from "../../core/active-rules/preflight/uses.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { familiesOf } from "../../core/notification/resolving/chains.ts";
import { nameOf } from "../../core/notification/resolving/context-conflicts.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { globsMax } from "../../core/notification/schema/git-repos-schema.ts";
import type { Remedies, Remedy } from "./remedies.ts";
import type { Survey } from "./survey.ts";

/**
 * Overrides that suspend only these destinations, and only for these GitRepos. A GitRepo can have only one override of its own, and
 * none changes a final destination. In these cases the message names the Notification to edit.
 */
export function muteRemedy(uses: readonly Use[], { survey, remedies }: { survey: Survey; remedies: Remedies }): Remedy {
  const { levels } = survey.state.notifications.resolution;
  const byGitRepo = Map.groupBy(uses, ({ rule, gitRepo }) => `${gitRepo?.uid} ${rule.notification.name}`);
  const wanted = [...byGitRepo.values()].flatMap((own) => {
    const [first] = own;
    if (first === undefined || first.gitRepo === null) return [];
    const { rule, gitRepo } = first;
    const overrides = rule.notification.name;
    const family = familiesOf(levels.selecting(gitRepo)).find((it) => it.name === overrides);
    const toEdit = own.some((it) => it.rule.isFinal) ? rule.notification : family?.narrow[0]?.identity;
    return { gitRepo, overrides, toEdit, suspensions: suspensionsOf(own.map((it) => it.rule)) };
  });
  const groups = Map.groupBy(
    wanted.filter((it) => it.toEdit === undefined),
    (it) => JSON.stringify([it.gitRepo.namespace, it.overrides, it.suspensions]),
  );
  const commands = [...groups.values()].flatMap((own) => {
    const sorted = own.sort((one, other) => (one.gitRepo.name < other.gitRepo.name ? -1 : 1));
    return sorted.flatMap(({ gitRepo: { namespace, name }, overrides, suspensions }, index) => {
      if (index % globsMax !== 0) return [];
      const names = sorted.slice(index, index + globsMax).map((it) => it.gitRepo.name);
      // The name has the first GitRepo, so that the override for a later GitRepo gets another name.
      const metadata = { name: `${overrides}-not-${name}`.slice(0, 253).replace(/[^a-z0-9]+$/, ""), namespace };
      return remedies.createNotification(metadata, { overrides, gitRepos: { names }, ...suspensions });
    });
  });
  const edits = wanted.flatMap(({ gitRepo, toEdit }) => (toEdit === undefined ? [] : `${nameOf(toEdit)} (for ${gitRepo.name})`));
  const message =
    edits.length === 0 ? "" : ` A new override would not apply to every GitRepo, so make the change in ${listNames(edits, 0)}.`;
  return { message, commands };
}

/** The fields of an override that suspend these rules. A destination that only a target has must be named in that target. */
function suspensionsOf(rules: readonly Rule[]): object {
  const suspend = (own: readonly Rule[]) => own.map((it) => ({ name: it.destination, suspend: true }));
  const ofSpec = rules.filter((it) => it.target === "");
  const others = rules.filter((rule) => !ofSpec.some((it) => it.destination === rule.destination));
  const targets = [...Map.groupBy(others, (it) => it.target)].map(([name, own]) => ({ name, destinations: suspend(own) }));
  return { ...(ofSpec.length > 0 && { destinations: suspend(ofSpec) }), ...(targets.length > 0 && { targets }) };
}
