import { limits } from "../../core/limits.ts";
import type { Clock } from "../../clock/clock.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { withFetchTimeout } from "../shared/timed-fetch.ts";
import { readRateLimitStatus } from "./rate-limit-response.ts";
import { type RateLimitKey, RateLimits } from "./rate-limits.ts";
import { SpacedQueue } from "./spaced-queue.ts";
import { WriteBudget } from "./write-budget.ts";
import type { WritePriority } from "../../ports/git-host.ts";

/** GitHub requires a second between two writes (github-facts §1.7). */
const gitHubWriteGapMs = 1_000;
/**
 * GitHub allows 900 points a minute (github-facts §1.7). 60 writes of 5 points, each after two reads, leave 480 points for
 * history requests.
 */
export const gitHubQueryGapMs = 125;
/** The gap between routine queries is this many times that of other queries, which allows one per second. */
const routineGapFactor = 8;
/** Writes per owner and hour. GitHub allows 500, including those of people and other programs (github-facts §1.7). */
export const gitHubWritesHourly = 480;
/** A write that exceeds the budget is checked again after this: a more important message may have replaced it. */
const budgetRecheckMs = 60_000;

/** The limits on the request rate for one owner. */
export interface ThrottleConfig {
  /** From the end of a write to the next one. */
  readonly writeGapMs: number;
  /** From one history query to the next one. */
  readonly queryGapMs: number;
  /** Writes in an hour; absent if there is no limit. */
  readonly writesHourly?: number;
}

export interface ThrottledFetchOptions {
  readonly clock: Clock;
  readonly fetch: Fetch;
  readonly throttle: ThrottleConfig;
  /** The scope of the rate limits. An App has limits for each installation, so for each owner. A token has one set of limits. */
  readonly limitScope?: "owner" | "token";
  readonly onResponse?: (response: Response) => void;
}

const writeMethods = new Set(["POST", "PATCH", "PUT", "DELETE"]);
/** Matches history queries (git.ts). Every other read comes from a destination that checks before it writes. */
const historyQueryPath = /\/repos\/[^/]+\/[^/]+\/(compare\/|commits\/[^/?]+(\?|$))/;

/**
 * A `fetch` that respects GitHub's rate limits (github-facts §1.7):
 * - Every request ends within `limits.gitHubRequestMs`.
 * - Writes for one owner run one at a time, with a pause between them, within GitHub's hourly limit. They never wait for reads.
 * - History queries are spaced out, and leave enough of the hourly limit for writes.
 * - Routine queries run only while no history query does, and use only the first part of the hourly limit.
 * - While a rate limit applies, requests are not sent. They get a local 429 like GitHub's.
 * - GraphQL is used only for queries. The caller names the owner with `toOwnerHeaders`.
 */
export function createThrottledFetch({ clock, fetch, throttle, limitScope = "owner", onResponse }: ThrottledFetchOptions): Fetch {
  const rates = new RateLimits();
  const budget = new WriteBudget(throttle.writesHourly ?? Infinity);
  const writeQueue = new SpacedQueue({ clock, gapMs: throttle.writeGapMs });
  const queryQueue = new SpacedQueue({ clock, gapMs: throttle.queryGapMs });
  const routineQueue = new SpacedQueue({ clock, gapMs: routineGapFactor * throttle.queryGapMs });
  const fetchWithTimeout = withFetchTimeout(fetch, { clock, afterMs: limits.gitHubRequestMs });
  const fetchAndObserve: Fetch = async (input, init) => {
    const response = await fetchWithTimeout(input, init);
    onResponse?.(response);
    return response;
  };
  return async (input, init = {}) => {
    const url = getRequestUrl(input);
    const headers = new Headers(init.headers);
    const requested = getRateLimitKey(url, headers);
    if (requested === null) return await fetchAndObserve(input, init);
    const limitKey = limitScope === "owner" ? requested : { ...requested, owner: "this token" };
    const { owner, resource } = limitKey;
    const isGraphql = resource === "graphql";
    const priority = (headers.get(priorityHeader) ?? "outcome") as WritePriority;
    const isRoutine = headers.has(routineHeader);
    for (const it of internalHeaders) headers.delete(it);
    const request = init.headers === undefined ? init : { ...init, headers: Object.fromEntries(headers) };
    const isWrite = !isGraphql && writeMethods.has(init.method ?? "GET");
    const checkBudget = () =>
      isWrite ? createOverBudgetResponse({ owner, priority }, budget.getDelayMs({ owner, priority }, clock.now())) : null;
    const isQuery = isGraphql || historyQueryPath.test(url);
    const signal = init.signal ?? new AbortController().signal;
    const send = async () => {
      const rejection = rates.check({ ...limitKey, isQuery, isRoutine }, clock.now()) ?? checkBudget();
      if (rejection !== null) return rejection;
      if (isWrite) budget.spend(owner, clock.now());
      const response = await fetchAndObserve(input, request);
      const result = await readRateLimitStatus(response, resource);
      rates.update({ ...limitKey, isRoutine }, { ...result, headers: response.headers }, clock.now());
      return response;
    };
    // GitHub counts requests per minute separately for REST and GraphQL.
    const task = { owner: `${owner} ${resource}`, signal };
    if (isRoutine) await routineQueue.run(task, () => queryQueue.waitUntilIdle(task));
    else if (isQuery) await queryQueue.run(task, async () => {});
    // A write that is over the budget fails before it is queued, so it does not delay other writes.
    else if (isWrite) return checkBudget() ?? (await writeQueue.run({ owner, signal }, send));
    return await send();
  };
}

