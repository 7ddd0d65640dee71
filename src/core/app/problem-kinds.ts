import type { EventType } from "../event-schema/event-types.ts";
import type { Severity } from "./health.ts";

/** Something that stops deployments or harms an app. */
export interface ProblemKind {
  readonly begins: EventType;
  readonly ends: readonly EventType[];
  /** True if it pages the on-call engineer. */
  readonly pages: boolean;
}

const failureEvents = { begins: "AppFailed", ends: ["AppRecovered", "AppRemoved"] } as const;

/**
 * Which receivers are notified of which problems. A chat gets every row, and a pager only the rows that page. The presets and the
 * group mentions read this table. The chart's alert rules are YAML, so a test compares them with it.
 */
export const problemKinds = {
  /** A rollout has failed, or an app that ran has fewer than half of its Pods. */
  down: { ...failureEvents, pages: true },
  /** Fleet's Job fails, or its controller is down. */
  blocked: { ...failureEvents, pages: true },
  /** An app is ready, and differs from git. */
  edited: { ...failureEvents, pages: false },
  /** Pods show a problem within the grace period, or some of an app's Pods are unavailable while at least half still serve. */
  warning: { begins: "AppWarning", ends: ["AppRecovered"], pages: false },
  silent: { begins: "ClusterOffline", ends: ["ClusterOnline", "ClusterRemoved"], pages: true },
  left: { begins: "ClusterRemoved", ends: [], pages: false },
  unreadable: { begins: "GitRepoUnreadable", ends: ["GitRepoReadable"], pages: false },
  behind: { begins: "GitRepoBehind", ends: ["GitRepoCaughtUp"], pages: false },
} as const satisfies Record<Severity, ProblemKind> & Record<string, ProblemKind>;

const all: readonly ProblemKind[] = Object.values(problemKinds);

/** The distinct events that begin or end the problems which match `test`. */
export function listProblemEvents(test: (kind: ProblemKind) => boolean = () => true): readonly EventType[] {
  return [...new Set(all.filter(test).flatMap((it) => [it.begins, ...it.ends]))];
}

/** True if the event begins a problem that pages. For AppFailed, that also depends on the severity. */
export function mayPage(event: EventType): boolean {
  return all.some((it) => it.begins === event && it.pages);
}
