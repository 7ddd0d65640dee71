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
    // Optional, because an earlier version does not store it, and may still be running during an upgrade.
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
/** Fails to compile if the program writes something that the schema does not accept. */
export const takesWhatIsWritten: (spec: DeliverySpec) => Written = (spec) => ({ ...spec, streams: [...spec.streams] });