/**
 * The throttling for an API base URL. GitHub's secondary limits require a second between writes, and count requests per minute
 * (github-facts §1.7). A GHES has no limits by default (github-facts §1.10), and neither has a simulator.
 */
export function getThrottleConfig(baseUrl: string): ThrottleConfig {
  const isGitHubCloud = /(^|\.)(github\.com|ghe\.com)$/.test(new URL(baseUrl).hostname);
  return isGitHubCloud
    ? { writeGapMs: gitHubWriteGapMs, queryGapMs: gitHubQueryGapMs, writesHourly: gitHubWritesHourly }
    : { writeGapMs: 0, queryGapMs: 0 };
}

const ownerHeader = "x-signalman-owner";
const priorityHeader = "x-signalman-worth";
const routineHeader = "x-signalman-routine";
/** Headers for `createThrottledFetch` only. They are not sent to GitHub. */
export const internalHeaders = [ownerHeader, priorityHeader, routineHeader];

/** Marks a routine query, which is one that no report waits for. */
export const routineQueryHeaders: Readonly<Record<string, string>> = { [routineHeader]: "1" };

export function toPriorityHeaders(priority: WritePriority): Readonly<Record<string, string>> {
  return { [priorityHeader]: priority };
}

/** Marks a local response: the write was over the budget and was not sent. Writes with a higher priority may continue. */
export const overBudgetHeader = "x-signalman-no-room";

/** The local response to a write that is over the budget; null if the write may be sent. */
function createOverBudgetResponse(
  { owner, priority }: { owner: string; priority: WritePriority },
  pauseMs: number,
): Response | null {
  if (pauseMs <= 0) return null;
  const message = priority.startsWith("unchanged")
    ? `the rest of GitHub's hourly write limit for ${owner} is reserved for GitRepos that change. To skip unchanged GitRepos, set unchanged: skip on the destination`
    : `${owner} is at or near GitHub's hourly write limit; any remaining writes are reserved for outcomes and newer commits`;
  const seconds = Math.ceil(Math.min(pauseMs, budgetRecheckMs) / 1_000);
  return Response.json({ message }, { status: 429, headers: { "retry-after": String(seconds), [overBudgetHeader]: "1" } });
}

/** The internal header that names the owner whose limits a GraphQL query uses, because its path names no owner. */
export function toOwnerHeaders(owner: string): Readonly<Record<string, string>> {
  return { [ownerHeader]: owner };
}

/** Returns null for requests of the App itself, such as an installation lookup. They have separate limits. */
function getRateLimitKey(url: string, headers: Headers): RateLimitKey | null {
  const queryOwner = headers.get(ownerHeader);
  if (queryOwner !== null) return { owner: queryOwner.toLowerCase(), resource: "graphql" };
  const owner = /\/installation(\?|$)/.test(url) ? null : parseRepoOwner(url);
  return owner === null ? null : { owner, resource: "core" };
}

/** "…/repos/acme/shop/statuses/…" → "acme"; null if the URL is not below a repository. */
export function parseRepoOwner(url: string): string | null {
  return /\/repos\/([^/]+)\//.exec(url)?.[1]?.toLowerCase() ?? null;
}

function getRequestUrl(input: string | URL | Request): string {
  if (typeof input === "string") return input;
  return input instanceof URL ? input.href : input.url;
}
