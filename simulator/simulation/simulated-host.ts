import { pickedShas } from "../../src/core/history/copies.ts";
import { type MergedRange, withOriginals } from "../../src/core/history/originals.ts";
import type { Repository } from "../../src/core/history/relation.ts";
import { type DescribedCommit, revertedIn, revertedShas } from "../../src/core/history/reverts.ts";
import { restUntil } from "../../src/hosts/github/rest-until.ts";
import type { HostAnswer, RepositoryHost } from "../../src/ports/ports.ts";
import type { FaultPlan } from "./fault-plan.ts";
import type { Life } from "./life.ts";
import type { QuestionTimeline } from "./question-timeline.ts";
import type { RepositoryTruth } from "./repository-truth.ts";
import { type Asker, askConsiderately } from "./considerate-ask.ts";
import type { SimulatedAccess } from "./simulated-access.ts";
import { answer, type Answer } from "./simulated-github-call.ts";
import type { SimulatedRateLimit } from "./simulated-rate-limit.ts";

export interface HostOptions {
  readonly life: Life;
  readonly faults: FaultPlan;
  readonly repositories: readonly RepositoryTruth[];
  readonly questions: QuestionTimeline;
  readonly access: SimulatedAccess;
  readonly rateLimit: SimulatedRateLimit;
  readonly asker: Asker;
  readonly now: () => number;
}

interface Range {
  readonly repository: Repository;
  readonly base: string;
  readonly head: string;
  readonly withOriginals?: boolean;
  readonly withFolders?: boolean;
}

type Unavailable = Extract<Awaited<ReturnType<RepositoryHost["relation"]>>, { kind: "unavailable" }>;

/** GitHub's answers about history for one process. They are always true, but may be late or missing. */
export class SimulatedHost implements RepositoryHost {
  readonly #options: HostOptions;

  constructor(options: HostOptions) {
    this.#options = options;
  }

  async relation(question: Range): ReturnType<RepositoryHost["relation"]> {
    return await this.#noted("relation", question, async () => await this.#relation(question));
  }

  async pullRequests(question: Range): ReturnType<RepositoryHost["pullRequests"]> {
    return await this.#noted("pullRequests", question, async () => await this.#pullRequests(question));
  }

