import { computeAppHealth } from "../../app/health.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import {
  type Ledger,
  changesNoBundle,
  isEntryAbsent,
  isEntryReportable,
  isEntrySuccessful,
  isEntryOpen,
  mayHaveChanged,
} from "../../pull-requests/ledger.ts";
import type { Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { isFailureEvent } from "../../delivery/stream/event-meaning.ts";
import type { MessageParams } from "../context.ts";
import { isEntryWanted, mayShowProgress, showsEntryStatus } from "./pull-request-rules.ts";

// Selects the ledger entries that a message lists. A status or a comment shows a state on each pull request (`showsEntryStatus`),
// so it gets the entries whose state must be written. Other destinations get a list, such as the pull requests of a success.

/** The entries that the event is about, and the others that have a new state. */
export function selectUpdatedEntries(params: MessageParams): {
  readonly listed: readonly Entry[];
  readonly others: readonly Entry[];
} {
  const { rule, ledger, received } = params;
  const entries = ledger.entries.filter((it) => isEntryWanted(it, rule));
  const { repeatsMessage } = getDestinationTraits(rule.config.type);
  const isUpdated = (it: Entry) => it.version > received.reportedVersion || (!repeatsMessage && belongsToOutcome(it, params));
  const listed = selectListedEntries(entries, params, isUpdated);
  const others = repeatsMessage ? [] : entries.filter((it) => isUpdated(it) && isEntryReportable(it) && !listed.includes(it));
  return { listed, others };
}

/** An event that is sent again, such as a failure with new counts, names the same pull requests as the first time. */
function belongsToOutcome({ state, isFilteredOut }: Entry, { rollout, rolledBackFrom }: MessageParams): boolean {
  const matchesPhase = rollout.phase === "ready" ? !isEntryOpen(state) : isEntryOpen(state);
  if (state.commit !== rollout.key.commit || isFilteredOut === true || !matchesPhase) return false;
  // A rollback returns to a commit that ran before. The states from that earlier run do not belong to this outcome.
  return rolledBackFrom === "" || state.ms >= rollout.startedMs;
}

function selectListedEntries(
  entries: readonly Entry[],
  { rule, received, rollout, event }: MessageParams,
  isUpdated: (entry: Entry) => boolean,
): readonly Entry[] {
  if (event === "GitRepoRolledBack") return entries.filter((it) => it.state.status === "rolledBack" && isUpdated(it));
  const showsStatus = showsEntryStatus(rule);
  // A message about another bundle's outcome acknowledges the ledger's version, but does not report the entries that are open
  // then. `isUpdated` is false for those, so a wait lists them unless they are much older than the rollout.
  const mayHaveBeenOmitted = ({ bundles, state }: Entry) =>
    event === "GitRepoWaiting" && bundles !== undefined && rollout.startedMs - state.ms < rule.timing.notReadyDeadlineMs;
  const needsNewStatus = (it: Entry) => it.state.changedSince === undefined && (isUpdated(it) || mayHaveBeenOmitted(it));
  const candidates = entries.filter((it) => !isEntryAbsent(it) && (!showsStatus || needsNewStatus(it)));
  if (event === "GitRepoReady") {
    const successful = candidates.filter((it) => isEntrySuccessful(it.state));
    // A list includes each pull request only once, even if it fails and recovers later.
    return showsStatus ? successful : successful.filter((it) => (it.firstSuccess?.version ?? 0) > received.reportedVersion);
  }
  if (event === "GitRepoDeploying")
    return showsStatus ? [] : candidates.filter((it) => isEntryOpen(it.state) && mayShowProgress(it, rule));
  return isFailureEvent(event) ? selectForFailure(candidates, rollout) : candidates.filter((it) => isWaitingChange(it, rollout));
}

/** The entries that are blamed for the failure; if there are none, the entries that it blocks. */
function selectForFailure(entries: readonly Entry[], { failure, key }: Rollout): readonly Entry[] {
  const isNewFailure = failure?.standingSinceMs === undefined;
  // An entry counts if it got its state with this commit. For a new failure, so does one that may have changed any bundle.
  const affected = entries.filter(({ state, bundles }) => state.commit === key.commit || (isNewFailure && bundles === undefined));
  const failed = affected.filter((it) => it.state.status === "failed");
  return failed.length > 0 ? failed : affected.filter((it) => it.state.status === "heldUp");
}

function isWaitingChange(entry: Entry, rollout: Rollout): boolean {
  const isOpenChange = entry.state.status === "open" && mayHaveChanged(entry) && !changesNoBundle(entry);
  return isOpenChange && !isUnaffectedByCause(entry, rollout);
}

/**
 * True if the rollout has a Pod failure, but none of the entry's bundles has a problem. A Pod failure is reported immediately,
 * but not to a pull request whose own Pods are only starting.
 */
function isUnaffectedByCause({ bundles }: Entry, rollout: Rollout): boolean {
  const own = bundles?.flatMap((it) => rollout.targetBundles?.byName.get(it) ?? []);
  const isHealthy = (bundle: TargetBundle) =>
    (computeAppHealth(bundle, rollout).commitVerdict?.causeId ?? bundle.problem) === undefined;
  return rollout.causeId !== undefined && own?.every(isHealthy) === true;
}

/** The open pull requests whose bundles are not updating, failed or paused on any cluster (`Rows.settling`). */
export function listSettlingPullRequests(
  { entries }: Ledger,
  { rule, rollout }: Pick<MessageParams, "rule" | "rollout">,
): readonly number[] {
  const runs = ({ bundles }: Entry) => {
    const { updating, failed, paused } = (bundles && rollout.targetBundles?.countClusters(bundles)) ?? rollout.clusters;
    return updating + failed + paused === 0;
  };
  return entries.filter((it) => isEntryOpen(it.state) && mayShowProgress(it, rule) && runs(it)).map((it) => it.number);
}
