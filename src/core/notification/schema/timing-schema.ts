import { z } from "zod";
import { createDurationSchema } from "../../fields/duration-schema.ts";

/** A settle time beyond this would hide deployments rather than confirm them. */
const settleMaxMs = 600_000;
/** The limit for grace periods and deadlines. A week covers maintenance windows and long canaries. */
const deadlineMaxMs = 604_800_000;
/** A deadline below this is over before Fleet has polled once. */
const notReadyDeadlineMinMs = 1_000;

/** The durations for evaluating a rollout and for waiting for the order of commits. All are optional: see `timingDefaults`. */
export const timingSchema = z
  .strictObject({
    settle: createDurationSchema({ minMs: 0, maxMs: settleMaxMs }).describe(
      "How long all resources must stay ready before success is reported. Default: 15s.",
    ),
    errorGrace: createDurationSchema({ minMs: 0, maxMs: deadlineMaxMs }).describe(
      "How long a cluster error can last before it is reported as a failure. Fleet often recovers automatically. Values below 10s are treated as 10s. Default: 3m, or 10s for permanent errors such as an invalid manifest.",
    ),
    notReadyDeadline: createDurationSchema({ minMs: notReadyDeadlineMinMs, maxMs: deadlineMaxMs }).describe(
      "How long a bundle can remain not ready, or a rollout can stall, before it is reported as failed. Default: 10m.",
    ),
    maxHold: createDurationSchema({ minMs: 0, maxMs: deadlineMaxMs }).describe(
      "How long a webhook message is delayed if the git host cannot be queried for the commit order. Default: 10m.",
    ),
  })
  .partial()
  .describe("Durations that determine when a rollout is considered deployed or failed.");
