import type { UnknownOriginal } from "../core/git/cherry-pick-trailers.ts";
import { type ChangedFile, type Landing, type Landings, flattenLandings, removeCancelledFiles } from "../core/git/landing.ts";
import type { CommitNode, CommitText, LandedText, PullRequest } from "../core/git/relation.ts";
import type { FoundCommit } from "../ports/git-host.ts";
import type { CherryPicks, CommitSource } from "./cherry-picks.ts";

// This file finds the landings for every merge method: a merge commit, a squash, a rebase, a fast-forward, a stack or a
// cherry-pick.

type Source = Pick<CommitSource, "range" | "describe">;

interface LandingsQuery {
  /** "" to read only the head. */
  readonly base: string;
  readonly head: string;
  readonly branch: string;
  /** null unless the originals of cherry-picked commits are needed. */
  readonly picks: CherryPicks | null;
  /** The files of each commit, in the same order. null for one that cannot be read. */
  readonly readFiles: (commits: readonly string[]) => Promise<readonly Landing["files"][]>;
}

interface LandingsResult extends Landings {
  readonly commits: readonly CommitNode[];
  readonly headText: CommitText | null;
  readonly texts: readonly (readonly [commit: string, text: LandedText])[];
  readonly unknownOriginals: readonly UnknownOriginal[];
}

/** A landing before its files are read. Its files are the sum of the diffs of `commits`. */
interface LandingOutline extends Pick<Landing, "commit" | "rebased" | "pullRequest" | "isPartOfCarrier"> {
  /** The branch into which its pull request was merged. */
  readonly target?: string | undefined;
  readonly commits: readonly string[];
  readonly carries: readonly LandingOutline[];
}

/** The landings of base..head. */
export async function findLandings(git: Source, query: LandingsQuery): Promise<LandingsResult> {
  const { base, head, branch, picks, readFiles } = query;
  const listed = base === "" ? [{ sha: head, parents: [] }] : await git.range(base, head);
  const range = await git.describe(listed, branch);
  const tip = range.find((it) => it.sha === head);
  // The trailers of `cherry-pick -x` are in the merged commits, not in the merge commit.
  const mergedCommits = base === "" && picks !== null && tip !== undefined ? await picks.listMergedCommits(tip) : [];
  const walker = new FirstParentWalker([...range, ...mergedCommits], { git, picks });
  const line = walker.takeLine(head);
  const outlines = await walker.buildOutlines(line, null);
  const shas = [...new Set(collectCommits(outlines))];
  const files = new Map((await readFiles(shas)).map((it, index) => [shas[index], it]));
  const addFiles = ({ target: _target, commits, carries, ...it }: LandingOutline): Landing => {
    const parts = commits.map((sha) => files.get(sha) ?? null);
    const isKnown = parts.length > 0 && parts.every((part): part is readonly ChangedFile[] => part !== null);
    return { ...it, files: isKnown ? removeCancelledFiles(parts.flat()) : null, carries: carries.map(addFiles) };
  };
  const landings = outlines.map(addFiles);
  const lastCommits = new Set(flattenLandings(landings).flatMap((it) => (it.isPartOfCarrier ? [] : it.commit)));
  return {
    landings,
    root: line[0] === undefined ? head : (line[0].parents[0] ?? ""),
    commits: listed.flatMap(({ sha, parents }) => (parents.length > 0 ? [{ sha, parents }] : [])),
    headText: tip?.message ? toCommitText(tip) : null,
    texts: range
      .filter((it) => lastCommits.has(it.sha) && it.message)
      .map((it) => [it.sha, { ...toCommitText(it), login: it.login, mergedMs: it.mergedMs }]),
    unknownOriginals: picks?.unknownOriginals ?? [],
  };
}

function toCommitText({ author, message }: FoundCommit): CommitText {
  return { author, firstLine: message.split("\n", 1)[0] ?? "" };
}

function collectCommits(outlines: readonly LandingOutline[]): readonly string[] {
  return outlines.flatMap((it) => [...collectCommits(it.carries), ...it.commits]);
}

/**
 * The commits that were pushed to a branch before this pull request fast-forwarded it. A host may return a promotion only for its
 * last commit. So a commit without a pull request counts as a push only if the host also returns this pull request for a commit
 * other than its last.
 */
