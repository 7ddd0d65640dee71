import { hostEvents } from "../../destination/event-types.ts";
import { appEvents, eventTypes, isAppEvent } from "../../event-schema/event-types.ts";
import type { Complaint } from "../../fields/shared-schemas.ts";
import { impossibleValues } from "../conditions/idle-filters.ts";
import { lackedFields, otherEvents, passingEvents } from "../conditions/unfit-events.ts";
import { eventsOf } from "./destination-events.ts";
import { templateDoubts } from "./template-doubts.ts";
import { presetOf } from "./with-preset.ts";
import type { WrittenDestination } from "./written-destination.ts";

export interface MergedDestination {
  readonly written: WrittenDestination;
  /** The merge of all levels, at the place where it is written. */
  readonly whole: WrittenDestination;
  /** The merge in each target that builds on `written`. It is empty for a target's own entry. */
  readonly inTargets: readonly WrittenDestination[];
}

/** Finds the filters and templates that do not fit their destination's events. These are warnings, and quote nothing inherited. */
export function eventDoubts(merged: MergedDestination): readonly Complaint[] {
  const { written, whole, inTargets } = merged;
  return [...ofFilter(merged), ...ofFollowUps(merged), ...templateDoubts(written, [whole, ...inTargets])];
}

function ofFilter({ written, whole, inTargets }: MergedDestination): readonly Complaint[] {
  const { when, webhook } = whole;
  if (when === undefined || (written.when ?? written.events) === undefined || impossibleValues(when).length > 0) return [];
  const isInherited = written.when === undefined;
  const intended = isInherited ? eventTypes : [whole, ...inTargets].filter((it) => it.when === when).flatMap(eventsOf);
  const ofPreset = presetOf(whole)?.when;
  const ofWebhook = ofPreset === undefined ? eventTypes : appEvents;
  const events = eventsOf(whole);
  // A preset for alerts takes its other events only to end an alert, and no filter keeps it from that.
  const passing = passingEvents(ofPreset, events, { endsFailure: false });
  // Nobody has asked for a preset's other events, so a filter about apps may leave them out (message/asks-for.ts).
  const isOfApps = whole.events === undefined && presetOf(whole) !== undefined;
  const asked = isOfApps ? passing.filter(isAppEvent) : passing;
  const filtered = { events: asked, intended, allowed: webhook === undefined ? hostEvents : ofWebhook };
  const path = [isInherited ? "events" : "when"];
  return [...otherEvents(when, events), ...lackedFields(when, filtered)].map((it) => ({ ...it, path }));
}

function ofFollowUps({ written, whole, inTargets }: MergedDestination): readonly Complaint[] {
  return (written.webhook?.followUp?.requests ?? []).flatMap(({ when }, index) => {
    if (when === undefined || impossibleValues(when).length > 0) return [];
    const events = passingEvents(whole.when, eventsOf(whole));
    const intended = [whole, ...inTargets].flatMap(eventsOf);
    const path = ["webhook", "followUp", "requests", index, "when"];
    return lackedFields(when, { events, intended, allowed: eventTypes, isOfFollowUp: true }).map((it) => ({ ...it, path }));
  });
}
