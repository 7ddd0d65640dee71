import type { BundleContent, BundleOutcome, FleetTree } from "../world/fleet-content.ts";
import type { Dice } from "./dice.ts";
import type { RepositoryTruth, TrueCommit } from "./repository-truth.ts";
import { labelsOf, namespace, notificationName, stages } from "./simulated-notification.ts";
import type { GitRepoOfWorld, SimulatedWorld } from "./simulated-world.ts";

/** The maximum time from a push until every GitRepo has polled (each minute, with jitter) and run its Job. */
const clonedMs = 90_000;

/** The context in which an act happens. */
export interface Scene {
  readonly world: SimulatedWorld;
  readonly dice: Dice;
  readonly gitRepo: GitRepoOfWorld;
  readonly repository: RepositoryTruth;
}

interface Pushed {
  /** null: nothing that Fleet deploys changes. */
  readonly outcome: BundleOutcome | null;
  /** What changes in the fleet.yaml of the bundle `web`. */
  readonly fleetYaml?: Pick<BundleContent, "options" | "rollout">;
  readonly from?: readonly string[];
  /** The commit whose tree is the starting point, if that is not the first parent. */
  readonly treeOf?: string;
  /** The branch, if it is not `main`. */
  readonly branch?: string;
  readonly pullRequest?: { readonly number: number; readonly headSha: string };
}

export function badOutcome(dice: Dice): BundleOutcome {
  const kind = dice.pick(["jobFails", "applyFails", "applyFails", "neverReady", "unhealthyLate", "crashesSoon"] as const);
  const message = `it is ${kind}`;
  return kind === "applyFails" ? { kind, message, partly: dice.chance(0.5) } : { kind, message };
}

export function push(
  { world, dice, repository }: Omit<Scene, "gitRepo">,
  { outcome, fleetYaml, from, treeOf, branch, pullRequest }: Pushed,
): TrueCommit {
  const parents = from ?? [repository.head];
  const sha = shaOf(repository);
  const base = treeOf ?? parents[0];
  const before = base === undefined ? null : repository.commit(base).tree;
  const tree = treeAfter({ before, outcome, sha }, dice);
  const web = tree.get("web");
  // `TrueLines` identifies content by its object. A copy would give a revert new lines, and leave the reverted ones in place.
  if (web !== undefined && fleetYaml !== undefined) tree.set("web", { ...web, ...fleetYaml });
  const commit = repository.add({
    sha,
    parents,
    tree,
    pushedMs: world.nowMs,
    // The host shows a commit only once it shows all its ancestors.
    knownMs: Math.max(world.nowMs + lagMs(dice), ...parents.map((parent) => repository.commit(parent).knownMs)),
    pullRequest: pullRequest === undefined ? null : asPullRequest(repository, { ...pullRequest, sha }),
  });
  if (branch === undefined) repository.moveHead(sha, world.nowMs);
  else repository.branches.set(branch, sha);
  const where = branch === undefined ? repository.name : `${branch} of ${repository.name}`;
  const what = outcome?.kind ?? (treeOf === undefined ? "the same content" : `what ${treeOf} was`);
  world.tell(`push ${sha} to ${where}, after ${parents.join(" and ") || "nothing"}: ${what}`);
  return commit;
}

/** A commit that changes only Helm values: those of one target's clusters, or those of all clusters. */
export function pushOptions(scene: Scene, outcome: BundleOutcome): void {
  const { world, dice, repository } = scene;
  // The Job does not render values, so they cannot make it fail.
  if (outcome.kind === "jobFails") return;
  const stage = world.isDivided && dice.chance(outcome.kind === "ok" ? 0.7 : 0.3) ? dice.pick(stages) : "";
  const before = repository.commit(repository.head).tree.get("web")?.options ?? [];
  const others = before.filter(({ matchLabels }) => stage !== "" && matchLabels["stage"] !== stage);
  const own = { matchLabels: labelsOf(stage), values: `values ${shaOf(repository)} ${outcome.kind}`, outcome };
  const { sha } = push(scene, { outcome: null, fleetYaml: { options: [own, ...others] } });
  world.tell(`${sha} has new values for ${stage || "all clusters"}: ${outcome.kind}`);
}

