import { eventTypes } from "../../src/core/event-schema/event-types.ts";

const eventList = new RegExp(eventTypes.map((it) => `\`?${it}\`?`).join(", "), "g");

/** Replaces each list of all events in a page of the reference by a link to the table that explains them. */
export function withLinkedEvents(page: string): string {
  return page.replaceAll(eventList, "[event names](configuration.md#events)");
}
