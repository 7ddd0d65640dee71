import { getOwnerKey, parseRepository, parseRepositoryKey } from "../../git/parse-repository.ts";
import { limits } from "../../limits.ts";
import { getAccountKey, getAccountHostName } from "../../destination/account.ts";
import type { Rule, SecretReference, WebhookConfig } from "../../notification/rule.ts";
import { computeBackoffMs } from "./backoff.ts";
import { type SendOutcome, noRequestCodes } from "./outcome.ts";
import { type EndpointThrottle, updateThrottle, getConcurrencyLimit } from "./throttle.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { isOnHost, isWebhook } from "../../destination/kinds.ts";

/** The limit of concurrent requests to a URL in a Secret. Its host is unknown, so several such URLs may share one host. */
export const unknownHostInFlightMax = 16;
/**
 * An endpoint may have this many requests in flight for each free slot at its host. A hanging endpoint takes 48 of 64, and three
 * hanging endpoints still leave room for a fourth.
 */
const requestsPerFreeSlot = 3;
/** Failures in a row after which an endpoint gets one probe at a time. */
export const breakerFailures = 5;
/** An endpoint's longest pause after a failed probe. A failed message also waits for its own backoff. */
export const breakerPauseMaxMs = 60_000;
/**
 * The most endpoints whose failures are tracked, at some 300 bytes each. An evicted endpoint gets `breakerFailures` more tries.
 */
export const endpointsMax = 10_000;

/**
 * The address of a message. Failures are counted per **endpoint**, concurrent requests per **host**.
 *
 * A webhook's endpoint is its configured URL with its credentials, and many endpoints may share a host. A tenant that owns a
 * webhook (`Rule.owner`) gets a separate endpoint and host. On a git host, each pair of repository owner and account is a
 * separate endpoint and host, because each installation and each token has its own rate limits.
 */
