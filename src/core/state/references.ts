import type { Rule } from "../notification/rule.ts";

interface Reference {
  readonly rule: Rule;
  /** The key of an application's repository that the rule reads. */
  readonly repository?: string;
  /** Why the reference cannot be followed. */
  readonly problem?: string;
}

/** What each GitRepo refers to outside its own git history, such as an application's repository. Rebuilt with each verdict. */
export class References {
  readonly #byUid = new Map<string, Reference[]>();

  add(uid: string, reference: Reference): void {
    this.#byUid.set(uid, [...(this.#byUid.get(uid) ?? []), reference]);
  }

  delete(uid: string): void {
    this.#byUid.delete(uid);
  }

  /** The GitRepos and rules that read the history of an application's repository. */
  findReaders(repository: string): readonly { readonly uid: string; readonly rule: Rule }[] {
    return [...this.#byUid].flatMap(([uid, all]) =>
      all.filter((it) => it.repository === repository).map(({ rule }) => ({ uid, rule })),
    );
  }

  problems(): readonly { readonly rule: Rule; readonly problem: string }[] {
    return [...this.#byUid.values()].flat().flatMap(({ rule, problem }) => (problem === undefined ? [] : { rule, problem }));
  }
}
