import type { Status } from "../simulation/ledger.ts";
import type { RepositoryTruth, TrueCommit } from "../simulation/repository-truth.ts";
import type { GitRepoOfWorld } from "../simulation/world-setting.ts";
import { statesOf } from "../world/comment-table.ts";
import { isDeployedRow } from "./is-deployed-row.ts";
import { type FinalState, finalStates } from "./final-state.ts";
import { hidesCommits } from "./hides-commits.ts";
import { type Marks, marksOf } from "./marks.ts";
import type { ObservedWorld } from "./observed-world.ts";
import { hasLostApp } from "./own-apps.ts";
import { isReturn } from "./returns.ts";
import type { Checker, Violation } from "./violation.ts";

/**
 * Checks that the relation which a status claims between two commits is true in git.
 *
 * Once Fleet's commit runs, each reported pull request must show "deployed" if that commit contains it, and "rolled back" if
 * that commit is older. No other commit's status may contradict the running commit.
 *
 * Not checked: commits that were left for a diverged line, and repositories in which the host hid a commit for a long time.
 */
export const containment: Checker = (world) => {
  const statuses = world.ledger.of("status");
  const related = statuses.flatMap((it) => unrelated(world, it));
  // A target's commit depends on the clusters that were in it. And while the App is uninstalled, GitHub cannot compare commits
  // (docs/reference/guarantees-in-detail.md).
  if (world.isDivided || world.isDisturbed) return related;
  const notifications = world.team === null ? [world.notification] : [world.notification, world.team];
  const marked = notifications.flatMap((by) => {
    const marks = marksOf(world, by).filter(({ destination }) => ofStatuses.has(destination));
    return running(finalStates(world, by)).flatMap((state) =>
      marks.flatMap((it) => wrongMarks(world, state, { statuses, marks: it })),
    );
  });
  const texts = [...marked, ...wrongRows(world)];
  return [...related, ...texts.map((text) => ({ promise: "containment", ms: world.nowMs, text }))];
};

const ofStatuses: ReadonlySet<string> = new Set(["status", "mark"]);

function running(states: readonly FinalState[]): readonly FinalState[] {
  return states.filter(({ phase, gitRepo }) => phase === "ready" && !hidesCommits(gitRepo.repository));
}

interface Pair {
  readonly own: TrueCommit;
  readonly named: TrueCommit;
  /** True if a GitRepo of the repository went from `own` back to `named`, which had run before. */
  readonly hasReturned: () => boolean;
  /** True if a GitRepo got both commits from the same branch or tag. */
  readonly haveSameRef: () => boolean;
}

const isContained = ({ own, named }: Pair) => named.contains.has(own.sha);
const contains = ({ own, named }: Pair) => own.contains.has(named.sha);
const isDiverged = (pair: Pair) => !contains(pair) && !isContained(pair);

/** Descriptions that name another commit, each with the relation that it claims between the two commits. */
const words: readonly { readonly pattern: RegExp; readonly isSo: (pair: Pair) => boolean }[] = [
  { pattern: /^Deployed with (\w+)[ ,]/, isSo: isContained },
  { pattern: /^(\w+), which contains this commit, failed/, isSo: isContained },
  { pattern: /^Rollout failed; replaced by (\w+)/, isSo: isContained },
  { pattern: /^Rolled back to (\w+) /, isSo: (pair) => !isContained(pair) },
  {
    pattern: /^Not deployed: Fleet rolled back to (\w+),/,
    isSo: (pair) => (contains(pair) && !isContained(pair)) || pair.hasReturned(),
  },
  { pattern: /^Not deployed: history was rewritten to (\w+)/, isSo: (pair) => isDiverged(pair) && pair.haveSameRef() },
  { pattern: /^Not deployed: Fleet switched to (\w+),/, isSo: isDiverged },
];

function unrelated(world: ObservedWorld, { repository: name, sha, context, description, ms }: Status): Violation[] {
  const word = words.find(({ pattern }) => pattern.test(description));
  const repository = word && world.gitRepos.find((it) => it.repository.name === name)?.repository;
  if (word === undefined || repository === undefined || hidesCommits(repository)) return [];
  const short = word.pattern.exec(description)?.[1] ?? "";
  const all = [...repository.commits.values()];
  const named = all.find((it) => it.sha.startsWith(short));
  // A status on a pull request's head is about the merge commit.
  const meant = all.filter((it) => it.sha === sha || it.pullRequest?.headSha === sha);
  const gitRepos = world.gitRepos.filter((it) => it.repository === repository).map((it) => it.name);
  const pairOf = (own: TrueCommit, other: TrueCommit): Pair => ({
    own,
    named: other,
    hasReturned: () => gitRepos.some((gitRepo) => isReturn(world, { gitRepo, from: own.sha, to: other.sha }, ms)),
    haveSameRef: () => gitRepos.some((gitRepo) => world.wanted.haveSameRef(gitRepo, own.sha, other.sha)),
  });
  if (named !== undefined && meant.some((own) => word.isSo(pairOf(own, named)))) return [];
  return [{ promise: "containment", ms, text: `${context} of ${sha} says "${description}": git denies it` }];
}