export function merge(scene: Scene): void {
  const { world, dice, repository } = scene;
  const number = repository.commits.size + 100;
  const onto = repository.head;
  const headSha = sideBranch(scene);
  prepareConversation(world, { repository: repository.name, number }, dice);
  push(scene, { outcome: { kind: "ok" }, from: [onto, headSha], pullRequest: { number, headSha } });
}

/** Merges two branches at once, in a commit with three parents. */
export function octopus(scene: Scene): void {
  const onto = scene.repository.head;
  push(scene, { outcome: { kind: "ok" }, from: [onto, sideBranch(scene), sideBranch(scene)] });
}

/** A commit on a branch of its own, which begins where `main` is or was. */
function sideBranch({ world, dice, repository }: Scene): string {
  const sha = shaOf(repository);
  const base = dice.pick([...repository.commit(repository.head).contains].slice(0, 3));
  const tree = treeAfter({ before: repository.commit(base).tree, outcome: { kind: "ok" }, sha }, dice);
  repository.add({ sha, parents: [base], tree, pushedMs: world.nowMs, knownMs: world.nowMs, pullRequest: null });
  return sha;
}

/** A new commit with the tree of an older one. */
export function revert(scene: Scene): void {
  push(scene, { outcome: null, treeOf: someCommit(scene) });
}

/** Sometimes adds comments of other users: a long conversation, or a comment that copies Signalman's marker. */
function prepareConversation(world: SimulatedWorld, where: { repository: string; number: number }, dice: Dice): void {
  const planted = `<!-- signalman:v1 simulated//${namespace}:${notificationName}/pr -->\nI was here first`;
  if (dice.chance(0.15)) world.gitHub.chat({ ...where, login: "mallory", body: planted });
  const length = dice.chance(0.5) ? 130 : 0;
  for (let index = 0; index < length; index += 1) world.gitHub.chat({ ...where, login: "alice", body: `remark ${index}` });
}

/** The second branch, in each repository that has one in addition to `main`. */
const otherBranch = "release";
/** A tag that moves. */
const movingTag = "stable";

/** A commit on the other branch, which begins where `main` is or was. */
export function pushRelease(scene: Scene): void {
  const { dice, repository } = scene;
  const from = repository.headOf(otherBranch) ?? dice.pick([...repository.commit(repository.head).contains].slice(0, 3));
  push(scene, { outcome: { kind: "ok" }, from: [from], branch: otherBranch });
}

/** Merges the two branches into each other at once. Neither result contains the other, and they have two merge bases. */
export function crissCross(scene: Scene): void {
  const { repository } = scene;
  if (repository.headOf(otherBranch) === null) pushRelease(scene);
  const [main, other] = [repository.head, repository.headOf(otherBranch) ?? repository.head];
  push(scene, { outcome: { kind: "ok" }, from: [other, main], branch: otherBranch });
  push(scene, { outcome: { kind: "ok" }, from: [main, other] });
}

export function switchBranch({ world, gitRepo, repository }: Scene): void {
  const branch = gitRepo.branch === otherBranch ? "main" : otherBranch;
  if (!gitRepo.isThere || repository.headOf(branch) === null) return;
  Object.assign(gitRepo, { branch, movedMs: world.nowMs });
  world.tell(`${gitRepo.name} follows the branch ${branch}`);
  world.fleet.changeGitRepo(gitRepo.name, { branch });
}

/** Changes `spec.repo`. Earlier messages do not apply to the new repository. */
export function changeRepository({ world, dice, gitRepo }: Scene): void {
  const others = world.repositories.filter((it) => it !== gitRepo.repository);
  if (!gitRepo.isThere || others.length === 0) return;
  const repository = dice.pick(others);
  const formerly = [...(gitRepo.formerly ?? []), gitRepo.repository];
  Object.assign(gitRepo, { repository, formerly, branch: "main", revision: "", movedMs: world.nowMs });
  world.isDisturbed = true;
  world.tell(`${gitRepo.name} is pointed to ${repository.name}`);
  world.fleet.changeGitRepo(gitRepo.name, { repo: repository.url, branch: "main", revision: "" });
}

