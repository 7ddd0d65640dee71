import { parseChangedFile } from "../../src/core/git/landing.ts";
import type { Repository } from "../../src/core/git/relation.ts";
import { CherryPicks, type CommitSource } from "../../src/hosts/cherry-picks.ts";
import { findLandings } from "../../src/hosts/landings.ts";
import { getRateLimitEndMs } from "../../src/hosts/github/rate-limit-end.ts";
import type { HostQueryResult, RepositoryHost } from "../../src/ports/ports.ts";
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
}

type Unavailable = Extract<Awaited<ReturnType<RepositoryHost["relation"]>>, { kind: "unavailable" }>;

type Drawing = "draw" | "outageAt";

/** After this time a process has evicted a range from its cache, and may need to query it again. */
const furtherLooksMs = 3_600_000;

/** GitHub's responses to one process's history queries. They are always correct, but may be late or missing. */
export class SimulatedHost implements RepositoryHost {
  readonly #options: HostOptions;
  /** When the result for each range was returned. */
  readonly #answeredMs = new Map<string, number>();

  constructor(options: HostOptions) {
    this.#options = options;
  }

  async relation(question: Range): ReturnType<RepositoryHost["relation"]> {
    return await this.#noted("relation", question, async () => await this.#relation(question));
  }

  async pullRequests(question: Range): ReturnType<RepositoryHost["pullRequests"]> {
    const key = JSON.stringify(question);
    // Nothing waits for a repeated query of a range, so it is not recorded in the timeline. Only outages affect it.
    if ((this.#answeredMs.get(key) ?? -Infinity) > this.#options.now() - furtherLooksMs)
      return await this.#pullRequests(question, "outageAt");
    const answer = await this.#noted("pullRequests", question, async () => await this.#pullRequests(question, "draw"));
    if (answer.kind === "pullRequests") this.#answeredMs.set(key, this.#options.now());
    return answer;
  }

  async #noted<Answer extends { readonly kind: string }>(
    kind: "relation" | "pullRequests" | "pullRequest",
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
    const denied = await this.#ask("relation");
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
    const denied = await this.#ask("branchHead");
    if (denied !== null) return denied;
    const repository = this.#find(question.repository);
    if (repository === null) return { kind: "noRepository", reason: "404" };
    const sha = repository.headOf(question.branch);
    return sha === null ? { kind: "commitNotKnown" } : { kind: "head", sha };
  }

  async #pullRequests(question: Range, drawing: Drawing): ReturnType<RepositoryHost["pullRequests"]> {
    const denied = await this.#ask("pullRequests", drawing);
    if (denied !== null) return denied;
    const repository = this.#find(question.repository);
    if (repository === null) return { kind: "noRepository", reason: "404" };
    const { base, head } = question;
    const isKnown = this.#knows(repository, head) && (base === "" || this.#knows(repository, base));
    if (!isKnown) return { kind: "commitNotKnown" };
    const history = historyOf(repository);
    const picks = question.withOriginals === true ? new CherryPicks(history, () => false) : null;
    const readFiles = async (commits: readonly string[]) =>
      commits.map((sha) => repository.lines.diff(sha).map(parseChangedFile));
    return { kind: "pullRequests", ...(await findLandings(history, { base, head, branch: "", picks, readFiles })) };
  }

  async pullRequest(question: { repository: Repository; number: number }): Promise<HostQueryResult<"pullRequest">> {
    const asked = { repository: question.repository, base: "", head: `#${question.number}` };
    return await this.#noted("pullRequest", asked, async () => {
      const denied = await this.#ask("pullRequest");
      if (denied !== null) return denied;
      const repository = this.#find(question.repository);
      if (repository === null) return { kind: "noRepository", reason: "404" };
      const merge = [...repository.commits.values()].find((it) => it.pullRequest?.number === question.number);
      return { kind: "pullRequest", pullRequest: merge?.pullRequest ?? null };
    });
  }

  async openPullRequests(question: { repository: Repository; branch: string }): Promise<HostQueryResult<"openPullRequests">> {
    const denied = await this.#ask("openPullRequests");
    if (denied !== null) return denied;
    const repository = this.#find(question.repository);
    if (repository === null) return { kind: "noRepository", reason: "404" };
    const open = [...repository.open.values()].filter((it) => it.branch === question.branch);
    return { kind: "openPullRequests", pullRequests: open.map((it) => it.pullRequest) };
  }

  async commit(question: { repository: Repository; commit: string }): Promise<HostQueryResult<"commit">> {
    const denied = await this.#ask("commit");
    if (denied !== null) return denied;
    const repository = this.#find(question.repository);
    if (repository === null) return { kind: "noRepository", reason: "404" };
    return { kind: this.#knows(repository, question.commit) ? "commit" : "commitNotKnown" };
  }

  /** null if GitHub responds normally. */
  async #ask(kind: keyof RepositoryHost, drawing: Drawing = "draw"): Promise<Unavailable | null> {
    const { asker } = this.#options;
    const { status, headers } = await askConsiderately(asker, {
      isQuestion: true,
      send: async () => await this.#send(kind, drawing),
    });
    if (status === 200) return null;
    const reason = `GitHub ${status}`;
    return { kind: "unavailable", retryAtMs: getRateLimitEndMs({ status, headers, reason }, asker.now()), reason };
  }

  async #send(kind: string, drawing: Drawing): Promise<Answer> {
    const { life, faults, now, rateLimit } = this.#options;
    await life.goOn();
    rateLimit.depart(life, now());
    const fault = faults[drawing]("ask", kind);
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

/**
 * Here, pull requests are merged only by merge commits, and are cherry-picked as a whole. test/e2e/contract covers the other
 * methods.
 */
function historyOf(repository: RepositoryTruth): CommitSource {
  const described = (sha: string) => {
    const { parents, message = "", pullRequest } = repository.commit(sha);
    return { sha, parents, message, pullRequest, author: "" };
  };
  return {
    range: async (base, head) => repository.between(base, head).map(({ sha }) => described(sha)),
    describe: async (commits) => commits.filter(({ sha }) => repository.commits.has(sha)).map(({ sha }) => described(sha)),
    defaultBranch: async () => "main",
    branchHead: async () => repository.head,
  };
}
