import type { FileDiff } from "../../src/ports/git-host.ts";
import type { BundleContent, FleetTree } from "../world/fleet-content.ts";

export interface CommitContent {
  readonly sha: string;
  readonly parents: readonly string[];
  readonly tree: FleetTree;
  /** Set if the commit's files are outside the folders of the bundles that they change, as a shared values file is. */
  readonly folders?: readonly string[] | undefined;
  /** The commit from which this commit was cherry-picked. */
  readonly picked?: string | undefined;
  /** The commit that added a line which this commit replaces. */
  readonly overwritten?: string | undefined;
}

/**
 * The lines of a simulated repository, which has bundles but no files. Each bundle counts as one file, and a commit that gives it
 * new content adds two lines to those of its parents. A commit that returns to earlier content returns to its lines.
 */
export class TrueLines {
  readonly #byContent = new WeakMap<BundleContent, ReadonlySet<string>>();
  readonly #commitOf: (sha: string) => CommitContent;

  constructor(commitOf: (sha: string) => CommitContent) {
    this.#commitOf = commitOf;
  }

  add({ sha, parents, tree, picked, overwritten }: CommitContent): void {
    for (const [folder, content] of tree) {
      if (this.#byContent.has(content)) continue;
      const own = picked === undefined ? [`${sha} one`, `${sha} two`] : this.#changeOf(picked, folder).added;
      const lines = new Set([...parents.flatMap((it) => [...this.#linesOf(it, folder)]), ...own]);
      lines.delete(`${overwritten} one`);
      this.#byContent.set(content, lines);
    }
  }

  /** A commit that changes no bundle changes a file in the root. */
  diff(sha: string): readonly FileDiff[] {
    const { tree, parents, folders } = this.#commitOf(sha);
    const before = parents[0] === undefined ? [] : this.#commitOf(parents[0]).tree.keys();
    const patches = [...new Set([...before, ...tree.keys()])].flatMap((folder) => {
      const { added, removed } = this.#changeOf(sha, folder);
      const patch = [...removed.map((it) => `-${it}`), ...added.map((it) => `+${it}`)].join("\n");
      return patch === "" ? [] : [{ path: `${folder}/values.yaml`, patch }];
    });
    const elsewhere = folders?.map((it) => ({ path: `${it}/values.yaml`, patch: patches[0]?.patch ?? `+${sha}` }));
    const files = elsewhere ?? (patches.length > 0 ? patches : [{ path: "notes.txt", patch: `+${sha}` }]);
    return files.map((it) => ({ ...it, oldPath: it.path }));
  }

  /** True if the tree of `later` has every line that `sha` added, and none that it removed. */
  isWholeIn(sha: string, later: string): boolean {
    return [...this.#commitOf(sha).tree.keys()].every((folder) => {
      const [{ added, removed }, lines] = [this.#changeOf(sha, folder), this.#linesOf(later, folder)];
      return added.every((it) => lines.has(it)) && !removed.some((it) => lines.has(it));
    });
  }

  #changeOf(sha: string, folder: string): { added: readonly string[]; removed: readonly string[] } {
    const [before, after] = [this.#linesOf(this.#commitOf(sha).parents[0], folder), this.#linesOf(sha, folder)];
    if (before === after) return { added: [], removed: [] };
    return { added: [...after].filter((it) => !before.has(it)), removed: [...before].filter((it) => !after.has(it)) };
  }

  #linesOf(sha: string | undefined, folder: string): ReadonlySet<string> {
    const content = sha === undefined ? undefined : this.#commitOf(sha).tree.get(folder);
    return (content && this.#byContent.get(content)) ?? new Set();
  }
}