  async #noted<Answer extends { readonly kind: string }>(
    kind: "relation" | "pullRequests",
    { repository, base, head }: Range,
    ask: () => Promise<Answer>,
  ): Promise<Answer> {
    const { questions, life, now } = this.#options;
    const question = { life, repository: repository.name, text: `${kind} ${base} ${head}` };
    questions.ask(question, now());
    const answer = await ask();
    const isKnown = answer.kind === kind;
    questions.answer(question, isKnown ? "known" : answer.kind === "noRepository" ? "refused" : "notYet", now());
    return answer;
  }

  async #relation(question: Range): ReturnType<RepositoryHost["relation"]> {
    const denied = await this.#ask();
    if (denied !== null) return denied;
    const repository = this.#find(question.repository);
    if (repository === null) return { kind: "noRepository", reason: "404" };
    const { base, head } = question;
    if (!this.#knows(repository, base) || !this.#knows(repository, head)) return { kind: "commitNotKnown" };
    return { kind: "relation", relation: repository.relation(base, head), commits: repository.compared(base, head) };
  }

  /** The branch head is always up to date, unlike the data of new commits: Fleet gets the same head from git. */
  async branchHead(question: Parameters<RepositoryHost["branchHead"]>[0]): ReturnType<RepositoryHost["branchHead"]> {
    if (question.isRoutine === true) this.#options.questions.routineCount += 1;
    const denied = await this.#ask();
    if (denied !== null) return denied;
    const repository = this.#find(question.repository);
    if (repository === null) return { kind: "noRepository", reason: "404" };
    const sha = repository.headOf(question.branch);
    return sha === null ? { kind: "commitNotKnown" } : { kind: "head", sha };
  }

  async #pullRequests(question: Range): ReturnType<RepositoryHost["pullRequests"]> {
    const denied = await this.#ask();
    if (denied !== null) return denied;
    const repository = this.#find(question.repository);
    if (repository === null) return { kind: "noRepository", reason: "404" };
    const { base, head } = question;
    const isKnown = this.#knows(repository, head) && (base === "" || this.#knows(repository, base));
    if (!isKnown) return { kind: "commitNotKnown" };
    const commits = base === "" ? [] : repository.between(base, head);
    const range = commits.map(({ sha }) => ({ message: "", ...repository.commit(sha) }));
    const earlier = namedBefore(repository, range);
    const { reverts, restored } = revertedIn(range, earlier);
    const listed = [...restored, ...repository.pullRequests(base, head)];
    const hasFolders = question.withFolders === true && listed.length > 1;
    const pullRequests = hasFolders ? listed.map((it) => ({ ...it, folders: repository.foldersOf(it.mergeCommit) })) : listed;
    const merged = { pullRequests, reverts };
    const found = question.withOriginals === true ? withPicked(repository, merged, [...earlier, ...range]) : merged;
    return { kind: "pullRequests", ...found, commits };
  }

  async openPullRequests(question: { repository: Repository; branch: string }): Promise<HostAnswer<"openPullRequests">> {
    const denied = await this.#ask();
    if (denied !== null) return denied;
    const repository = this.#find(question.repository);
    if (repository === null) return { kind: "noRepository", reason: "404" };
    const open = [...repository.open.values()].filter((it) => it.branch === question.branch);
    return { kind: "openPullRequests", pullRequests: open.map((it) => it.pullRequest) };
  }

  async commit(question: { repository: Repository; commit: string }): Promise<HostAnswer<"commit">> {
    const denied = await this.#ask();
    if (denied !== null) return denied;
    const repository = this.#find(question.repository);
    if (repository === null) return { kind: "noRepository", reason: "404" };
    return { kind: this.#knows(repository, question.commit) ? "commit" : "commitNotKnown" };
  }

  /** null if GitHub answers. */
  async #ask(): Promise<Unavailable | null> {
    const { asker } = this.#options;
    const { status, headers } = await askConsiderately(asker, { isQuestion: true, send: async () => await this.#send() });
    if (status === 200) return null;
    const reason = `GitHub ${status}`;
    return { kind: "unavailable", retryAtMs: restUntil({ status, headers, reason }, asker.now()), reason };
  }

  async #send(): Promise<Answer> {
    const { life, faults, now, rateLimit } = this.#options;
    await life.goOn();
    rateLimit.depart(life, now());
    const fault = faults.draw("ask");
    if (fault === "killAfter") return await life.dieHere("while it asked about history");
    if (fault === "slow") await life.sleep(faults.slownessMs());
    if (fault === "limited") rateLimit.use("primary", now() + faults.rateLimitMs());
    return rateLimit.refusal(life, now()) ?? answer(fault === "unavailable" ? 502 : 200, null);
  }

  #find({ name }: Repository): RepositoryTruth | null {
    const { access, repositories } = this.#options;
    if (!access.isInstalled) {
      access.hasParked = true;
      return null;
    }
    return repositories.find((it) => it.name === name) ?? null;
  }

  #knows(repository: RepositoryTruth, sha: string): boolean {
    return repository.isKnown(sha, this.#options.now());
  }
}

/** Only whole pull requests are picked here, by their merge commits. test/contract/cherry-picks.ts has the other ways. */
function withPicked(repository: RepositoryTruth, merged: MergedRange, commits: readonly DescribedCommit[]) {
  const picks = commits.flatMap(({ sha, message }) => pickedShas(message).map((named) => ({ commit: sha, named })));
  const originals = picks.flatMap(({ named }) => {
    const pullRequest = repository.commits.get(named)?.pullRequest;
    return pullRequest ? [[named, { pullRequest, wholes: [[named]] }] as const] : [];
  });
  const unknownOriginals = picks.filter(({ named }) => !repository.commits.has(named));
  return { ...withOriginals(merged, { commits, originals: new Map(originals), sign: "#" }), unknownOriginals };
}

/** The earlier commits that reverts among `commits` name, and those that these name, oldest first. */
function namedBefore(repository: RepositoryTruth, commits: readonly DescribedCommit[]): readonly DescribedCommit[] {
  const shas = commits.flatMap(({ message }) => revertedShas(message)).filter((sha) => commits.every((it) => it.sha !== sha));
  const named = shas.map((sha) => ({ message: "", ...repository.commit(sha) }));
  return named.length === 0 ? [] : [...namedBefore(repository, named), ...named];
}
