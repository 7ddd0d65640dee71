import type { Notification, NotificationProblem } from "../schema/notification.ts";
import type { NotificationIdentity, Problem } from "../rule.ts";
import type { LevelSpec, TargetSpec } from "../schema/target-spec.ts";

/** The names of the destinations that are final. One `final: true`, in the spec or in a target, counts for all targets. */
export function getFinalNames(spec: LevelSpec | null): ReadonlySet<string> {
  const destinations = [spec, ...(spec?.targets ?? [])].flatMap((it) => it?.destinations ?? []);
  return new Set(destinations.filter((it) => it.final === true).map((it) => it.name));
}

/** The fields of a spec or a target that apply to every destination that is not final. */
const sharedFields = ["suspend", "timing", "modified", "maxOffline", "match"] as const;

/** Finds the fields of the Notification `lower` that cannot change the final destinations of the ClusterNotification `upper`. */
export function findFinalOverrideProblems(upper: Notification, lower: Notification): readonly NotificationProblem[] {
  const names = getFinalNames(upper.spec);
  if (names.size === 0) return [];
  const spec: LevelSpec = lower.spec;
  const owner = `ClusterNotification ${upper.identity.name}`;
  const checkPart = (part: Omit<TargetSpec, "name">, path: Problem["path"]): Omit<Problem, "code">[] => [
    ...(part.destinations ?? []).flatMap(({ name }, index) => {
      const message = `Destination "${name}" is final in ${owner}, so this entry has no effect. Remove it, or ask the platform team to make the change.`;
      return names.has(name) ? [{ path: [...path, "destinations", index], message }] : [];
    }),
    ...sharedFields
      .filter((field) => part[field] !== undefined)
      .map((field) => ({
        path: [...path, field],
        message:
          `${field} applies only to the other destinations: ${owner} marks ${[...names].map((it) => `"${it}"`).join(", ")} as final. ` +
          "Remove the field, or ask the platform team to move the final destinations to a separate ClusterNotification.",
      })),
  ];
  return [
    ...checkPart(spec, ["spec"]),
    ...(spec.targets ?? []).flatMap((it, index) => checkPart(it, ["spec", "targets", index])),
  ].map((it) => ({ notification: lower.identity, problem: { code: "FinalDestination", ...it } }));
}

/**
 * The problem of a GitRepo whose annotation tries to mute a final destination. It is shown by the GitRepo's override.
 */
export function buildFinalMuteProblem(
  { notification, destination }: { notification: NotificationIdentity; destination: string },
  { namespace, name }: { namespace: string; name: string },
  override: NotificationIdentity,
): NotificationProblem {
  const message =
    `The annotation signalman.dev/suspend of GitRepo ${namespace}/${name} does not mute destination "${destination}", which is final in ` +
    `ClusterNotification ${notification.name}. Remove the annotation, and suspend the other destinations instead.`;
  return {
    notification: override,
    problem: { code: "FinalDestination", path: ["spec"], message },
  };
}
