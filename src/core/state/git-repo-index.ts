import type { GitRepoRecord } from "../fleet/record.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";

/**
 * Finds GitRepos by repository. The GitRepos of one repository share its history, status contexts and groups, so a
 * change of one GitRepo concerns these siblings and no others.
 */
export class GitRepoIndex {
  readonly #byUid = new Map<string, GitRepoRecord>();
  /** By `repositoryKeyOf`, then by uid. */
  readonly #byRepository = new Map<string, Map<string, GitRepoRecord>>();

  get size(): number {
    return [...this.#byRepository.values()].reduce((sum, it) => sum + it.size, 0);
  }

  /** Replaces the record of a GitRepo and returns the former one. null stands for a GitRepo that does not exist. */
  replace(uid: string, after: GitRepoRecord | null): GitRepoRecord | null {
    const before = this.#byUid.get(uid) ?? null;
    if (before !== null && before.repo !== after?.repo) this.#remove(before);
    if (after !== null) this.#put(after);
    return before;
  }

  of(repositoryKey: string): readonly GitRepoRecord[] {
    return [...(this.#byRepository.get(repositoryKey)?.values() ?? [])];
  }

  #put(gitRepo: GitRepoRecord): void {
    const key = repositoryKeyOf(gitRepo.repo);
    const siblings = this.#byRepository.get(key) ?? new Map<string, GitRepoRecord>();
    this.#byRepository.set(key, siblings.set(gitRepo.uid, gitRepo));
    this.#byUid.set(gitRepo.uid, gitRepo);
  }

  #remove({ uid, repo }: GitRepoRecord): void {
    const key = repositoryKeyOf(repo);
    const siblings = this.#byRepository.get(key);
    siblings?.delete(uid);
    if (siblings?.size === 0) this.#byRepository.delete(key);
    this.#byUid.delete(uid);
  }
}
