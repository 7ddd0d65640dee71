import type { Status } from "../simulation/ledger.ts";
import type { RepositoryTruth, TrueCommit } from "../simulation/repository-truth.ts";
import { gitRepoOf, isOfGroup, targetOf } from "./contexts.ts";
import type { ObservedWorld } from "./observed-world.ts";
import { appsOf, isByApp, landingsAt } from "./own-apps.ts";
import { repositoryWith } from "./repository-with.ts";
import { isOfEvery, toldEvent } from "./told-event.ts";
import type { Checker, Violation } from "./violation.ts";

/**
 * Checks that there is no false success. The clusters must have run the commit, and the message must not rely on older data than
 * the watches had delivered when it was sent. Under `every`, and after its GitRepo was deleted, a message need only have been
 * true when it was made.
 */
export const truth: Checker = (world) => [
  ...world.ledger.of("status").flatMap((status) => statusLie(world, status)),
  ...world.ledger.of("hook").flatMap((hook): Violation[] => {
    const event = toldEvent(hook);
    if (event.type !== "GitRepoReady" && event.type !== "GitRepoRolledBack") return [];
    const isGone = world.find(event.gitRepo).absences.some((it) => it.fromMs <= hook.ms && hook.ms < it.toMs);
    const span =
      isGone || isOfEvery(world, hook)
        ? ([event.timestampMs - world.staleMaxMs - world.unseenMs - world.skewMs, event.timestampMs + world.skewMs] as const)
        : ([hook.sinceMs - world.unseenMs, hook.ms] as const);
    if (held(world, { gitRepo: event.gitRepo, target: event.target, sha: event.at, span, leftOut: leftOutBy(hook.body) }))
      return [];
    return [
      { promise: "truth", ms: hook.ms, text: `${hook.stream} was told ${event.type} of ${event.at}: the clusters deny it` },
    ];
  }),
];

function statusLie(world: ObservedWorld, status: Status): Violation[] {
  if ((status.state !== "success" && !saysDrift(status)) || isOfGroup(status.context)) return [];
  const gitRepo = gitRepoOf(status.context);
  const target = targetOf(status.context);
  const repository = repositoryWith(world.find(gitRepo), status.sha);
  const { commits, span } = claimOf(world, repository, status);
  const leftOut = saysDrift(status) ? Infinity : leftOutBy(status.description);
  if (commits.some(({ sha }) => held(world, { gitRepo, target, sha, span, leftOut }))) return [];
  if (isByApp(world, status.context) && isTrueOfOwnApps(world, status, leftOut)) return [];
  const text = `${gitRepo}: success on ${status.sha} ("${status.description}"): the clusters deny it`;
  return [{ promise: "truth", ms: status.ms, text }];
}

/** The longest time, in any world, for which a deployed app may be unhealthy before its commit turns red. */
const graceMaxMs = 120_000;

/**
 * A success by app claims that the commit's own apps were healthy, as they are in that commit or in a later one that has its
 * lines. Once Fleet was meant to run another commit, the success may refer to an earlier time.
 */
function isTrueOfOwnApps(world: ObservedWorld, status: Status, leftOut: number): boolean {
  const { context, description, sinceMs, ms } = status;
  const gitRepo = gitRepoOf(context);
  const repository = repositoryWith(world.find(gitRepo), status.sha);
  return landingsAt(repository, status.sha).some(({ sha }) => {
    const own = appsOf(repository, sha);
    if (description === "No changes") return own.length === 0;
    // A file outside the apps may be shared by them, so its commit can get the success of a rollout that it was in.
    const apps = own.length === 0 ? undefined : own;
    const isReplaced = world.wanted
      .of(gitRepo)
      .some((it) => it.sha !== sha && it.fromMs <= ms && it.toMs > repository.commit(sha).pushedMs);
    const span = [isReplaced || saysDrift(status) ? -Infinity : sinceMs - world.unseenMs - graceMaxMs, ms] as const;
    const needsNoLines = own.length === 0 || /^Superseded|; later changed/.test(description);
    return [...repository.commits.values()]
      .filter((it) => (own.length > 0 && repository.lines.isWholeIn(sha, it.sha)) || (needsNoLines && it.contains.has(sha)))
      .some((it) => held(world, { gitRepo, target: "", sha: it.sha, span, leftOut, apps }));
  });
}

/** A drift report is not a success, but it claims that the commit once ran unmodified. */
function saysDrift({ description }: Status): boolean {
  return /(?:^C|, then c|(?:was|were) c)hanged outside git /.test(description);
}

/** How many clusters a success excludes according to its own count: 1 for "9/10 clusters". Infinity if it has no count. */
function leftOutBy(text: string): number {
  const [, ready, total] = /(\d+)\/(\d+) clusters/.exec(text) ?? [];
  return total === undefined ? Infinity : Number(total) - Number(ready);
}

interface Claim {
  /** The success must be true of one of these commits. */
  readonly commits: readonly TrueCommit[];
  readonly span: readonly [fromMs: number, toMs: number];
}

/** The commits and the interval that a success is about. A "Deployed before" status may refer to any earlier time. */
export function claimOf(world: ObservedWorld, repository: RepositoryTruth, status: Status): Claim {
  const { sha, description, sinceMs, ms } = status;
  if (description.startsWith("Deployed before "))
    return { commits: [...repository.commits.values()].filter((it) => it.contains.has(sha)), span: [-Infinity, ms] };
  return { commits: commitsMeant(repository, status), span: [saysDrift(status) ? -Infinity : sinceMs - world.unseenMs, ms] };
}

/**
 * The later commit that the status names. Otherwise, on a pull request's head, all commits that contain it, or else the commit
 * itself.
 */
function commitsMeant(repository: RepositoryTruth, { sha, description }: Status): readonly TrueCommit[] {
  const commits = [...repository.commits.values()];
  const named = /^Deployed with (\w+)/.exec(description)?.[1];
  if (named !== undefined) return commits.filter((it) => it.sha.startsWith(named));
  const isHead = commits.some(({ pullRequest }) => pullRequest?.headSha === sha);
  return commits.filter((it) => (isHead ? it.contains.has(sha) : it.sha === sha));
}

/** True if every cluster ran the commit at some point in the interval, or just before the GitRepo was deleted. */
export function held(
  world: ObservedWorld,
  {
    gitRepo,
    target,
    sha,
    span: [fromMs, toMs],
    leftOut = Infinity,
    apps,
  }: {
    apps?: readonly string[] | undefined;
    leftOut?: number;
    gitRepo: string;
    target: string;
    sha: string;
    span: readonly [fromMs: number, toMs: number];
  },
): boolean {
  const found = world.find(gitRepo);
  const { absences } = found;
  const absence = absences.find((it) => it.fromMs <= toMs && toMs < it.toMs);
  const span = [Math.min(fromMs, (absence?.fromMs ?? Infinity) - world.unseenMs), toMs] as const;
  return world.truth.wasTrue({ gitRepo, target, leftOut, apps, tree: repositoryWith(found, sha).commit(sha).tree }, span);
}
