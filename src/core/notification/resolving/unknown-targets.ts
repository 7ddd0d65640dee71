import { oneOf, printable } from "../../fields/found.ts";
import { nearest } from "../../text/suggest.ts";
import { comparedTexts } from "../conditions/compared-texts.ts";
import type { Problem } from "../rule.ts";
import type { InvalidNotification, Notification } from "../schema/notification.ts";
import { finalNamesOf } from "./final-destinations.ts";
import { withTargetsFrom } from "./targets-from.ts";
import { placedDestinations } from "../schema/placed-destinations.ts";
import { familyNameOf, isVisibleIn, levelOfInvalid } from "./chains.ts";

/** The Notifications from which a Notification can get further targets. */
export interface Surroundings {
  readonly valid: readonly Notification[];
  readonly invalid: readonly InvalidNotification[];
  /** False for files: the cluster may have further levels. */
  readonly isComplete: boolean;
}

/**
 * Finds each name that a `when` compares with `target.name`, and that no target has. These are warnings: the Notification stays
 * in force. There are none while some of its targets cannot be read.
 */
export function unknownTargetsOf(own: Notification, around: Surroundings): readonly Problem[] {
  const compared = conditionsOf(own).flatMap(({ when, ...place }) =>
    // The clusters outside of all targets have the name "".
    comparedTexts(when, ["target", "name"]).flatMap((it) => (it.text === "" ? [] : { ...it, ...place })),
  );
  if (compared.length === 0) return [];
  const isUpper = own.identity.kind === "ClusterNotification";
  const isOtherLevel = (it: Notification) =>
    it !== own && familyNameOf(it) === familyNameOf(own) && (isUpper || isVisibleIn(own.identity.namespace, it.identity));
  const others = around.valid.filter(isOtherLevel);
  const ownNames = targetNamesOf([own], around);
  const joinedNames = around.invalid.map(levelOfInvalid).some(isOtherLevel) ? null : targetNamesOf([own, ...others], around);
  const finalNames = finalNamesOf(own.spec);
  return compared.flatMap(({ text, line, column, path, destination }) => {
    const isFinal = finalNames.has(destination);
    const names = isFinal ? ownNames : joinedNames;
    if (names === null || names.includes(text)) return [];
    const isSure = around.isComplete || isFinal || (!isUpper && others.length > 0);
    const doubt = isSure
      ? ""
      : `, unless a ${isUpper ? "" : "Cluster"}Notification "${familyNameOf(own)}" in the cluster adds it`;
    // The status of a ClusterNotification may have readers in many tenants, so it lists no tenant's targets.
    const remedy = remedyFor(text, isUpper ? (ownNames ?? []) : names);
    const message = `Line ${line}, column ${column}: target.name is never ${printable(text)}: no target has that name${doubt}. ${remedy}`;
    return [{ code: "UnknownTarget", path, message, at: { line, column } }];
  });
}

function remedyFor(text: string, names: readonly string[]): string {
  const near = nearest(text, names);
  const byStage = `stage == ${printable(near ?? text)}, which also knows the stages that labels and names give.`;
  if (names.length === 0) return `There are no targets, so it is always "". Add the target, or write ${byStage}`;
  return `${near === null ? "" : `Did you mean "${near}"? `}Use a target's name (${oneOf(names)}), or write ${byStage}`;
}

/** The names of the targets of these Notifications, including `targetsFrom`; null if that source cannot be read. */
function targetNamesOf(levels: readonly Notification[], { valid, invalid }: Surroundings): readonly string[] | null {
  const takesFromInvalid = ({ identity, spec }: Notification) =>
    invalid.some(
      (it) => it.name === spec.targetsFrom && (it.kind === "ClusterNotification" || it.namespace === identity.namespace),
    );
  const completed = levels.map((it) => withTargetsFrom(it, valid));
  if (levels.some(takesFromInvalid) || completed.some((it) => it.problems.length > 0)) return null;
  return [...new Set(completed.flatMap((it) => it.notification.spec.targets ?? []).map((it) => it.name))];
}

/** Every `when` of the destinations and of their follow-ups, with its path. */
export function conditionsOf(own: Notification): readonly { when: string; path: Problem["path"]; destination: string }[] {
  return placedDestinations(own.spec).flatMap(({ written: { name, when, webhook }, path }) => {
    const requests = (webhook?.followUp?.requests ?? []).map((it, place) => ({
      when: it.when,
      below: ["webhook", "followUp", "requests", place],
    }));
    return [{ when, below: [] }, ...requests].flatMap((it) =>
      it.when === undefined ? [] : { when: it.when, path: [...path, ...it.below, "when"], destination: name },
    );
  });
}
