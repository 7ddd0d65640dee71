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

// Selects the ledger entries that a message lists.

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
  const showsStatus = showsEntryStatus(rule);
  if (event === "GitRepoRolledBack") return entries.filter((it) => it.state.status === "rolledBack" && isUpdated(it));
  // A message about another bundle's outcome acknowledged the entries that were open then, without reporting them.
  const isUnreported = ({ bundles, state }: Entry) =>
    event === "GitRepoWaiting" && bundles !== undefined && rollout.startedMs - state.ms < rule.timing.notReadyDeadlineMs;
  const needsNewStatus = (it: Entry) => it.state.changedSince === undefined && (isUpdated(it) || isUnreported(it));
  const present = entries.filter((it) => !isEntryAbsent(it) && (!showsStatus || needsNewStatus(it)));
  // A list includes each pull request only once, even if it fails and recovers later.
  if (event === "GitRepoReady")
    return present.filter(
      (it) => isEntrySuccessful(it.state) && (showsStatus || (it.firstSuccess?.version ?? 0) > received.reportedVersion),
    );
  if (event === "GitRepoDeploying")
    return present.filter((it) => !showsStatus && isEntryOpen(it.state) && mayShowProgress(it, rule));
  if (!isFailureEvent(event))
    return present.filter(
      (it) => it.state.status === "open" && mayHaveChanged(it) && !changesNoBundle(it) && !isUnaffectedByCause(it, rollout),
    );
  const isPreexisting = rollout.failure?.standingSinceMs !== undefined;
  // An entry counts if it got its state with this commit. For a new failure, so does one that may have changed any bundle.
  const affected = present.filter(
    ({ state, bundles }) => (!isPreexisting && bundles === undefined) || state.commit === rollout.key.commit,
  );
  const failed = affected.filter((it) => it.state.status === "failed");
  return failed.length > 0 ? failed : affected.filter((it) => it.state.status === "heldUp");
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

/** See `Rows.settling`. */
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
