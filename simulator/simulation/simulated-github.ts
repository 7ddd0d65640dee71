import type { Fault, FaultPlan } from "./fault-plan.ts";
import type { Hook, Ledger } from "./ledger.ts";
import type { Life } from "./life.ts";
import { SimulatedCheckRuns } from "./simulated-check-runs.ts";
import { SimulatedDeployments } from "./simulated-deployments.ts";
import { answer, type Answer, type Ask, type Call, type Happening, pageOf } from "./simulated-github-call.ts";
import { SimulatedRateLimit } from "./simulated-rate-limit.ts";
import { SimulatedRefusals } from "./simulated-refusals.ts";
import { receivers } from "./simulated-notification.ts";

/** The product's login on GitHub. */
export const botLogin = "signalman[bot]";

interface Entry {
  readonly id: number;
  readonly user: { readonly login: string };
  readonly body?: string;
  readonly state?: string;
  readonly context?: string;
  readonly description?: string;
  readonly target_url?: string | undefined;
}

export interface GitHubOptions {
  readonly life: Life;
  readonly faults: FaultPlan;
  readonly ledger: Ledger;
  readonly now: () => number;
  /** See Happened in ledger.ts. */
  readonly sinceMs: number;
  readonly stream: string;
  /** The message's event and commit. */
  readonly about: string;
}

const repositoryPath = /^\/repos\/acme\/[^/]+$/;
const statusPath = /^\/repos\/acme\/([^/]+)\/statuses\/(\w+)$/;
const statusesPath = /^\/repos\/acme\/([^/]+)\/commits\/(\w+)\/status(es)?$/;
const commentsPath = /^\/repos\/acme\/([^/]+)\/issues\/(\d+)\/comments$/;
const commentPath = /^\/repos\/acme\/([^/]+)\/issues\/comments\/(\d+)$/;
const dispatchesPath = /^\/repos\/acme\/[^/]+\/dispatches$/;

/** GitHub in memory, with faults: commit statuses, comments, check runs, deployments, dispatches. It outlives every process. */
export class SimulatedGitHub {
  /** "statuses repository sha" or "comments repository number" → entries, oldest first. */
  readonly #lists = new Map<string, Entry[]>();
  readonly #checkRuns = new SimulatedCheckRuns(botLogin.replace("[bot]", ""));
  readonly #deployments = new SimulatedDeployments();
  readonly rateLimit = new SimulatedRateLimit();
  readonly refusals = new SimulatedRefusals();
  readonly #isKnown: (repository: string, sha: string) => boolean;
  #lastId = 0;
  /** Attempts to edit other users' comments, which GitHub rejected. */
  readonly trespasses: { readonly ms: number; readonly repository: string; readonly number: number; readonly login: string }[] =
    [];

  /** `isKnown`: whether GitHub's API shows a commit yet. */
  constructor(isKnown: (repository: string, sha: string) => boolean = () => true) {
    this.#isKnown = isKnown;
  }

  /** Adds another user's comment to a pull request. */
  chat({ repository, number, login, body }: { repository: string; number: number; login: string; body: string }): void {
    this.#add(`comments ${repository} ${number}`, { user: { login }, body });
  }

  /** The marks on each commit: the newest status of every context, the check runs, and the deployments (newest first). */
  latestStatuses(): readonly { repository: string; sha: string; context: string; state: string; description: string }[] {
    const statuses = [...this.#lists].flatMap(([key, entries]) => {
      const [list, repository = "", sha = ""] = key.split(" ");
      if (list !== "statuses") return [];
      const latest = new Map(entries.map((it) => [it.context ?? "", it]));
      return [...latest].map(([context, { state = "", description = "" }]) => ({ repository, sha, context, state, description }));
    });
    return [...statuses, ...this.#checkRuns.shown(), ...this.#deployments.all()];
  }

  /** The identities of all check runs and deployments. Each must be unique. */
  made(): readonly { repository: string; sha: string; context: string; made: string }[] {
    return [...this.#checkRuns.all().map((it) => ({ ...it, made: String(it.round) })), ...this.#deployments.all()];
  }

  /** The product's own comments on each pull request. */
  comments(): readonly { repository: string; number: number; bodies: readonly string[] }[] {
    return [...this.#lists].flatMap(([key, entries]) => {
      const [list, repository = "", number] = key.split(" ");
      const ours = entries.filter((it) => it.user.login === botLogin).map((it) => it.body ?? "");
      return list === "comments" ? [{ repository, number: Number(number), bodies: ours }] : [];
    });
  }

