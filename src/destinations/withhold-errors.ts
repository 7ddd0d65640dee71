import { isDeepStrictEqual } from "node:util";
import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { type ErrorPolicy, getErrorPolicy } from "../core/destination/error-policy.ts";
import type { CommentRow } from "../core/message/comment/comment-row.ts";
import { toPublicMessage, toPublicRow } from "../core/message/public/public-message.ts";
import { listAffectedPullRequests } from "../core/message/pull-request-view.ts";
import type { DestinationConfig } from "../core/notification/rule.ts";
import type { Attempt, Destination, DestinationIo } from "./destination.ts";
import { isKnownPrivate, VisibilityPendingError } from "./repository-visibility.ts";

/**
 * Applies a destination, which gets the errors in its message and rows only as far as its `ErrorPolicy` allows. The visibility is
 * read only if the result depends on it. In every other case the destination gets the public form, so a mistake in that
 * comparison can withhold too much, but never too little.
 */
export async function applyWithErrorPolicy(
  destination: Destination<DestinationConfig>,
  { attempt, io }: { readonly attempt: Attempt; readonly io: DestinationIo },
  signal: AbortSignal,
): Promise<SendOutcome> {
  const policy = getErrorPolicy(attempt.rule);
  const allowsErrors = async (it: ErrorPolicy) =>
    it === "full" || (it === "fullIfPrivate" && (await isKnownPrivate(attempt, io, signal)));
  const selectRow = async (row: CommentRow) => {
    const redacted = toPublicRow(row);
    return !isDeepStrictEqual(row, redacted) && (await allowsErrors(row.errorPolicy ?? policy)) ? row : redacted;
  };
  const getRows: DestinationIo["getRows"] = async (pullRequest) => {
    // A row takes errors from the pull request's state, and the destination may have only the public form of that.
    const original = listAffectedPullRequests(attempt.message).find((it) => it.number === pullRequest.number);
    const selected: CommentRow[] = [];
    for (const row of await io.getRows(original ?? pullRequest)) selected.push(await selectRow(row));
    return selected;
  };
  const selectAttempt = async () => {
    const redacted = { ...attempt, message: toPublicMessage(attempt.message) };
    const getContent = (it: Attempt) => destination.getContent?.(it) ?? it.message;
    return !isDeepStrictEqual(getContent(attempt), getContent(redacted)) && (await allowsErrors(policy)) ? attempt : redacted;
  };
  try {
    const allowed = policy === "full" ? attempt : await selectAttempt();
    return await destination.apply(allowed, { ...io, getRows, mayShowErrors: () => allowsErrors(policy) }, signal);
  } catch (error) {
    if (error instanceof VisibilityPendingError) return error.outcome;
    throw error;
  }
}
