import type { RepositoryTruth } from "../../../simulator/simulation/repository-truth.ts";
import type { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import { sourceLabelPrefix } from "../../../src/core/fleet/source-labels.ts";
import type { PullRequest } from "../../../src/core/git/relation.ts";
import { durationMs } from "./scenario.ts";
import { treeOf } from "./tree-of.ts";

type Options = ReadonlyMap<string, string>;

interface NewCommit {
  readonly repository: RepositoryTruth;
  readonly parents: readonly string[];
  readonly options: Options;
  readonly merged?: Pick<PullRequest, "number" | "headSha">;
}

/** The commits and pull requests of a scenario, by the names that it gives them. */
export class Commits {
  readonly #world: SimulatedWorld;
  /** By name. */
  readonly #shas = new Map<string, string>();

  constructor(world: SimulatedWorld) {
    this.#world = world;
  }

  /**
   * `push NAME [onto NAME,…] [on BRANCH] [in REPOSITORY] [unknown DURATION|ever] [picks NAME] [names SOURCE=NAME] [for STAGE,…]
   * [atOnce N] [partitions STAGE,…] [OUTCOME]`.
   */
  push(name: string, options: Options): void {
    this.add(name, options);
    this.#moveBranch(name, options);
  }

  /** Adds a commit without moving a branch. */
  add(name: string, options: Options): void {
    const repository = this.repositoryNamed(options.get("in"));
    const head = repository.headOf(options.get("on") ?? "main") ?? repository.head;
    const onto = options.get("onto")?.split(",") ?? [];
    const parents = onto.length > 0 ? onto.map((it) => this.sha(it)) : head === "" ? [] : [head];
    this.#commit(name, { repository, parents, options });
  }

  /** `merge NAME as 7`, with the options of `push`: pull request 7, by a merge commit. */
  merge(name: string, options: Options): void {
    const repository = this.repositoryNamed(options.get("in"));
    const onto = repository.headOf(options.get("on") ?? "main") ?? repository.head;
    const ofHead = new Map([...options].filter(([it]) => it !== "reverts" && it !== "picks"));
    const headSha = this.#commit(`${name}-head`, { repository, parents: [onto], options: ofHead });
    this.#commit(name, { repository, parents: [onto, headSha], options, merged: { number: Number(options.get("as")), headSha } });
    this.#moveBranch(name, options);
  }

  /** `open 7 from BRANCH`. */
  open(number: number, branch: string): void {
    const repository = this.repositoryNamed(undefined);
    const headSha = repository.wanted({ branch, revision: "" });
    repository.open.set(number, { branch, pullRequest: pullRequestIn(repository, { number, headSha, mergeCommit: headSha }) });
  }

  /** Without a name: the first repository. */
  repositoryNamed(name: string | undefined): RepositoryTruth {
    const found = this.#world.repositories.find((it) => name === undefined || it.name === name);
    if (found === undefined) throw new Error(`no repository "${name}"`);
    return found;
  }

  repositoryOf(commit: string): RepositoryTruth {
    const sha = this.sha(commit);
    return this.#world.repositories.find((it) => it.commits.has(sha))!;
  }

  sha(name: string): string {
    const sha = this.#shas.get(name);
    if (sha === undefined) throw new Error(`no commit "${name}" yet. There are: ${[...this.#shas.keys()].join(", ")}`);
    return sha;
  }

  /** Replaces the SHAs in a text with their names. */
  named(text: string): string {
    let named = text;
    for (const [name, sha] of this.#shas) named = named.replaceAll(sha, name).replaceAll(sha.slice(0, 7), name);
    return named;
  }

  #moveBranch(name: string, options: Options): void {
    const branch = options.get("on");
    if (branch === undefined) this.repositoryOf(name).moveHead(this.sha(name), this.#world.nowMs);
    else this.repositoryOf(name).branches.set(branch, this.sha(name));
  }

  #commit(name: string, { repository, parents, options, merged }: NewCommit): string {
    if (this.#shas.has(name)) throw new Error(`there is a commit "${name}" already`);
    // The padding is a digit too, so the commits 0x1 and 0xc1 would have the same SHA.
    const digits = (this.#shas.size + 1).toString(16);
    const sha = digits.padStart(7, /^c./.test(digits) ? "d" : "c").padEnd(40, "0");
    this.#shas.set(name, sha);
    const { nowMs } = this.#world;
    const [reverts, picks, unknown] = ["reverts", "picks", "unknown"].map((it) => options.get(it));
    const reverted = reverts === undefined ? null : repository.commit(this.sha(reverts));
    const ownMs = unknown === "ever" ? Infinity : nowMs + (unknown === undefined ? 0 : durationMs(unknown));
    // A word that is not a commit name is used as it is, to simulate a bad reference.
    const [source, commit] = options.get("names")?.split("=") ?? [];
    const labels = commit === undefined ? {} : { [sourceLabelPrefix + source]: this.#shas.get(commit) ?? commit };
    repository.add({
      sha,
      parents,
      tree: treeOf(repository, { sha, parents, options, reverted, labels }),
      message: picks === undefined ? name : `${name}\n\n(cherry picked from commit ${this.#shas.get(picks) ?? picks})`,
      picked: this.#shas.get(picks ?? ""),
      overwritten: this.#shas.get(options.get("overwrites") ?? ""),
      folders: options.get("files")?.split(","),
      pushedMs: nowMs,
      knownMs: Math.max(ownMs, ...parents.map((parent) => repository.commit(parent).knownMs)),
      pullRequest: merged === undefined ? null : pullRequestIn(repository, { ...merged, mergeCommit: sha }),
    });
    return sha;
  }
}

function pullRequestIn({ url }: RepositoryTruth, it: Pick<PullRequest, "number" | "headSha" | "mergeCommit">): PullRequest {
  return { ...it, title: `Change ${it.number}`, url: `${url}/pull/${it.number}`, author: `author${it.number}` };
}