/**
 * Moves the tag, unless the product could not notice the move. As with a branch, it cannot notice a move back before every
 * GitRepo has polled and cloned. That includes a move to the commit that a GitRepo ran until it was pinned to the tag.
 */
export function moveTag(scene: Scene): void {
  const { world, repository } = scene;
  if (world.nowMs - repository.tagMovedMs < clonedMs) return;
  const sha = someCommit(scene);
  const span = [world.nowMs - clonedMs, world.nowMs] as const;
  const pinned = world.gitRepos.filter((it) => it.revision === movingTag && it.repository === repository);
  if (pinned.some(({ name }) => world.wanted.wasWanted({ gitRepo: name, sha }, span))) return;
  repository.tags.set(movingTag, sha);
  repository.tagMovedMs = world.nowMs;
  world.tell(`the tag ${movingTag} of ${repository.name} is at ${sha}`);
}

/** Pins the GitRepo to the tag. Sometimes the tag moves while the Job starts, so the Job clones a commit other than its own. */
export function pinTag(scene: Scene): void {
  const { world, dice, gitRepo, repository } = scene;
  if (!gitRepo.isThere) return;
  if (!repository.tags.has(movingTag)) repository.tags.set(movingTag, someCommit(scene));
  Object.assign(gitRepo, { revision: movingTag, movedMs: world.nowMs });
  world.tell(`${gitRepo.name} is pinned to the tag ${movingTag}`);
  world.fleet.setRevision(gitRepo.name, movingTag);
  if (dice.chance(0.5)) world.clock.wakeAt(world.nowMs + dice.between(200, 2_500), () => moveTag(scene));
}

export function forcePush(scene: Scene): void {
  const { world, dice, repository } = scene;
  const back = someCommit(scene);
  if (dice.chance(0.5)) {
    push(scene, { outcome: { kind: "ok" }, from: [back] });
    return;
  }
  // The product cannot detect a branch that moves forward and back before every GitRepo has polled and cloned
  // (docs/guarantees.md).
  if (world.nowMs - (repository.heads.at(-1)?.fromMs ?? 0) < clonedMs) return;
  repository.moveHead(back, world.nowMs);
  world.tell(`${repository.name}'s branch is forced to ${back}`);
}

/** One of the newest commits, on any branch. */
function someCommit({ dice, repository }: Scene): string {
  return dice.pick([...repository.commits.keys()].slice(-6));
}

function treeAfter(
  { before, outcome, sha }: { before: FleetTree | null; outcome: BundleOutcome | null; sha: string },
  dice: Dice,
): Map<string, BundleContent> {
  const former = before?.get("web");
  // New content also removes bad values, so the content's outcome is the commit's outcome.
  const options = former?.options?.filter((it) => it.outcome.kind === "ok") ?? [];
  const web = (kind: BundleOutcome): BundleContent => ({
    ...former,
    manifest: `web ${sha} ${kind.kind}`,
    outcome: kind,
    options,
  });
  if (before === null) return new Map([["web", web(outcome ?? { kind: "ok" })]]);
  const tree = new Map(before);
  if (outcome !== null) tree.set("web", web(outcome));
  if (outcome !== null && dice.chance(0.15)) {
    if (tree.has("db")) tree.delete("db");
    else tree.set("db", { manifest: `db ${sha} ok`, outcome: { kind: "ok" } });
  }
  return tree;
}

/** The delay until the host's API shows a commit: usually none or short, sometimes longer than the product waits. */
function lagMs(dice: Dice): number {
  if (dice.chance(0.6)) return 0;
  return dice.chance(0.9) ? dice.between(100, 40_000) : dice.between(40_000, 500_000);
}

/** A SHA of 40 characters. It begins with the commit's number, so that the short form is readable. */
function shaOf(repository: RepositoryTruth): string {
  const number = String(repository.commits.size + 1).padStart(3, "0");
  return `${number}${repository.name.at(-1) ?? "0"}${"abcdef0123456789".repeat(3)}`.slice(0, 40);
}

function asPullRequest(repository: RepositoryTruth, { number, headSha, sha }: { number: number; headSha: string; sha: string }) {
  const url = `${repository.url}/pull/${number}`;
  return { number, mergeCommit: sha, headSha, title: `Change ${number}`, url, author: `author${number}` };
}
