import { toName, toNumber, toObject, parseJson } from "../../fleet/raw-value.ts";
import {
  getFamilyName,
  findDefaultNotifications,
  findNotificationsByName,
  hasOwnName,
  isClusterWide,
  toPlaceholderLevel,
  findLevelsAbove,
} from "./chains.ts";
import { findOverQuota } from "./quotas.ts";
import { selectsAllGitRepos } from "./match.ts";
import { type SpecDependencies, findSpecProblems } from "./resolve-problems.ts";
import type { NotificationIdentity, Problem } from "../rule.ts";
import type { InvalidNotification, Notification } from "../schema/notification.ts";
import { parseNotification } from "../schema/parse-notification.ts";
import { listSpecDestinations } from "../schema/list-destinations.ts";
import { getValueAtPath } from "../schema/problem.ts";
import { readSelection, readStages } from "../schema/read-stages.ts";
import { buildSuspendingOverride, applySuspensions } from "./suspensions.ts";

// Only this file decides which spec of a Notification is in effect: the current one, or the last valid one after an invalid edit.

/** `status.lastValid`. Only Signalman may write a status, so an editor of Notifications cannot forge it. */
export interface SavedSpec {
  /** A restore from a backup copies the status to a new object, whose generations start again. */
  readonly uid: string;
  readonly generation: number;
  /** JSON, because a merge patch of an object would keep the fields that an edit has removed. */
  readonly spec: string;
}

interface SpecVersion {
  readonly notification: Notification;
  readonly saved: SavedSpec;
}

/** A Notification of the cluster, with the specs that may be in effect. */
export interface SpecCandidates {
  readonly identity: NotificationIdentity;
  readonly uid: string;
  readonly generation: number;
  readonly rawSpec: unknown;
  /** null if the current spec does not parse. `unparsed` then has the problems, and the parts that can still be read. */
  readonly current: SpecVersion | null;
  readonly unparsed: (InvalidNotification & { readonly problems: readonly Problem[] }) | null;
  /** The spec that was last in effect: `current` itself if there was no edit since, and null if there was none. */
  readonly previous: SpecVersion | null;
}

export interface EffectiveSpec {
  /** The Notification from which the rules are built; null if there is none. */
  readonly notification: Notification | null;
  /** The spec in effect; null if the Notification was never valid. */
  readonly lastValid: SavedSpec | null;
  /** Why the current spec is not in effect; empty if it is. */
  readonly problems: readonly Problem[];
}

export function readSavedSpec(object: unknown): SavedSpec | null {
  const { metadata, status } = toObject(object);
  const { uid, generation, spec } = toObject(toObject(status)["lastValid"]);
  const isOwn = typeof uid === "string" && uid === toObject(metadata)["uid"];
  return isOwn && typeof spec === "string" ? { uid, generation: toNumber(generation), spec } : null;
}

/** `getCachedSpec` returns the spec that this process has in effect. The status may lag behind it, or be ahead of it. */
export function readSpecCandidates(
  object: unknown,
  getCachedSpec: (identity: NotificationIdentity) => SavedSpec | null = () => null,
): SpecCandidates {
  const parsed = parseNotification(object);
  const { identity, generation } = parsed.kind === "valid" ? parsed.notification : parsed;
  const { metadata, spec: rawSpec } = toObject(object);
  const uid = toName(toObject(metadata)["uid"]);
  const [newest] = [getCachedSpec(identity), readSavedSpec(object)]
    .flatMap((it) => (it?.uid === uid ? it : []))
    .sort((one, other) => other.generation - one.generation);
  const saved = { uid, generation, spec: JSON.stringify(rawSpec) };
  const common = { identity, uid, generation, rawSpec };
  const parsePrevious = () => (newest === undefined ? null : parseSaved(object, newest));
  if (parsed.kind === "valid") {
    const current = { notification: parsed.notification, saved };
    return { ...common, current, unparsed: null, previous: newest?.spec === saved.spec ? current : parsePrevious() };
  }
  const readable = { stages: readStages(object, identity), selection: readSelection(object, identity) };
  return {
    ...common,
    current: null,
    unparsed: { ...identity, ...readable, problems: parsed.problems },
    previous: parsePrevious(),
  };
}

/** A saved spec gets no special trust: it is parsed and resolved like a new one, under the current settings. */
function parseSaved(object: unknown, saved: SavedSpec): SpecVersion | null {
  const parsed = parseNotification({ ...toObject(object), spec: parseJson(saved.spec) });
  return parsed.kind === "valid" ? { notification: { ...parsed.notification, generation: saved.generation }, saved } : null;
}

