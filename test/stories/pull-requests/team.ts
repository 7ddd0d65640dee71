import type { FleetTree } from "../../../simulator/world/fleet-content.ts";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { below, bundlesOf, deployment, deploymentPath, isBroken, manifest, type Markers, markersOf, pathOf } from "./files.ts";
import { type Merged, onlyIn } from "./record.ts";
import { type Act, apps, firstRelease, type Method, type Story } from "./story.ts";
import { type Draft, type Landed, revertEach, revertTitle, type TeamHost } from "./team-host.ts";

type ActOf<Kind> = Extract<Act, { kind: Kind }>;
type Opened = Draft & { readonly number: number; readonly head: string };
type Landing = Pick<Merged, "kind" | "name"> & { readonly method: Method | "push" };

const branchOf = ({ name, method }: Landing) => (method === "push" ? "main" : name);

/** Performs the acts of a story with git and a host, and records how each merge changed the files. */
export class Team {
  readonly host: TeamHost;
  readonly merged: Merged[] = [];
  /** What Fleet can fetch. */
  readonly heads = new Map<string, string>();
  readonly tags = new Map<string, string>();
  readonly trees = new Map<string, FleetTree>();
  readonly #files = new Map<string, ReadonlyMap<string, string>>();
  readonly #opened = new Map<string, Opened>();
  /** The upper parts of stacks, by the name of the change into whose branch they were merged. */
  readonly #stacked = new Map<string, Pick<Merged, "name" | "number" | "head" | "adds">>();
  readonly #landed = new Map<string, Landed>();

  constructor(host: TeamHost) {
    this.host = host;
  }

  async begin({ flow }: Pick<Story, "flow">): Promise<void> {
    const first = this.#head("main");
    const other = flow === "release" ? firstRelease.branch : "production";
    await this.host.git.createBranch(other, first);
    await this.host.push();
    this.tags.set(firstRelease.tag, first);
    for (const branch of ["main", other]) await this.#publish(branch);
  }

  /**
   * Opens the pull requests of a round before any is merged, so that they fall behind their base. Skips fast-forwards, which
   * cannot be behind, and edits of the same file, which would conflict.
   */
  async prepare(acts: readonly Act[]): Promise<void> {
    for (const act of acts)
      if (act.kind === "change" && act.method !== "fast-forward" && act.folder !== "README") await this.#openChange(act);
  }

