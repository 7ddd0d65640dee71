import type { UnknownOriginal } from "../core/git/copies.ts";
import { type ChangedFile, type Landing, type Landings, withCarried, withoutDropped } from "../core/git/landing.ts";
import type { CommitNode, CommitText, LandedText, PullRequest } from "../core/git/relation.ts";
import type { FoundCommit } from "../ports/git-host.ts";
import type { CherryPicks, CommitSource } from "./cherry-picks.ts";

// This file makes landings of each way of merging: a merge commit, a squash, a rebase or a fast-forward, a stack, or a copy.

type Source = Pick<CommitSource, "range" | "describe">;

interface Wanted {
  /** "" for the head alone. */
  readonly base: string;
  readonly head: string;
  readonly branch: string;
  /** null unless the originals of cherry-picked commits are wanted. */
  readonly picks: CherryPicks | null;
  /** The files of each commit, in the same order. null for one that cannot be read. */
  readonly filesOf: (commits: readonly string[]) => Promise<readonly Landing["files"][]>;
}

interface Found extends Landings {
  readonly commits: readonly CommitNode[];
  readonly headText: CommitText | null;
  readonly texts: readonly (readonly [commit: string, text: LandedText])[];
  readonly unknownOriginals: readonly UnknownOriginal[];
}

/** A landing before its files are read. Those are the sum of the diffs of `commits`. */
interface Outline extends Pick<Landing, "commit" | "rebased" | "pullRequest" | "isOfCarrier"> {
  /** The branch into which its pull request was merged. */
  readonly target?: string | undefined;
  readonly commits: readonly string[];
  readonly carries: readonly Outline[];
}

/** The landings of base..head. */
export async function landingsOf(git: Source, wanted: Wanted): Promise<Found> {
  const { base, head, branch, picks, filesOf } = wanted;
  const listed = base === "" ? [{ sha: head, parents: [] }] : await git.range(base, head);
  const range = await git.describe(listed, branch);
  const tip = range.find((it) => it.sha === head);
  // The commits that a merge brought have the lines of `cherry-pick -x`.
  const side = base === "" && picks !== null && tip !== undefined ? await picks.broughtBy(tip) : [];
  const lines = new Lines([...range, ...side], { git, picks });
  const line = lines.take(head);
  const outlines = await lines.outline(line, null);
  const shas = [...new Set(commitsOf(outlines))];
  const files = new Map((await filesOf(shas)).map((it, index) => [shas[index], it]));
  const withFiles = ({ target: _target, commits, carries, ...it }: Outline): Landing => {
    const parts = commits.map((sha) => files.get(sha) ?? null);
    const isKnown = parts.length > 0 && parts.every((part): part is readonly ChangedFile[] => part !== null);
    return { ...it, files: isKnown ? withoutDropped(parts.flat()) : null, carries: carries.map(withFiles) };
  };
  const landings = outlines.map(withFiles);
  const ends = new Set(withCarried(landings).flatMap((it) => (it.isOfCarrier ? [] : it.commit)));
  return {
    landings,
    root: line[0] === undefined ? head : (line[0].parents[0] ?? ""),
    commits: listed.flatMap(({ sha, parents }) => (parents.length > 0 ? [{ sha, parents }] : [])),
    headText: tip?.message ? textOf(tip) : null,
    texts: range
      .filter((it) => ends.has(it.sha) && it.message)
      .map((it) => [it.sha, { ...textOf(it), login: it.login, mergedMs: it.mergedMs }]),
    unknownOriginals: picks?.unknownOriginals ?? [],
  };
}

function textOf({ author, message }: FoundCommit): CommitText {
  return { author, firstLine: message.split("\n", 1)[0] ?? "" };
}

function commitsOf(outlines: readonly Outline[]): readonly string[] {
  return outlines.flatMap((it) => [...commitsOf(it.carries), ...it.commits]);
}

/**
 * The commits that were pushed to a branch before this pull request moved it forwards. A host may name a promotion only for its last
 * commit. So a commit without a pull request shows a push only if the host names this one for an earlier commit than its last.
 */
function pushedBefore({ number, mergeCommit }: PullRequest, line: readonly FoundCommit[]): ReadonlySet<string> {
  const first = line.findIndex((it) => it.pullRequest?.number === number && it.sha !== mergeCommit);
  return new Set(line.slice(0, Math.max(first, 0)).flatMap((it) => (it.pullRequest === null ? it.sha : [])));
}

/** Cuts commits into lines of first parents: the branch itself, and the branches that were merged into it. */
class Lines {
  readonly #untaken: Map<string, FoundCommit>;
  /** The pull requests that only moved a branch forwards. They end with the commit of another landing. */
  readonly #promotions: ReadonlySet<number>;
  readonly #sources: Pick<Wanted, "picks"> & { readonly git: Source };

  constructor(commits: readonly FoundCommit[], sources: Pick<Wanted, "picks"> & { readonly git: Source }) {
    this.#untaken = new Map(commits.map((it) => [it.sha, it]));
    this.#promotions = new Set(commits.flatMap((it) => it.promotions ?? []).map((it) => it.pullRequest.number));
    this.#sources = sources;
  }

  /** The line that ends at `sha`, oldest first, without the commits that an earlier line has. */
  take(sha: string | undefined): readonly FoundCommit[] {
    const line = this.#lineTo(sha);
    for (const it of line) this.#untaken.delete(it.sha);
    return line;
  }

  #lineTo(sha: string | undefined): readonly FoundCommit[] {
    // A set ends the walk even if a host names a commit as its own ancestor.
    const line = new Set<FoundCommit>();
    for (let it = this.#untaken.get(sha ?? ""); it !== undefined && !line.has(it); it = this.#untaken.get(it.parents[0] ?? ""))
      line.add(it);
    return [...line].reverse();
  }

