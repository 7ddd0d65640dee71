import { oneOf, printable } from "../../fields/found.ts";
import { nearest } from "../../text/suggest.ts";
import { comparedTexts } from "../conditions/compared-texts.ts";
import type { Problem } from "../rule.ts";
import type { InvalidNotification, Notification } from "../schema/notification.ts";
import { finalNamesOf } from "./final-destinations.ts";
import { withTargetsFrom } from "./targets-from.ts";
import { placedDestinations } from "../schema/placed-destinations.ts";
import { familyNameOf, isClusterWide, levelOfInvalid, scopeOf, scopesFor } from "./chains.ts";
import { indexBy, memoize } from "./lookup.ts";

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
  const compared = compareOnce([own], () => comparisonsIn(own));
  if (compared.length === 0) return [];
  const isUpper = isClusterWide(own);
  const family = describeFamily(own, around);
  const ownNames = targetNamesOf([own], around);
  const joinedNames = ownNames && family.names && [...new Set([...ownNames, ...family.names])];
  const finalNames = finalNamesOf(own.spec);
  return compared.flatMap(({ text, line, column, path, destination }) => {
    const isFinal = finalNames.has(destination);
    const names = isFinal ? ownNames : joinedNames;
    if (names === null || names.includes(text)) return [];
    const isSure = around.isComplete || isFinal || (!isUpper && family.size > 1);
    const doubt = isSure
      ? ""
      : `, unless a ${isUpper ? "" : "Cluster"}Notification "${familyNameOf(own)}" in the cluster adds it`;
    // The status of a ClusterNotification may have readers in many tenants, so it lists no tenant's targets.
    const remedy = remedyFor(text, isUpper ? (ownNames ?? []) : names);
    const message = `Line ${line}, column ${column}: target.name is never ${printable(text)}: no target has that name${doubt}. ${remedy}`;
    return [{ code: "UnknownTarget", path, message, at: { line, column } }];
  });
}

const compareOnce = memoize<ReturnType<typeof comparisonsIn>>();

function comparisonsIn(own: Notification) {
  return conditionsOf(own).flatMap(({ when, ...place }) =>
    // The clusters outside of all targets have the name "".
    comparedTexts(when, ["target", "name"]).flatMap((it) => (it.text === "" ? [] : { ...it, ...place })),
  );
}

const familyKeysOf = (it: Notification) => [familyNameOf(it), scopeOf(it.identity) + familyNameOf(it)];
const findValid = indexBy(familyKeysOf);
const findInvalid = indexBy((it: InvalidNotification) => familyKeysOf(levelOfInvalid(it)));
const familiesOnce = memoize<Map<string, { size: number; names: readonly string[] | null }>>();

/** The members of its family that a Notification can see, itself included. It is the same for all overrides of a namespace. */
function describeFamily(own: Notification, around: Surroundings) {
  const keys = (isClusterWide(own) ? [""] : scopesFor(own.identity.namespace)).map((it) => it + familyNameOf(own));
  const families = familiesOnce([around], () => new Map());
  const known = families.get(keys.join());
  if (known !== undefined) return known;
  const members = findValid(around.valid, keys);
  const names = findInvalid(around.invalid, keys).length > 0 ? null : targetNamesOf(members, around);
  families.set(keys.join(), { size: members.length, names });
  return { size: members.length, names };
}

function remedyFor(text: string, names: readonly string[]): string {
  const near = nearest(text, names);
  const byStage = `stage == ${printable(near ?? text)}, which also matches stages derived from labels and names.`;
  if (names.length === 0) return `There are no targets, so it is always "". Add the target, or use ${byStage}`;
  return `${near === null ? "" : `Did you mean "${near}"? `}Use a target name (${oneOf(names)}), or use ${byStage}`;
}

/** The names of the targets of these Notifications, including `targetsFrom`; null if that source cannot be read. */
function targetNamesOf(levels: readonly Notification[], { valid, invalid }: Surroundings): readonly string[] | null {
  const takesFromInvalid = ({ identity, spec }: Notification) =>
    spec.targetsFrom !== undefined &&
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
