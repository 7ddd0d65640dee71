import type { Problem } from "../rule.ts";
import { incompletenessOf } from "../schema/incomplete.ts";
import type { Notification, NotificationProblem } from "../schema/notification.ts";
import type { WrittenSpec } from "../schema/written-target.ts";
import { finalNamesOf } from "./final-destinations.ts";
import type { Inheritance } from "./inheritance.ts";
import { coversNamespace } from "./match.ts";
import type { Trust } from "./repository-policy.ts";
import { destinationsIn, inheritanceOf, targetSetOf } from "./target-set.ts";
import { isClusterWide, specsOf } from "./chains.ts";

/** One problem for each override of a Notification that does not inherit secrets of its ClusterNotification. */
export function withheldSecrets(
  { identity, spec }: Notification,
  { above, trust }: { above: readonly Notification[]; trust: Trust },
): readonly NotificationProblem[] {
  const upper = above.find(isClusterWide);
  const specs = [...specsOf(above), spec];
  if (upper === undefined || !coversNamespace(upper, identity.namespace)) return [];
  const final = finalNamesOf(upper.spec);
  const found = targetSetOf(specs).targets.flatMap(({ name: target }) =>
    destinationsIn(upper.spec, target).flatMap((destination) => {
      const place = { target, destination: destination.name };
      const inheritance = inheritanceOf(specs, place, trust);
      if (final.has(destination.name) || inheritance === null || inheritance.withheld.length === 0) return [];
      // What the workspace's override has changed is shown there.
      if (inheritanceOf([upper.spec, spec], place, trust)?.closed.length === 0) return [];
      const path = pathOf(spec, place);
      return [{ code: "SecretNotInherited", path, message: messageOf(inheritance, upper.identity.name) }];
    }),
  );
  return [...new Map(found.map((it) => [JSON.stringify(it), it])).values()].map((problem) => ({
    notification: identity,
    problem,
  }));
}

function messageOf({ whole, closed, withheld }: Inheritance, owner: string): string {
  const result = incompletenessOf(whole).length > 0 ? "is not sent" : "is sent without those settings";
  return (
    `Destination "${whole.name}" changes ${closed.join(", ")}, so it does not inherit ${withheld.join(", ")} from ClusterNotification ` +
    `${owner}, and ${result}. Change only the fields that control when it is sent (events, when, suspend, timing), reference your own Secrets, ` +
    `or ask the platform team to add the field to the destination's overridable list.`
  );
}

/** The path of the destination's entry in the target, or else of its entry in `spec.destinations`, or else of the spec. */
function pathOf(spec: WrittenSpec, { target, destination }: { target: string; destination: string }): Problem["path"] {
  const place = spec.targets?.findIndex((it) => it.name === target) ?? -1;
  const inTarget = spec.targets?.[place]?.destinations?.findIndex((it) => it.name === destination) ?? -1;
  if (inTarget !== -1) return ["spec", "targets", place, "destinations", inTarget];
  const index = spec.destinations?.findIndex((it) => it.name === destination) ?? -1;
  return index === -1 ? ["spec"] : ["spec", "destinations", index];
}
