import type { PreparedStatus } from "../message.ts";
import type { Sentence } from "../sentences/sentence.ts";
import { type CommitState, toCommitState } from "../status/status-description.ts";
import { toPublicCause } from "./public-error.ts";

export function prepareStatus(state: CommitState["state"], sentence: Sentence): PreparedStatus {
  const full = toCommitState(state, sentence);
  if (sentence.cause === undefined) return prepareStatusWithoutError(full);
  const redacted = toCommitState(state, { ...sentence, cause: toPublicCause(sentence.cause) });
  return { ...full, publicDescription: redacted.description };
}

/** For a text that has only Signalman's own words. */
export function prepareStatusWithoutError(status: CommitState): PreparedStatus {
  return { ...status, publicDescription: status.description };
}

/** The public text of a status. Releases up to 0.6.0 stored none, and any error in their text follows its first colon. */
export function getPublicDescription(status: Omit<PreparedStatus, "state">): string {
  return status.publicDescription ?? status.description.replace(/: .*/s, "");
}
