import { limits } from "../../core/limits.ts";
import type { Clock } from "../../clock/clock.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { timedFetch } from "../shared/timed-fetch.ts";
import { complaintOf } from "./complaint.ts";
import { type Account, RateLimits } from "./rate-limits.ts";
import { SpacedQueue } from "./spaced-queue.ts";
import { WriteBudget } from "./write-budget.ts";
import type { Worth } from "../../ports/git-host.ts";

/** GitHub asks for a second between two writes (github-facts §1.7). */
const gitHubWriteGapMs = 1_000;
/**
 * GitHub allows 900 points a minute (github-facts §1.7). 60 writes of 5 points, each after two reads, leave 480 points for
 * history requests.
 */
export const gitHubQuestionGapMs = 125;
/** Routine questions are spaced this many times as far as other questions: one a second. */
const routineGapFactor = 8;
/** Writes per owner and hour. GitHub allows 500, including those of people and other programs (github-facts §1.7). */
export const gitHubWritesHourly = 480;
/** A write that exceeds the budget is checked again after this: a more important message may have replaced it. */
const gitHubRoomAskedMs = 60_000;

/** Milliseconds between two requests of a kind for one owner. */
export interface Pace {
  /** From the end of a write to the next one. */
  readonly writeGapMs: number;
  /** From one question about history to the next one. */
  readonly questionGapMs: number;
  /** Writes in an hour; absent if there is no limit. */
  readonly writesHourly?: number;
}

export interface PacedFetchOptions {
  readonly clock: Clock;
  readonly fetch: Fetch;
  readonly pace: Pace;
  /** The scope of the rate limits. An App has limits for each installation, so for each owner. A token has one set of limits. */
  readonly limited?: "owner" | "token";
  readonly onResponse?: (response: Response) => void;
}

const writes = new Set(["POST", "PATCH", "PUT", "DELETE"]);
/** Matches history queries (git.ts). Every other read comes from a destination that checks before it writes. */
const questionPath = /\/repos\/[^/]+\/[^/]+\/(compare\/|commits\/[^/?]+(\?|$))/;

/**
 * A `fetch` that respects GitHub's rate limits (github-facts §1.7):
 * - Every request ends within `limits.gitHubRequestMs`.
 * - Writes for one owner run one at a time, with a pause between them, within GitHub's hourly limit. They never wait for reads.
 * - History queries are spaced out, and leave enough of the hourly limit for writes.
 * - Routine questions use only turns that history queries leave unused, and only the first part of the hourly limit.
 * - While a rate limit applies, requests are not sent. They get a local 429 like GitHub's.
 * - GraphQL is used only for queries. The caller names the owner with `countedFor`.
 */
export function pacedFetch({ clock, fetch, pace, limited = "owner", onResponse }: PacedFetchOptions): Fetch {
  const rates = new RateLimits();
  const budget = new WriteBudget(pace.writesHourly ?? Infinity);
  const writing = new SpacedQueue({ clock, gapMs: pace.writeGapMs });
  const asking = new SpacedQueue({ clock, gapMs: pace.questionGapMs });
  const routines = new SpacedQueue({ clock, gapMs: routineGapFactor * pace.questionGapMs });
  const ending = timedFetch(fetch, { clock, afterMs: limits.gitHubRequestMs });
  const timed: Fetch = async (input, init) => {
    const response = await ending(input, init);
    onResponse?.(response);
    return response;
  };
  return async (input, init = {}) => {
    const url = urlOf(input);
    const headers = new Headers(init.headers);
    const asked = accountOf(url, headers);
    if (asked === null) return await timed(input, init);
    const account = limited === "owner" ? asked : { ...asked, owner: "this token" };
    const { owner, resource } = account;
    const isGraphql = resource === "graphql";
    const worth = (headers.get(worthHeader) ?? "outcome") as Worth;
    const isRoutine = headers.has(routineHeader);
    for (const it of internalHeaders) headers.delete(it);
    const request = init.headers === undefined ? init : { ...init, headers: Object.fromEntries(headers) };
    const isWrite = !isGraphql && writes.has(init.method ?? "GET");
    const noRoom = () => (isWrite ? withoutRoom({ owner, worth }, budget.pauseOf({ owner, worth }, clock.now())) : null);
    const isQuestion = isGraphql || questionPath.test(url);
    const signal = init.signal ?? new AbortController().signal;
    const send = async () => {
      const refusal = rates.refusal({ ...account, isQuestion, isRoutine }, clock.now()) ?? noRoom();
      if (refusal !== null) return refusal;
      if (isWrite) budget.spend(owner, clock.now());
      const response = await timed(input, request);
      const complaint = await complaintOf(response, resource);
      rates.learn({ ...account, isRoutine }, { ...complaint, headers: response.headers }, clock.now());
      return response;
    };
    // GitHub counts requests per minute separately for REST and GraphQL.
    const turn = { owner: `${owner} ${resource}`, signal };
    if (isRoutine) await routines.run(turn, () => asking.unusedTurn(turn));
    else if (isQuestion) await asking.run(turn, async () => {});
    // A write that is over the budget fails before it is queued, so it does not delay other writes.
    else if (isWrite) return noRoom() ?? (await writing.run({ owner, signal }, send));
    return await send();
  };
}

