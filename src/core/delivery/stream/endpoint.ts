import { ownerKey, parseRepository, repositoryKeyOf } from "../../git/parse-repository.ts";
import { limits } from "../../limits.ts";
import { accountKey, hostNameOf } from "../../destination/account.ts";
import type { Rule, SecretReference, WebhookConfig } from "../../notification/rule.ts";
import { backoffMs } from "./backoff.ts";
import { type Outcome, noRequestCodes } from "./outcome.ts";
import { type Pace, paceAfter, requestsAtOnce } from "./pace.ts";
import { traitsOf } from "../../destination/traits.ts";
import { isOnHost, isWebhook } from "../../destination/kinds.ts";

/** The limit of concurrent requests to a URL in a Secret. Its host is unknown, so several such URLs may share one host. */
export const unknownHostInFlightMax = 16;
/**
 * An endpoint may have this many requests in flight for each free place at its host. A hanging endpoint takes 48 of 64, and
 * three hanging endpoints still leave room for a fourth.
 */
const endpointShare = 3;
/** Failures in a row after which an endpoint gets one probe at a time. */
export const breakerFailures = 5;
/** An endpoint's longest pause after a failed probe. A failed message also waits for its own backoff. */
export const breakerPauseMaxMs = 60_000;
/** Endpoints whose failures are remembered: some 300 bytes each. One that is forgotten gets `breakerFailures` more tries. */
export const endpointsMax = 10_000;

/**
 * The address of a message. Failures are counted per **endpoint**, concurrent requests per **host**.
 *
 * A webhook's endpoint is its URL as written with its credentials, and many endpoints may share a host. A tenant that owns a
 * webhook (`Rule.owner`) gets a separate endpoint and host. On a git host, each pair of repository owner and account is a
 * separate endpoint and host, because each installation and each token has its own rate limits.
 */
export interface Address {
  readonly endpoint: string;
  readonly host: string;
  /** Requests that the host gets at a time, from all of its endpoints together. */
  readonly hostInFlightMax: number;
  /** The repository's key, because a host may fail for a single repository. "" for a webhook. */
  readonly repository: string;
  /** Set if the endpoint gets one message at a time, and pauses as a whole while its budget of writes is used up. */
  readonly isSideLane?: true;
}

/**
 * The address of a rule's messages about `repo`. Pass `isUnchanged` for a message that says "No changes". On a git host such
 * messages have separate endpoints, the **side lanes**: one for comments and one for the rest. A host gets one write a second, so
 * each message in flight delays the next outcome.
 */
export function addressOf(rule: Rule, repo: string, { isUnchanged = false } = {}): Address {
  const { config } = rule;
  if (!isOnHost(config)) return isWebhook(config) ? addressOfWebhook(config, rule.owner) : apiServer;
  const address = addressOnHost(rule, repo);
  if (!isUnchanged) return address;
  const lane = traitsOf(config.type).keepsRow ? "rows" : "marks";
  return { ...address, endpoint: `${address.endpoint} unchanged ${lane}`, isSideLane: true };
}

/** Histories are written to the API server, which also has to answer the writes of Deliveries and the Lease. */
const apiServer: Address = { endpoint: "history", host: "Kubernetes", hostInFlightMax: 8, repository: "" };

function addressOnHost({ account }: Rule, repo: string): Address {
  const repository = parseRepository(repo);
  const owner = repository === null ? "" : ` ${ownerKey(repository)}`;
  // A tenant's override can give the platform's account another CA, and those connections fail separately.
  const trusting = account?.ca === undefined ? "" : ` trusting ${nameOf(account.ca)}`;
  const endpoint = `${hostNameOf(account)}${owner}${account === null ? "" : ` as ${accountKey(account)}`}${trusting}`;
  return { endpoint, host: endpoint, hostInFlightMax: limits.ownerInFlightMax, repository: repositoryKeyOf(repo) };
}

/**
 * A URL template has a literal host. A URL in a Secret is unknown here, so the Secret's name is used as endpoint and host.
 * Another CA or client certificate makes another endpoint: it has its own connections, which fail separately. So does another
 * token, because a receiver such as Slack has one URL for all customers, and counts its limits by token.
 */
function addressOfWebhook({ url, urlSecret, tls, auth }: WebhookConfig, owner: string | undefined): Address {
  const written = urlSecret === null ? url : `Secret ${nameOf(urlSecret)}`;
  const secrets = tls === null ? [] : [tls.ca, tls.client?.certificate ?? null];
  const token = auth.kind === "none" ? [] : [`as ${nameOf(auth.kind === "basic" ? auth.password : auth.secret)}`];
  // The owner comes first in the key. A tenant writes the URL, and could imitate any text that follows the URL.
  const whose = owner === undefined ? "" : `${owner}'s `;
  const endpoint = [`${whose}webhook`, written, ...secrets.map((it) => (it === null ? "-" : nameOf(it))), ...token].join(" ");
  if (urlSecret !== null) {
    return { endpoint, host: endpoint, hostInFlightMax: unknownHostInFlightMax, repository: "" };
  }
  const host = `${whose}host ${URL.parse(url.replace(/[?#{].*/s, ""))?.origin ?? ""}`;
  return { endpoint, host, hostInFlightMax: limits.hostInFlightMax, repository: "" };
}

function nameOf({ namespace, name, key }: SecretReference): string {
  return `${namespace}/${name}/${key}`;
}

/**
 * An endpoint is **open** while requests succeed. After `breakerFailures` failures in a row it is **probing**: it gets one
 * request at a time, with a doubling pause, until it answers. `pausedUntilMs` is the end of that pause, or the time that the
 * endpoint asked for (Retry-After, a rate limit).
 */
