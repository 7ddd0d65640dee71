import type { FailedApp } from "../app/health.ts";
import type { Ledger } from "../pull-requests/ledger.ts";
import type { Admitted } from "../git/admit.ts";
import type { GateTime } from "../message/history/history-data.ts";
import type { CommitResult } from "../message/message.ts";
import type { EventType, Rule } from "../notification/rule.ts";
import type { ClusterVerdict } from "../verdict/clusters/count-clusters.ts";
import type { Rollout } from "../verdict/rollout.ts";
import type { Journal } from "../delivery/stream/journal.ts";
import type { ReceivedState } from "../delivery/stream/received.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import type { DeliveryEffect } from "../delivery/stream/effect.ts";

/** The inputs of one call of `reconcileStream`: a stream, its current rule, and its current rollout. */
export interface ReportContext {
  readonly stream: StreamState;
  readonly rule: Rule;
  readonly rollout: Rollout;
}

/** An event that was selected for a stream, with all the data that its message is built from. */
export interface MessageParams extends ReportContext {
  readonly received: ReceivedState;
  readonly admission: Admitted;
  readonly event: EventType;
  readonly rolledBackFrom: string;
  /** The stream's journal, including this rollout. */
  readonly journal: Journal;
  /** The stream's ledger, as far as it is in sync with the journal. */
  readonly ledger: Ledger;
  /** The new states of other commits. */
  readonly commitResults: readonly CommitResult[];
  /** True if the event was already reported, and only its text or another commit's result may have changed. */
  readonly isRestated: boolean;
  readonly focus?: FailureFocus | undefined;
  /** Set if the message is sent without its pull requests. `ledger` is empty then. */
  readonly pullRequestsPending?: true;
  /** Only for a history: the gate of its target. */
  readonly gate?: GateTime | undefined;
  /** Lists the verdict on each cluster of the target. Only a history calls this. */
  readonly eachCluster?: (() => readonly ClusterVerdict[]) | undefined;
}

/** The bundles that a webhook's message about a failing GitRepo names. The cause, links and mentions come from these bundles. */
export interface FailureFocus {
  /** The message quotes the cause of the first app. Empty if the failure is that of the whole GitRepo. */
  readonly named: readonly FailedApp[];
  /** True if the GitRepo's failure was already reported, but not the failure of the `named` apps. */
  readonly isAdditional: boolean;
  /** See `ReceivedState.failing`. */
  readonly failing: readonly string[];
}

/** What the caller must do after a rule's streams were reconciled. */
export interface ReportResult {
  /** When to call again even without a change; Infinity for never. */
  readonly wakeAtMs: number;
  /** True if the error of a `when`, which users see, has changed. */
  readonly isReportDue: boolean;
  readonly effects: DeliveryEffect[];
}