function findEarlierPushes({ number, mergeCommit }: PullRequest, line: readonly FoundCommit[]): ReadonlySet<string> {
  const first = line.findIndex((it) => it.pullRequest?.number === number && it.sha !== mergeCommit);
  return new Set(line.slice(0, Math.max(first, 0)).flatMap((it) => (it.pullRequest === null ? it.sha : [])));
}

/** Splits commits into first-parent lines: the branch itself, and the branches that were merged into it. */
class FirstParentWalker {
  readonly #unvisited: Map<string, FoundCommit>;
  /** The pull requests that only fast-forwarded a branch. Their last commit belongs to another landing. */
  readonly #promotions: ReadonlySet<number>;
  readonly #sources: Pick<LandingsQuery, "picks"> & { readonly git: Source };

  constructor(commits: readonly FoundCommit[], sources: Pick<LandingsQuery, "picks"> & { readonly git: Source }) {
    this.#unvisited = new Map(commits.map((it) => [it.sha, it]));
    this.#promotions = new Set(commits.flatMap((it) => it.promotions ?? []).map((it) => it.pullRequest.number));
    this.#sources = sources;
  }

  /** Removes and returns the line that ends at `sha`, oldest first, without the commits of earlier lines. */
  takeLine(sha: string | undefined): readonly FoundCommit[] {
    const line = this.#getLineTo(sha);
    for (const it of line) this.#unvisited.delete(it.sha);
    return line;
  }

