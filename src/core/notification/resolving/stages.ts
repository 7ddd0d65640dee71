import type { InvalidNotification, Notification } from "../schema/notification.ts";
import type { NotificationIdentity, TargetSet } from "../rule.ts";
import { targetSetOf } from "./target-set.ts";
import type { Completed } from "./targets-from.ts";
import { isPlatformNamespace } from "../../fleet/platform-namespace.ts";

/** A ClusterNotification and the Notification of the same name. At most one is null. */
export type Pair = readonly [upper: Notification | null, lower: Notification | null];

/** Joins the levels by their names. The ClusterNotifications come first. */
export function pairsOf(upper: readonly Notification[], lower: readonly Notification[]): readonly Pair[] {
  const lowerByName = new Map(lower.map((it) => [it.identity.name, it]));
  const overridden = new Set(upper.map((it) => it.identity.name));
  return [
    ...upper.map((it): Pair => [it, lowerByName.get(it.identity.name) ?? null]),
    ...lower.filter((it) => !overridden.has(it.identity.name)).map((it): Pair => [null, it]),
  ];
}

/**
 * The targets of the pair that has the most targets. At equal counts, a pair that lists its targets wins over a pair with
 * `targetsFrom`, whose timing is meant only for its own receiver.
 */
export function finestTargets(pairs: readonly Pair[]): TargetSet {
  const candidates = pairs.map(([upper, lower]) => ({
    set: targetSetOf(upper?.spec ?? null, lower?.spec ?? null),
    takesTargets: (upper?.spec.targetsFrom ?? lower?.spec.targetsFrom) !== undefined,
    isOfNamespace: upper === null,
    name: nameOfPair([upper, lower]),
  }));
  const [finest] = candidates.sort(
    (one, other) =>
      other.set.targets.length - one.set.targets.length ||
      Number(one.takesTargets) - Number(other.takesTargets) ||
      Number(one.isOfNamespace) - Number(other.isOfNamespace) ||
      (one.name < other.name ? -1 : 1),
  );
  return finest?.set ?? targetSetOf(null, null);
}

/** The targets of all Notifications that select a GitRepo. Each says something of the stages of its clusters. */
export interface StageSources {
  /** Equal for equal lists. */
  readonly key: string;
  /** The ClusterNotifications come first, and then the name decides. */
  readonly lists: readonly { readonly targets: TargetSet; readonly isOfTenant: boolean }[];
}

export function stageSourcesOf(pairs: readonly Pair[]): StageSources {
  const inOrder = pairs.toSorted(
    (one, other) => Number(one[0] === null) - Number(other[0] === null) || (nameOfPair(one) < nameOfPair(other) ? -1 : 1),
  );
  const all = inOrder.flatMap(([upper, lower]) => {
    const isOfTenant = lower !== null && !isPlatformNamespace(lower.identity.namespace);
    const joined = { targets: targetSetOf(upper?.spec ?? null, lower?.spec ?? null), isOfTenant };
    // A tenant's override can change a target's `match`, so the platform's own targets count beside it.
    return isOfTenant ? [{ targets: targetSetOf(upper?.spec ?? null, null), isOfTenant: false }, joined] : [joined];
  });
  const lists = all.filter((it) => it.targets.targets.length > 1);
  return { key: JSON.stringify(lists.map((it) => [it.targets.key, it.isOfTenant])), lists };
}

function nameOfPair([upper, lower]: Pair): string {
  return (upper ?? lower)?.identity.name ?? "";
}

/** The names of the invalid Notifications whose stages are not known, as far as they concern the namespace. */
function unreadableIn(namespace: string, invalid: readonly InvalidNotification[]): ReadonlySet<string> {
  const unreadable = invalid.filter((it) => it.stages === undefined && isVisibleIn(namespace, it));
  return new Set(unreadable.map((it) => it.name));
}

interface Asked {
  readonly namespace: string;
  readonly target: string;
  readonly completed: readonly Completed[];
  readonly invalid: readonly InvalidNotification[];
}

/** Whether a Notification of this name has the target in the namespace; "unreadable" if an invalid Notification may have it. */
export function hasTarget(
  { name }: NotificationIdentity,
  { namespace, target, completed, invalid }: Asked,
): boolean | "unreadable" {
  const levels = completed
    .map((it) => it.notification)
    .filter((it) => it.identity.name === name && isVisibleIn(namespace, it.identity));
  if (levels.some(({ spec }) => spec.targets?.some((it) => it.name === target))) return true;
  const unreadable = unreadableIn(namespace, invalid);
  return unreadable.has(name) || levels.some(({ spec }) => unreadable.has(spec.targetsFrom ?? "")) ? "unreadable" : false;
}

function isVisibleIn(namespace: string, identity: NotificationIdentity): boolean {
  return identity.kind === "ClusterNotification" || identity.namespace === namespace;
}
