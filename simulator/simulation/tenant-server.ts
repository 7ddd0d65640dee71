import type { Clock } from "../../src/clock/clock.ts";
import type { HostQueryResult, HostQuery, RepositoryHost } from "../../src/ports/ports.ts";
import type { Io } from "./simulated-process.ts";

export const tenantNamespace = "team-b";

export const manners = ["lying", "slow", "dead", "rate-limited", "empty"] as const;
type Manner = (typeof manners)[number];

const slowMs = 600_000;
const limitedMs = 3_000_000;

/** The git server of the second tenant. It rejects all writes, and never returns a usable result for a history query. */
export class TenantServer {
  readonly manner: Manner;
  /** The number of queries that it received. */
  asked = 0;
  /** The events that the tenant has tried to send. */
  readonly events = new Set<string>();
  /** Set when the world begins. */
  clock: Clock | null = null;
  readonly #host: string;

  /** `host` is the host of the tenant's repositories. */
  constructor(manner: Manner, host: string) {
    this.#host = host;
    this.manner = manner;
  }

  /** Handles each query that would be sent to the tenant's account, and passes the others to `host`. */
  before(host: RepositoryHost): RepositoryHost {
    return {
      relation: (question, signal) => {
        const commits = [{ sha: question.base, parents: [question.head] }];
        return this.#answer(question, { kind: "relation", relation: "behind", commits }) ?? host.relation(question, signal);
      },
      branchHead: (question, signal) =>
        this.#answer(question, { kind: "head", sha: "f".repeat(40) }) ?? host.branchHead(question, signal),
      pullRequest: (question, signal) =>
        this.#answer(question, { kind: "pullRequest", pullRequest: null }) ?? host.pullRequest(question, signal),
      pullRequests: (question, signal) => {
        const { head } = question;
        const pullRequest = {
          number: 999,
          mergeCommit: head,
          headSha: head,
          title: "Made up",
          url: "https://tenant.example.com/999",
        };
        const landings = [{ commit: head, pullRequest, files: null, carries: [] }];
        const headText = { author: "Nobody", firstLine: "Made up" };
        const lie = {
          kind: "pullRequests",
          landings,
          root: question.base,
          headText,
          commits: [{ sha: head, parents: [] }],
        } as const;
        return this.#answer(question, lie) ?? host.pullRequests(question, signal);
      },
    };
  }

  /** The tenant's webhook is delivered, but its statuses are not. */
  io(io: Io, event: string): Io {
    this.events.add(event);
    const reason = "the tenant's server takes no writes";
    return {
      ...io,
      http: async () => ({ status: 204, headers: {}, body: "" }),
      host: {
        ...io.host,
        open: () => Promise.reject(new Error(reason)),
        classifyError: (_, now) => ({ kind: "limited", untilMs: now + limitedMs, reason }),
      },
    };
  }

  /** null if the query is not the tenant's. Without a GitRepo the tenant has no account, so no server handles the query. */
  #answer<const Lie>({ repository, accounts = [], tenant }: HostQuery, lie: Lie): Promise<Lie | HostQueryResult<never>> | null {
    if (accounts.some(({ credentials }) => credentials.kind === "token" && credentials.token.namespace === tenantNamespace))
      return this.#inItsManner(lie);
    const isOfTenant = tenant === tenantNamespace && repository.host === this.#host;
    return isOfTenant ? Promise.resolve({ kind: "noRepository", reason: "no account" }) : null;
  }

  async #inItsManner<const Lie>(lie: Lie): Promise<Lie | HostQueryResult<never>> {
    const { clock, manner } = this;
    if (clock === null) throw new Error("the tenant's server was asked before its world began");
    this.asked += 1;
    const reason = `the tenant's server is ${manner}`;
    if (manner === "slow") await new Promise<void>((resolve) => clock.wakeAt(clock.now() + slowMs, resolve));
    if (manner === "lying" || manner === "slow") return lie;
    if (manner === "empty") return { kind: "noRepository", reason };
    return { kind: "unavailable", retryAtMs: manner === "dead" ? 0 : clock.now() + limitedMs, reason };
  }
}
