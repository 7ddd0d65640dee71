import type { Problem } from "../rule.ts";
import { validateMergedDestination } from "../schema/validate-merged.ts";
import type { Notification, NotificationProblem } from "../schema/notification.ts";
import type { LevelSpec } from "../schema/target-spec.ts";
import { getFinalNames } from "./final-destinations.ts";
import type { Inheritance } from "./inheritance.ts";
import { coversNamespace } from "./match.ts";
import type { Trust } from "./repository-policy.ts";
import { listTargetDestinations, resolveInheritance, buildTargetSet } from "./target-set.ts";
import { isClusterWide, listSpecs } from "./chains.ts";

/** One problem for each override of a Notification that does not inherit secrets of its ClusterNotification. */
export function findWithheldSecrets(
  { identity, spec }: Notification,
  { above, trust }: { above: readonly Notification[]; trust: Trust },
): readonly NotificationProblem[] {
  const upper = above.find(isClusterWide);
  const specs = [...listSpecs(above), spec];
  if (upper === undefined || !coversNamespace(upper, identity.namespace)) return [];
  const final = getFinalNames(upper.spec);
  const found = buildTargetSet(specs).targets.flatMap(({ name: target }) =>
    listTargetDestinations(upper.spec, target).flatMap((destination) => {
      const key = { target, destination: destination.name };
      const inheritance = resolveInheritance(specs, key, trust);
      if (final.has(destination.name) || inheritance === null) return [];
      if (inheritance.withheld.length === 0 && inheritance.keepsErrorPolicy !== true) return [];
      // If this spec changes no closed field itself, the workspace's override does, and the problem is shown on that override.
      if (resolveInheritance([upper.spec, spec], key, trust)?.closed.length === 0) return [];
      const path = getDestinationPath(spec, key);
      return [{ code: "SecretNotInherited", path, message: formatMessage(inheritance, upper.identity.name) }];
    }),
  );
  return [...new Map(found.map((it) => [JSON.stringify(it), it])).values()].map((problem) => ({
    notification: identity,
    problem,
  }));
}

function formatMessage({ merged, closed, withheld }: Inheritance, owner: string): string {
  if (withheld.length === 0)
    return (
      `Destination "${merged.name}" sets errors: full, which ClusterNotification ${owner} does not allow with Signalman's account, so ` +
      `the field has no effect. Remove it, reference your own Secrets in auth, or ask the platform team to add errors to the destination's overridable list.`
    );
  const result = validateMergedDestination(merged).length > 0 ? "is not sent" : "is sent without those settings";
  return (
    `Destination "${merged.name}" changes ${closed.join(", ")}, so it does not inherit ${withheld.join(", ")} from ClusterNotification ` +
    `${owner}, and ${result}. Change only the fields that control when it is sent (events, when, suspend, timing), reference your own Secrets, ` +
    `or ask the platform team to add the field to the destination's overridable list.`
  );
}

/** The path of the destination's entry in the target, or else of its entry in `spec.destinations`, or else of the spec. */
function getDestinationPath(spec: LevelSpec, { target, destination }: { target: string; destination: string }): Problem["path"] {
  const targetIndex = spec.targets?.findIndex((it) => it.name === target) ?? -1;
  const inTarget = spec.targets?.[targetIndex]?.destinations?.findIndex((it) => it.name === destination) ?? -1;
  if (inTarget !== -1) return ["spec", "targets", targetIndex, "destinations", inTarget];
  const index = spec.destinations?.findIndex((it) => it.name === destination) ?? -1;
  return index === -1 ? ["spec"] : ["spec", "destinations", index];
}
