import type { RateLimits } from "../../src/hosts/github/rate-limits.ts";
import { answer, type Answer } from "./simulated-github-call.ts";

/** The owner of all repositories in a world, and the rate limit resource that requests use. */
const account = { owner: "acme", resource: "core" } as const;

export interface Asker {
  readonly rates: Pick<RateLimits, "update" | "check">;
  /** The clock of the product's machine. */
  readonly now: () => number;
}

/**
 * Sends a request to GitHub, unless the product's `RateLimits` blocks it. This repeats the check in the product's `fetch`
 * (hosts/github/throttled-fetch.ts), which the simulation does not run.
 */
export async function askConsiderately(
  { rates, now }: Asker,
  { isQuestion: isQuery, send }: { isQuestion: boolean; send: () => Promise<Answer> },
): Promise<Answer> {
  const refusal = rates.check({ ...account, isQuery }, now());
  if (refusal !== null) {
    const message = "a rate limit is used up";
    return answer(refusal.status, { message }, { "retry-after": refusal.headers.get("retry-after") ?? "" });
  }
  const answered = await send();
  const { message = "" } = (answered.data ?? {}) as { message?: string };
  rates.update(account, { status: answered.status, headers: new Headers(answered.headers), reason: message }, now());
  return answered;
}
