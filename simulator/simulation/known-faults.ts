import { gitRepoOf } from "../checkers/contexts.ts";
import { repositoryWith } from "../checkers/repository-with.ts";
import type { Violation } from "../checkers/violation.ts";
import type { Status } from "./ledger.ts";
import type { SimulatedWorld } from "./simulated-world.ts";
import { outcomesOf } from "../world/fleet-content.ts";

/**
 * An unfixed bug. Its story is the file with the same name in test/stories/scenarios/known-faults. docs/reference/known-faults.md
 * lists it.
 */
interface KnownFault {
  readonly promise: string;
  /** Whether the violation comes from the story's situation. In another situation it is a new fault. */
  readonly appliesTo: (violation: Violation, world: SimulatedWorld) => boolean;
}

export const knownFaults: Readonly<Record<string, KnownFault>> = {
  "blamed-behind-a-pause": { promise: "blame", appliesTo: aboutStatus(wasPushedInPause) },
  "fix-blamed-while-offline": { promise: "blame", appliesTo: aboutStatus(namesClusterOfflineAtTakeover) },
  "contained-in-an-older-commit": { promise: "containment", appliesTo: aboutStatus(namesFailedAncestor) },
  "paused-behind-a-failed-job": { promise: "pendings", appliesTo: isPausedBehindFailedJob },
  "replaced-after-a-shared-failure": { promise: "containment", appliesTo: isReplacedAfterSharedFailure },
};

/** The name of the known fault that a violation shows; null if it is a new one. */
export function knownFaultOf(violation: Violation, world: SimulatedWorld): string | null {
  const isShown = ({ promise, appliesTo }: KnownFault) => promise === violation.promise && appliesTo(violation, world);
  return Object.entries(knownFaults).find(([, it]) => isShown(it))?.[0] ?? null;
}

/** The names of the known faults among some violations, and the violations that are new. */
export function sortOutKnown(
  violations: readonly Violation[],
  world: SimulatedWorld | null,
): { readonly known: readonly string[]; readonly others: readonly Violation[] } {
  const byFault = Map.groupBy(violations, (it) => world && knownFaultOf(it, world));
  return { known: [...byFault.keys()].filter((it) => it !== null), others: byFault.get(null) ?? [] };
}

/** Applies `holds` to the status that a violation quotes. */
function aboutStatus(holds: (status: Status, world: SimulatedWorld) => boolean): KnownFault["appliesTo"] {
  return ({ ms, text }, world) => {
    const isQuoted = (it: Status) => it.ms === ms && [it.context, it.sha, it.description].every((part) => text.includes(part));
    return world.ledger.of("status").some((it) => isQuoted(it) && holds(it, world));
  };
}

function wasPushedInPause({ context, sha }: Status, world: SimulatedWorld): boolean {
  const gitRepo = world.find(gitRepoOf(context));
  const { pushedMs } = repositoryWith(gitRepo, sha).commit(sha);
  return (gitRepo.pauses ?? []).some(({ fromMs, toMs }) => fromMs <= pushedMs && pushedMs < toMs);
}

function namesClusterOfflineAtTakeover({ ms, description }: Status, { ledger }: SimulatedWorld): boolean {
  const [, cluster] = / failed: (\w+)/.exec(description) ?? [];
  const last = ledger.of("told").findLast((it) => it.ms <= ms && new RegExp(`^${cluster} is o(ff|n)line$`).test(it.text));
  if (last?.text.endsWith("offline") !== true) return false;
  return ledger.of("look").some((it) => it.why === "take over" && last.ms < it.ms && it.ms <= ms);
}

function namesFailedAncestor({ sha, description }: Status, { repositories }: SimulatedWorld): boolean {
  const ancestors = repositories.flatMap((it) => [...(it.commits.get(sha)?.contains ?? [])]);
  return ancestors.some((it) => description === `${it.slice(0, 7)}, which contains this commit, failed`);
}

/**
 * True if a per-app status waits for a later commit that was pushed before a pause ended, and for which Fleet's Job does fail.
 */
function isPausedBehindFailedJob({ text }: Violation, world: SimulatedWorld): boolean {
  const [, context] = /^(.+) of \w+ is left pending: ".*and Fleet cannot apply a later commit/.exec(text) ?? [];
  if (context === undefined) return false;
  const { repository, pauses = [], ...followed } = world.find(gitRepoOf(context));
  const { contains } = repository.commit(repository.wanted(followed));
  const failing = [...contains]
    .map((it) => repository.commit(it))
    .filter(({ tree }) => outcomesOf(tree).some((it) => it.kind === "jobFails"));
  return failing.some(({ pushedMs }) => pauses.some((it) => pushedMs < it.toMs));
}

/** True if no success had been reported on the pull request when a broken commit was pushed on top of it. */
function isReplacedAfterSharedFailure({ text }: Violation, { ledger, repositories }: SimulatedWorld): boolean {
  const commits = repositories.flatMap((it) => [...it.commits]);
  const [sha = "", merge] =
    commits.find(([, it]) => text.includes(`${it.pullRequest?.headSha} says "Failed, then superseded by `)) ?? [];
  const isOfMark = (it: Status) => it.sha === merge?.pullRequest?.headSha && text.startsWith(`${it.context} `);
  const hasRun = ledger.of("status").some((it) => isOfMark(it) && it.state === "success");
  return !hasRun && commits.some(([, it]) => !it.isGood && it.contains.has(sha));
}
