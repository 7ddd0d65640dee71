/** A reflector's counters, for metrics and tests. They only grow. */
export class ReflectorStats {
  /** Lists that were read to their end. */
  lists = 0;
  /** Lists that were made to check a healthy watch. */
  checks = 0;
  /** Changes that those checks found and the watch had missed. Includes objects deleted between the watch and the list. */
  missed = 0;
  /** Watches that were opened. */
  watches = 0;
  /** Watch events, excluding bookmarks. */
  events = 0;
  bookmarks = 0;
  /** Events for a version that was already known. */
  duplicates = 0;
  /** Changes that were reported. */
  changes = 0;
  /** Lists and watches that failed. */
  failures = 0;
  /** Watches that were closed because no data arrived. */
  idleTimeouts = 0;
  /** Times that our resourceVersion had expired (410). */
  expirations = 0;
  /** Objects without uid or resourceVersion, and unknown types of events. */
  unreadable = 0;
  /** Objects above the size limit. */
  oversized = 0;
  projectionFailures = 0;
  callbackErrors = 0;
  /** When data last arrived from the server, in ms since the epoch; 0 if none has. */
  lastDataMs = 0;
}
