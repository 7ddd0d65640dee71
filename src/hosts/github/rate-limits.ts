import { forgetOldest } from "../../core/git/forget-oldest.ts";
import { limits } from "../../core/limits.ts";
import { restUntil } from "./rest-until.ts";

/** Requests that writes may need in an hour: GitHub allows 500 writes (github-facts §1.7), each after up to two reads. */
export const gitHubWritesNeedHourly = 1_500;

/** Routine questions are sent only while more than this share of the hourly limit is left. The rest belongs to outcomes. */
const keptFromRoutineShare = 0.8;
/** The share of the hourly limit that routine questions may use themselves. GitHub does not count an answer "not modified". */
const routineShare = 0.1;

/** GitHub's names for the hourly limits of REST and GraphQL. Secondary limits apply to both together. */
export type Resource = "core" | "graphql";

/** The owner whose limits a request counts against, and which of them. */
export interface Account {
  readonly owner: string;
  readonly resource: Resource;
}

/** The limits of one owner, as GitHub last reported them. Times are milliseconds since the epoch. */
interface OwnerLimits {
  /** GitHub asked to pause all requests until this time; 0 if it did not. */
  readonly restUntilMs: number;
  /** The number of consecutive pauses that were less than an hour apart. */
  readonly rests: number;
  /** The hourly limit is used up until this time; 0 if it was never used up. */
  readonly usedUpUntilMs: Readonly<Record<Resource, number>>;
  /** The routine questions that GitHub has counted since `hourly` was last reset. */
  readonly routineCount: number;
  /** The hourly REST limit, the remaining requests and the reset time; null if GitHub has not reported them. */
  readonly hourly: { readonly limit: number; readonly remaining: number; readonly resetMs: number } | null;
}

const noKnownLimits: OwnerLimits = {
  restUntilMs: 0,
  rests: 0,
  usedUpUntilMs: { core: 0, graphql: 0 },
  routineCount: 0,
  hourly: null,
};
const hourMs = 3_600_000;

/**
 * Tracks each owner's rate limits from GitHub's responses (github-facts §1.7); an App has limits for each installation. All
 * requests share this state, so GitHub refuses one request and not a hundred. History queries leave enough of the limit for
 * writes until it resets, and routine questions leave most of it for both.
 */
export class RateLimits {
  /** At most `limits.installationsKnownMax`. The least recently updated owner is evicted. */
  readonly #owners = new Map<string, OwnerLimits>();

  /** Updates the limits from a response. `reason` is GitHub's message, as in `restUntil`. */
  learn(
    { owner, resource, isRoutine = false }: Account & { isRoutine?: boolean },
    { status, headers, reason }: { status: number; headers: Headers; reason: string },
    now: number,
  ): void {
    const before = this.#owners.get(owner) ?? noKnownLimits;
    const untilMs = restUntil({ status, headers: Object.fromEntries(headers), reason }, now);
    const isHourly = !headers.has("retry-after") && headers.get("x-ratelimit-remaining") === "0";
    const { usedUpUntilMs } = before;
    const countedBefore = now < (before.hourly?.resetMs ?? 0) ? before.routineCount : 0;
    this.#owners.delete(owner);
    this.#owners.set(owner, {
      ...(isHourly || untilMs === 0
        ? { restUntilMs: before.restUntilMs, rests: before.rests }
        : longerRest(before, { untilMs, now })),
      usedUpUntilMs: isHourly ? { ...usedUpUntilMs, [resource]: Math.max(usedUpUntilMs[resource], untilMs) } : usedUpUntilMs,
      routineCount: countedBefore + Number(isRoutine && status !== 304),
      hourly: hourlyOf(headers, now) ?? before.hourly,
    });
    forgetOldest(this.#owners, limits.installationsKnownMax);
  }

  /** A local 429 like GitHub's if the request must not be sent now; otherwise null. */
  refusal(
    { owner, resource, isQuestion, isRoutine = false }: Account & { isQuestion: boolean; isRoutine?: boolean },
    now: number,
  ): Response | null {
    const known = this.#owners.get(owner);
    if (known === undefined) return null;
    const restMs = Math.max(known.restUntilMs, known.usedUpUntilMs[resource]) - now;
    if (restMs > 0) return refused(`requests are paused: a GitHub rate limit for ${owner} was exceeded`, restMs);
    const { hourly } = known;
    if (isRoutine && hourly !== null && now < hourly.resetMs && !hasRoomForRoutine(hourly, known.routineCount))
      return refused(`the rest of GitHub's rate limit for ${owner} is reserved for outcomes`, hourly.resetMs - now);
    // Nothing is written by GraphQL.
    const keptMs = isQuestion && resource === "core" ? keptUntilMs(known) - now : 0;
    return keptMs > 0
      ? refused(
          `GitHub's rate limit for ${owner} is almost exhausted, and the remaining requests are reserved for writes`,
          keptMs,
        )
      : null;
  }
}

function hasRoomForRoutine({ limit, remaining }: NonNullable<OwnerLimits["hourly"]>, routineCount: number): boolean {
  return remaining > limit * keptFromRoutineShare && routineCount < limit * routineShare;
}

/** GitHub asks for exponential backoff on repeated secondary limits (github-facts §1.7). The pause doubles, up to an hour. */
function longerRest(
  { restUntilMs, rests }: OwnerLimits,
  { untilMs, now }: { untilMs: number; now: number },
): Pick<OwnerLimits, "restUntilMs" | "rests"> {
  // Requests that were in flight together hit the same limit, so count it once.
  if (now < restUntilMs) return { restUntilMs: Math.max(restUntilMs, untilMs), rests };
  const again = rests > 0 && now - restUntilMs < hourMs ? rests + 1 : 1;
  return { restUntilMs: now + Math.min(hourMs, (untilMs - now) * 2 ** (again - 1)), rests: again };
}

/**
 * The time until which the remaining requests are reserved for writes. The reserve shrinks as the reset comes closer, so history
 * queries are slowed down, but not blocked for the whole hour.
 */
function keptUntilMs({ hourly }: OwnerLimits): number {
  if (hourly === null) return 0;
  const { limit, remaining, resetMs } = hourly;
  const neededInHour = Math.min(gitHubWritesNeedHourly, limit / 2);
  return resetMs - ((remaining - 1) / neededInHour) * hourMs;
}

/** Returns null if the response has no REST limit headers. A GHES has no limits by default. */
function hourlyOf(headers: Headers, now: number): OwnerLimits["hourly"] {
  if ((headers.get("x-ratelimit-resource") ?? "core") !== "core") return null;
  const [limit = NaN, remaining = NaN, resetSeconds = NaN] = ["limit", "remaining", "reset"].map((it) =>
    Number(headers.get(`x-ratelimit-${it}`) ?? NaN),
  );
  if (!(limit > 0 && remaining >= 0 && resetSeconds > 0)) return null;
  // A clock that is slow must not make the hour longer.
  return { limit, remaining, resetMs: Math.min(resetSeconds * 1_000, now + hourMs) };
}

function refused(message: string, restMs: number): Response {
  return Response.json({ message }, { status: 429, headers: { "retry-after": String(Math.ceil(restMs / 1_000)) } });
}
