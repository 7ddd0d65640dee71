import { isSameValue } from "../../fleet/same-record.ts";
import type { Notification, NotificationProblem } from "../schema/notification.ts";
import type { WrittenTarget } from "../schema/written-target.ts";
import { familiesOf, familyNameOf, findNamed, hasOwnName, workspaceChain } from "./chains.ts";
import { memoize } from "./lookup.ts";

/** A Notification after `targetsFrom` is applied, with a problem if that gave no targets. */
export interface Completed {
  readonly notification: Notification;
  /** The Notification with only the targets that it lists itself, in their written order, so that a problem's path is right. */
  readonly asWritten: Notification;
  readonly problems: readonly NotificationProblem[];
}

const completeOnce = memoize<Completed>();

/**
 * Applies `targetsFrom`. If that gives no targets, the Notification stays in force without them: to report all clusters together
 * is better than to report nothing.
 */
export function withTargetsFrom(own: Notification, all: readonly Notification[]): Completed {
  const { targetsFrom: name } = own.spec;
  if (name === undefined) return { notification: own, asWritten: own, problems: [] };
  const visible = findNamed(all, own.identity.namespace, name);
  const named = (["ClusterNotification", "Notification"] as const).flatMap((kind) => {
    const namespace = kind === "Notification" ? own.identity.namespace : "";
    return visible.filter((it) => it !== own && isSameValue(it.identity, { kind, namespace, name }));
  });
  // The workspace's override gives its targets under any name.
  const ofWorkspace = familiesOf(visible.filter((it) => familyNameOf(it) === name)).flatMap(workspaceChain);
  const levels = [...named, ...ofWorkspace.filter((it) => it !== own && hasOwnName(it))];
  return completeOnce([own, ...levels], () => takeTargets(own, levels));
}

function takeTargets(own: Notification, levels: readonly Notification[]): Completed {
  const { targetsFrom: name, targets: written = [] } = own.spec;
  // A target is copied without `destinations` and `suspend`, which concern only the Notification that wrote them.
  const taken = joined(
    levels.flatMap((it) => it.spec.targets ?? []).map(({ destinations: _destinations, suspend: _suspend, ...it }) => it),
  );
  const targets = joined([...taken.filter((it) => it.match !== undefined), ...written]);
  const withTargets = (list: readonly WrittenTarget[]) => ({ ...own, spec: { ...own.spec, targets: list } }) as Notification;
  const found =
    levels.length === 0
      ? `No valid Notification or ClusterNotification is named "${name}".`
      : `"${name}" does not define any targets.`;
  const message = `${found} Specify the object that defines the targets, or remove targetsFrom.`;
  const problem = { code: "MissingField", path: ["spec", "targetsFrom"], message };
  return {
    notification: withTargets(targets),
    asWritten: withTargets(written.map((it) => targets.find((one) => one.name === it.name) ?? it)),
    problems: taken.length === 0 ? [{ notification: own.identity, problem }] : [],
  };
}

/** Merges the targets that have the same name. The later target's fields win, and the earlier target gives the position. */
function joined(targets: readonly WrittenTarget[]): readonly WrittenTarget[] {
  const byName = new Map<string, WrittenTarget>();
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
