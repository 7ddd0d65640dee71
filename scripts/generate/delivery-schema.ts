import { z } from "zod";
import type { DeliverySpec } from "../../src/core/delivery/stream/delivery-document.ts";

const count = (what: string) => z.number().int().min(0).describe(what);
const name = (what: string) => z.string().max(253).describe(what);

/** The spec of a Delivery. Only Signalman writes it. The bounds are far above those of the program (core/limits.ts). */
export const deliverySpecSchema = z
  .strictObject({
    notification: z
      .strictObject({
        kind: z.enum(["Notification", "ClusterNotification"]),
        namespace: name('"" for a ClusterNotification.'),
        name: name("metadata.name."),
      })
      .describe("The Notification that defines the destination."),
    destination: name("spec.destinations[].name of the Notification."),
    shard: name('The shard that writes this Delivery; "" for the GitRepos without the label fleet.cattle.io/shard-ref.'),
    part: count("The number of this part. A part holds at most 80 KiB; more streams go into another part."),
    pending: count("Streams with messages still to send."),
    failing: count("Streams that cannot send their messages."),
    // Absent in what an earlier version stores, which may run beside this one while it is replaced.
    abandoned: count("Messages of these streams that were given up: retried for 72 h, or dropped from a full queue.").optional(),
    streamCount: count("Streams in this part."),
    lastSentTime: z.string().max(40).describe('When the last message was sent, ISO 8601; "" if none was sent.'),
    lastError: z.string().max(32_768).describe('The error of one failing stream; "" if no stream fails.'),
    streams: z
      .array(z.string().max(262_144))
      .max(1_000)
      .describe(
        "One JSON string for each stream: what its receiver is known to have seen, what it may have seen, and what is still to be sent.",
      ),
  })
  .describe("Identifies the streams stored here. Deleting a Delivery resets them; earlier events are not reported again.");

type Written = z.output<typeof deliverySpecSchema>;
/** Does not compile where the program writes what the schema does not take. */
export const takesWhatIsWritten: (spec: DeliverySpec) => Written = (spec) => ({ ...spec, streams: [...spec.streams] });
