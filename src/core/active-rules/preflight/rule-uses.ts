import { listShowingNotifications } from "../problem-owners.ts";
import { buildStreamIdentity } from "../../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { findLevelsAbove } from "../../notification/resolving/chains.ts";
import type { RuleResolution } from "../../notification/resolving/resolve.ts";
import { type NotificationIdentity, type Rule, isMutedFor, listRuleNotifications } from "../../notification/rule.ts";
import type { Notification } from "../../notification/schema/notification.ts";
import type { CoreState } from "../../state/core-state.ts";
import { getNotificationKey } from "../../state/notification-set.ts";
import { clusterEvents } from "../../notification/schema/destination-events.ts";

/** A rule that may send a message in the future, with the GitRepo that it applies to. */
export interface PreflightRuleUse {
  readonly rule: Rule;
  /** null for the events of clusters, and for a Notification that selects no GitRepo yet. */
  readonly gitRepo: GitRepoRecord | null;
  /** The Notifications whose statuses would show the error of its message. */
  readonly shownBy: readonly NotificationIdentity[];
}

/** All uses, without the muted ones. Costs O(the rules of all GitRepos). */
export function listRuleUses(state: CoreState): readonly PreflightRuleUse[] {
  return listAllRuleUses(state).filter((it) => !isMutedUse(it));
}

export function isMutedUse({ rule, gitRepo }: Pick<PreflightRuleUse, "rule" | "gitRepo">): boolean {
  return isMutedFor(rule, gitRepo ?? { suspended: false });
}

/** Includes the uses that send again once they are resumed. */
export function listAllRuleUses({ inventory, notifications: { resolution } }: CoreState): readonly PreflightRuleUse[] {
  const gitRepoUses = [...inventory.gitRepos()].flatMap((gitRepo) =>
    resolution.getRules(gitRepo).rules.map((rule) => ({ rule, gitRepo, namespace: gitRepo.namespace })),
  );
  const applied = new Set(gitRepoUses.flatMap((it) => listRuleNotifications(it.rule)).map(getNotificationKey));
  const valid = resolution.levels.valid.map((it) => it.notification);
  const workspaces = new Set([...inventory.clusters()].map((it) => it.namespace));
  const others = [
    ...valid
      .filter((it) => !applied.has(getNotificationKey(it.identity)))
      .flatMap((it) => predictRules(it, { resolution, valid })),
    ...[...workspaces].flatMap((namespace) => listClusterRules(namespace, resolution)),
  ];
  return [...gitRepoUses, ...others.map((it) => ({ ...it, gitRepo: null }))].map(({ rule, gitRepo, namespace }) => {
    const identity = buildStreamIdentity(rule, { namespace, name: gitRepo?.name ?? "" }, "");
    return { rule, gitRepo, shownBy: listShowingNotifications({ identity, rule, conditionError: "" }) };
  });
}

interface NamespacedRule {
  readonly rule: Rule;
  readonly namespace: string;
}

function listClusterRules(namespace: string, resolution: RuleResolution): readonly NamespacedRule[] {
  const rules = resolution.getClusterRules(namespace).filter(({ events }) => clusterEvents.some((it) => events.has(it)));
  return rules.map((rule) => ({ rule, namespace }));
}

/** The rules that the Notification's first GitRepo will get. That GitRepo has no repository yet, so no grant is checked. */
function predictRules(
  own: Notification,
  { resolution, valid }: { resolution: RuleResolution; valid: readonly Notification[] },
): readonly NamespacedRule[] {
  const namespace = own.identity.namespace || "fleet-default";
  const first = { namespace, name: "first", labels: {}, repo: "", branch: "", revision: "" };
  return resolution.getRulesForLevels([...findLevelsAbove(own, valid), own], first).rules.map((rule) => ({ rule, namespace }));
}
