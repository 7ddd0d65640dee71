import type { UnknownOriginal } from "./copies.ts";
import { limits } from "../limits.ts";
import type { BranchHead } from "../verdict/tracking/known-commits.ts";
import {
  type Inquiry,
  shouldWakeReaders,
  failed,
  inquiryKey,
  isRoutine,
  hasFailed,
  type OpenInquiry,
  type Pair,
  type Range,
  noteUnknownCommit,
} from "./inquiry.ts";
import type { InquiryAnswer } from "./inquiry-answer.ts";
import { forgetOldest } from "./forget-oldest.ts";
import { KnownCommits } from "./known-commits.ts";
import { OpenInquiries } from "./open-inquiries.ts";
import { repositoryKey } from "./parse-repository.ts";
import type { Landing, Landings } from "./landing.ts";
import type { CommitNode, LandedText, PullRequest, RelationOrUnknown, Repository, Unknown } from "./relation.ts";
import { LateLandings, scheduleRecheck } from "./late-landings.ts";
import { Refusals } from "./refusals.ts";

/** A branch's head is asked for at most this often for each branch. */
export const branchHeadMs = 15_000;

interface OpenPullRequests {
  readonly pullRequests: readonly PullRequest[];
  readonly askedMs: number;
}

/** `problem` is "" if the commit is found, or if it is too early to say. */
interface CommitSearch {
  readonly isFound: boolean;
  readonly problem: string;
}

/** How long a range's landings are kept: long enough for the slower GitRepos of the repository to need the same range. */
const rangeKeptMs = 3_600_000;
/** The number of open pull requests that are kept for one branch. Each of them costs a stream. */
const openPullRequestsMax = 10;
/** The search for a commit may fail this often in a row before the failure is shown as a problem. */
const passingFailuresMax = 3;

/**
 * The known git history of all repositories, and the open questions about it.
 *
 * Reading an unknown fact returns "unknownYet" (or null) and records a question. `takeDue` returns the questions to ask, and
 * `answer` takes the results. Each distinct pair has one question, however many streams wait for it.
 */
export class KnownGit {
  readonly #commits = new Map<string, KnownCommits>();
  /** Oldest first. A ledger reads a range once, so each is forgotten after `rangeKeptMs`. */
  readonly #ranges = new Map<string, Landings & { readonly askedMs: number }>();
  readonly #pullRequests = new Map<string, PullRequest | null>();
  /** The text of each range's newest commit, and of the last commit of each landing. */
  readonly #texts = new Map<string, LandedText>();
  /** For the last commit of each landing: the key of a range that has it. */
  readonly #rangeKeys = new Map<string, string>();
  readonly #heads = new Map<string, BranchHead>();
  /** The originals of cherry-picks that the repository does not have, by the newest commit of the range that names them. */
  readonly #unknownOriginals = new Map<string, readonly UnknownOriginal[]>();
  readonly #openPullRequests = new Map<string, OpenPullRequests>();
  readonly #searches = new Map<string, CommitSearch>();
  readonly #open = new OpenInquiries();
  readonly #refusals = new Refusals();
  readonly #late = new LateLandings();
  readonly #revisions: { last: number };
  #revision = 0;
  #canAsk: (host: string) => boolean = () => true;

  /** Instances that share `revisions` never have the same revision, so a reader can change from one to another. */
  constructor(revisions = { last: 0 }) {
    this.#revisions = revisions;
    this.#revise();
  }

  /** Limits questions to the hosts that some account can reach. Any other question only costs each GitRepo a second verdict. */
  askOnly(canAsk: (host: string) => boolean): void {
    this.#canAsk = canAsk;
    this.#revise();
  }

  /** Grows whenever `relation` may return a different answer. */
  get revision(): number {
    return this.#revision;
  }

  visitedCount(repository: Repository): number {
    return this.#commitsOf(repository).visitedCount;
  }

  /** The relation of `head` to `base`. Without a repository there is no host to ask, so only equality is known. */
  relation({ repository, base, head }: Pair, now: number): RelationOrUnknown {
    if (base === head) return "same";
    if (repository === null) return "unknownEver";
    const known = this.#commits.get(repositoryKey(repository))?.relation({ base, head });
    return known ?? this.#ask({ kind: "relation", repository, base, head }, now);
  }

  /** Records that a reader needs the answer. */
  want(inquiry: Inquiry, now: number): void {
    this.#open.want(inquiry, now);
  }

  /** The landings of base..head (base "": of head alone). With `awaitsAccess`, a refusal counts as "not yet". */
  landings({ repository, ...range }: Range, now: number, { awaitsAccess = false } = {}): Landings | Unknown {
    if (repository === null) return "unknownEver";
    const inquiry: Inquiry = { kind: "pullRequests", ...range, repository };
    const known = this.#ranges.get(inquiryKey(inquiry));
    if (known !== undefined) return known;
    const isEmpty = range.base !== "" && this.#commits.get(repositoryKey(repository))?.relation(range) === "behind";
    return isEmpty ? { landings: [], root: range.head } : this.#ask(inquiry, now, awaitsAccess);
  }