interface Endpoint {
  inFlight: number;
  failures: number;
  /** `failures` by repository. */
  readonly failuresOf: Map<string, number>;
  pausedUntilMs: number;
  pace: Pace | null;
  hindrance: Hindrance | null;
}

/** Why an endpoint takes no messages, and since when. */
interface Hindrance {
  readonly reason: string;
  readonly isOverBudget: boolean;
  readonly sinceMs: number;
}

/**
 * Tracks which endpoints can take a message now. A failing endpoint delays only its own streams. The endpoints of a host share
 * its limit of concurrent requests. No endpoint may use the whole limit, or a slow one would block the others.
 */
export class Endpoints {
  /** By name, the most recently tried last. No entry means no request in flight, no failure and no pause. */
  readonly #known = new Map<string, Endpoint>();
  /** The number of requests in flight, by host. */
  readonly #inFlight = new Map<string, number>();

  get size(): number {
    return this.#known.size;
  }

  /** The earliest time for another request; Infinity if an answer must come first. Runs per waiting endpoint in every step. */
  roomFromMs({ endpoint, host, hostInFlightMax, isSideLane }: Address): number {
    const left = hostInFlightMax - (this.#inFlight.get(host) ?? 0);
    if (left <= 0) return Infinity;
    const known = this.#known.get(endpoint);
    if (known === undefined) return 0;
    const share = endpoint === host ? Infinity : left * endpointShare;
    const hasRoom = known.inFlight < (isProbing(known) || isSideLane === true ? 1 : Math.min(share, requestsAtOnce(known.pace)));
    return hasRoom ? Math.max(known.pausedUntilMs, known.pace?.nextMs ?? 0) : Infinity;
  }

  /** The repository's failures in a row, so that the next probe can prefer another repository. null if the endpoint is open. */
  failuresOf({ endpoint, repository }: Address): number | null {
    const known = this.#known.get(endpoint);
    return known !== undefined && isProbing(known) ? (known.failuresOf.get(repository) ?? 0) : null;
  }

  /** null if the endpoint's last request did not fail. */
  hindranceOf({ endpoint }: Address): Hindrance | null {
    return this.#known.get(endpoint)?.hindrance ?? null;
  }

  /** Records the start of a request; `settle` must follow. */
  begin({ endpoint, host }: Address): void {
    const known = this.#known.get(endpoint) ?? {
      inFlight: 0,
      failures: 0,
      failuresOf: new Map(),
      pausedUntilMs: 0,
      pace: null,
      hindrance: null,
    };
    this.#known.set(endpoint, known);
    known.inFlight += 1;
    this.#inFlight.set(host, (this.#inFlight.get(host) ?? 0) + 1);
  }

  /** Ends a request, and updates the endpoint's failures and pause from the outcome. */
  settle(address: Address, outcome: Outcome, now: number): void {
    const { endpoint, host } = address;
    const inFlight = (this.#inFlight.get(host) ?? 0) - 1;
    if (inFlight > 0) this.#inFlight.set(host, inFlight);
    else this.#inFlight.delete(host);
    const known = this.#known.get(endpoint);
    if (known === undefined) return;
    known.inFlight -= 1;
    judge(known, { address, outcome }, now);
    this.#known.delete(endpoint);
    if (known.inFlight > 0 || known.failures > 0 || known.pausedUntilMs > now || known.pace !== null)
      this.#known.set(endpoint, known);
    this.#forgetOldest();
  }

  /** A failing endpoint may be deleted with its Notification, so idle entries beyond `endpointsMax` are dropped. */
  #forgetOldest(): void {
    for (const [endpoint, { inFlight }] of this.#known) {
      if (this.#known.size <= endpointsMax) return;
      if (inFlight === 0) this.#known.delete(endpoint);
    }
  }
}

function isProbing({ failures }: Endpoint): boolean {
  return failures >= breakerFailures;
}

/** Updates the endpoint's pace, failure count and pause from the outcome of one request. */
function judge(known: Endpoint, { address, outcome }: { address: Address; outcome: Outcome }, now: number): void {
  const isRetry = outcome.kind === "retry";
  const sinceMs = known.hindrance?.sinceMs ?? now;
  known.pace = paceAfter(known.pace, outcome, now);
  if (isRetry && outcome.isOverBudget === true && address.isSideLane === true) {
    known.pausedUntilMs = outcome.notBeforeMs;
    known.hindrance = { reason: outcome.reason, isOverBudget: true, sinceMs };
  }
  if (isRetry ? outcome.endpoint === "unasked" : outcome.kind === "park" && noRequestCodes.has(outcome.code)) return;
  const { endpoint, repository } = address;
  if (outcome.kind === "delivered" || outcome.kind === "park" || (isRetry && outcome.endpoint === "answered")) {
    known.failures = 0;
    known.failuresOf.clear();
    known.hindrance = null;
  } else if (!isProbing(known) || known.inFlight === 0) {
    // Concurrent requests fail together. So while probing, the pause grows with each probe, not with each message.
    known.failures += 1;
    known.hindrance = { reason: outcome.reason, isOverBudget: false, sinceMs };
    known.failuresOf.set(repository, (known.failuresOf.get(repository) ?? 0) + 1);
  }
  const probes = known.failures - breakerFailures + 1;
  const bounds = { minMs: limits.retryMinMs, maxMs: breakerPauseMaxMs };
  const pauseMs = probes > 0 ? backoffMs(probes, endpoint, bounds) : 0;
  known.pausedUntilMs = Math.max(known.pausedUntilMs, isRetry ? outcome.endpointUntilMs : 0, now + pauseMs);
}
