import { safeText } from "../fleet/errors/read-error.ts";
import type { CommentRow } from "../message/comment/comment-row.ts";
import { rereadClusterError, rereadSentence, rereadWholeError } from "./error-texts.ts";
import type { Message } from "../message/message.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import { detailIn, headlineOf } from "./row-headline.ts";

type WithErrors = Pick<StreamState, "queue" | "unanswered" | "row" | "deployedRow" | "gate" | "shownText">;

/** Removes all that may come from a Secret from the errors that an earlier version stored with a stream. */
export function rereadErrors({ queue, unanswered, row, deployedRow, gate, shownText }: WithErrors): WithErrors {
  const setback = gate?.setback && { ...gate.setback, description: rereadSentence(gate.setback.description) };
  return {
    queue: queue.map(rereadMessage),
    unanswered: unanswered && rereadMessage(unanswered),
    row: row && rereadRow(row),
    deployedRow: deployedRow && rereadRow(deployedRow),
    gate: gate && setback ? { ...gate, setback } : gate,
    shownText: rereadShownText(shownText),
  };
}

/**
 * Replaces a stored status text that quotes an unsafe error. The status on the host still shows that error. So the result must
 * not begin with a status's state, or the status would not be written again (`isOnlyReworded`).
 */
function rereadShownText(shownText: string): string {
  const [, description = ""] = /^(?:failure|pending|error) (.*)/s.exec(shownText) ?? [];
  return rereadSentence(description) === description ? shownText : "withheld";
}

/** True for the text of an earlier version's stream that quotes an error. */
export function hasUnreadError(text: string): boolean {
  return (
    !text.includes('"errorsRead":true') &&
    /"(?:message|failureMessage|description)":"[^"]|"headline":"Waiting|"shownText":"(?:failure|pending|error) /.test(text)
  );
}

function rereadMessage(message: Message): Message {
  const { rollout, forHistory } = message;
  const { failure } = rollout;
  const isOfCluster = failure?.kind === "cluster" || failure?.kind === "deadline";
  const reread = (text: string) => (isOfCluster ? rereadClusterError(text) : safeText(text, false));
  const error = isOfCluster ? rereadWholeError(forHistory?.error ?? "") : safeText(forHistory?.error, false);
  return {
    ...message,
    rollout: {
      ...rollout,
      failure: failure && {
        ...failure,
        message: reread(failure.message),
        clusters: failure.clusters.map((it) => ({ ...it, message: rereadClusterError(it.message) })),
      },
      waitingFor: rollout.waitingFor.map((it) => ({
        ...it,
        message: it.cluster === "" ? safeText(it.message, false) : rereadClusterError(it.message),
      })),
    },
    ...(forHistory && { forHistory: { ...forHistory, error } }),
  };
}

/**
 * Filters the errors in a row. A row does not store the kind of its failure. A cluster's failure is recognized by the count of
 * failed clusters, or by a message that names an overdue cluster.
 */
function rereadRow(row: CommentRow): CommentRow {
  const { failed, failureMessage, detail } = row;
  const isOfCluster = failed > 0 || /[( ]cluster [^)]+\)/.test(failureMessage);
  const waiting = detail?.kind === "waiting" ? headlineOf(row)?.slice("Waiting: ".length) : undefined;
  return {
    ...row,
    failureMessage: isOfCluster ? rereadClusterError(failureMessage) : safeText(failureMessage, false),
    ...(waiting !== undefined && { detail: detailIn(`Waiting: ${rereadSentence(waiting)}`, row) }),
  };
}
