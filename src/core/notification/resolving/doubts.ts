import type { Complaint } from "../../fields/shared-schemas.ts";
import { impossibleValues } from "../conditions/idle-filters.ts";
import type { Problem } from "../rule.ts";
import { eventDoubts } from "../schema/event-doubts.ts";
import { incompletenessOf } from "../schema/incomplete.ts";
import type { Notification } from "../schema/notification.ts";
import { presetDoubts } from "../schema/preset-complaints.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";
import { wholeDestination } from "./target-set.ts";
import { type Surroundings, conditionsOf, unknownTargetsOf } from "./unknown-targets.ts";
import type { WrittenSpec } from "../schema/written-target.ts";
import { placedDestinations } from "../schema/placed-destinations.ts";
import { levelsAbove, specsOf } from "./chains.ts";
import { memoize } from "./lookup.ts";
import { findSelfReference } from "./override-problems.ts";
import { presetOf } from "../schema/with-preset.ts";

/** The likely mistakes of a Notification that the Notifications alone show. They are warnings, and change no rule. */
export function doubtsOf(own: Notification, around: Surroundings): readonly Problem[] {
  const above = specsOf(levelsAbove(own, around.valid));
  const problems = judgeOnce([own, ...above], () => [...ofValues(own), ...ofDestinations(own, above)]);
  return [...findSelfReference(own, around), ...unknownTargetsOf(own, around), ...problems];
}

/** A change of any Notification asks again about all, and each filter is compiled and tried. */
const judgeOnce = memoize<readonly Problem[]>();

function ofValues(own: Notification): readonly Problem[] {
  return conditionsOf(own).flatMap(({ when, path }) => below(path, impossibleValues(when)));
}

/** Each written destination is judged as it is after the merge of the levels. */
function ofDestinations(own: Notification, above: readonly WrittenSpec[]): readonly Problem[] {
  const specs: readonly WrittenSpec[] = [...above, own.spec];
  return placedDestinations(own.spec).flatMap(({ written, target, path }) => {
    const wholeIn = (name: string) => wholeDestination(specs, { target: name, destination: written.name });
    const whole = wholeIn(target);
    // Another level may complete it, and then give it other events too.
    if (whole === null || incompletenessOf(whole).length > 0) return [];
    const targets = target === "" ? specs.flatMap((it) => it.targets ?? []) : [];
    const inTargets = targets.flatMap((it) => wholeIn(it.name) ?? []).filter((it) => incompletenessOf(it).length === 0);
    return below(path, [
      ...eventDoubts({ written, whole, inTargets }),
      ...ofPreset(written, whole),
      ...(target === "" ? ofPager(own, whole) : []),
    ]);
  });
}

/** Fleet's `targets` choose clusters, so people expect the same here. A target with settings of its own has another purpose. */
function ofPager({ spec: { targets = [] } }: Notification, whole: WrittenDestination): readonly Complaint[] {
  const isUnfiltered = presetOf(whole)?.joins === "alert" && whole.when === undefined;
  const hasSettings = targets.some(({ name: _name, match: _match, ...rest }) =>
    Object.values(rest).some((it) => it !== undefined),
  );
  if (!isUnfiltered || targets.length === 0 || hasSettings) return [];
  const message =
    `Unlike in Fleet, "targets" is not a filter: this destination also pages for clusters that match no target. ` +
    'Add "when: production", or move the destination into a target.';
  return [{ code: "TargetsDoNotFilter", message }];
}

/** Inherited `mentions` are left out, because a tenant who reads this warning may not read them. */
function ofPreset({ webhook }: WrittenDestination, whole: WrittenDestination): readonly Complaint[] {
  return webhook === undefined ? [] : presetDoubts({ ...whole, webhook: { ...whole.webhook, mentions: webhook.mentions } });
}

function below(path: Problem["path"], complaints: readonly Complaint[]): readonly Problem[] {
  return complaints.map((it) => ({ ...it, path: [...path, ...(it.path ?? [])] }));
}
