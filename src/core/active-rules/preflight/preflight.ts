import { unpark } from "../../delivery/sending/unpark.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { limits } from "../../limits.ts";
import { listNames } from "../../message/sentences/names.ts";
import type { CoreEffect } from "../../state/core-effect.ts";
import { type CoreState, type Foreseen, type Preflight, reportSoon } from "../../state/core-state.ts";
import { keyOf } from "../../state/notification-set.ts";
import { hostGapOf } from "./host-gaps.ts";
import { type SecretNeed, secretNeedOf } from "../../state/secret-needs.ts";
import type { SecretAnswers, SecretChecks } from "../../state/secret-checks.ts";
import { type Use, usesIn } from "./uses.ts";

// The preflight finds what would make a message fail, before there is a message. It reads Secrets, and asks no receiver and no git
// host. It stores nothing: the next holder of the Lease finds the same again.

/** The codes with which a message would be parked. They are labels of a metric, so they must not change. */
export const foreseenCodes = ["SecretMissing", "NotInstalled"] as const;

interface Fault {
  /** Retrying: the Secret could never be read, because the API server failed. */
  readonly code: (typeof foreseenCodes)[number] | "Retrying";
  readonly reason: string;
  readonly destination: string;
  /** NAMESPACE/NAME. Absent if every GitRepo fails alike. */
  readonly gitRepo?: string;
}

/** Finds the faults of all Notifications, and schedules a check of each Secret that is new. Costs O(the rules of all GitRepos). */
export function lookAhead(state: CoreState, preflight: Preflight): void {
  const uses = usesIn(state).map((use) => ({ use, need: secretNeedOf(use.rule) }));
  preflight.secrets.follow(uses.flatMap((it) => it.need ?? []));
  const shown = uses.flatMap(({ use, need }) => {
    const fault = faultOf(state, { use, need }, preflight.secrets);
    return fault === null ? [] : use.shownBy.map((it) => ({ key: keyOf(it), fault }));
  });
  const byKey = Map.groupBy(shown, (it) => it.key);
  preflight.faults = new Map([...byKey].map(([key, all]) => [key, foreseenOf(all.map((it) => it.fault))]));
}

function faultOf(
  state: CoreState,
  { use, need }: { use: Use; need: SecretNeed | null },
  secrets: SecretChecks,
): Fault | "unchecked" | null {
  const { rule, gitRepo } = use;
  const { destination } = rule;
  const gap = hostGapOf(state, use);
  if (gap !== null) {
    const named = gap.kind === "otherHost" && gitRepo !== null && { gitRepo: `${gitRepo.namespace}/${gitRepo.name}` };
    return { code: "NotInstalled", reason: gap.reason, destination, ...named };
  }
  if (need === null) return null;
  const check = secrets.checkOf(need);
  if (check === null) return "unchecked";
  if (check.kind === "usable") return null;
  return { code: check.kind === "unusable" ? "SecretMissing" : "Retrying", reason: check.reason, destination };
}

/** One sentence for each reason. A Secret comes first, because it stops the messages of all GitRepos. */
function foreseenOf(all: readonly (Fault | "unchecked")[]): Foreseen {
  const faults = all.filter((it) => it !== "unchecked");
  const sorted = faults.toSorted((one, other) => Number(other.code === "SecretMissing") - Number(one.code === "SecretMissing"));
  const [first] = sorted;
  if (first === undefined || faults.length < all.length) return "unchecked";
  const byReason = Map.groupBy(sorted, (it) => it.reason);
  const sentences = [...byReason].map(([reason, same]) => `${reason} (${placeOf(same)})`);
  return { code: first.code, message: sentences.slice(0, limits.problemsMax).join(" "), reasons: new Set(byReason.keys()) };
}

function placeOf(faults: readonly Fault[]): string {
  const listed = (names: readonly string[]) => listNames([...new Set(names)].sort(), 0);
  const gitRepos = listed(faults.flatMap((it) => it.gitRepo ?? []));
  const destinations = `destination ${listed(faults.map((it) => `"${it.destination}"`))}`;
  return gitRepos === "" ? destinations : `GitRepo ${gitRepos}, ${destinations}`;
}

/** Takes the answers of a check. The messages that wait for a repaired Secret are tried at once. */
export function takeSecretAnswers(state: CoreState, answers: SecretAnswers, now: number): void {
  const changes = state.preflight?.secrets.answer(answers, now) ?? [];
  const isRepaired = ({ front, rule }: StreamState) =>
    front.parkedFor === "SecretMissing" && rule !== null && answers.get(secretNeedOf(rule)?.key ?? "")?.kind === "usable";
  unpark(state.delivery, isRepaired, now);
  if (changes.some((it) => it.before?.kind === "unusable" && it.after.kind === "usable")) state.knownGit.retryFailed(now);
  if (changes.length > 0) reportSoon(state, now);
}

/** Returns the check that is due. A Secret for which one of `effects` has parked a message is read again soon. */
export function checkSecrets({ preflight }: CoreState, effects: readonly CoreEffect[], now: number): CoreEffect[] {
  if (preflight === undefined) return [];
  for (const effect of effects) {
    const isParked = effect.kind === "note" && effect.note.kind === "parked" && effect.note.code === "SecretMissing";
    const need = isParked ? secretNeedOf(effect.note.rule) : null;
    if (need !== null) preflight.secrets.doubt(need, now);
  }
  const needs = preflight.secrets.takeDue(now);
  return needs.length === 0 ? [] : [{ kind: "checkSecrets", needs }];
}

/** The number of Notifications whose next message would fail, for every code. */
export function countForeseen({ preflight }: CoreState): ReadonlyMap<string, number> {
  const codes = [...(preflight?.faults.values() ?? [])].flatMap((it) => (it === "unchecked" ? [] : it.code));
  return new Map(foreseenCodes.map((code) => [code, codes.filter((it) => it === code).length]));
}