export interface EndpointAddress {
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
 * The address of a rule's messages about `repo`. Pass `isUnchanged` for a "No changes" message. On a git host such messages have
 * separate endpoints, the **side lanes**: one for comments and one for the rest. A host gets one write a second, so each message
 * in flight delays the next outcome.
 */
export function getRuleAddress(rule: Rule, repo: string, { isUnchanged = false } = {}): EndpointAddress {
  const { config } = rule;
  if (!isOnHost(config)) return isWebhook(config) ? getWebhookAddress(config, rule.owner) : apiServerAddress;
  const address = getGitHostAddress(rule, repo);
  if (!isUnchanged) return address;
  const lane = getDestinationTraits(config.type).keepsRow ? "rows" : "marks";
  return { ...address, endpoint: `${address.endpoint} unchanged ${lane}`, isSideLane: true };
}

/** Histories are written to the API server, which also has to serve the writes of Deliveries and the Lease. */
const apiServerAddress: EndpointAddress = { endpoint: "history", host: "Kubernetes", hostInFlightMax: 8, repository: "" };

function getGitHostAddress({ account }: Rule, repo: string): EndpointAddress {
  const repository = parseRepository(repo);
  const owner = repository === null ? "" : ` ${getOwnerKey(repository)}`;
  // A tenant's override can give the platform's account another CA, and those connections fail separately.
  const caSuffix = account?.ca === undefined ? "" : ` trusting ${formatSecretReference(account.ca)}`;
  const endpoint = `${getAccountHostName(account)}${owner}${account === null ? "" : ` as ${getAccountKey(account)}`}${caSuffix}`;
  return { endpoint, host: endpoint, hostInFlightMax: limits.ownerInFlightMax, repository: parseRepositoryKey(repo) };
}

/**
 * A URL template has a literal host. A URL in a Secret is unknown here, so the Secret's name is used as endpoint and host.
 * Another CA or client certificate makes another endpoint: it has its own connections, which fail separately. So does another
 * token, because a receiver such as Slack has one URL for all customers, and counts its limits by token.
 */
function getWebhookAddress({ url, urlSecret, tls, auth }: WebhookConfig, owner: string | undefined): EndpointAddress {
  const configuredUrl = urlSecret === null ? url : `Secret ${formatSecretReference(urlSecret)}`;
  const secrets = tls === null ? [] : [tls.ca, tls.client?.certificate ?? null];
  const token = auth.kind === "none" ? [] : [`as ${formatSecretReference(auth.kind === "basic" ? auth.password : auth.secret)}`];
  // The owner comes first in the key. A tenant writes the URL, and could imitate any text that follows the URL.
  const ownerPrefix = owner === undefined ? "" : `${owner}'s `;
  const endpoint = [
    `${ownerPrefix}webhook`,
    configuredUrl,
    ...secrets.map((it) => (it === null ? "-" : formatSecretReference(it))),
    ...token,
  ].join(" ");
  if (urlSecret !== null) {
    return { endpoint, host: endpoint, hostInFlightMax: unknownHostInFlightMax, repository: "" };
  }
  const host = `${ownerPrefix}host ${URL.parse(url.replace(/[?#{].*/s, ""))?.origin ?? ""}`;
  return { endpoint, host, hostInFlightMax: limits.hostInFlightMax, repository: "" };
}

function formatSecretReference({ namespace, name, key }: SecretReference): string {
  return `${namespace}/${name}/${key}`;
}

/**
 * An endpoint is **open** while requests succeed. After `breakerFailures` failures in a row it is **probing**: it gets one
 * request at a time, with a doubling pause, until it responds. `pausedUntilMs` is the end of that pause, or the time that the
 * endpoint requested (Retry-After, a rate limit).
 */
interface Endpoint {
  inFlight: number;
  failures: number;
  readonly failuresByRepository: Map<string, number>;
  pausedUntilMs: number;
  throttle: EndpointThrottle | null;
  pauseReason: PauseReason | null;
}

/** Why an endpoint takes no messages, and since when. */
interface PauseReason {
  readonly reason: string;
  readonly isOverBudget: boolean;
  readonly sinceMs: number;
}

/**
 * Tracks which endpoints can take a message now. A failing endpoint delays only its own streams. The endpoints of a host share
 * its limit of concurrent requests. No endpoint may use the whole limit, or a slow one would block the others.
 */
export class Endpoints {
  /** The most recently tried endpoint is last. No entry means no request in flight, no failure and no pause. */
  readonly #byName = new Map<string, Endpoint>();
  /** The number of requests in flight, by host. */
  readonly #inFlight = new Map<string, number>();

  get size(): number {
    return this.#byName.size;
  }

  /** The earliest time for another request; Infinity if a response must come first. Runs per waiting endpoint in every step. */
  getAvailableMs({ endpoint, host, hostInFlightMax, isSideLane }: EndpointAddress): number {
    const freeSlots = hostInFlightMax - (this.#inFlight.get(host) ?? 0);
    if (freeSlots <= 0) return Infinity;
    const tracked = this.#byName.get(endpoint);
    if (tracked === undefined) return 0;
    // An endpoint that is its own host shares the slots with no other endpoint.
    const shareOfHost = endpoint === host ? Infinity : freeSlots * requestsPerFreeSlot;
    const isOneAtATime = isProbing(tracked) || isSideLane === true;
    const inFlightMax = isOneAtATime ? 1 : Math.min(shareOfHost, getConcurrencyLimit(tracked.throttle));
    if (tracked.inFlight >= inFlightMax) return Infinity;
    return Math.max(tracked.pausedUntilMs, tracked.throttle?.nextMs ?? 0);
  }

  /** The repository's failures in a row, so that the next probe can prefer another repository. null if the endpoint is open. */
  countFailures({ endpoint, repository }: EndpointAddress): number | null {
    const tracked = this.#byName.get(endpoint);
    return tracked !== undefined && isProbing(tracked) ? (tracked.failuresByRepository.get(repository) ?? 0) : null;
  }

  /** null if the endpoint's last request did not fail. */
  getPauseReason({ endpoint }: EndpointAddress): PauseReason | null {
    return this.#byName.get(endpoint)?.pauseReason ?? null;
  }

  /** Records the start of a request; `finish` must follow. */
  begin({ endpoint, host }: EndpointAddress): void {
    const tracked = this.#byName.get(endpoint) ?? {
      inFlight: 0,
      failures: 0,
      failuresByRepository: new Map(),
      pausedUntilMs: 0,
      throttle: null,
      pauseReason: null,
    };
    this.#byName.set(endpoint, tracked);
    tracked.inFlight += 1;
    this.#inFlight.set(host, (this.#inFlight.get(host) ?? 0) + 1);
  }

