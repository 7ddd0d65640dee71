import { z } from "zod";
import { durationText } from "../../fields/duration-schema.ts";

/** A settle time beyond this would hide deployments rather than confirm them. */
const settleMaxMs = 600_000;
/** The limit for grace periods and deadlines. A week covers maintenance windows and long canaries. */
const deadlineMaxMs = 604_800_000;
/** A deadline below this is over before Fleet has polled once. */
const notReadyDeadlineMinMs = 1_000;

/** The durations for judging a rollout and for waiting for the order of commits. All are optional: see `timingDefaults`. */
export const timingSchema = z
  .strictObject({
    settle: durationText({ minMs: 0, maxMs: settleMaxMs }).describe(
      "How long everything must stay ready before a success is reported. Default 15s.",
    ),
    errorGrace: durationText({ minMs: 0, maxMs: deadlineMaxMs }).describe(
      "How long an error on a cluster may last before it counts as a failure. Fleet recovers from many errors by itself. Values below 10s count as 10s. Default 3m, and 10s for errors that no retry fixes, such as an invalid manifest.",
    ),
    notReadyDeadline: durationText({ minMs: notReadyDeadlineMinMs, maxMs: deadlineMaxMs }).describe(
      "How long a bundle may stay not ready, or a rollout make no progress, before it counts as a failure. Default 10m.",
    ),
    maxHold: durationText({ minMs: 0, maxMs: deadlineMaxMs }).describe(
      "How long a webhook message waits if the git host cannot be asked which commit is newer. Default 10m.",
    ),
  })
  .partial()
  .describe("The durations that decide when a rollout counts as deployed or failed.");
