import { z } from "zod";
import type { NotificationStatus } from "../../src/kubernetes/notification-status.ts";

const condition = z.strictObject({
  type: z.string().max(316).describe("Ready: the Notification can be used. Delivering: its messages arrive."),
  status: z.enum(["True", "False", "Unknown"]),
  reason: z
    .string()
    .max(1_024)
    .describe("One word: Valid, or the code of the first problem (docs/reference/troubleshooting.md)."),
  message: z.string().max(32_768).describe("What is wrong, what is allowed, and what to do."),
  lastTransitionTime: z.string().meta({ format: "date-time" }).describe("When status last changed."),
  observedGeneration: z.number().int().optional().describe("The generation of the spec that this condition describes."),
});

const count = (what: string) => z.number().int().min(0).describe(what);

const streams = z.strictObject({
  total: count("The number of streams: one for each destination, target and GitRepo."),
  pending: count("Streams with messages still to send."),
  failing: count("Streams that cannot send their messages."),
});

const lastError = z.string().max(32_768).describe('The error of one failing stream; "" if no stream fails.');

const shard = z.strictObject({
  streams: streams.describe("The shard's stream counts."),
  lastSentTime: z.string().describe('When the shard last sent a message, RFC 3339; "" if it sent none.'),
  lastError,
  reason: z.string().max(1_024).describe('A code for why messages do not arrive; "" if all arrive.'),
  message: z.string().max(32_768).describe("The reason as a sentence."),
});

/** The status that Signalman writes into a Notification. */
export const notificationStatusSchema = z.strictObject({
  observedGeneration: z.number().int().optional().describe("The generation of the spec that this status describes."),
  conditions: z
    .array(condition)
    .max(100)
    .optional()
    .meta({ "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["type"] })
    .describe("Ready and Delivering."),
  streams: streams.optional().describe("The number of streams, and their state."),
  lastSentTime: z.string().optional().describe("When the last message was sent, RFC 3339; absent if none was sent."),
  lastError: lastError.optional(),
  lastValid: z
    .strictObject({
      uid: z.string().describe("The uid of the object that the spec belongs to."),
      generation: z.number().int().describe("The generation of that spec."),
      spec: z.string().describe('The spec as JSON; "" if it is larger than 256 KiB.'),
    })
    .optional()
    .describe("The last valid spec. It stays in effect while the current spec is invalid."),
  shards: z
    .record(z.string().max(63), shard)
    .optional()
    .describe(
      'If GitRepos are sharded, the status of each shard by name ("" for the default shard). The other fields cover all shards.',
    ),
});

type Written = z.output<typeof notificationStatusSchema>;
/** Does not compile where the program writes what the schema does not take. */
export const takesWhatIsWritten: (status: NotificationStatus) => Written = (status) => ({
  ...status,
  conditions: [...status.conditions],
});
