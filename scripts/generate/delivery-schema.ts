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
        namespace: name('Namespace of the Notification; "" for a ClusterNotification.'),
        name: name("metadata.name."),
      })
      .describe("The Notification that defines the destination."),
    destination: name("spec.destinations[].name of the Notification."),
    shard: name('The shard that writes this Delivery; "" for the GitRepos without the label fleet.cattle.io/shard-ref.'),
    part: count("Index of this part. A part holds at most 80 KiB; additional streams are stored in another part."),
    pending: count("Streams with pending messages."),
    failing: count("Streams whose delivery is failing."),
    // Absent in what an earlier version stores, which may run beside this one while it is replaced.
    abandoned: count(
      "Number of messages that were abandoned after 72 hours of retries, or dropped from a full queue.",
    ).optional(),
    streamCount: count("Streams in this part."),
    lastSentTime: z.string().max(40).describe('Time of the last delivery (ISO 8601); "" if there was none.'),
    lastError: z.string().max(32_768).describe('Error of one failing stream, or "".'),
    streams: z
      .array(z.string().max(262_144))
      .max(1_000)
      .describe("One JSON string per stream, with its confirmed, unconfirmed and pending messages."),
  })
  .describe("Identifies the streams stored here. Deleting a Delivery resets them; earlier events are not reported again.");

type Written = z.output<typeof deliverySpecSchema>;
/** Does not compile where the program writes what the schema does not take. */
export const takesWhatIsWritten: (spec: DeliverySpec) => Written = (spec) => ({ ...spec, streams: [...spec.streams] });