function wrongMarks(
  world: ObservedWorld,
  { gitRepo, commit }: FinalState,
  { statuses, marks }: { statuses: readonly Status[]; marks: Marks },
): string[] {
  const { name, repository } = gitRepo;
  const names = marks.namesOf(name);
  // A status under a previous context stays unchanged.
  if (names.length > 1) return [];
  const ours = statuses.filter((it) => it.repository === repository.name && names.includes(it.context));
  const shown = new Map(ours.map((it) => [it.sha, it]));
  const text = ({ sha, description }: Status) => `${marks.nameOf(name)} of ${sha} says "${description}" while ${commit} runs`;
  const headShas = new Set([...repository.commits.values()].map((it) => it.pullRequest?.headSha));
  const others = [...shown.values()].filter(
    (it) => it.sha !== commit && !headShas.has(it.sha) && isDenied(world, gitRepo, { commit, ...it }),
  );
  const heads = merged(world, gitRepo).flatMap(({ sha, pullRequest: { headSha } }) => {
    const status = shown.get(headSha);
    // A pull request's head that was itself deployed or wanted (by a tag or a pin) shows its own outcome, not the merge's.
    if (status === undefined || headSha === commit || world.wanted.ever(name).includes(headSha)) return [];
    const isRolledBack =
      status.description.startsWith("Rolled back to ") || staysReverted(status.description, { repository, sha, commit });
    const isInDoubt = status.description.startsWith("Not confirmed") && hasLostApp(repository, sha, commit);
    const isReverted = status.description.startsWith("Reverted by ") && !repository.lines.isWholeIn(sha, commit);
    const says = isRolledBack ? "rolledBack" : status.state === "success" || isInDoubt || isReverted ? "deployed" : "other";
    return isRight({ relation: repository.relation(sha, commit), says }) ? [] : [text(status)];
  });
  return [...others.map(text), ...heads];
}

/** Descriptions which state that a commit is not running or is no longer reported. */
const notDeployed =
  /^Rolled back to |, which contains this commit, failed|^Deployed with \w+, then changed outside git on |^Not deployed: |^No longer reported/;

/** True if another commit's status contradicts the running commit now, even if it was true when written. */
function isDenied(
  world: ObservedWorld,
  gitRepo: GitRepoOfWorld,
  { commit, sha, state, description }: Status & { readonly commit: string },
): boolean {
  const relation = gitRepo.repository.relation(sha, commit);
  if (relation === "ahead") return notDeployed.test(description);
  return relation === "behind" && state === "success" && !wasLeft(world, gitRepo, sha);
}

/** True if the text is "Reverted" for a change that a later commit does revert, while Fleet runs a commit from before both. */
function staysReverted(
  text: string,
  { repository, sha, commit }: { repository: RepositoryTruth; sha: string; commit: string },
): boolean {
  const reverts = (it: string) => repository.relation(sha, it) === "ahead" && !repository.lines.isWholeIn(sha, it);
  return (
    text.includes("Reverted by ") && repository.relation(sha, commit) === "behind" && [...repository.commits.keys()].some(reverts)
  );
}

function wrongRows(world: ObservedWorld): string[] {
  const comments = new Map(world.gitHub.comments().map((it) => [`${it.repository} ${it.number}`, it.bodies.join("\n")]));
  if (comments.size === 0 || !world.notification.forms.now("pr").isThere) return [];
  return running(finalStates(world)).flatMap(({ gitRepo, commit }) =>
    merged(world, gitRepo).flatMap(({ sha, pullRequest: { number } }) => {
      const { name, repository } = gitRepo;
      const [state] = statesOf(comments.get(`${repository.name} ${number}`) ?? "", name);
      if (state === undefined) return [];
      const isRolledBack = state.includes("Rolled back to ") || staysReverted(state, { repository, sha, commit });
      const says = isRolledBack ? "rolledBack" : isDeployedRow(state, { repository, sha, commit }) ? "deployed" : "other";
      if (isRight({ relation: repository.relation(sha, commit), says })) return [];
      return [`#${number} says "${state}" of ${name} while ${commit} runs`];
    }),
  );
}

/** True if a diverged line (another branch, a tag, a pin) was ever wanted, even briefly. Reports are then about that line. */
function wasLeft(
  { wanted }: ObservedWorld,
  { name, repository }: Pick<GitRepoOfWorld, "name" | "repository">,
  sha: string,
): boolean {
  return wanted.ever(name).some((it) => repository.commits.has(it) && repository.relation(sha, it) === "diverged");
}

/** The commits that merged a pull request, except those that the GitRepo may have left for a diverged line. */
function merged(world: ObservedWorld, { name, repository }: GitRepoOfWorld) {
  const all = [...repository.commits.values()];
  const heads = new Set(all.map((it) => it.pullRequest?.headSha));
  const mayHaveRun = (it: TrueCommit) =>
    !heads.has(it.sha) || world.truth.wasTrue({ gitRepo: name, tree: it.tree }, [it.pushedMs, world.nowMs]);
  return all.flatMap(({ sha, pushedMs, pullRequest }) => {
    if (pullRequest === null) return [];
    const others = all.filter((it) => it.pushedMs >= pushedMs && repository.relation(sha, it.sha) === "diverged");
    return others.some(mayHaveRun) || wasLeft(world, { name, repository }, sha) ? [] : [{ sha, pullRequest }];
  });
}

/** `relation` is the relation of the running commit to the pull request's merge commit. */
function isRight({
  relation,
  says,
}: {
  relation: ReturnType<RepositoryTruth["relation"]>;
  says: "deployed" | "rolledBack" | "other";
}) {
  if (relation === "diverged") return true;
  return says === (relation === "behind" ? "rolledBack" : "deployed");
}
