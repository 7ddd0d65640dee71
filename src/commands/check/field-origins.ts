import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import { traceRule } from "../../core/notification/resolving/trace-rule.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { type ExplainedRule, isMergedRule } from "../explain/rule-origins.ts";
import { placeholderGitRepo, placeholderNamespace, withDefaultNamespace } from "./placeholders.ts";
import { resolveSampleRules } from "./sample-rules.ts";
import { type Rule, listRuleNotifications } from "../../core/notification/rule.ts";

/** The rules of the files that an override or a target changes, with the origin of each field. */
export function traceMergedRules(valid: readonly Notification[]): readonly ExplainedRule[] {
  const namespaced = valid.map((it) => withDefaultNamespace(it, placeholderNamespace));
  const resolution = resolveRules(namespaced);
  const byIdentity = new Map(namespaced.map((it) => [it.identity, it]));
  const listLevels = (rule: Rule) => listRuleNotifications(rule).flatMap((it) => byIdentity.get(it) ?? []);
  return [...new Set(namespaced.map((it) => it.identity.namespace))].flatMap((namespace) =>
    resolveSampleRules(resolution, { ...placeholderGitRepo, namespace })
      .rules.filter((it) => listRuleNotifications(it).at(-1)?.namespace === namespace)
      .map((rule) => ({ rule, traced: traceRule(rule, listLevels(rule)) }))
      .filter(isMergedRule),
  );
}
