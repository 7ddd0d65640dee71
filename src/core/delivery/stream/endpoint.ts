import { ownerKey, parseRepository, repositoryKeyOf } from "../../history/parse-repository.ts";
import { limits } from "../../limits.ts";
import { accountKey } from "../../notification/git-hub-account.ts";
import type { Rule, SecretReference, WebhookConfig } from "../../notification/rule.ts";
import { backoffMs } from "./backoff.ts";
import { type Outcome, unaskedCodes } from "./outcome.ts";

/**
 * Where messages go, in two levels: the **endpoint** answers them, or does not; the **host** bears them.
 *
 * A webhook's endpoint is its URL as written, and many may have one host. GitHub is an endpoint with a host of its own for each owner and who speaks to it:
 * its limits are each installation's and each token's own.
 */
export interface Address {
  readonly endpoint: string;
  readonly host: string;
  /** Requests that the host gets at a time, from all of its endpoints together. */
  readonly hostInFlightMax: number;
  /** GitHub may fail for one repository alone: its key. "" for a webhook. */
  readonly repository: string;
}

/** Asked for every stream that waits, at every turn, and a URL is dear to parse: kept with its configuration. */
const addresses = new WeakMap<WebhookConfig, Address>();

/** Where a rule's messages about a GitRepo of that repository go. */
export function addressOf({ config, account }: Rule, repo: string): Address {
  if (config.type === "webhook") {
    const known = addresses.get(config);
    if (known !== undefined) return known;
    const address = addressOfWebhook(config);
    addresses.set(config, address);
    return address;
  }
  const repository = parseRepository(repo);
  const owner = repository === null ? "" : ` ${ownerKey(repository)}`;
  const gitHub = account === null ? `github${owner}` : `github${owner} as ${accountKey(account)}`;
  return { endpoint: gitHub, host: gitHub, hostInFlightMax: limits.gitHubInFlightMax, repository: repositoryKeyOf(repo) };
}

/**
 * A template's host is written out in its URL. What is in a Secret is not known here: the Secret stands for both. Who trusts other authorities, or shows
 * another certificate, has connections of his own, which fail by themselves.
 */
function addressOfWebhook({ url, urlSecret, tls }: WebhookConfig): Address {
  const written = urlSecret === null ? url : `Secret ${nameOf(urlSecret)}`;
  const secrets = tls === null ? [] : [tls.ca, tls.client?.certificate ?? null];
  const endpoint = ["webhook", written, ...secrets.map((it) => (it === null ? "-" : nameOf(it)))].join(" ");
  if (urlSecret !== null) {
    return { endpoint, host: endpoint, hostInFlightMax: limits.unknownHostInFlightMax, repository: "" };
  }
  const host = `host ${URL.parse(url.replace(/[?#{].*/s, ""))?.origin ?? ""}`;
  return { endpoint, host, hostInFlightMax: limits.hostInFlightMax, repository: "" };
}

function nameOf({ namespace, name, key }: SecretReference): string {
  return `${namespace}/${name}/${key}`;
}

/**
 * It is **open** while requests succeed; after `limits.breakerFailures` failures in a row it is **probing**: one request at a time, with a pause that
 * doubles, until one is answered. `restUntilMs` is the end of that pause, or what the endpoint itself asked for (Retry-After, a rate limit).
 */
interface Endpoint {
  inFlight: number;
  failures: number;
  /** The same by repository. */
  readonly failuresOf: Map<string, number>;
  restUntilMs: number;
}

/**
 * Who can take a message now. Failures and pauses are an endpoint's own, so that it holds up only its own streams. The endpoints of a host share what that
 * takes at a time, and none may take it all: one that is slow would hold up the others.
 */
export class Endpoints {
  /** By name, the one that was tried last at the end. Without an entry: nothing is on the wire, and nothing is known against it. */
  readonly #known = new Map<string, Endpoint>();
  /** Requests on the wire, by host. Without an entry: none. */
  readonly #inFlight = new Map<string, number>();

  get size(): number {
    return this.#known.size;
  }

  /** From when on one more request may leave; Infinity where an answer has to come first. Asked for every stream that waits, at every turn. */
  roomFromMs({ endpoint, host, hostInFlightMax }: Address): number {
    const left = hostInFlightMax - (this.#inFlight.get(host) ?? 0);
    if (left <= 0) return Infinity;
    const known = this.#known.get(endpoint);
    if (known === undefined) return 0;
    const share = endpoint === host ? Infinity : left * limits.endpointShare;
    const hasRoom = known.inFlight < (isProbing(known) ? 1 : share);
    return hasRoom ? known.restUntilMs : Infinity;
  }

  /** null where it is open; else how often in a row it has failed for that repository: who is tried next should be somebody else. */
  failuresOf({ endpoint, repository }: Address): number | null {
    const known = this.#known.get(endpoint);
    return known !== undefined && isProbing(known) ? (known.failuresOf.get(repository) ?? 0) : null;
  }

  /** A request leaves; `settle` must follow. */
  begin({ endpoint, host }: Address): void {
    const known = this.#known.get(endpoint) ?? { inFlight: 0, failures: 0, failuresOf: new Map(), restUntilMs: 0 };
    this.#known.set(endpoint, known);
    known.inFlight += 1;
    this.#inFlight.set(host, (this.#inFlight.get(host) ?? 0) + 1);
  }

  /** Takes over what a try says of its endpoint. */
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
    if (known.inFlight > 0 || known.failures > 0 || known.restUntilMs > now) this.#known.set(endpoint, known);
    this.#forgetOldest();
  }

  /** Who fails may be gone with its Notification. Bounded by `limits.endpointsMax`, beside those that have something on the wire. */
  #forgetOldest(): void {
    for (const [endpoint, { inFlight }] of this.#known) {
      if (this.#known.size <= limits.endpointsMax) return;
      if (inFlight === 0) this.#known.delete(endpoint);
    }
  }
}

function isProbing({ failures }: Endpoint): boolean {
  return failures >= limits.breakerFailures;
}

function judge(known: Endpoint, { address, outcome }: { address: Address; outcome: Outcome }, now: number): void {
  const isRetry = outcome.kind === "retry";
  if (isRetry ? outcome.endpoint === "unasked" : outcome.kind === "park" && unaskedCodes.has(outcome.code)) return;
  const { endpoint, repository } = address;
  if (outcome.kind === "delivered" || outcome.kind === "park" || (isRetry && outcome.endpoint === "answered")) {
    known.failures = 0;
    known.failuresOf.clear();
  } else if (!isProbing(known) || known.inFlight === 0) {
    // What was on the wire together fails together: beyond the first few the pause grows with each probe, and not with each message.
    known.failures += 1;
    known.failuresOf.set(repository, (known.failuresOf.get(repository) ?? 0) + 1);
  }
  const probes = known.failures - limits.breakerFailures + 1;
  const bounds = { minMs: limits.retryMinMs, maxMs: limits.breakerPauseMaxMs };
  const pauseMs = probes > 0 ? backoffMs({ failures: probes, seed: endpoint, ...bounds }) : 0;
  known.restUntilMs = Math.max(known.restUntilMs, isRetry ? outcome.endpointUntilMs : 0, now + pauseMs);
}