  /** Ends a request, and updates the endpoint's failures and pause from the outcome. */
  finish(address: EndpointAddress, outcome: SendOutcome, now: number): void {
    const { endpoint, host } = address;
    const inFlight = (this.#inFlight.get(host) ?? 0) - 1;
    if (inFlight > 0) this.#inFlight.set(host, inFlight);
    else this.#inFlight.delete(host);
    const tracked = this.#byName.get(endpoint);
    if (tracked === undefined) return;
    tracked.inFlight -= 1;
    applyOutcome(tracked, { address, outcome }, now);
    this.#byName.delete(endpoint);
    const needsEntry = tracked.inFlight > 0 || tracked.failures > 0 || tracked.pausedUntilMs > now || tracked.throttle !== null;
    if (needsEntry) this.#byName.set(endpoint, tracked);
    this.#evictOldest();
  }

  /** A failing endpoint may be deleted with its Notification, so idle entries beyond `endpointsMax` are dropped. */
  #evictOldest(): void {
    for (const [endpoint, { inFlight }] of this.#byName) {
      if (this.#byName.size <= endpointsMax) return;
      if (inFlight === 0) this.#byName.delete(endpoint);
    }
  }
}

function isProbing({ failures }: Endpoint): boolean {
  return failures >= breakerFailures;
}

/** Updates the endpoint's throttle, failure count and pause from the outcome of one request. */
function applyOutcome(
  tracked: Endpoint,
  { address, outcome }: { address: EndpointAddress; outcome: SendOutcome },
  now: number,
): void {
  const isRetry = outcome.kind === "retry";
  const sinceMs = tracked.pauseReason?.sinceMs ?? now;
  tracked.throttle = updateThrottle(tracked.throttle, outcome, now);
  if (isRetry && outcome.isOverBudget === true && address.isSideLane === true) {
    tracked.pausedUntilMs = outcome.notBeforeMs;
    tracked.pauseReason = { reason: outcome.reason, isOverBudget: true, sinceMs };
  }
  const madeNoRequest = isRetry ? outcome.endpoint === "unasked" : outcome.kind === "park" && noRequestCodes.has(outcome.code);
  if (madeNoRequest) return;
  const { endpoint, repository } = address;
  // The endpoint has responded, so it works, even if it rejected this message.
  if (outcome.kind === "delivered" || outcome.kind === "park" || (isRetry && outcome.endpoint === "answered")) {
    tracked.failures = 0;
    tracked.failuresByRepository.clear();
    tracked.pauseReason = null;
  } else if (!isProbing(tracked) || tracked.inFlight === 0) {
    // Concurrent requests fail together. So while probing, the pause grows with each probe, not with each message.
    tracked.failures += 1;
    tracked.pauseReason = { reason: outcome.reason, isOverBudget: false, sinceMs };
    tracked.failuresByRepository.set(repository, (tracked.failuresByRepository.get(repository) ?? 0) + 1);
  }
  const probes = tracked.failures - breakerFailures + 1;
  const bounds = { minMs: limits.retryMinMs, maxMs: breakerPauseMaxMs };
  const pauseMs = probes > 0 ? computeBackoffMs(probes, endpoint, bounds) : 0;
  tracked.pausedUntilMs = Math.max(tracked.pausedUntilMs, isRetry ? outcome.endpointUntilMs : 0, now + pauseMs);
}
