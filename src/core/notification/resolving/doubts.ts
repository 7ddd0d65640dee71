import type { Complaint } from "../../fields/shared-schemas.ts";
import { impossibleValues, unfitEvents } from "../conditions/idle-filters.ts";
import type { Problem } from "../rule.ts";
import { eventsOf } from "../schema/destination-events.ts";
import { incompletenessOf } from "../schema/incomplete.ts";
import type { Notification } from "../schema/notification.ts";
import { presetDoubts } from "../schema/preset-complaints.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";
import { wholeDestination } from "./target-set.ts";
import { conditionsOf, type Surroundings, unknownTargetsOf } from "./unknown-targets.ts";

/** The likely mistakes of a Notification that the Notifications alone show. They are warnings, and change no rule. */
export function doubtsOf(own: Notification, around: Surroundings): readonly Problem[] {
  const ofValues = conditionsOf(own).flatMap(({ when, path }) => below(path, impossibleValues(when)));
  return [...unknownTargetsOf(own, around), ...ofValues, ...ofDestinations(own, around)];
}

/** Each written destination is judged as it is after the merge of the levels. */
function ofDestinations({ identity, spec }: Notification, { valid }: Surroundings): readonly Problem[] {
  const isAbove = (it: Notification) => it.identity.kind === "ClusterNotification" && it.identity.name === identity.name;
  const above = (identity.kind === "Notification" && valid.find(isAbove)?.spec) || null;
  const owners = [
    { target: "", destinations: spec.destinations, path: ["spec"] },
    ...(spec.targets ?? []).map((it, index) => ({
      target: it.name,
      destinations: it.destinations,
      path: ["spec", "targets", index],
    })),
  ];
  return owners.flatMap(({ target, destinations = [], path }) =>
    destinations.flatMap((written, index) => {
      const whole = wholeDestination({ spec, above }, { target, destination: written.name });
      // Another level may complete it, and then give it other events too.
      if (whole === null || incompletenessOf(whole).length > 0) return [];
      return below([...path, "destinations", index], [...ofFilter(written, whole), ...ofPreset(written, whole)]);
    }),
  );
}

function ofFilter(written: WrittenDestination, whole: WrittenDestination): readonly Complaint[] {
  const { when, webhook } = whole;
  if (when === undefined || (written.when ?? written.events) === undefined || impossibleValues(when).length > 0) return [];
  const path = [written.when === undefined ? "events" : "when"];
  return unfitEvents(when, { events: eventsOf(whole), isWebhook: webhook !== undefined }).map((it) => ({ ...it, path }));
}

/** Inherited `mentions` are left out, because a tenant who reads this warning may not read them. */
function ofPreset({ webhook }: WrittenDestination, whole: WrittenDestination): readonly Complaint[] {
  return webhook === undefined ? [] : presetDoubts({ ...whole, webhook: { ...whole.webhook, mentions: webhook.mentions } });
}

function below(path: Problem["path"], complaints: readonly Complaint[]): readonly Problem[] {
  return complaints.map((it) => ({ ...it, path: [...path, ...(it.path ?? [])] }));
}
