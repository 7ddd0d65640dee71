import { getBaseNameKey } from "../app/same-app.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";

/** By a key, then by uid. */
type Index = Map<string, Map<string, GitRepoRecord>>;

interface IndexEntry {
  readonly gitRepo: GitRepoRecord;
  readonly repositoryKey: string;
  readonly baseNameKey: string;
}

/**
 * Finds GitRepos by repository. The GitRepos of one repository share its history, status contexts and groups, so a change of one
 * GitRepo affects these siblings. Only the name of an app can also depend on GitRepos of other repositories (`findByBaseName`).
 */
export class GitRepoIndex {
  readonly #byUid = new Map<string, IndexEntry>();
  readonly #byRepository: Index = new Map();
  readonly #byBaseName: Index = new Map();

  get size(): number {
    return this.#byUid.size;
  }

  /** Replaces the record of a GitRepo and returns the previous one. null means that the GitRepo does not exist. */
  replace(uid: string, after: GitRepoRecord | null): GitRepoRecord | null {
    const before = this.#byUid.get(uid);
    const isSameRepo = before !== undefined && before.gitRepo.repo === after?.repo;
    if (before !== undefined && !isSameRepo) this.#remove(before);
    if (after !== null) this.#put(isSameRepo ? { ...before, gitRepo: after } : toIndexEntry(after));
    return before?.gitRepo ?? null;
  }

  all(): readonly GitRepoRecord[] {
    return [...this.#byUid.values()].map((it) => it.gitRepo);
  }

  findByRepository(repositoryKey: string): readonly GitRepoRecord[] {
    return [...(this.#byRepository.get(repositoryKey)?.values() ?? [])];
  }

  /** The GitRepos in the same namespace whose names differ at most in a stage, such as `shop-dev` and `shop-prod`. */
  findByBaseName(gitRepo: GitRepoRecord): readonly GitRepoRecord[] {
    const { baseNameKey } = this.#byUid.get(gitRepo.uid) ?? toIndexEntry(gitRepo);
    return [...(this.#byBaseName.get(baseNameKey)?.values() ?? [])];
  }

  #put(entry: IndexEntry): void {
    const { gitRepo } = entry;
    for (const [index, key] of this.#getIndexKeys(entry)) index.set(key, (index.get(key) ?? new Map()).set(gitRepo.uid, gitRepo));
    this.#byUid.set(gitRepo.uid, entry);
  }

  #remove(entry: IndexEntry): void {
    const { uid } = entry.gitRepo;
    for (const [index, key] of this.#getIndexKeys(entry)) {
      index.get(key)?.delete(uid);
      if (index.get(key)?.size === 0) index.delete(key);
    }
    this.#byUid.delete(uid);
  }

  #getIndexKeys({ repositoryKey, baseNameKey }: IndexEntry): readonly (readonly [Index, string])[] {
    return [
      [this.#byRepository, repositoryKey],
      [this.#byBaseName, baseNameKey],
    ];
  }
}

function toIndexEntry(gitRepo: GitRepoRecord): IndexEntry {
  const { namespace, name, repo } = gitRepo;
  return { gitRepo, repositoryKey: parseRepositoryKey(repo), baseNameKey: getBaseNameKey({ namespace, gitRepo: name }) };
}
