import { sanitizeError } from "../fleet/errors/read-error.ts";
import type { CommentRow } from "../message/comment/comment-row.ts";
import { sanitizeLegacyClusterError, sanitizeLegacySentence, sanitizeLegacyFullError } from "./error-texts.ts";
import type { Message } from "../message/message.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import { parseLegacyHeadline, formatLegacyHeadline } from "./row-headline.ts";

type ErrorFields = Pick<StreamState, "queue" | "unanswered" | "row" | "deployedRow" | "gate" | "shownText">;

/** Removes everything that may come from a Secret from the errors that an earlier version stored with a stream. */
export function sanitizeLegacyErrors({ queue, unanswered, row, deployedRow, gate, shownText }: ErrorFields): ErrorFields {
  const setback = gate?.setback && { ...gate.setback, description: sanitizeLegacySentence(gate.setback.description) };
  return {
    queue: queue.map(sanitizeMessage),
    unanswered: unanswered && sanitizeMessage(unanswered),
    row: row && sanitizeRow(row),
    deployedRow: deployedRow && sanitizeRow(deployedRow),
    gate: gate && setback ? { ...gate, setback } : gate,
    shownText: sanitizeShownText(shownText),
  };
}

/**
 * Replaces a stored status text that quotes an unsafe error. The status on the host still shows that error. So the result must
 * not begin with a status's state, or the status would not be written again (`isOnlyReworded`).
 */
function sanitizeShownText(shownText: string): string {
  const [, description = ""] = /^(?:failure|pending|error) (.*)/s.exec(shownText) ?? [];
  return sanitizeLegacySentence(description) === description ? shownText : "withheld";
}

/** True if a stored stream quotes an error, and does not have `errorsRead`, which marks a stream whose errors are filtered. */
export function hasUnsanitizedError(text: string): boolean {
  return (
    !text.includes('"errorsRead":true') &&
    /"(?:message|failureMessage|description)":"[^"]|"headline":"Waiting|"shownText":"(?:failure|pending|error) /.test(text)
  );
}

function sanitizeMessage(message: Message): Message {
  const { rollout, forHistory } = message;
  const { failure } = rollout;
  const isClusterFailure = failure?.kind === "cluster" || failure?.kind === "deadline";
  const sanitize = (text: string) => (isClusterFailure ? sanitizeLegacyClusterError(text) : sanitizeError(text, false));
  const error = isClusterFailure ? sanitizeLegacyFullError(forHistory?.error ?? "") : sanitizeError(forHistory?.error, false);
  return {
    ...message,
    rollout: {
      ...rollout,
      failure: failure && {
        ...failure,
        message: sanitize(failure.message),
        clusters: failure.clusters.map((it) => ({ ...it, message: sanitizeLegacyClusterError(it.message) })),
      },
      waitingFor: rollout.waitingFor.map((it) => ({
        ...it,
        message: it.cluster === "" ? sanitizeError(it.message, false) : sanitizeLegacyClusterError(it.message),
      })),
    },
    ...(forHistory && { forHistory: { ...forHistory, error } }),
  };
}

/**
 * Filters the errors in a row. A row does not store the kind of its failure. A cluster's failure is recognized by the count of
 * failed clusters, or by a message that names an overdue cluster.
 */
function sanitizeRow(row: CommentRow): CommentRow {
  const { failed, failureMessage, detail } = row;
  const isClusterFailure = failed > 0 || /[( ]cluster [^)]+\)/.test(failureMessage);
  const waiting = detail?.kind === "waiting" ? formatLegacyHeadline(row)?.slice("Waiting: ".length) : undefined;
  return {
    ...row,
    failureMessage: isClusterFailure ? sanitizeLegacyClusterError(failureMessage) : sanitizeError(failureMessage, false),
    ...(waiting !== undefined && { detail: parseLegacyHeadline(`Waiting: ${sanitizeLegacySentence(waiting)}`, row) }),
  };
}
