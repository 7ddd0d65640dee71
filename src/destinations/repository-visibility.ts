import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { retryMaxMs } from "../core/delivery/stream/queue-head.ts";
import { getAccountKey } from "../core/destination/account.ts";
import { getRepositoryKey } from "../core/git/parse-repository.ts";
import type { HostedRepository } from "../ports/git-host.ts";
import type { Attempt, DestinationIo } from "./destination.ts";
import { toHostOutcome } from "./host-outcome.ts";

/** How long a result is used. It is short, because a repository that has become public still gets full errors for this long. */
export const visibilityCacheMs = 5_000;
/** How long messages wait for a request that keeps failing. After that they are written as for a public repository. */
export const visibilityWaitMs = 30_000;
/** Failures that are further apart count as separate outages. A stream's retries are never this far apart. */
const outageGapMs = 2 * retryMaxMs;

/** The last attempt to read the visibility. "other" includes a repository whose visibility the account may not read. */
type Reading =
  | { readonly kind: "private" | "other"; readonly ms: number }
  | { readonly kind: "failed"; readonly ms: number; readonly sinceMs: number; readonly reason: string };

/** Ends an attempt before its next write, because the visibility may be known at the next attempt. */
export class VisibilityPendingError extends Error {
  readonly outcome: SendOutcome;

  constructor(outcome: SendOutcome) {
    super("the repository's visibility is not known yet");
    this.outcome = outcome;
  }
}

/**
 * True if the git host has confirmed within `visibilityCacheMs` that the attempt's repository is private.
 * @throws VisibilityPendingError
 */
export async function isKnownPrivate(
  { repository, rule }: Pick<Attempt, "repository" | "rule">,
  io: DestinationIo,
  signal: AbortSignal,
): Promise<boolean> {
  if (repository === null) return false;
  // No account gets a result that only another account could read.
  const account = rule.account === null ? "" : getAccountKey(rule.account);
  const reading = await io.withSlot(`visibility ${getRepositoryKey(repository)} ${account}`, async (memory) => {
    const last = JSON.parse(memory.get() ?? "null") as Reading | null;
    if (last !== null && isFresh(last, io.now())) return last;
    const hosted = await io.host.open(repository, signal).catch((error: unknown) => {
      throw toPendingError(error, io);
    });
    const next = await readVisibility(hosted, last, io);
    memory.set(JSON.stringify(next));
    return next;
  });
  if (reading.kind !== "failed" || reading.ms - reading.sinceMs >= visibilityWaitMs) return reading.kind === "private";
  throw new VisibilityPendingError({
    kind: "retry",
    reason: `cannot read the repository's visibility: ${reading.reason}`,
    notBeforeMs: reading.ms + visibilityCacheMs,
    endpointUntilMs: 0,
    // Messages without an error need no visibility, and must not wait.
    endpoint: "answered",
  });
}

function isFresh({ ms }: Reading, now: number): boolean {
  return ms <= now && now < ms + visibilityCacheMs;
}

async function readVisibility(hosted: HostedRepository, last: Reading | null, io: DestinationIo): Promise<Reading> {
  const requestedMs = io.now();
  try {
    return { kind: (await hosted.isPrivate()) ? "private" : "other", ms: requestedMs };
  } catch (error) {
    const ms = io.now();
    const { kind, reason } = io.host.classifyError(error, ms);
    if (kind === "refused") return { kind: "other", ms };
    if (kind !== "lost") throw toPendingError(error, io);
    const isSameOutage = last?.kind === "failed" && ms - last.ms < outageGapMs;
    return { kind: "failed", ms, sinceMs: isSameOutage ? last.sinceMs : ms, reason };
  }
}

/** For an error that would stop the write too, such as a rate limit or a missing token. */
function toPendingError(error: unknown, io: DestinationIo): VisibilityPendingError {
  return new VisibilityPendingError(toHostOutcome(io.host.classifyError(error, io.now()), { isWrite: false }));
}
