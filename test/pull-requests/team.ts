import type { FleetTree } from "../../simulator/world/fleet-content.ts";
import { treeOfFiles } from "../../simulator/world/fleet-tree-of-files.ts";
import type { Files } from "../../simulator/world/git-repository.ts";
import { type Markers, type Merged, onlyIn } from "./record.ts";
import { type Act, apps, firstRelease, type Method, type Story } from "./story.ts";
import { type Draft, type Landed, revertEach, revertTitle, type TeamHost } from "./team-host.ts";

export const firstFiles: Files = Object.fromEntries(apps.map((app) => [`${app}/fleet.yaml`, "{}\n"]));

type ActOf<Kind> = Extract<Act, { kind: Kind }>;
type Opened = Draft & { readonly number: number; readonly head: string };

/** Performs the acts of a story with git and a host, and notes what each merge did to the files. */
export class Team {
  readonly host: TeamHost;
  readonly merged: Merged[] = [];
  /** What Fleet can fetch. */
  readonly heads = new Map<string, string>();
  readonly tags = new Map<string, string>();
  readonly trees = new Map<string, FleetTree>();
  readonly #files = new Map<string, ReadonlyMap<string, string>>();
  readonly #opened = new Map<string, Opened>();
  readonly #landed = new Map<string, Landed>();

  constructor(host: TeamHost) {
    this.host = host;
  }

  async begin({ flow }: Story): Promise<void> {
    const first = this.#head("main");
    const other = flow === "release" ? firstRelease.branch : "production";
    await this.host.git.createBranch(other, first);
    await this.host.push();
    this.tags.set(firstRelease.tag, first);
    for (const branch of ["main", other]) await this.#publish(branch);
  }

  /** Opens the pull requests of a round before any is merged, so that they are behind their base. A fast-forward cannot be. */
  async prepare(acts: readonly Act[]): Promise<void> {
    for (const act of acts) if (act.kind === "change" && act.method !== "fast-forward") await this.#openChange(act);
  }

  /** Returns the branch that has moved. */
  async perform(act: Exclude<Act, { kind: "pause" | "pin" }>): Promise<string> {
    switch (act.kind) {
      case "change":
        return await this.#merge(act, this.#opened.get(act.name) ?? (await this.#openChange(act)));
      case "revert":
        return await this.#revert(act);
      case "promote":
        return await this.#merge(act, await this.#open(act.name, { from: "main", into: "production" }));
      case "pick":
        return await this.#pick(act);
      case "branch":
        await this.host.git.createBranch(act.name, this.#head("main"));
        await this.host.push();
        return await this.#publish(act.name);
      case "tag":
        this.tags.set(act.name, this.#head(act.branch));
        return "";
    }
  }

  /** The markers in a commit's tree. */
  async markers(sha: string): Promise<Markers> {
    return new Set([...(await this.#filesOf(sha)).keys()].filter((it) => !(it in firstFiles)));
  }

  async #openChange({ name, app, isBroken, commits }: ActOf<"change">): Promise<Opened> {
    const { git } = this.host;
    const path = `${app}/${name}.yaml`;
    const content = `kind: ${isBroken ? "Nothing" : "ConfigMap"}\n`;
    await git.createBranch(name, this.#head("main"));
    await git.commit({ [path]: content }, { branch: name, message: `Add ${name}` });
    if (commits === 2) await git.commit({ [path]: `${content}data: {}\n` }, { branch: name, message: `Finish ${name}` });
    return await this.#open(name, { from: name, into: "main" });
  }

  async #revert({ name, of, by, method }: ActOf<"revert">): Promise<string> {
    const { host } = this;
    const landed = this.#landedOf(of);
    const before = this.#head("main");
    const branch = method === "push" ? "main" : name;
    if (by === "git") await revertEach(host.git, { commits: landed.commits, branch });
    const texts = by === "git" ? { title: revertTitle(landed.title), body: "" } : await host.revert(landed, branch);
    if (method !== "push")
      return await this.#merge({ kind: "revert", name, method }, await this.#open(name, { ...texts, from: name, into: "main" }));
    await host.push();
    return await this.#note({ kind: "revert", name }, { ...texts, number: 0, head: this.#head("main"), into: "main", before });
  }

  async #pick({ name, of, into, method }: ActOf<"pick">): Promise<string> {
    const { git } = this.host;
    const { commits } = this.#landedOf(of);
    const [base = "", head] = git.lookup(commits[0] ?? "")?.parents ?? [];
    await git.createBranch(name, this.#head(into));
    // Of a merge commit, people pick the commits that it merged.
    for (const sha of head === undefined ? commits : await git.range(base, head)) {
      const { parents = [], message } = git.lookup(sha) ?? {};
      const before = await this.#filesOf(parents[0] ?? "");
      const changed = [...(await this.#filesOf(sha))].filter(([path, content]) => before.get(path) !== content);
      await git.commit(Object.fromEntries(changed), {
        branch: name,
        message: `${message}\n\n(cherry picked from commit ${sha})`,
      });
    }
    // The hosts' default message for a squash drops the line.
    const copy = method === "squash" ? {} : { original: of };
    return await this.#merge({ kind: "pick", name, method, ...copy }, await this.#open(name, { from: name, into }));
  }

  async #open(name: string, texts: Pick<Draft, "from" | "into"> & Partial<Draft>): Promise<Opened> {
    const draft = { title: name, body: "", ...texts };
    const opened = { ...draft, number: await this.host.open(draft), head: this.#head(draft.from) };
    this.#opened.set(name, opened);
    return opened;
  }

  async #merge(act: Pick<Merged, "kind" | "name" | "original"> & { method: Method }, opened: Opened): Promise<string> {
    const before = this.#head(opened.into);
    await this.host.merge(opened.number, act.method);
    return await this.#note(act, { ...opened, before });
  }

  async #note(
    { kind, name, original }: Pick<Merged, "kind" | "name" | "original">,
    { number, title, head, into, before }: Omit<Opened, "from"> & { before: string },
  ): Promise<string> {
    const commit = this.#head(into);
    const commits: string[] = [];
    for (let sha = commit; sha !== before && sha !== ""; sha = this.host.git.lookup(sha)?.parents[0] ?? "") commits.unshift(sha);
    const [was, is] = [await this.markers(before), await this.markers(commit)];
    const change = { adds: onlyIn(is, was), removes: onlyIn(was, is) };
    this.merged.push({ name, number, kind, head, commit, ...change, ...(original !== undefined && { original }) });
    this.#landed.set(name, { number, title, commits });
    return await this.#publish(into);
  }

  async #publish(branch: string): Promise<string> {
    const sha = this.#head(branch);
    this.trees.set(sha, treeOfFiles(await this.#filesOf(sha)));
    this.heads.set(branch, sha);
    return branch;
  }

  async #filesOf(sha: string): Promise<ReadonlyMap<string, string>> {
    const files = this.#files.get(sha) ?? (await this.host.git.files(sha));
    this.#files.set(sha, files);
    return files;
  }

  #landedOf(name: string): Landed {
    const landed = this.#landed.get(name);
    if (landed === undefined) throw new Error(`The story names ${name}, which was not merged before.`);
    return landed;
  }

  #head(branch: string): string {
    const sha = this.host.git.head(branch);
    if (sha === null) throw new Error(`The story names the branch ${branch}, which was not made before.`);
    return sha;
  }
}
