import { hostEvents } from "../../destination/event-types.ts";
import { appEvents, eventTypes, isAppEvent } from "../../event-schema/event-types.ts";
import type { FieldError } from "../../fields/shared-schemas.ts";
import { findImpossibleValues } from "../conditions/idle-filters.ts";
import { checkAbsentFields, checkEventTypes, listPassingEvents } from "../conditions/event-mismatches.ts";
import { getDestinationEvents } from "./destination-events.ts";
import { findTemplateWarnings } from "./template-warnings.ts";
import { getDestinationPreset } from "./apply-preset.ts";
import type { DestinationSpec } from "./destination-spec.ts";

export interface MergedDestination {
  readonly configured: DestinationSpec;
  /** The merge of all levels, in the spec or target that contains `configured`. */
  readonly merged: DestinationSpec;
  /** The merge in each target that builds on `configured`. It is empty for a target's own entry. */
  readonly inTargets: readonly DestinationSpec[];
}

/** Finds the filters and templates that do not fit their destination's events. These are warnings, and quote nothing inherited. */
export function findEventWarnings(destination: MergedDestination): readonly FieldError[] {
  const { configured, merged, inTargets } = destination;
  return [
    ...checkFilter(destination),
    ...checkFollowUps(destination),
    ...findTemplateWarnings(configured, [merged, ...inTargets]),
  ];
}

function checkFilter({ configured, merged, inTargets }: MergedDestination): readonly FieldError[] {
  const { when, webhook } = merged;
  const setsFilterOrEvents = configured.when !== undefined || configured.events !== undefined;
  // An impossible value has its own warning.
  if (when === undefined || !setsFilterOrEvents || findImpossibleValues(when).length > 0) return [];
  const isInherited = configured.when === undefined;
  const intended = isInherited
    ? eventTypes
    : [merged, ...inTargets].filter((it) => it.when === when).flatMap(getDestinationEvents);
  const presetFilter = getDestinationPreset(merged)?.when;
  const webhookEvents = presetFilter === undefined ? eventTypes : appEvents;
  const events = getDestinationEvents(merged);
  // A preset for alerts uses its other events only to resolve an alert, which no filter prevents.
  const passing = listPassingEvents(presetFilter, events, { endsFailure: false });
  // The user did not list a preset's other events, so a filter about apps may exclude them (message/rule-filter.ts).
  const hasPresetEvents = merged.events === undefined && getDestinationPreset(merged) !== undefined;
  const subscribed = hasPresetEvents ? passing.filter(isAppEvent) : passing;
  const filtered = { events: subscribed, intended, allowed: webhook === undefined ? hostEvents : webhookEvents };
  const path = [isInherited ? "events" : "when"];
  return [...checkEventTypes(when, events), ...checkAbsentFields(when, filtered)].map((it) => ({ ...it, path }));
}

function checkFollowUps({ configured, merged, inTargets }: MergedDestination): readonly FieldError[] {
  return (configured.webhook?.followUp?.requests ?? []).flatMap(({ when }, index) => {
    if (when === undefined || findImpossibleValues(when).length > 0) return [];
    const events = listPassingEvents(merged.when, getDestinationEvents(merged));
    const intended = [merged, ...inTargets].flatMap(getDestinationEvents);
    const path = ["webhook", "followUp", "requests", index, "when"];
    return checkAbsentFields(when, { events, intended, allowed: eventTypes, isFollowUp: true }).map((it) => ({ ...it, path }));
  });
}