/**
 * The pace for an API base. GitHub's secondary limits ask for a second between writes, and count the requests of a minute
 * (github-facts §1.7); a GHES has none by default (github-facts §1.10), nor has a simulator.
 */
export function paceOf(baseUrl: string): Pace {
  const isGitHubs = /(^|\.)(github\.com|ghe\.com)$/.test(new URL(baseUrl).hostname);
  return isGitHubs
    ? { writeGapMs: gitHubWriteGapMs, questionGapMs: gitHubQuestionGapMs, writesHourly: gitHubWritesHourly }
    : { writeGapMs: 0, questionGapMs: 0 };
}

const ownerHeader = "x-signalman-owner";
const worthHeader = "x-signalman-worth";
const routineHeader = "x-signalman-routine";
/** Headers for `pacedFetch` only. They are not sent to GitHub. */
export const internalHeaders = [ownerHeader, worthHeader, routineHeader];

/** The header of a question that no report waits for. */
export const routine: Readonly<Record<string, string>> = { [routineHeader]: "1" };

/** The header that sets the priority of a write. */
export function worth(of: Worth): Readonly<Record<string, string>> {
  return { [worthHeader]: of };
}

/** Marks a local response: the write was over the budget and was not sent. Writes with a higher priority may continue. */
export const noRoomHeader = "x-signalman-no-room";

/** The local response to a write that is over the budget; null if the write may be sent. */
function withoutRoom({ owner, worth }: { owner: string; worth: Worth }, pauseMs: number): Response | null {
  if (pauseMs <= 0) return null;
  const message = worth.startsWith("unchanged")
    ? `the rest of GitHub's hourly write limit for ${owner} is reserved for GitRepos that change. To skip unchanged GitRepos, set unchanged: skip on the destination`
    : `${owner} is at or near GitHub's hourly write limit; any remaining writes are reserved for outcomes and newer commits`;
  const seconds = Math.ceil(Math.min(pauseMs, gitHubRoomAskedMs) / 1_000);
  return Response.json({ message }, { status: 429, headers: { "retry-after": String(seconds), [noRoomHeader]: "1" } });
}

/** The internal header that names the owner whose limits a GraphQL query uses, because its path names no owner. */
export function countedFor(owner: string): Readonly<Record<string, string>> {
  return { [ownerHeader]: owner };
}

/** Returns null for requests of the App itself, such as an installation lookup. They have separate limits. */
function accountOf(url: string, headers: Headers): Account | null {
  const asking = headers.get(ownerHeader);
  if (asking !== null) return { owner: asking.toLowerCase(), resource: "graphql" };
  const owner = /\/installation(\?|$)/.test(url) ? null : ownerOf(url);
  return owner === null ? null : { owner, resource: "core" };
}

/** "…/repos/acme/shop/statuses/…" → "acme"; null if the URL is not below a repository. */
export function ownerOf(url: string): string | null {
  return /\/repos\/([^/]+)\//.exec(url)?.[1]?.toLowerCase() ?? null;
}

function urlOf(input: string | URL | Request): string {
  if (typeof input === "string") return input;
  return input instanceof URL ? input.href : input.url;
}
