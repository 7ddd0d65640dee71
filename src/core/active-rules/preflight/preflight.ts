import { unparkStreams } from "../../delivery/sending/unpark.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { limits } from "../../limits.ts";
import { formatNameList } from "../../message/sentences/names.ts";
import type { CoreEffect } from "../../state/core-effect.ts";
import { type CoreState, type PreflightResult, type Preflight, scheduleStatusReport } from "../../state/core-state.ts";
import { getNotificationKey } from "../../state/notification-set.ts";
import { findMissingAccount } from "./missing-accounts.ts";
import { type SecretNeed, getSecretNeed } from "../../state/secret-needs.ts";
import type { SecretResults, SecretChecks } from "../../state/secret-checks.ts";
import { type PreflightRuleUse, listRuleUses } from "./rule-uses.ts";

// The preflight finds what would make a message fail, before there is a message. It reads Secrets, but contacts no receiver and
// no git host. It stores nothing: the next holder of the Lease repeats the checks.

/** The codes with which a message would be parked. They are labels of a metric, so they must not change. */
export const preflightCodes = ["SecretMissing", "NotInstalled"] as const;

interface PreflightFailure {
  /** Retrying: the Secret could never be read, because the API server failed. */
  readonly code: (typeof preflightCodes)[number] | "Retrying";
  readonly reason: string;
  readonly destination: string;
  /** NAMESPACE/NAME. Absent if every GitRepo fails in the same way. */
  readonly gitRepo?: string;
}

/** Predicts the failures of all Notifications, and schedules a check of each new Secret. Costs O(the rules of all GitRepos). */
export function runPreflight(state: CoreState, preflight: Preflight): void {
  const uses = listRuleUses(state).map((use) => ({ use, need: getSecretNeed(use.rule) }));
  preflight.secrets.setNeeds(uses.flatMap((it) => it.need ?? []));
  const shown = uses.flatMap(({ use, need }) => {
    const failure = predictFailure(state, { use, need }, preflight.secrets);
    return failure === null ? [] : use.shownBy.map((it) => ({ key: getNotificationKey(it), failure }));
  });
  const byKey = Map.groupBy(shown, (it) => it.key);
  preflight.failures = new Map([...byKey].map(([key, all]) => [key, summarizeFailures(all.map((it) => it.failure))]));
}

function predictFailure(
  state: CoreState,
  { use, need }: { use: PreflightRuleUse; need: SecretNeed | null },
  secrets: SecretChecks,
): PreflightFailure | "unchecked" | null {
  const { rule, gitRepo } = use;
  const { destination } = rule;
  const missing = findMissingAccount(state, use);
  if (missing !== null) {
    const named = missing.kind === "otherHost" && gitRepo !== null && { gitRepo: `${gitRepo.namespace}/${gitRepo.name}` };
    return { code: "NotInstalled", reason: missing.reason, destination, ...named };
  }
  if (need === null) return null;
  const check = secrets.getCheck(need);
  if (check === null) return "unchecked";
  if (check.kind === "usable") return null;
  return { code: check.kind === "unusable" ? "SecretMissing" : "Retrying", reason: check.reason, destination };
}

/** One sentence for each reason. A Secret comes first, because it stops the messages of all GitRepos. */
function summarizeFailures(all: readonly (PreflightFailure | "unchecked")[]): PreflightResult {
  const failures = all.filter((it) => it !== "unchecked");
  const sorted = failures.toSorted((one, other) => Number(other.code === "SecretMissing") - Number(one.code === "SecretMissing"));
  const [first] = sorted;
  if (first === undefined || failures.length < all.length) return "unchecked";
  const byReason = Map.groupBy(sorted, (it) => it.reason);
  const sentences = [...byReason].map(([reason, same]) => `${reason} (${describeLocation(same)})`);
  return { code: first.code, message: sentences.slice(0, limits.problemsMax).join(" "), reasons: new Set(byReason.keys()) };
}

function describeLocation(failures: readonly PreflightFailure[]): string {
  const formatNames = (names: readonly string[]) => formatNameList([...new Set(names)].sort(), 0);
  const gitRepos = formatNames(failures.flatMap((it) => it.gitRepo ?? []));
  const destinations = `destination ${formatNames(failures.map((it) => `"${it.destination}"`))}`;
  return gitRepos === "" ? destinations : `GitRepo ${gitRepos}, ${destinations}`;
}

/** Applies the results of a check. The messages that wait for a repaired Secret are retried immediately. */
export function applySecretResults(state: CoreState, results: SecretResults, now: number): void {
  const changes = state.preflight?.secrets.applyResults(results, now) ?? [];
  const isRepaired = ({ head, rule }: StreamState) =>
    head.parkedFor === "SecretMissing" && rule !== null && results.get(getSecretNeed(rule)?.key ?? "")?.kind === "usable";
  unparkStreams(state.delivery, isRepaired, now);
  if (changes.some((it) => it.before?.kind === "unusable" && it.after.kind === "usable")) state.gitCaches.retryFailed(now);
  if (changes.length > 0) scheduleStatusReport(state, now);
}

/** Returns the check that is due. A Secret for which one of `effects` has parked a message is read again soon. */
export function scheduleSecretChecks({ preflight }: CoreState, effects: readonly CoreEffect[], now: number): CoreEffect[] {
  if (preflight === undefined) return [];
  for (const effect of effects) {
    const isParked = effect.kind === "note" && effect.note.kind === "parked" && effect.note.code === "SecretMissing";
    const need = isParked ? getSecretNeed(effect.note.rule) : null;
    if (need !== null) preflight.secrets.recheckSoon(need, now);
  }
  const needs = preflight.secrets.takeDue(now);
  return needs.length === 0 ? [] : [{ kind: "checkSecrets", needs }];
}

/** The number of Notifications whose next message would fail, for every code. */
export function countPreflightFailures({ preflight }: CoreState): ReadonlyMap<string, number> {
  const codes = [...(preflight?.failures.values() ?? [])].flatMap((it) => (it === "unchecked" ? [] : it.code));
  return new Map(preflightCodes.map((code) => [code, codes.filter((it) => it === code).length]));
}
