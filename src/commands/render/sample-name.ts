import { isSameValue } from "../../core/fleet/same-record.ts";
import { getFamilyName } from "../../core/notification/resolving/chains.ts";
import { compileMatcherWithoutLabels, type SelectedGitRepo } from "../../core/notification/resolving/match.ts";
import { listRuleNotifications, type Rule } from "../../core/notification/rule.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";

/**
 * Chooses a GitRepo name that `run` would route to the rule: it matches `gitRepos.names` of the rule's Notifications, and of no
 * other override among `notifications`. The sample keeps its default name if that qualifies.
 */
export function chooseSampleName(rule: Rule, notifications: readonly Notification[], sample: SelectedGitRepo): string {
  const isOwn = (it: Notification) => listRuleNotifications(rule).some((identity) => isSameValue(identity, it.identity));
  const selects = (it: Notification, name: string) => compileMatcherWithoutLabels(it)({ namespace: sample.namespace, name });
  const family = notifications.filter((it) => getFamilyName(it) === rule.notification.name && it.spec.gitRepos?.names);
  const own = family.filter(isOwn);
  const others = family.filter((it) => !isOwn(it));
  const patterns = own.flatMap((it) => it.spec.gitRepos?.names ?? []);
  const examples = [...patterns, "*"].map((it) => it.replaceAll(/\*+/g, "example").replaceAll("?", "x"));
  const selected = [sample.name, ...examples].filter((name) => own.every((it) => selects(it, name)));
  return selected.find((name) => !others.some((it) => selects(it, name))) ?? selected[0] ?? examples[0] ?? sample.name;
}
