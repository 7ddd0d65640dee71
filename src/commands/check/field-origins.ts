import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import { traceRule } from "../../core/notification/resolving/trace-rule.ts";
import type { Notification } from "../../core/notification/schema/notification.ts";
import { type ExplainedRule, isMerged } from "../explain/rule-origins.ts";
import { anyGitRepo, unknownNamespace, withNamespace } from "./placed-anywhere.ts";
import { sampleRules } from "./sample-rules.ts";
import { type Rule, notificationsOf } from "../../core/notification/rule.ts";

/** The rules of the files that an override or a target changes, with the origin of each field. */
export function mergedRulesOf(valid: readonly Notification[]): readonly ExplainedRule[] {
  const placed = valid.map((it) => withNamespace(it, unknownNamespace));
  const resolution = resolveRules(placed);
  const byIdentity = new Map(placed.map((it) => [it.identity, it]));
  const levelsOf = (rule: Rule) => notificationsOf(rule).flatMap((it) => byIdentity.get(it) ?? []);
  return [...new Set(placed.map((it) => it.identity.namespace))].flatMap((namespace) =>
    sampleRules(resolution, { ...anyGitRepo, namespace })
      .rules.filter((it) => notificationsOf(it).at(-1)?.namespace === namespace)
      .map((rule) => ({ rule, traced: traceRule(rule, levelsOf(rule)) }))
      .filter(isMerged),
  );
}
