import { evictOldest } from "../../core/git/evict-oldest.ts";
import { limits } from "../../core/limits.ts";
import { getRateLimitEndMs } from "./rate-limit-end.ts";

/** Requests that writes may need in an hour: GitHub allows 500 writes (github-facts §1.7), each after up to two reads. */
export const gitHubWriteReserveHourly = 1_500;

/** Routine queries are sent only while more than this share of the hourly limit remains. The rest is reserved for outcomes. */
const routineRemainingShareMin = 0.8;
/** The share of the hourly limit that routine queries may use themselves. GitHub does not count a "not modified" response. */
const routineShareMax = 0.1;

/** GitHub's names for the hourly limits of REST and GraphQL. Secondary limits apply to both together. */
export type RateLimitResource = "core" | "graphql";

/** The owner and the resource whose limit a request counts against. */
export interface RateLimitKey {
  readonly owner: string;
  readonly resource: RateLimitResource;
}

/** The limits of one owner, as GitHub last reported them. Times are milliseconds since the epoch. */
interface OwnerLimits {
  /** GitHub requires a pause of all requests until this time; 0 if there was none. */
  readonly pausedUntilMs: number;
  /** The number of consecutive pauses that were less than an hour apart. */
  readonly pauses: number;
  /** The hourly limit is used up until this time; 0 if it was never used up. */
  readonly exhaustedUntilMs: Readonly<Record<RateLimitResource, number>>;
  /** The routine queries that GitHub has counted since `hourly` was last reset. */
  readonly routineCount: number;
  /** The hourly REST limit, the remaining requests and the reset time; null if GitHub has not reported them. */
  readonly hourly: { readonly limit: number; readonly remaining: number; readonly resetMs: number } | null;
}

const initialLimits: OwnerLimits = {
  pausedUntilMs: 0,
  pauses: 0,
  exhaustedUntilMs: { core: 0, graphql: 0 },
  routineCount: 0,
  hourly: null,
};
const hourMs = 3_600_000;

/**
 * Tracks each owner's rate limits from GitHub's responses (github-facts §1.7); an App has limits for each installation. All
 * requests share this state, so GitHub rejects one request and not a hundred. History queries leave enough of the limit for
 * writes until it resets, and routine queries leave most of it for both.
 */
export class RateLimits {
  /** At most `limits.cachedInstallationsMax`. The least recently updated owner is evicted. */
  readonly #owners = new Map<string, OwnerLimits>();

  /** Updates the limits from a response. `reason` is GitHub's message, as in `getRateLimitEndMs`. */
  update(
    { owner, resource, isRoutine = false }: RateLimitKey & { isRoutine?: boolean },
    { status, headers, reason }: { status: number; headers: Headers; reason: string },
    now: number,
  ): void {
    const before = this.#owners.get(owner) ?? initialLimits;
    const untilMs = getRateLimitEndMs({ status, headers: Object.fromEntries(headers), reason }, now);
    const isHourly = !headers.has("retry-after") && headers.get("x-ratelimit-remaining") === "0";
    const { exhaustedUntilMs } = before;
    const countedBefore = now < (before.hourly?.resetMs ?? 0) ? before.routineCount : 0;
    const isSecondaryLimit = !isHourly && untilMs !== 0;
    const { pausedUntilMs, pauses } = isSecondaryLimit ? extendPause(before, { untilMs, now }) : before;
    this.#owners.delete(owner);
    this.#owners.set(owner, {
      pausedUntilMs,
      pauses,
      exhaustedUntilMs: isHourly
        ? { ...exhaustedUntilMs, [resource]: Math.max(exhaustedUntilMs[resource], untilMs) }
        : exhaustedUntilMs,
      routineCount: countedBefore + Number(isRoutine && status !== 304),
      hourly: parseHourlyLimit(headers, now) ?? before.hourly,
    });
    evictOldest(this.#owners, limits.cachedInstallationsMax);
  }

  /** A local 429 like GitHub's if the request must not be sent now; otherwise null. */
  check(
    { owner, resource, isQuery, isRoutine = false }: RateLimitKey & { isQuery: boolean; isRoutine?: boolean },
    now: number,
  ): Response | null {
    const current = this.#owners.get(owner);
    if (current === undefined) return null;
    const pauseMs = Math.max(current.pausedUntilMs, current.exhaustedUntilMs[resource]) - now;
    if (pauseMs > 0)
      return createRateLimitResponse(`requests are paused: a GitHub rate limit for ${owner} was exceeded`, pauseMs);
    const { hourly } = current;
    if (isRoutine && hourly !== null && now < hourly.resetMs && !canSendRoutine(hourly, current.routineCount))
      return createRateLimitResponse(
        `the rest of GitHub's rate limit for ${owner} is reserved for outcomes`,
        hourly.resetMs - now,
      );
    // Writes do not use GraphQL, so its limit needs no reserve.
    const reservedMs = isQuery && resource === "core" ? getReservedUntilMs(current) - now : 0;
    return reservedMs > 0
      ? createRateLimitResponse(
          `GitHub's rate limit for ${owner} is almost exhausted, and the remaining requests are reserved for writes`,
          reservedMs,
        )
      : null;
  }
}

function canSendRoutine({ limit, remaining }: NonNullable<OwnerLimits["hourly"]>, routineCount: number): boolean {
  return remaining > limit * routineRemainingShareMin && routineCount < limit * routineShareMax;
}

/** GitHub requires exponential backoff on repeated secondary limits (github-facts §1.7). The pause doubles, up to an hour. */
function extendPause(
  { pausedUntilMs, pauses }: OwnerLimits,
  { untilMs, now }: { untilMs: number; now: number },
): Pick<OwnerLimits, "pausedUntilMs" | "pauses"> {
  // Requests that were in flight together hit the same limit, so count it once.
  if (now < pausedUntilMs) return { pausedUntilMs: Math.max(pausedUntilMs, untilMs), pauses };
  const count = pauses > 0 && now - pausedUntilMs < hourMs ? pauses + 1 : 1;
  return { pausedUntilMs: now + Math.min(hourMs, (untilMs - now) * 2 ** (count - 1)), pauses: count };
}

/**
 * The time until which the remaining requests are reserved for writes. The reserve shrinks as the reset comes closer, so history
 * queries are slowed down, but not blocked for the whole hour.
 */
function getReservedUntilMs({ hourly }: OwnerLimits): number {
  if (hourly === null) return 0;
  const { limit, remaining, resetMs } = hourly;
  const neededInHour = Math.min(gitHubWriteReserveHourly, limit / 2);
  return resetMs - ((remaining - 1) / neededInHour) * hourMs;
}

/** Returns null if the response has no REST limit headers. A GHES has no limits by default. */
function parseHourlyLimit(headers: Headers, now: number): OwnerLimits["hourly"] {
  if ((headers.get("x-ratelimit-resource") ?? "core") !== "core") return null;
  const [limit = NaN, remaining = NaN, resetSeconds = NaN] = ["limit", "remaining", "reset"].map((it) =>
    Number(headers.get(`x-ratelimit-${it}`) ?? NaN),
  );
  if (!(limit > 0 && remaining >= 0 && resetSeconds > 0)) return null;
  // A local clock that is behind must not extend the wait beyond an hour.
  return { limit, remaining, resetMs: Math.min(resetSeconds * 1_000, now + hourMs) };
}

function createRateLimitResponse(message: string, pauseMs: number): Response {
  return Response.json({ message }, { status: 429, headers: { "retry-after": String(Math.ceil(pauseMs / 1_000)) } });
}
