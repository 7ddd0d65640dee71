import { stemKeyOf } from "../app/same-app.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";

/** By a key, then by uid. */
type Index = Map<string, Map<string, GitRepoRecord>>;

interface Indexed {
  readonly gitRepo: GitRepoRecord;
  readonly repositoryKey: string;
  readonly stemKey: string;
}

/**
 * Finds GitRepos by repository. The GitRepos of one repository share its history, status contexts and groups, so a change of one
 * GitRepo concerns these siblings. Only the name of an app can also depend on GitRepos of other repositories (`namedLike`).
 */
export class GitRepoIndex {
  readonly #byUid = new Map<string, Indexed>();
  readonly #byRepository: Index = new Map();
  readonly #byStem: Index = new Map();

  get size(): number {
    return [...this.#byRepository.values()].reduce((sum, it) => sum + it.size, 0);
  }

  /** Replaces the record of a GitRepo and returns the former one. null stands for a GitRepo that does not exist. */
  replace(uid: string, after: GitRepoRecord | null): GitRepoRecord | null {
    const before = this.#byUid.get(uid);
    const isSamePlace = before !== undefined && before.gitRepo.repo === after?.repo;
    if (before !== undefined && !isSamePlace) this.#remove(before);
    if (after !== null) this.#put(isSamePlace ? { ...before, gitRepo: after } : indexed(after));
    return before?.gitRepo ?? null;
  }

  all(): readonly GitRepoRecord[] {
    return [...this.#byUid.values()].map((it) => it.gitRepo);
  }

  of(repositoryKey: string): readonly GitRepoRecord[] {
    return [...(this.#byRepository.get(repositoryKey)?.values() ?? [])];
  }

  /** The GitRepos in the same namespace whose names differ at most in a stage, such as `shop-dev` and `shop-prod`. */
  namedLike(gitRepo: GitRepoRecord): readonly GitRepoRecord[] {
    const { stemKey } = this.#byUid.get(gitRepo.uid) ?? indexed(gitRepo);
    return [...(this.#byStem.get(stemKey)?.values() ?? [])];
  }

  #put(entry: Indexed): void {
    const { gitRepo } = entry;
    for (const [index, key] of this.#placesOf(entry)) index.set(key, (index.get(key) ?? new Map()).set(gitRepo.uid, gitRepo));
    this.#byUid.set(gitRepo.uid, entry);
  }

  #remove(entry: Indexed): void {
    const { uid } = entry.gitRepo;
    for (const [index, key] of this.#placesOf(entry)) {
      index.get(key)?.delete(uid);
      if (index.get(key)?.size === 0) index.delete(key);
    }
    this.#byUid.delete(uid);
  }

  #placesOf({ repositoryKey, stemKey }: Indexed): readonly (readonly [Index, string])[] {
    return [
      [this.#byRepository, repositoryKey],
      [this.#byStem, stemKey],
    ];
  }
}

function indexed(gitRepo: GitRepoRecord): Indexed {
  const { namespace, name, repo } = gitRepo;
  return { gitRepo, repositoryKey: repositoryKeyOf(repo), stemKey: stemKeyOf({ namespace, gitRepo: name }) };
}