  #getLineTo(sha: string | undefined): readonly FoundCommit[] {
    // A set ends the walk even if a host reports a commit as its own ancestor.
    const line = new Set<FoundCommit>();
    let commit = this.#unvisited.get(sha ?? "");
    while (commit !== undefined && !line.has(commit)) {
      line.add(commit);
      commit = this.#unvisited.get(commit.parents[0] ?? "");
    }
    return [...line].reverse();
  }

  /** `carrier` is the pull request whose source branch is `line`. Its own commits count as pushes on that branch. */
  async buildOutlines(line: readonly FoundCommit[], carrier: PullRequest | null): Promise<readonly LandingOutline[]> {
    const outlines: LandingOutline[] = [];
    for (const commit of line) {
      const { sha, promotions = [] } = commit;
      const layers = await this.#splitStack(commit);
      for (const outline of layers ?? [await this.#buildOutline(commit, carrier)]) {
        const before = outlines.at(-1);
        if (before !== undefined && isSameLanding(before, outline)) outlines.splice(-1, 1, mergeOutlines(before, outline));
        else outlines.push(outline);
      }
      for (const promotion of promotions) {
        if (layers?.some((it) => it.pullRequest?.number === promotion.pullRequest.number)) continue;
        // A promotion carries everything since the last pull request or push into the same branch.
        const pushed = findEarlierPushes(promotion.pullRequest, line);
        const lastNotPromoted = outlines.findLastIndex((it) => it.target === promotion.target || pushed.has(it.commit));
        const promoted = outlines.splice(lastNotPromoted + 1);
        outlines.push({
          ...promotion,
          commit: sha,
          commits: promoted.flatMap((it) => it.commits),
          carries: promoted.map((it) => (it.commit === sha ? attributeToCarrier(it) : it)),
        });
      }
    }
    return outlines;
  }

  async #buildOutline(commit: FoundCommit, carrier: PullRequest | null): Promise<LandingOutline> {
    const { sha, pullRequest: found } = commit;
    const isLanding = found !== null && found.number !== carrier?.number && !this.#promotions.has(found.number);
    const pullRequest = isLanding ? found : null;
    const carries = await this.#findCarried(commit, pullRequest ?? carrier);
    return { commit: sha, pullRequest, target: pullRequest ? commit.target : undefined, commits: [sha], carries };
  }

  /**
   * Splits the merged branch at the heads of the pull requests that share the merge commit. null unless that branch is a linear
   * sequence of their own commits, because only then do their diffs add up to the merge. Example: the branch is
   * a-b-c, the head of #1 is b, and the head of #2 is c. Then #1 gets a and b, and #2 gets c.
   */
  async #splitStack({ sha, parents, layers }: FoundCommit): Promise<readonly LandingOutline[] | null> {
    if (layers === undefined) return null;
    const line = this.#getLineTo(parents[1]);
    const slices = layers
      .map((it) => ({ ...it, end: line.findIndex((commit) => commit.sha === it.pullRequest.headSha) + 1 }))
      .sort((one, other) => one.end - other.end);
    const isLinear = line.every((it) => it.parents.length === 1 && (it.pullRequest?.mergeCommit ?? sha) === sha);
    const hasCommits = slices.every((it, index) => it.end > (slices[index - 1]?.end ?? 0));
    if (!isLinear || !hasCommits || slices.at(-1)?.end !== line.length) return null;
    this.takeLine(parents[1]);
    const outlines: LandingOutline[] = [];
    for (const [index, { pullRequest, end }] of slices.entries()) {
      const own = line.slice(slices[index - 1]?.end ?? 0, end);
      const carries: LandingOutline[] = [];
      for (const it of own) carries.push(...(await this.#findCarried(it, pullRequest)));
      outlines.push({
        commit: sha,
        pullRequest,
        target: slices[0]?.target,
        commits: own.map((it) => it.sha),
        carries: dedupeOutlines(carries),
      });
    }
    return outlines;
  }

  /**
   * The landings that arrive inside this commit: those on a merged or squashed branch, and the originals of cherry-picks. The
   * branch of a plain pull request carries nothing, and its commits cost no request.
   */
  async #findCarried(commit: FoundCommit, carrier: PullRequest | null): Promise<readonly LandingOutline[]> {
    const { git, picks } = this.#sources;
    const merged = await this.buildOutlines(this.takeLine(commit.parents[1]), carrier);
    // After a fast-forward, the commits of the branch are the line itself.
    const ownCommits = commit.ownCommits?.every((it) => it.sha !== commit.sha) === true ? commit.ownCommits : [];
    // After a squash or a rebase, the branch's original commits are not in the range. A single commit can only carry another pull
    // request if it is a squash, whose message has that number.
    const mayBeStack = ownCommits.length > 1 || ownCommits.some((it) => /\([#!]\d+\)$/m.test(it.message));
    const stack = mayBeStack ? new FirstParentWalker(await git.describe(ownCommits, ""), this.#sources) : null;
    const stacked = stack === null ? [] : await stack.buildOutlines(stack.takeLine(commit.pullRequest?.headSha), carrier);
    const branch = [...merged, ...stacked];
    // A squash may repeat the `cherry-pick -x` trailers of its commits, or omit them.
    const originals = (await picks?.findOriginals(commit)) ?? [];
    const copies = originals.map(({ pullRequest, commits }) => ({ commit: commit.sha, pullRequest, commits, carries: [] }));
    const hasNoPullRequests = branch.every((it) => it.pullRequest === null);
    return dedupeOutlines([
      ...(hasNoPullRequests ? branch.flatMap((it) => it.carries) : branch.map(attributeToCarrier)),
      ...copies,
    ]);
  }
}

/** A rebase creates several commits for one pull request, and so does cherry-picking its commits. */
function isSameLanding(before: LandingOutline, next: LandingOutline): boolean {
  if (before.pullRequest !== null || next.pullRequest !== null) return before.pullRequest?.number === next.pullRequest?.number;
  const getOriginalNumber = ({ carries }: LandingOutline) =>
    carries.find((it) => it.pullRequest?.isCopy === true)?.pullRequest?.number;
  return getOriginalNumber(next) !== undefined && getOriginalNumber(next) === getOriginalNumber(before);
}

function attributeToCarrier(outline: LandingOutline): LandingOutline {
  return outline.pullRequest === null ? { ...outline, isPartOfCarrier: true } : outline;
}

function mergeOutlines(before: LandingOutline, next: LandingOutline): LandingOutline {
  const commits = [...before.commits, ...next.commits];
  return { ...next, commits, rebased: commits, carries: dedupeOutlines([...before.carries, ...next.carries]) };
}

/** If a pull request is carried twice, the later one counts. */
function dedupeOutlines(outlines: readonly LandingOutline[]): readonly LandingOutline[] {
  return [...new Map(outlines.map((it) => [it.pullRequest?.number ?? it.commit, it])).values()];
}
