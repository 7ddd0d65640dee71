import { z } from "zod";
import type { NotificationStatus } from "../../src/kubernetes/notification-status.ts";

const condition = z.strictObject({
  type: z.string().max(316).describe("Ready: the Notification is valid. Delivering: its messages are being delivered."),
  status: z.enum(["True", "False", "Unknown"]).describe("Status of the condition."),
  reason: z.string().max(1_024).describe("Valid, or the reason code of the first problem (docs/reference/troubleshooting.md)."),
  message: z.string().max(32_768).describe("Human-readable details, including the fix."),
  lastTransitionTime: z.string().meta({ format: "date-time" }).describe("Time of the last status change."),
  observedGeneration: z.number().int().optional().describe("Spec generation that this condition describes."),
});

const count = (what: string) => z.number().int().min(0).describe(what);

const streams = z.strictObject({
  total: count("Total streams: one per destination, target and GitRepo."),
  pending: count("Streams with pending messages."),
  failing: count("Streams whose delivery is failing."),
});

const lastError = z.string().max(32_768).describe('Error of one failing stream, or "".');

const shard = z.strictObject({
  streams: streams.describe("The shard's stream counts."),
  lastSentTime: z.string().describe('Time of the shard\'s last delivery (RFC 3339); "" if there was none.'),
  lastError,
  reason: z.string().max(1_024).describe('Reason code of the delivery failure; "" if all messages are delivered.'),
  message: z.string().max(32_768).describe("Human-readable details of the delivery failure."),
});

/** The status that Signalman writes into a Notification. */
export const notificationStatusSchema = z.strictObject({
  observedGeneration: z.number().int().optional().describe("Spec generation that this status describes."),
  conditions: z
    .array(condition)
    .max(100)
    .optional()
    .meta({ "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["type"] })
    .describe("The Ready and Delivering conditions."),
  streams: streams.optional().describe("Stream counts."),
  lastSentTime: z.string().optional().describe("Time of the last delivery (RFC 3339), if any."),
  lastError: lastError.optional(),
  lastValid: z
    .strictObject({
      uid: z.string().describe("UID of the object."),
      generation: z.number().int().describe("Generation of the spec."),
      spec: z.string().describe('The spec as JSON; "" if it is larger than 256 KiB.'),
    })
    .optional()
    .describe("The last valid spec. It stays in effect while the current spec is invalid."),
  shards: z
    .record(z.string().max(63), shard)
    .optional()
    .describe(
      'Status of each shard, by name ("" for the default shard), if GitRepos are sharded. The other fields cover all shards.',
    ),
});

type Written = z.output<typeof notificationStatusSchema>;
/** Fails to compile if the program writes something that the schema does not accept. */
export const takesWhatIsWritten: (status: NotificationStatus) => Written = (status) => ({
  ...status,
  conditions: [...status.conditions],
});
