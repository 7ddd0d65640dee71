/** Counts of what a reflector has seen, for metrics and tests. Counters only grow. */
export interface ReflectorStats {
  /** Lists that were read to their end. */
  lists: number;
  /** Lists that were made to check a healthy watch. */
  checks: number;
  /** Changes that those checks found and the watch had missed. Includes objects deleted between the watch and the list. */
  missed: number;
  /** Watches that were opened. */
  watches: number;
  /** Watch events, excluding bookmarks. */
  events: number;
  bookmarks: number;
  /** Events for a version that was already known. */
  duplicates: number;
  /** Changes that were reported. */
  changes: number;
  /** Lists and watches that failed. */
  failures: number;
  /** Watches that were closed because no data arrived. */
  silences: number;
  /** Times that our resourceVersion had expired (410). */
  expirations: number;
  /** Objects without uid or resourceVersion, and unknown types of events. */
  unreadable: number;
  /** Objects above the size limit. */
  oversized: number;
  projectionFailures: number;
  changesRefused: number;
  /** When data last arrived from the server, in ms since the epoch; 0 if none has. */
  lastHeardMs: number;
}

export function newReflectorStats(): ReflectorStats {
  return {
    lists: 0,
    checks: 0,
    missed: 0,
    watches: 0,
    events: 0,
    bookmarks: 0,
    duplicates: 0,
    changes: 0,
    failures: 0,
    silences: 0,
    expirations: 0,
    unreadable: 0,
    oversized: 0,
    projectionFailures: 0,
    changesRefused: 0,
    lastHeardMs: 0,
  };
}
