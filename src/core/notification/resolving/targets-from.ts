import { isSameValue } from "../../fleet/same-record.ts";
import type { Notification, NotificationProblem } from "../schema/notification.ts";
import type { TargetSpec } from "../schema/target-spec.ts";
import { groupIntoFamilies, getFamilyName, findNotificationsByName, hasOwnName, getWorkspaceChain } from "./chains.ts";
import { memoize } from "./lookup.ts";

/** A Notification after `targetsFrom` is applied, with a problem if that gave no targets. */
export interface ExpandedNotification {
  readonly notification: Notification;
  /**
   * The Notification with only the targets that it lists itself, in their original order, so that a problem's path is correct.
   */
  readonly asConfigured: Notification;
  readonly problems: readonly NotificationProblem[];
}

const expandOnce = memoize<ExpandedNotification>();

/**
 * Applies `targetsFrom`. If that gives no targets, the Notification stays in effect without them: reporting all clusters together
 * is better than reporting nothing.
 */
export function applyTargetsFrom(own: Notification, all: readonly Notification[]): ExpandedNotification {
  const { targetsFrom: name } = own.spec;
  if (name === undefined) return { notification: own, asConfigured: own, problems: [] };
  const visible = findNotificationsByName(all, own.identity.namespace, name);
  const named = (["ClusterNotification", "Notification"] as const).flatMap((kind) => {
    const namespace = kind === "Notification" ? own.identity.namespace : "";
    return visible.filter((it) => it !== own && isSameValue(it.identity, { kind, namespace, name }));
  });
  // The workspace's override gives its targets under any name.
  const workspaceLevels = groupIntoFamilies(visible.filter((it) => getFamilyName(it) === name)).flatMap(getWorkspaceChain);
  const levels = [...named, ...workspaceLevels.filter((it) => it !== own && hasOwnName(it))];
  return expandOnce([own, ...levels], () => inheritTargets(own, levels));
}

function inheritTargets(own: Notification, levels: readonly Notification[]): ExpandedNotification {
  const { targetsFrom: name, targets: configured = [] } = own.spec;
  // A target is copied without `destinations` and `suspend`, which apply only to the Notification that sets them.
  const inherited = mergeTargets(
    levels.flatMap((it) => it.spec.targets ?? []).map(({ destinations: _destinations, suspend: _suspend, ...it }) => it),
  );
  const targets = mergeTargets([...inherited.filter((it) => it.match !== undefined), ...configured]);
  const withTargets = (list: readonly TargetSpec[]) => ({ ...own, spec: { ...own.spec, targets: list } }) as Notification;
  const found =
    levels.length === 0
      ? `No valid Notification or ClusterNotification is named "${name}".`
      : `"${name}" does not define any targets.`;
  const message = `${found} Specify the object that defines the targets, or remove targetsFrom.`;
  const problem = { code: "MissingField", path: ["spec", "targetsFrom"], message };
  return {
    notification: withTargets(targets),
    asConfigured: withTargets(configured.map((it) => targets.find((one) => one.name === it.name) ?? it)),
    problems: inherited.length === 0 ? [{ notification: own.identity, problem }] : [],
  };
}

/** Merges the targets that have the same name. The later target's fields win, and the earlier target gives the position. */
function mergeTargets(targets: readonly TargetSpec[]): readonly TargetSpec[] {
  const byName = new Map<string, TargetSpec>();
  for (const target of targets) {
    const earlier = byName.get(target.name);
    byName.set(target.name, {
      ...earlier,
      ...target,
      ...(earlier?.timing && { timing: { ...earlier.timing, ...target.timing } }),
    });
  }
  return [...byName.values()];
}