  /** `carrier` is the pull request whose branch the line is. Its own commits count as pushes there. */
  async outline(line: readonly FoundCommit[], carrier: PullRequest | null): Promise<readonly Outline[]> {
    const outlines: Outline[] = [];
    for (const commit of line) {
      const { sha, promotions = [] } = commit;
      const layers = await this.#layersOf(commit);
      for (const own of layers ?? [await this.#wholeOf(commit, carrier)]) {
        const before = outlines.at(-1);
        if (before !== undefined && isOneLanding(before, own)) outlines.splice(-1, 1, joined(before, own));
        else outlines.push(own);
      }
      for (const promotion of promotions) {
        if (layers?.some((it) => it.pullRequest?.number === promotion.pullRequest.number)) continue;
        // A promotion carries all that came since the last pull request or push into the same branch.
        const pushed = pushedBefore(promotion.pullRequest, line);
        const promoted = outlines.splice(
          outlines.findLastIndex((it) => it.target === promotion.target || pushed.has(it.commit)) + 1,
        );
        outlines.push({
          ...promotion,
          commit: sha,
          commits: promoted.flatMap((it) => it.commits),
          carries: promoted.map((it) => (it.commit === sha ? asOfCarrier(it) : it)),
        });
      }
    }
    return outlines;
  }

  async #wholeOf(commit: FoundCommit, carrier: PullRequest | null): Promise<Outline> {
    const { sha, pullRequest: found } = commit;
    const pullRequest = found === null || found.number === carrier?.number || this.#promotions.has(found.number) ? null : found;
    const carries = await this.#carriedBy(commit, pullRequest ?? carrier);
    return { commit: sha, pullRequest, target: pullRequest ? commit.target : undefined, commits: [sha], carries };
  }

  /**
   * Cuts the merged branch at the heads of the pull requests that share the merge commit. null unless that branch is a straight
   * line of their own commits, because only then do their diffs add up to the merge.
   */
  async #layersOf({ sha, parents, layers }: FoundCommit): Promise<readonly Outline[] | null> {
    if (layers === undefined) return null;
    const line = this.#lineTo(parents[1]);
    const ends = layers
      .map((it) => ({ ...it, end: line.findIndex((commit) => commit.sha === it.pullRequest.headSha) + 1 }))
      .sort((one, other) => one.end - other.end);
    const isStraight = line.every((it) => it.parents.length === 1 && (it.pullRequest?.mergeCommit ?? sha) === sha);
    const hasCommits = ends.every((it, index) => it.end > (ends[index - 1]?.end ?? 0));
    if (!isStraight || !hasCommits || ends.at(-1)?.end !== line.length) return null;
    this.take(parents[1]);
    const outlines: Outline[] = [];
    for (const [index, { pullRequest, end }] of ends.entries()) {
      const own = line.slice(ends[index - 1]?.end ?? 0, end);
      const carries: Outline[] = [];
      for (const it of own) carries.push(...(await this.#carriedBy(it, pullRequest)));
      outlines.push({
        commit: sha,
        pullRequest,
        target: ends[0]?.target,
        commits: own.map((it) => it.sha),
        carries: once(carries),
      });
    }
    return outlines;
  }

  /** The branch of a plain pull request carries nothing, and its commits cost no request. */
  async #carriedBy(commit: FoundCommit, carrier: PullRequest | null): Promise<readonly Outline[]> {
    const { git, picks } = this.#sources;
    const merged = await this.outline(this.take(commit.parents[1]), carrier);
    // After a fast-forward, the commits of the branch are the line itself.
    const ownCommits = commit.ownCommits?.every((it) => it.sha !== commit.sha) === true ? commit.ownCommits : [];
    // A squash or a rebase leaves the commits of its branch behind. One commit alone can only be another squash, which names its number.
    const mayBeStack = ownCommits.length > 1 || ownCommits.some((it) => /\([#!]\d+\)$/m.test(it.message));
    const stack = mayBeStack ? new Lines(await git.describe(ownCommits, ""), this.#sources) : null;
    const stacked = stack === null ? [] : await stack.outline(stack.take(commit.pullRequest?.headSha), carrier);
    const branch = [...merged, ...stacked];
    // A squash may repeat the lines of `cherry-pick -x` that its commits have, or leave them out.
    const originals = (await picks?.originalsOf(commit)) ?? [];
    const copies = originals.map(({ pullRequest, commits }) => ({ commit: commit.sha, pullRequest, commits, carries: [] }));
    const isOwn = branch.every((it) => it.pullRequest === null);
    return once([...(isOwn ? branch.flatMap((it) => it.carries) : branch.map(asOfCarrier)), ...copies]);
  }
}

/** A rebase makes several commits of one pull request, and so do the cherry-picks of its commits. */
function isOneLanding(before: Outline, next: Outline): boolean {
  if (before.pullRequest !== null || next.pullRequest !== null) return before.pullRequest?.number === next.pullRequest?.number;
  const copied = ({ carries }: Outline) => carries.find((it) => it.pullRequest?.isCopy === true)?.pullRequest?.number;
  return copied(next) !== undefined && copied(next) === copied(before);
}

function asOfCarrier(outline: Outline): Outline {
  return outline.pullRequest === null ? { ...outline, isOfCarrier: true } : outline;
}

function joined(before: Outline, next: Outline): Outline {
  const commits = [...before.commits, ...next.commits];
  return { ...next, commits, rebased: commits, carries: once([...before.carries, ...next.carries]) };
}

/** If a pull request is carried twice, the later one counts. */
function once(outlines: readonly Outline[]): readonly Outline[] {
  return [...new Map(outlines.map((it) => [it.pullRequest?.number ?? it.commit, it])).values()];
}
