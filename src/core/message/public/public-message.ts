import type { EntryState } from "../../pull-requests/entry-state.ts";
import type { Failure } from "../../verdict/failures/failure.ts";
import type { AppUpdate } from "../app-update.ts";
import type { CommentRow, RowDetail } from "../comment/comment-row.ts";
import type { Message, MessageRollout, NamedPullRequest, OwnStatuses, PreparedStatus } from "../message.ts";
import { getPublicDescription } from "./prepared-status.ts";
import { addPublicHint, toPublicCauseLine, toPublicError } from "./public-error.ts";

// The form of a message and of a comment's row for a repository that is not known to be private. Every text that a destination
// writes is made from these two values, so no template and no destination needs its own redaction.

/** Adds a line that explains the gaps in a redacted error. */
type AddHint = typeof addPublicHint;

/** The fields of `Value` that are not flags or numbers. */
type TextField<Value> = {
  [Field in keyof Value]-?: NonNullable<Value[Field]> extends boolean | number ? never : Field;
}[keyof Value];

/**
 * A redaction for each field of `Value` that can hold text, apart from those listed in `WithoutError`. A new field does not
 * compile until it is in one of the two places.
 */
type Redactions<Value, WithoutError extends keyof Value> = {
  readonly [Field in Exclude<TextField<Value>, WithoutError>]: (
    value: NonNullable<Value[Field]>,
    addHint: AddHint,
  ) => Value[Field];
};

function createRedaction<Value extends object, WithoutError extends keyof Value>(
  redactions: Redactions<Value, WithoutError>,
): (value: Value, addHint?: AddHint) => Value {
  const fields = Object.entries(redactions) as [keyof Value, (value: unknown, addHint: AddHint) => Value[keyof Value]][];
  return (value, addHint = addPublicHint) => {
    const redacted = { ...value };
    for (const [field, redact] of fields) {
      if (value[field] !== undefined && value[field] !== null) redacted[field] = redact(value[field], addHint);
    }
    return redacted;
  };
}

function redactFullError(text: string, addHint: AddHint): string {
  return addHint(toPublicCauseLine(text), text);
}

function redactClusterError(text: string, addHint: AddHint): string {
  return addHint(toPublicError(text), text);
}

const redactFailure = createRedaction<Failure, "kind" | "uninstalled" | "causeCommit">({
  message: redactFullError,
  clusters: (clusters, addHint) => clusters.map((it) => ({ ...it, message: redactClusterError(it.message, addHint) })),
});

const redactRollout = createRedaction<
  MessageRollout,
  "key" | "phase" | "changes" | "clusters" | "remedies" | "workloadUrl" | "causeId" | "gitRepos"
>({
  failure: redactFailure,
  waitingFor: (reasons) => reasons.map((it) => ({ ...it, message: toPublicError(it.message) })),
});

const redactEntryState = createRedaction<
  EntryState,
  "status" | "commit" | "offline" | "by" | "sharedWith" | "changedSince" | "otherFailingApps" | "reason" | "rollback"
>({
  jobError: toPublicCauseLine,
  wait: (wait) => ({ ...wait, reason: toPublicCauseLine(wait.reason) }),
  failure: (failure, addHint) => ({ ...failure, failureMessage: redactFullError(failure.failureMessage, addHint) }),
  crash: (crash) => ({ ...crash, text: toPublicCauseLine(crash.text) }),
});

function redactPullRequests(pullRequests: readonly NamedPullRequest[], addHint: AddHint): readonly NamedPullRequest[] {
  return pullRequests.map((it) => (it.state === undefined ? it : { ...it, state: redactEntryState(it.state, addHint) }));
}

const redactAppUpdate = createRedaction<
  AppUpdate,
  | "alertKey"
  | "cause"
  | "listed"
  | "listedStages"
  | "pushes"
  | "reverted"
  | "restores"
  | "harm"
  | "podFault"
  | "removal"
  | "remark"
>({ server: () => "" });

function redactStatus<Status extends PreparedStatus>(status: Status): Status {
  return { ...status, description: getPublicDescription(status) };
}

function redactOwnStatuses({ commits, heads }: OwnStatuses): OwnStatuses {
  return {
    commits: commits.map(redactStatus),
    heads: new Map(Array.from(heads, ([number, status]) => [number, redactStatus(status)])),
  };
}

export const toPublicMessage = createRedaction<
  Message,
  | ("id" | "installation" | "event" | "relation" | "endedIn" | "endsRollout" | "sharedUpdate" | "joined" | "boardUrl" | "pages")
  | ("commit" | "previousCommit" | "lastDeployedCommit" | "rolledBackTo" | "rolledBackFrom" | "runningUnreported" | "blamed")
  | ("gitRepo" | "target" | "stages" | "cluster" | "bundle" | "apps" | "failing")
  | ("pushers" | "commitResults" | "commitText" | "sharedWith")
>({
  rollout: redactRollout,
  appUpdate: redactAppUpdate,
  pullRequests: redactPullRequests,
  alsoAffected: redactPullRequests,
  own: redactOwnStatuses,
  gate: ([first, ...others]) => [redactStatus(first), ...others.map(redactStatus)],
  forHistory: () => undefined,
});

function redactRowDetail(detail: RowDetail): RowDetail {
  switch (detail.kind) {
    case "waiting":
      return { ...detail, reason: toPublicCauseLine(detail.reason) };
    case "offline":
    case "overtaken":
    case "standing":
    case "heldUp":
    case "kept":
      return detail;
  }
}

export const toPublicRow = createRedaction<
  CommentRow,
  | ("gitRepo" | "target" | "state" | "commit" | "rolledBackTo" | "failedNames" | "apps" | "gitRepoApp" | "getAppName")
  | ("deployedAs" | "sharedWith" | "by" | "notes" | "unconfirmedReason" | "podFault" | "moves" | "owners" | "changes")
  | ("previewOf" | "workloadUrl" | "remedies" | "link" | "errorPolicy")
>({ failureMessage: redactFullError, previousCause: toPublicCauseLine, detail: redactRowDetail });
