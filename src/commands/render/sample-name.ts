import { isSameValue } from "../../core/fleet/same-record.ts";
import { familyNameOf } from "../../core/notification/resolving/chains.ts";
import { compileGlob } from "../../core/notification/resolving/glob.ts";
import { notificationsOf, type Rule } from "../../core/notification/rule.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";

/**
 * Chooses a GitRepo name that `run` would route to the rule: it matches `gitRepos.names` of the rule's Notifications, and of no
 * other override among `notifications`. It is `usual` if that qualifies.
 */
export function chooseSampleName(rule: Rule, notifications: readonly Notification[], usual: string): string {
  const identities = notificationsOf(rule);
  const isOwn = (it: Notification) => identities.some((identity) => isSameValue(identity, it.identity));
  const family = notifications.filter((it) => familyNameOf(it) === rule.notification.name && patternsOf(it).length > 0);
  const [own, others] = [family.filter(isOwn), family.filter((it) => !isOwn(it))];
  const examples = [...own.flatMap(patternsOf), "*"].map((it) => it.replaceAll(/\*+/g, "example").replaceAll("?", "x"));
  const selected = [usual, ...examples].filter((name) => own.every((it) => selectsName(it, name)));
  return selected.find((name) => !others.some((it) => selectsName(it, name))) ?? selected[0] ?? examples[0] ?? usual;
}

function patternsOf({ spec }: Notification): readonly string[] {
  return spec.gitRepos?.names ?? [];
}

function selectsName(notification: Notification, name: string): boolean {
  return patternsOf(notification).some((it) => compileGlob(it)(name));
}