  /** The request function for one message of one process. */
  askOf(options: GitHubOptions): Ask {
    const { life, now, stream, about } = options;
    return async (call) => {
      const { changes } = this.refusals;
      const answered = call.method === "GET" ? await this.#read(options, call) : await this.#write(options, call);
      const asked = { ms: now(), changes, process: life.number, stream, about, request: `${call.method} ${call.path}` };
      this.refusals.note(asked, answered);
      return answered;
    };
  }

  async #read({ life, faults, now }: GitHubOptions, call: Call): Promise<Answer> {
    await life.goOn();
    this.rateLimit.depart(life, now());
    const fault = faults.draw("read");
    if (fault === "status500") return answer(500, { message: "Server Error" });
    if (fault === "reset") throw reset();
    if (fault === "limited") this.rateLimit.use("primary", now() + faults.rateLimitMs());
    if (fault === "slow") await life.sleep(faults.slownessMs());
    const refusal = this.rateLimit.refusal(life, now());
    if (refusal !== null) return refusal;
    const denial = denialOf(fault) ?? this.#unknownCommit(call);
    if (denial !== null) return denial;
    if (repositoryPath.test(call.path)) return answer(200, { private: true, visibility: "private" });
    return answer(200, this.#checkRuns.list(call) ?? this.#deployments.list(call) ?? this.#page(call));
  }

