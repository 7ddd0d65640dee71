import { isDeepStrictEqual } from "node:util";
import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { type ErrorPolicy, getErrorPolicy, isRepositoryUrl } from "../core/destination/error-policy.ts";
import { isWebhook } from "../core/destination/kinds.ts";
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
  { attempt, io: givenIo }: { readonly attempt: Attempt; readonly io: DestinationIo },
  signal: AbortSignal,
): Promise<SendOutcome> {
  const { policy, io } = await resolveErrorPolicy(attempt, givenIo, signal);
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

/**
 * A URL in a Secret may be a repository's too. The returned `io` gives the webhook the same value, or the same error, so the
 * message goes to the URL that was checked.
 */
async function resolveErrorPolicy(
  { rule, config }: Attempt,
  io: DestinationIo,
  signal: AbortSignal,
): Promise<{ readonly policy: ErrorPolicy; readonly io: DestinationIo }> {
  const policy = getErrorPolicy(rule);
  if (policy !== "full" || rule.errors !== undefined || !isWebhook(config) || config.urlSecret === null) return { policy, io };
  const { urlSecret } = config;
  const url = io.readSecret(urlSecret, signal);
  const readSecret: DestinationIo["readSecret"] = (reference, abort) =>
    isDeepStrictEqual(reference, urlSecret) ? url : io.readSecret(reference, abort);
  const isRepository = await url.then(isRepositoryUrl, () => false);
  return { policy: isRepository ? "allowlist" : "full", io: { ...io, readSecret } };
}
