import { shownBy } from "../problem-owners.ts";
import { identityOf } from "../../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { levelsAbove } from "../../notification/resolving/chains.ts";
import type { Resolution } from "../../notification/resolving/resolve.ts";
import { type NotificationIdentity, type Rule, isMutedFor, notificationsOf } from "../../notification/rule.ts";
import type { Notification } from "../../notification/schema/notification.ts";
import type { CoreState } from "../../state/core-state.ts";
import { keyOf } from "../../state/notification-set.ts";
import { clusterEvents } from "../../notification/schema/destination-events.ts";

/** A rule that may have a message to send one day. */
export interface Use {
  readonly rule: Rule;
  /** null for the events of clusters, and for a Notification that selects no GitRepo yet. */
  readonly gitRepo: GitRepoRecord | null;
  /** The Notifications whose statuses would show the error of its message. */
  readonly shownBy: readonly NotificationIdentity[];
}

/** All uses, without the muted ones. Costs O(the rules of all GitRepos). */
export function usesIn({ inventory, notifications: { resolution } }: CoreState): readonly Use[] {
  const ofGitRepos = [...inventory.gitRepos()].flatMap((gitRepo) =>
    resolution.rulesOf(gitRepo).rules.map((rule) => ({ rule, gitRepo, namespace: gitRepo.namespace })),
  );
  const applied = new Set(ofGitRepos.flatMap((it) => notificationsOf(it.rule)).map(keyOf));
  const valid = resolution.levels.valid.map((it) => it.notification);
  const workspaces = new Set([...inventory.clusters()].map((it) => it.namespace));
  const others = [
    ...valid.filter((it) => !applied.has(keyOf(it.identity))).flatMap((it) => rulesAlone(it, { resolution, valid })),
    ...[...workspaces].flatMap((namespace) => clusterRulesIn(namespace, resolution)),
  ];
  return [...ofGitRepos, ...others.map((it) => ({ ...it, gitRepo: null }))].flatMap(({ rule, gitRepo, namespace }) => {
    if (isMutedFor(rule, gitRepo ?? { suspended: false })) return [];
    const identity = identityOf(rule, { namespace, name: gitRepo?.name ?? "" }, "");
    return { rule, gitRepo, shownBy: shownBy({ identity, rule, conditionError: "" }) };
  });
}

interface PlacedRule {
  readonly rule: Rule;
  readonly namespace: string;
}

function clusterRulesIn(namespace: string, resolution: Resolution): readonly PlacedRule[] {
  const rules = resolution.clusterRulesOf(namespace).filter(({ events }) => clusterEvents.some((it) => events.has(it)));
  return rules.map((rule) => ({ rule, namespace }));
}

/** The rules that the Notification's first GitRepo will get. That GitRepo has no repository yet, so no grant is checked. */
function rulesAlone(
  own: Notification,
  { resolution, valid }: { resolution: Resolution; valid: readonly Notification[] },
): readonly PlacedRule[] {
  const namespace = own.identity.namespace || "fleet-default";
  const first = { namespace, name: "first", labels: {}, repo: "", branch: "", revision: "" };
  return resolution.rulesUnder([...levelsAbove(own, valid), own], first).rules.map((rule) => ({ rule, namespace }));
}