  refusesLandings(repository: Repository | null): boolean {
    return repository !== null && this.#refusals.isGivenUp({ repository, kind: "pullRequests" });
  }

  /** The pull request's landing for a commit that first looked like a push. After a restart, asks again about a recent push. */
  lateLanding(
    { repository, ...wanted }: Omit<Range, "base">,
    { isRecent, now }: { isRecent: boolean; now: number },
  ): Landing | null {
    if (repository === null) return null;
    const inquiry = { kind: "pullRequests", ...wanted, repository, base: "" } as const;
    const known = this.#late.of(inquiry, wanted.head);
    if (known !== undefined || !isRecent) return known ?? null;
    this.#late.notePush(inquiry, wanted.head);
    this.#ask(inquiry, now);
    return null;
  }

  /** A merged pull request, by its number. */
  pullRequest({ repository, number }: { repository: Repository | null; number: number }, now: number): PullRequest | Unknown {
    if (repository === null) return "unknownEver";
    const inquiry: Inquiry = { kind: "pullRequest", repository, number };
    const known = this.#pullRequests.get(inquiryKey(inquiry));
    return known === undefined ? this.#ask(inquiry, now) : (known ?? "unknownEver");
  }

  /** The commit's text, if it came with the landings of a range; else null. Records no question. */
  commitText({ repository, commit }: { repository: Repository | null; commit: string }): LandedText | null {
    return repository === null ? null : (this.#texts.get(`${repositoryKey(repository)} ${commit}`) ?? null);
  }

  /** The landing that ends at the commit, if a range that is still kept has it. Records no question. */
  landingAt({ repository, commit }: { repository: Repository | null; commit: string }): Landing | undefined {
    const range = repository && this.#rangeKeys.get(`${repositoryKey(repository)} ${commit}`);
    return this.#ranges.get(range ?? "")?.landings.find((it) => it.commit === commit);
  }

  /** The cherry-picks with an unknown original, in a range that ends at this commit. Records no question. */
  unknownOriginals({ repository, commit }: { repository: Repository | null; commit: string }): readonly UnknownOriginal[] {
    return (repository && this.#unknownOriginals.get(`${repositoryKey(repository)} ${commit}`)) ?? [];
  }

  /** A branch's open pull requests from the host's last answer, however old it is. Records no question. */
  openPullRequests(inquiry: Extract<Inquiry, { kind: "openPullRequests" }>): OpenPullRequests | undefined {
    return this.#openPullRequests.get(inquiryKey(inquiry));
  }

  /** Says whether the repository has the commit, and asks until it does. */
  findCommit(named: { repository: Repository; commit: string }, now: number): CommitSearch {
    const search = this.#searches.get(inquiryKey({ kind: "commit", ...named })) ?? { isFound: false, problem: "" };
    if (!search.isFound) this.want({ kind: "commit", ...named }, now);
    return search;
  }

  /** The branch's head. If there is no answer from `notBeforeMs` or later, asks again and returns null. */
  branchHead(
    branch: { repository: Repository | null; branch: string; isRoutine?: true },
    { now, notBeforeMs }: { now: number; notBeforeMs: number },
  ): BranchHead | null {
    const { repository } = branch;
    if (repository === null || !this.#canAsk(repository.host)) return null;
    const inquiry: Inquiry = {
      kind: "branchHead",
      repository,
      branch: branch.branch,
      ...(branch.isRoutine && { isRoutine: true }),
    };
    const known = this.#heads.get(inquiryKey(inquiry));
    if (known !== undefined && known.askedMs >= notBeforeMs) return known;
    const open = this.#open.want(inquiry, now);
    if (known !== undefined) open.notBeforeMs = Math.max(open.notBeforeMs, known.askedMs + branchHeadMs);
    return null;
  }

  /** Adds commits from an answer, a push event or a recording. */
  learn(repository: Repository, commits: readonly CommitNode[]): void {
    this.#revise();
    this.#commitsOf(repository).add(commits);
  }

  /** Makes the failed and the hopeless questions due now, because an installation or an account has changed. */
  retryFailed(now: number): void {
    this.#open.retryFailed(now);
  }

  /** Returns the due questions, oldest first, up to each owner's limit. Each is in flight until `answer`. */
  takeDue(now: number): Inquiry[] {
    return this.#open.takeDue(now, (it) => it.kind === "relation" && this.#commitsOf(it.repository).relation(it) !== null);
  }

  /** The time when the next question is due; Infinity if none is due before an answer comes. */
  nextDueMs(): number {
    return this.#open.nextDueMs();
  }

  /** Takes the result of a question that was sent at `askedMs`. Returns true if the waiting readers must read again. */
  answer({ inquiry, answer, askedMs }: { inquiry: Inquiry; answer: InquiryAnswer; askedMs: number }, now: number): boolean {
    const open = this.#open.settle(inquiry);
    this.#forgetOld(now);
    if (inquiry.kind === "relation") this.#revise();
    if (answer.kind === "relation" || answer.kind === "pullRequests") this.learn(inquiry.repository, answer.commits);
    if (open === undefined) return true;
    if (answer.kind === "commitNotKnown") noteUnknownCommit(open, now);
    else if (answer.kind === "noRepository") this.#refusals.noteRefusal(open, answer, now);
    else if (answer.kind === "unavailable") failed(open, now, answer.retryAtMs);
    else return this.#take(open, { answer, askedMs }, now);
    if (isRoutine(inquiry)) open.notBeforeMs = Math.max(open.notBeforeMs, now + limits.askRoutineMs);
    this.#open.pause(open);
    if (inquiry.kind !== "commit" || (answer.kind === "unavailable" && open.failures <= passingFailuresMax))
      return shouldWakeReaders(open, now);
    this.#searches.set(inquiryKey(inquiry), {
      isFound: false,
      problem: answer.kind === "commitNotKnown" ? "there is no such commit" : answer.reason,
    });
    open.calledMs = now;
    return true;
  }

  #take(open: OpenInquiry, { answer, askedMs }: { answer: InquiryAnswer; askedMs: number }, now: number): boolean {
    const { inquiry } = open;
    const wasKnown = this.#ranges.has(inquiryKey(inquiry));
    this.#keep(inquiry, answer, askedMs);
    const isFirst = this.#refusals.noteAnswer(inquiry);
    // The host answers again, so the repository's other failed questions are retried at once.
    const isNear = (it: Inquiry) => !isRoutine(it) && repositoryKey(it.repository) === repositoryKey(inquiry.repository);
    if (isFirst || hasFailed(open))
      this.#open.retryFailed(now, (it) => (it.hopeless ? isFirst : hasFailed(open)) && isNear(it.inquiry));
    const isNews = inquiry.kind === "pullRequests" && answer.kind === "pullRequests" && this.#late.take(inquiry, answer.landings);
    if (scheduleRecheck(open, answer, now)) this.#open.pause(open);
    else this.#open.close(open);
    return isNews || !wasKnown;
  }

