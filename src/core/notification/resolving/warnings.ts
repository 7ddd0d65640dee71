import type { FieldError } from "../../fields/shared-schemas.ts";
import { findImpossibleValues } from "../conditions/idle-filters.ts";
import type { Problem } from "../rule.ts";
import { findEventWarnings } from "../schema/event-warnings.ts";
import { validateMergedDestination } from "../schema/validate-merged.ts";
import type { Notification } from "../schema/notification.ts";
import { findPresetWarnings } from "../schema/validate-preset.ts";
import type { DestinationSpec } from "../schema/destination-spec.ts";
import { getMergedDestination } from "./target-set.ts";
import { type WarningContext, listConditions, findUnknownTargets } from "./unknown-targets.ts";
import type { LevelSpec } from "../schema/target-spec.ts";
import { listSpecDestinations } from "../schema/list-destinations.ts";
import { findLevelsAbove, listSpecs } from "./chains.ts";
import { memoize } from "./lookup.ts";
import { findSelfReference } from "./override-problems.ts";
import { getDestinationPreset } from "../schema/apply-preset.ts";

/**
 * The likely mistakes of a Notification that can be detected from the Notifications alone. They are warnings, and change no rule.
 */
export function findNotificationWarnings(own: Notification, context: WarningContext): readonly Problem[] {
  const above = listSpecs(findLevelsAbove(own, context.valid));
  const problems = checkOnce([own, ...above], () => [...checkValues(own), ...checkDestinations(own, above)]);
  return [...findSelfReference(own, context), ...findUnknownTargets(own, context), ...problems];
}

/** Memoized, because a change to any Notification rechecks all of them, and each filter is compiled and evaluated. */
const checkOnce = memoize<readonly Problem[]>();

function checkValues(own: Notification): readonly Problem[] {
  return listConditions(own).flatMap(({ when, path }) => prefixPaths(path, findImpossibleValues(when)));
}

/** Each configured destination is checked after the levels are merged. */
function checkDestinations(own: Notification, above: readonly LevelSpec[]): readonly Problem[] {
  const specs: readonly LevelSpec[] = [...above, own.spec];
  return listSpecDestinations(own.spec).flatMap(({ configured, target, path }) => {
    const mergeInTarget = (name: string) => getMergedDestination(specs, { target: name, destination: configured.name });
    const merged = mergeInTarget(target);
    // Another level may complete it, and then give it other events too.
    if (merged === null || validateMergedDestination(merged).length > 0) return [];
    const targets = target === "" ? specs.flatMap((it) => it.targets ?? []) : [];
    const inTargets = targets
      .flatMap((it) => mergeInTarget(it.name) ?? [])
      .filter((it) => validateMergedDestination(it).length === 0);
    return prefixPaths(path, [
      ...findEventWarnings({ configured, merged, inTargets }),
      ...checkPreset(configured, merged),
      ...(target === "" ? checkPager(own, merged) : []),
    ]);
  });
}

/** Fleet's `targets` choose clusters, so people expect the same here. A target with settings of its own has another purpose. */
function checkPager({ spec: { targets = [] } }: Notification, merged: DestinationSpec): readonly FieldError[] {
  const isUnfiltered = getDestinationPreset(merged)?.joins === "alert" && merged.when === undefined;
  const hasSettings = targets.some(({ name: _name, match: _match, ...rest }) =>
    Object.values(rest).some((it) => it !== undefined),
  );
  if (!isUnfiltered || targets.length === 0 || hasSettings) return [];
  const message =
    `Unlike in Fleet, "targets" is not a filter: this destination also pages for clusters that match no target. ` +
    'Add "when: production", or move the destination into a target.';
  return [{ code: "TargetsDoNotFilter", message }];
}

/** Inherited `mentions` are omitted, because a tenant who reads this warning may not be allowed to see them. */
function checkPreset({ webhook }: DestinationSpec, merged: DestinationSpec): readonly FieldError[] {
  return webhook === undefined
    ? []
    : findPresetWarnings({ ...merged, webhook: { ...merged.webhook, mentions: webhook.mentions } });
}

function prefixPaths(path: Problem["path"], errors: readonly FieldError[]): readonly Problem[] {
  return errors.map((it) => ({ ...it, path: [...path, ...(it.path ?? [])] }));
}
