import type { GitRepoOfWorld } from "./world-setting.ts";

/** A commit that a GitRepo was meant to run in an interval. `toMs` is Infinity for the current one. */
export interface Wanted {
  readonly sha: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/** The commit that each GitRepo was meant to run over time: its branch's head, its tag, or its pinned commit. */
export class WantedTimeline {
  /** `refs` are the branches and pins under which the GitRepo was meant to run the commit. */
  readonly #wanted = new Map<string, { readonly sha: string; readonly fromMs: number; readonly refs: Set<string> }[]>();

  /** Records the wanted commits; true if any has changed. */
  look(gitRepos: readonly GitRepoOfWorld[], nowMs: number): boolean {
    let hasChanged = false;
    for (const gitRepo of gitRepos) {
      // The repository has no commits yet.
      if (gitRepo.repository.head === "") continue;
      const wanted = this.#wanted.get(gitRepo.name) ?? [];
      const sha = gitRepo.repository.wanted(gitRepo);
      if (wanted.at(-1)?.sha !== sha) {
        wanted.push({ sha, fromMs: nowMs, refs: new Set() });
        this.#wanted.set(gitRepo.name, wanted);
        hasChanged = true;
      }
      wanted.at(-1)?.refs.add(gitRepo.revision || gitRepo.branch);
    }
    return hasChanged;
  }

  /** True if the GitRepo was meant to run both commits because of the same branch or tag. */
  haveSameRef(gitRepo: string, one: string, other: string): boolean {
    const refsOf = (sha: string) => (this.#wanted.get(gitRepo) ?? []).flatMap((it) => (it.sha === sha ? [...it.refs] : []));
    return refsOf(one).some((it) => refsOf(other).includes(it));
  }

  /** All commits that the GitRepo was ever meant to run. */
  ever(gitRepo: string): readonly string[] {
    return (this.#wanted.get(gitRepo) ?? []).map(({ sha }) => sha);
  }

  /** The commits that the GitRepo was meant to run, in order. */
  of(gitRepo: string): readonly Wanted[] {
    const wanted = this.#wanted.get(gitRepo) ?? [];
    return wanted.map(({ sha, fromMs }, index) => ({ sha, fromMs, toMs: wanted[index + 1]?.fromMs ?? Infinity }));
  }

  /** True if the GitRepo was meant to run the commit at some time in the interval (inclusive). */
  wasWanted(
    { gitRepo, sha }: { gitRepo: string; sha: string },
    [fromMs, toMs]: readonly [fromMs: number, toMs: number],
  ): boolean {
    return this.#wantedIn(gitRepo, [fromMs, toMs]).includes(sha);
  }

  /** True if the GitRepo was meant to run another commit at some time in the interval. */
  wasAnotherWanted({ gitRepo, sha }: { gitRepo: string; sha: string }, span: readonly [fromMs: number, toMs: number]): boolean {
    return this.#wantedIn(gitRepo, span).some((it) => it !== sha);
  }

  #wantedIn(gitRepo: string, [fromMs, toMs]: readonly [fromMs: number, toMs: number]): readonly string[] {
    const wanted = this.#wanted.get(gitRepo) ?? [];
    return wanted
      .filter((it, index) => it.fromMs <= toMs && (wanted[index + 1]?.fromMs ?? Infinity) >= fromMs)
      .map(({ sha }) => sha);
  }
}