  async #write(options: GitHubOptions, call: Call): Promise<Answer> {
    const { life, faults, now } = options;
    await life.goOn();
    this.rateLimit.depart(life, now());
    const fault = faults.draw("write");
    if (fault === "limited") this.rateLimit.use("primary", now() + faults.rateLimitMs());
    if (fault === "secondary") this.rateLimit.use("secondary", now() + faults.rateLimitMs());
    const refusal = this.rateLimit.refusal(life, now()) ?? denialOf(fault);
    if (refusal !== null) return refusal;
    if (fault === "status502") return answer(502, { message: "Bad Gateway" });
    if (fault === "resetBefore") throw reset();
    if (fault === "killBefore") return await life.dieHere("before a write to GitHub");
    const isLost = fault === "resetAfter" || fault === "lost502" || fault === "killAfter";
    const done = this.#arrive(options, {
      call,
      afterMs: isLost ? faults.latenessMs() : fault === "slow" ? faults.slownessMs() : 0,
    });
    if (fault === "resetAfter") throw reset();
    if (fault === "lost502") return answer(502, { message: "Bad Gateway" });
    if (fault === "killAfter") return await life.dieHere("after a write to GitHub");
    const answered = await done;
    await life.goOn();
    return answered;
  }

  /** Applies a write after `afterMs`, even if its process is dead by then. */
  async #arrive(options: GitHubOptions, { call, afterMs }: { call: Call; afterMs: number }): Promise<Answer> {
    const arrive = () => this.#unknownCommit(call) ?? this.#perform(options, call);
    if (afterMs === 0) return arrive();
    return await new Promise((resolve) => options.life.onItsWay(afterMs, () => resolve(arrive())));
  }

  /** null if the request names no commit, or a commit that GitHub's API shows. */
  #unknownCommit({ method, path, body }: Call): Answer | null {
    const [, repository = "", rest = ""] = /^\/repos\/acme\/([^/]+)\/(.*)$/.exec(path) ?? [];
    const named =
      /^(?:statuses|commits)\/(\w+)/.exec(rest)?.[1] ?? (method === "POST" ? (body["head_sha"] ?? body["ref"]) : undefined);
    if (typeof named !== "string" || this.#isKnown(repository, named)) return null;
    const what = "ref" in body ? "No ref found for" : "No commit found for SHA";
    return answer(422, { message: `${what}: ${named}` });
  }

  #perform({ life, ledger, now, sinceMs }: GitHubOptions, call: Call): Answer {
    const happened = { ms: now(), sinceMs, process: life.number, isLate: !life.isAlive };
    const { method, path } = call;
    const body = call.body as Readonly<Record<string, string>>;
    const marked = this.#checkRuns.write(call, happened, ledger) ?? this.#deployments.write(call, happened, ledger);
    if (marked !== null) return marked;
    if (method === "POST" && dispatchesPath.test(path)) {
      ledger.add({ ...happened, ...dispatched(call.body) });
      return answer(204, null);
    }
    const status = statusPath.exec(path);
    if (method === "POST" && status !== null) {
      const [, repository = "", sha = ""] = status;
      const { context = "", state = "", description = "" } = body;
      ledger.add({ kind: "status", ...happened, repository, sha, context, state, description, place: 0, page: "" });
      const fields = { user: { login: botLogin }, context, state, description, target_url: body["target_url"] };
      return answer(201, this.#add(`statuses ${repository} ${sha}`, fields));
    }
    const text = body["body"] ?? "";
    const created = commentsPath.exec(path);
    if (method === "POST" && created !== null) {
      const [, repository = "", number] = created;
      const entry = this.#add(`comments ${repository} ${number}`, { user: { login: botLogin }, body: text });
      ledger.add({ kind: "comment", ...happened, repository, number: Number(number), id: entry.id, body: text, isNew: true });
      return answer(201, entry);
    }
    const edited = commentPath.exec(path);
    if (method !== "PATCH" || edited === null) throw new Error(`the simulated GitHub has no ${method} ${path}`);
    return this.#edit({ ...happened, ledger }, { repository: edited[1] ?? "", id: Number(edited[2]), body: text });
  }

  #edit(
    { ledger, ...happened }: Happening & { ledger: Ledger },
    { repository, id, body }: { repository: string; id: number; body: string },
  ): Answer {
    for (const [key, entries] of this.#lists) {
      const index = entries.findIndex((it) => it.id === id);
      const entry = entries[index];
      if (entry === undefined) continue;
      const number = Number(key.split(" ")[2]);
      const { login } = entry.user;
      if (login !== botLogin) {
        this.trespasses.push({ ms: happened.ms, repository, number, login });
        return answer(403, { message: "Resource not accessible by integration" });
      }
      entries[index] = { ...entry, body };
      ledger.add({ kind: "comment", ...happened, repository, number, id, body, isNew: false });
      return answer(200, entry);
    }
    return answer(404, { message: "Not Found" });
  }

  #page({ path, query }: Call): unknown {
    const [, repository, sha, plural] = statusesPath.exec(path) ?? [];
    if (repository !== undefined) {
      const posted = this.#lists.get(`statuses ${repository} ${sha}`) ?? [];
      if (plural !== undefined) return pageOf(posted.toReversed(), query);
      const newest = new Map(posted.map((it) => [it["context"], it]));
      return { total_count: newest.size, statuses: pageOf([...newest.values()], query) };
    }
    const comments = commentsPath.exec(path);
    if (comments === null) throw new Error(`the simulated GitHub has no GET ${path}`);
    return pageOf(this.#lists.get(`comments ${comments[1]} ${comments[2]}`) ?? [], query);
  }

  #add(list: string, fields: Omit<Entry, "id">): Entry {
    this.#lastId += 1;
    const entry = { ...fields, id: this.#lastId };
    const entries = this.#lists.get(list) ?? [];
    entries.push(entry);
    this.#lists.set(list, entries);
    return entry;
  }
}

/** Records a repository dispatch as a webhook. Five properties of the payload are the event's body; the sixth is its id. */
function dispatched({ client_payload: payload }: Call["body"]): Omit<Hook, keyof Happening> {
  const { id, ...event } = payload as { id: string; stream: string; sequence: number };
  const { stream, sequence } = event;
  const body = JSON.stringify(event);
  return {
    kind: "hook",
    receiver: receivers.workflows,
    isMoved: false,
    stream,
    sequence,
    id,
    body,
    isTaken: true,
  };
}

/** GitHub's response to a caller that does not have the permission (403) or may not see the repository (404). */
function denialOf(fault: Fault | null): Answer | null {
  if (fault === "forbidden") return answer(403, { message: "Resource not accessible by integration" });
  return fault === "missing" ? answer(404, { message: "Not Found" }) : null;
}

/** The error that Octokit throws for a broken connection. */
function reset(): Error {
  return Object.assign(new Error("read ECONNRESET"), { status: 500 });
}