/** Chooses the spec in effect for each Notification. Levels are merged only if `isComplete`, because a default may be missing. */
export function selectEffectiveSpecs<Candidates extends SpecCandidates>(
  all: readonly Candidates[],
  { isComplete = true } = {},
): readonly (Candidates & EffectiveSpec)[] {
  const chosen = new Map(all.map((it) => [it, it.current ?? it.previous]));
  const rejections = new Map<Candidates, readonly Problem[]>();
  // The Notifications that do not parse, and have no earlier spec to fall back on.
  const invalid = all.flatMap((it) => (it.previous === null ? (it.unparsed ?? []) : []));
  const findDependencies = createDependencyFinder(chosen, invalid);
  const edits = all.flatMap((own) =>
    isComplete && own.current && own.current !== own.previous ? { own, edit: own.current.notification } : [],
  );
  const inEffect = all.flatMap((it) => it.previous?.notification ?? []);
  const overQuota = findOverQuota(
    edits.map((it) => it.edit),
    inEffect,
  );
  for (const { own, edit } of edits.sort((one, other) => getLevelDepth(one.edit) - getLevelDepth(other.edit))) {
    const quotaProblem = overQuota.get(edit);
    const problems = quotaProblem ? [quotaProblem] : findRejection(edit, own.previous?.notification, findDependencies(own, edit));
    if (problems.length === 0) continue;
    chosen.set(own, own.previous);
    rejections.set(own, problems);
  }
  return all.map((own) => {
    const version = chosen.get(own) ?? null;
    const problems = own.unparsed?.problems ?? rejections.get(own) ?? [];
    const choice = { ...own, lastValid: version?.saved ?? null, problems };
    if (problems.length === 0) return { ...choice, notification: version?.notification ?? null };
    const findAbove = (it: Notification) => findLevelsAbove(it, findDependencies(own, it).others);
    // The current spec is rejected. Its `suspend: true` still applies, unless the Notification is new and exceeds a quota.
    if (version === null && own.current && overQuota.has(own.current.notification)) return { ...choice, notification: null };
    if (version === null) return { ...choice, notification: buildSuspendingOverride(own, findAbove) };
    return { ...choice, notification: applySuspensions(version.notification, own.rawSpec, findAbove(version.notification)) };
  });
}

/** Returns a function that finds the few other Notifications on which a new spec of `own`, or its previous one, can depend. */
function createDependencyFinder(
  chosen: ReadonlyMap<SpecCandidates, SpecVersion | null>,
  invalid: readonly InvalidNotification[],
) {
  const owners = new Map<Notification, SpecCandidates>();
  for (const own of chosen.keys()) for (const it of [own.current, own.previous]) if (it) owners.set(it.notification, own);
  const invalidByLevel = new Map(invalid.map((it) => [toPlaceholderLevel(it), it]));
  const versions = [...owners.keys(), ...invalidByLevel.keys()];
  return (own: SpecCandidates, spec: Notification): SpecDependencies => {
    const find = (name: string | undefined) =>
      name === undefined ? [] : findNotificationsByName(versions, own.identity.namespace, name);
    const isChosenByOther = (it: Notification) => {
      const owner = owners.get(it);
      return owner !== undefined && owner !== own && chosen.get(owner)?.notification === it;
    };
    const specs = [spec, own.previous?.notification ?? spec];
    const above = specs.map(getFamilyName).flatMap(find);
    // If the default does not exist, the message suggests one.
    const isDangling = hasOwnName(spec) && find(getFamilyName(spec)).filter(isChosenByOther).every(hasOwnName);
    const suggested = isDangling ? findDefaultNotifications(versions, own.identity.namespace) : [];
    const targetSources = [...specs, ...above].flatMap((it) => find(it.spec.targetsFrom));
    const found = [...new Set([...suggested, ...above, ...targetSources])];
    return { others: found.filter(isChosenByOther), invalid: found.flatMap((it) => invalidByLevel.get(it) ?? []) };
  };
}

/**
 * Why a spec that parses is rejected; empty if it is not. Some problems, such as a webhook without a URL, show only when the levels
 * are merged. They reject an edit that introduces one, and a new override that would break a destination of its default. Problems
 * that depend on a GitRepo or a grant reject nothing, because all shards and commands must make the same choice.
 */
function findRejection(
  edit: Notification,
  previous: Notification | undefined,
  dependencies: SpecDependencies,
): readonly Problem[] {
  const problems = findSpecProblems(edit, dependencies);
  if (problems.length === 0) return [];
  if (previous !== undefined) {
    const before = new Set(findSpecProblems(previous, dependencies).map((it) => getProblemKey(it, previous)));
    return problems.every((it) => before.has(getProblemKey(it, edit))) ? [] : problems;
  }
  const inherited = findLevelsAbove(edit, dependencies.others).flatMap((it) => listSpecDestinations(it.spec));
  const breaksInherited = listSpecDestinations(edit.spec)
    .filter(({ configured }) => inherited.some((it) => it.configured.name === configured.name))
    .some(({ path }) => problems.some((it) => path.every((step, index) => it.path[index] === step)));
  return breaksInherited ? problems : [];
}

/** Uses names instead of indexes, which change when a list is edited. */
function getProblemKey({ code, path }: Problem, { spec }: Notification): string {
  const steps = path.map((step, index) =>
    typeof step === "number" ? getValueAtPath({ spec }, [...path.slice(0, index + 1), "name"]) : step,
  );
  return JSON.stringify([code, ...steps]);
}

/** An override is checked against the levels above it, so those are chosen first. */
function getLevelDepth(notification: Notification): number {
  if (isClusterWide(notification)) return 0;
  if (!hasOwnName(notification)) return 1;
  return selectsAllGitRepos(notification) ? 2 : 3;
}

/** The arguments of `resolveRules`. */
export function splitByValidity(all: readonly (SpecCandidates & EffectiveSpec)[]) {
  return {
    valid: all.flatMap((it) => it.notification ?? []),
    invalid: all.flatMap((it) => (it.notification === null ? (it.unparsed ?? []) : [])),
  };
}

/** The sentence for a Notification whose current spec is rejected. `generation` is that of the spec in effect, if there is one. */
export function describeFallback(generation: number | undefined): string {
  return generation === undefined ? "No generation is in effect." : `Generation ${generation} stays in effect.`;
}