  /** Returns the branch that has moved. */
  async perform(act: Exclude<Act, { kind: "pause" | "pin" }>): Promise<string> {
    switch (act.kind) {
      case "change":
        return await this.#merge(act, this.#opened.get(act.name) ?? (await this.#openChange(act)));
      case "bump":
        return await this.#edit({ ...act, kind: "change" }, { [deploymentPath(act.app)]: deployment(act.app, act.name) });
      case "mend":
        return await this.#edit(
          { ...act, kind: "change" },
          { [pathOf(act.app, act.name)]: manifest(act.name, `provides: ${act.of}`) },
        );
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

  async markers(sha: string): Promise<Markers> {
    return markersOf(await this.#filesOf(sha));
  }

  async #openChange({ name, folder, commits, stacked }: ActOf<"change">): Promise<Opened> {
    const { git } = this.host;
    const path = pathOf(folder, name);
    const parents = [this.#head("main")];
    const text = folder === "README" ? `${(await this.#filesOf(this.#head("main"))).get(path)}${name}\n` : manifest(name);
    const isDraft = commits === 2 || stacked !== undefined;
    await git.commit({ [path]: isDraft ? `${text}draft: true\n` : text }, { branch: name, parents, message: `Add ${name}` });
    if (stacked !== undefined) await this.#stack(stacked, name);
    const dropped = stacked?.isDropped === true ? { [pathOf(stacked.folder, stacked.name)]: null } : {};
    if (isDraft) await git.commit({ [path]: text, ...dropped }, { branch: name, message: `Finish ${name}` });
    return await this.#open(name, { from: name, into: "main" });
  }

  async #stack({ name, folder }: NonNullable<ActOf<"change">["stacked"]>, into: string): Promise<void> {
    const files = { [pathOf(folder, name)]: manifest(name) };
    await this.host.git.commit(files, { branch: name, parents: [this.#head(into)], message: `Add ${name}` });
    const { number, head } = await this.#open(name, { from: name, into });
    await this.host.merge(number, "squash");
    this.#stacked.set(into, { name, number, head, adds: [...markersOf(new Map(Object.entries(files)))] });
  }

  /** Lands one commit on main. Its message does not reveal what it does. */
  async #edit(act: Landing, files: Files): Promise<string> {
    const before = this.#head("main");
    const title = `Update ${Object.keys(files).join(", ")}`;
    await this.host.git.commit(files, { branch: branchOf(act), parents: [before], message: title });
    return await this.#land(act, { title, body: "" }, before);
  }

  async #revert(act: ActOf<"revert">): Promise<string> {
    const { host } = this;
    const landed = this.#landedOf(act.of);
    if (act.by.startsWith("hand")) return await this.#edit(act, await this.#undoing(act));
    const before = this.#head("main");
    const branch = branchOf(act);
    if (act.by === "git") await revertEach(host.git, { commits: landed.commits, branch });
    const { title, body } = act.by === "git" ? { title: revertTitle(landed.title), body: "" } : await host.revert(landed, branch);
    const reason = act.by === "button, with a reason" ? " because it broke the checkout." : "";
    return await this.#land(act, { title, body: body + reason }, before);
  }

  /** The files that a merge changed, as they were before it, or its own file without the last line. */
  async #undoing({ of, by }: ActOf<"revert">): Promise<Files> {
    const { commits } = this.#landedOf(of);
    const was = await this.#filesOf(this.host.git.lookup(commits[0] ?? "")?.parents[0] ?? "");
    const is = await this.#filesOf(commits.at(-1) ?? "");
    const changed = [...was.keys(), ...is.keys()].filter((it) => was.get(it) !== is.get(it));
    if (by === "hand") return Object.fromEntries(changed.map((it) => [it, was.get(it) ?? null]));
    const own = changed.find((it) => it.endsWith(`/${of}.yaml`));
    if (own === undefined) throw new Error(`The story undoes a part of ${of}, which has no file of its own.`);
    return { [own]: manifest(of, "").replace("\n\n", "\n") };
  }

  /** Pushes main, or merges the act's own branch into it. */
  async #land({ kind, name, method }: Landing, texts: Pick<Draft, "title" | "body">, before: string): Promise<string> {
    if (method !== "push")
      return await this.#merge({ kind, name, method }, await this.#open(name, { ...texts, from: name, into: "main" }));
    await this.host.push();
    return await this.#note({ kind, name }, { ...texts, number: 0, head: this.#head("main"), into: "main", before });
  }

  async #pick({ name, of, into, method }: ActOf<"pick">): Promise<string> {
    const { git } = this.host;
    const { commits } = this.#landedOf(of);
    const [base = "", head] = git.lookup(commits[0] ?? "")?.parents ?? [];
    await git.createBranch(name, this.#head(into));
    // For a merge commit, people cherry-pick the commits that it merged.
    for (const sha of head === undefined ? commits : await git.range(base, head)) {
      const { parents = [], message } = git.lookup(sha) ?? {};
      const before = await this.#filesOf(parents[0] ?? "");
      const changed = [...(await this.#filesOf(sha))].filter(([path, content]) => before.get(path) !== content);
      await git.commit(Object.fromEntries(changed), {
        branch: name,
        message: `${message}\n\n(cherry picked from commit ${sha})`,
      });
    }
    // The hosts' default squash message drops the cherry-pick line.
    const original = { name: of, isNamed: method !== "squash" };
    return await this.#merge({ kind: "pick", name, method, original }, await this.#open(name, { from: name, into }));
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
    const landing = { into, commit, commits, brokenApps: apps.filter((app) => isBroken(below(app, is))) };
    const stacked = this.#stacked.get(name);
    if (stacked !== undefined) this.merged.push({ ...stacked, ...landing, kind: "stacked", removes: [] });
    this.merged.push({ name, number, kind, head, ...landing, ...change, ...(original !== undefined && { original }) });
    this.#landed.set(name, { number, title, commits });
    return await this.#publish(into);
  }

  async #publish(branch: string): Promise<string> {
    const sha = this.#head(branch);
    this.trees.set(sha, bundlesOf(await this.#filesOf(sha)));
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
