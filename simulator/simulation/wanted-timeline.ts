import type { GitRepoOfWorld } from "./world-setting.ts";

/** A commit that a GitRepo was to run, from then until then (Infinity: it still is). */
export interface Wanted {
  readonly sha: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/** Which commit each GitRepo was to run, and since when: its branch's head, its tag, or what it is pinned to. */
export class WantedTimeline {
  readonly #wanted = new Map<string, { readonly sha: string; readonly fromMs: number }[]>();

  /** Looks after something may have changed; true where it has. */
  look(gitRepos: readonly GitRepoOfWorld[], nowMs: number): boolean {
    let hasChanged = false;
    for (const gitRepo of gitRepos) {
      // Nobody has pushed yet.
      if (gitRepo.repository.head === "") continue;
      const wanted = this.#wanted.get(gitRepo.name) ?? [];
      const sha = gitRepo.repository.wanted(gitRepo);
      if (wanted.at(-1)?.sha === sha) continue;
      wanted.push({ sha, fromMs: nowMs });
      this.#wanted.set(gitRepo.name, wanted);
      hasChanged = true;
    }
    return hasChanged;
  }

  /** All commits that it was ever to run. */
  ever(gitRepo: string): readonly string[] {
    return (this.#wanted.get(gitRepo) ?? []).map(({ sha }) => sha);
  }

  /** The commits that the GitRepo was meant to run, in order. */
  of(gitRepo: string): readonly Wanted[] {
    const wanted = this.#wanted.get(gitRepo) ?? [];
    return wanted.map((it, index) => ({ ...it, toMs: wanted[index + 1]?.fromMs ?? Infinity }));
  }

  /** True where it was to run that commit at some moment between the two (both included). */
  wasWanted(
    { gitRepo, sha }: { gitRepo: string; sha: string },
    [fromMs, toMs]: readonly [fromMs: number, toMs: number],
  ): boolean {
    return this.#wantedIn(gitRepo, [fromMs, toMs]).includes(sha);
  }

  /** True where it was to run any other commit at some moment between the two. */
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
