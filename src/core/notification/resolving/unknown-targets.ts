import { formatChoices, quotePrintable } from "../../fields/format-value.ts";
import { findClosestMatch } from "../../text/suggest.ts";
import { findComparedTexts } from "../conditions/compared-texts.ts";
import type { Problem } from "../rule.ts";
import type { InvalidNotification, Notification } from "../schema/notification.ts";
import { getFinalNames } from "./final-destinations.ts";
import { applyTargetsFrom } from "./targets-from.ts";
import { listSpecDestinations } from "../schema/list-destinations.ts";
import { getFamilyName, isClusterWide, toPlaceholderLevel, getScopePrefix, listVisibleScopes } from "./chains.ts";
import { createIndex, memoize } from "./lookup.ts";

/** The Notifications from which a Notification can get further targets. */
export interface WarningContext {
  readonly valid: readonly Notification[];
  readonly invalid: readonly InvalidNotification[];
  /** False for files: the cluster may have further levels. */
  readonly isComplete: boolean;
}

/**
 * Finds each name that a `when` compares with `target.name`, and that no target has. These are warnings: the Notification stays
 * in effect. There are none while some of its targets cannot be read.
 */
export function findUnknownTargets(own: Notification, context: WarningContext): readonly Problem[] {
  const compared = compareOnce([own], () => findTargetComparisons(own));
  if (compared.length === 0) return [];
  const family = describeFamily(own, context);
  const ownNames = listTargetNames([own], context);
  // Each list of names is null if some targets cannot be read.
  const joinedNames = ownNames && family.names && [...new Set([...ownNames, ...family.names])];
  const finalNames = getFinalNames(own.spec);
  return compared.flatMap(({ text, line, column, path, destination }) => {
    const isFinal = finalNames.has(destination);
    const names = isFinal ? ownNames : joinedNames;
    if (names === null || names.includes(text)) return [];
    // In files, a level that adds the target may be missing. No override changes a final destination, and a Notification that
    // has another member of its family in the files is taken to have its default there.
    const isCertain = context.isComplete || isFinal || (!isClusterWide(own) && family.size > 1);
    const otherKind = isClusterWide(own) ? "Notification" : "ClusterNotification";
    const caveat = isCertain ? "" : `, unless a ${otherKind} "${getFamilyName(own)}" in the cluster adds it`;
    // The status of a ClusterNotification may have readers in many tenants, so it lists no tenant's targets.
    const remedy = suggestRemedy(text, isClusterWide(own) ? (ownNames ?? []) : names);
    const message = `Line ${line}, column ${column}: target.name is never ${quotePrintable(text)}: no target has that name${caveat}. ${remedy}`;
    return [{ code: "UnknownTarget", path, message, at: { line, column } }];
  });
}

const compareOnce = memoize<ReturnType<typeof findTargetComparisons>>();

function findTargetComparisons(own: Notification) {
  return listConditions(own).flatMap(({ when, ...location }) =>
    // The clusters outside of all targets have the name "".
    findComparedTexts(when, ["target", "name"]).flatMap((it) => (it.text === "" ? [] : { ...it, ...location })),
  );
}

const getFamilyKeys = (it: Notification) => [getFamilyName(it), getScopePrefix(it.identity) + getFamilyName(it)];
const findValid = createIndex(getFamilyKeys);
const findInvalid = createIndex((it: InvalidNotification) => getFamilyKeys(toPlaceholderLevel(it)));
const familiesOnce = memoize<Map<string, { size: number; names: readonly string[] | null }>>();

/** The members of its family that a Notification can see, itself included. It is the same for all overrides of a namespace. */
function describeFamily(own: Notification, context: WarningContext) {
  const keys = (isClusterWide(own) ? [""] : listVisibleScopes(own.identity.namespace)).map((it) => it + getFamilyName(own));
  const families = familiesOnce([context], () => new Map());
  const cached = families.get(keys.join());
  if (cached !== undefined) return cached;
  const members = findValid(context.valid, keys);
  const names = findInvalid(context.invalid, keys).length > 0 ? null : listTargetNames(members, context);
  families.set(keys.join(), { size: members.length, names });
  return { size: members.length, names };
}

function suggestRemedy(text: string, names: readonly string[]): string {
  const suggestion = findClosestMatch(text, names);
  const byStage = `stage == ${quotePrintable(suggestion ?? text)}, which also matches stages derived from labels and names.`;
  if (names.length === 0) return `There are no targets, so it is always "". Add the target, or use ${byStage}`;
  return `${suggestion === null ? "" : `Did you mean "${suggestion}"? `}Use a target name (${formatChoices(names)}), or use ${byStage}`;
}

/** The names of the targets of these Notifications, including `targetsFrom`; null if that source cannot be read. */
function listTargetNames(levels: readonly Notification[], { valid, invalid }: WarningContext): readonly string[] | null {
  const takesFromInvalid = ({ identity, spec }: Notification) =>
    spec.targetsFrom !== undefined &&
    invalid.some(
      (it) => it.name === spec.targetsFrom && (it.kind === "ClusterNotification" || it.namespace === identity.namespace),
    );
  const expanded = levels.map((it) => applyTargetsFrom(it, valid));
  if (levels.some(takesFromInvalid) || expanded.some((it) => it.problems.length > 0)) return null;
  return [...new Set(expanded.flatMap((it) => it.notification.spec.targets ?? []).map((it) => it.name))];
}

/** Every `when` of the destinations and of their follow-ups, with its path. */
export function listConditions(own: Notification): readonly { when: string; path: Problem["path"]; destination: string }[] {
  return listSpecDestinations(own.spec).flatMap(({ configured: { name, when, webhook }, path }) => {
    const requests = (webhook?.followUp?.requests ?? []).map((it, index) => ({
      when: it.when,
      below: ["webhook", "followUp", "requests", index],
    }));
    return [{ when, below: [] }, ...requests].flatMap((it) =>
      it.when === undefined ? [] : { when: it.when, path: [...path, ...it.below, "when"], destination: name },
    );
  });
}