  #keep(inquiry: Inquiry, answer: InquiryAnswer, askedMs: number): void {
    const key = inquiryKey(inquiry);
    if (answer.kind === "pullRequest") this.#pullRequests.set(key, answer.pullRequest);
    if (answer.kind === "head") this.#heads.set(key, { sha: answer.sha, askedMs });
    if (answer.kind === "commit") this.#searches.set(key, { isFound: true, problem: "" });
    if (answer.kind === "openPullRequests")
      this.#openPullRequests.set(key, { pullRequests: answer.pullRequests.slice(0, openPullRequestsMax), askedMs });
    if (answer.kind === "relation" && inquiry.kind === "relation")
      this.#commitsOf(inquiry.repository).addRelation(inquiry, answer.relation);
    if (answer.kind !== "pullRequests" || inquiry.kind !== "pullRequests") return;
    const keyOf = (commit: string) => `${repositoryKey(inquiry.repository)} ${commit}`;
    if (answer.headText) this.#texts.set(keyOf(inquiry.head), answer.headText);
    for (const [commit, text] of answer.texts ?? []) this.#texts.set(keyOf(commit), text);
    for (const { commit } of answer.landings) this.#rangeKeys.set(keyOf(commit), key);
    if (answer.unknownOriginals?.length) this.#unknownOriginals.set(keyOf(inquiry.head), answer.unknownOriginals);
    const range = { landings: answer.landings, root: answer.root, askedMs };
    // A promotion belongs to one branch, so each branch has its own answer. A pinned GitRepo has no branch, and uses any answer.
    const anyBranch = inquiryKey({ ...inquiry, branch: "" });
    if (!this.#ranges.has(anyBranch)) this.#ranges.set(anyBranch, range);
    this.#ranges.set(key, range);
  }

  #ask(inquiry: Inquiry, now: number, awaitsAccess = false): Unknown {
    if (!this.#canAsk(inquiry.repository.host)) return "unknownEver";
    const { hopeless, lacksAccess } = this.#open.want(inquiry, now);
    return hopeless && !(awaitsAccess && lacksAccess === true) ? "unknownEver" : "unknownYet";
  }

  #forgetOld(now: number): void {
    const ofPullRequests = [this.#ranges, this.#rangeKeys, this.#pullRequests, this.#openPullRequests, this.#unknownOriginals];
    for (const known of [...ofPullRequests, this.#texts, this.#heads, this.#searches])
      forgetOldest(known, limits.inquiriesMax - 1);
    for (const [key, { askedMs }] of this.#ranges) {
      if (now - askedMs < rangeKeptMs) return;
      this.#ranges.delete(key);
    }
  }

  #revise(): void {
    this.#revisions.last += 1;
    this.#revision = this.#revisions.last;
  }

  #commitsOf(repository: Repository): KnownCommits {
    const key = repositoryKey(repository);
    const known = this.#commits.get(key) ?? new KnownCommits();
    this.#commits.set(key, known);
    return known;
  }
}
