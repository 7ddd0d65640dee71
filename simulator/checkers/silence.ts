import type { DestinationForm } from "../simulation/destination-forms.ts";
import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import { notificationName } from "../simulation/simulated-notification.ts";
import { gitRepoOf, isOfGroup, placeOf, type Writer, writersOf } from "./contexts.ts";
import { whoseStream } from "./told-event.ts";
import type { Checker, Violation } from "./violation.ts";

/** A webhook, comment or status that was sent. */
interface Told {
  readonly ms: number;
  readonly sinceMs: number;
  /** The destinations that may have sent the message. */
  readonly writers: readonly Writer[];
  readonly gitRepo: string;
  readonly what: string;
  /** Whether a destination with these settings can have sent the message. */
  readonly isWritten: (form: DestinationForm) => boolean;
}

/**
 * The marks that finalize what a deleted GitRepo left open: a commit that ran but was still pending, and its active deployment.
 */
const closings = new Set(["Deployed before the GitRepo was deleted", "No longer deployed"]);

/**
 * Checks that no message about a GitRepo is started while it is muted, or while the Notification is suspended, deleted or does
 * not select it. The same applies to a removed destination, a previous context and a previous URL. Exceptions:
 * - Statuses may state that reporting has stopped, and requests in flight may arrive.
 * - The remaining messages of a deleted GitRepo are sent. A changed selector cannot be matched against it, and a new process
 *   cannot detect that it was muted.
 */
export const silence: Checker<SimulatedWorld> = ({ notifications, ledger, gitRepos, staleMaxMs }) => {
  const told: readonly Told[] = [
    ...ledger.of("hook").map((it) => {
      const { gitRepo, ...writer } = whoseStream(it.stream);
      const isWritten = (form: DestinationForm) => form.isMoved === it.isMoved;
      return { ...it, gitRepo, writers: [writer], what: `${it.stream} ${it.sequence}`, isWritten };
    }),
    ...ledger.of("comment").map((it) => {
      const writers = [{ by: notificationName, destination: "pr" }];
      return { ...it, writers, gitRepo: "", what: `a comment on ${it.repository}#${it.number}`, isWritten: () => true };
    }),
    ...ledger.of("status").flatMap((it) => {
      const { context, state, sha } = it;
      if (state === "error" || closings.has(it.description)) return [];
      const gitRepo = isOfGroup(context) ? "" : gitRepoOf(context);
      const isWritten = ({ place }: DestinationForm) => place === placeOf(context);
      return [{ ...it, writers: writersOf(context), gitRepo, what: `${state} on ${sha} (${context})`, isWritten }];
    }),
  ];
  const mayTell = ({ ms, sinceMs, gitRepo, isWritten }: Told, { by, destination }: Writer): boolean => {
    const notification = notifications.find((it) => it.name === by);
    if (notification === undefined) return false;
    const absences = gitRepos.find((it) => it.name === gitRepo)?.absences ?? [];
    const goneMs = absences.find((it) => it.fromMs <= ms && ms <= it.toMs + staleMaxMs)?.fromMs ?? Infinity;
    const isSilent = notification
      .silencesOf(gitRepo)
      // The product receives a GitRepo's annotation through its watch, which may lag.
      .filter(({ why, fromMs, toMs }) => fromMs + (why === "muted" ? staleMaxMs : 0) < sinceMs && ms < toMs)
      .some(({ why, fromMs }) => why === "off" || (why === "muted" ? goneMs === Infinity : goneMs > fromMs));
    // Once a GitRepo is being deleted, changes to the destination no longer apply to it.
    const forms = notification.forms.during(destination, [Math.min(sinceMs, goneMs), ms]);
    return !isSilent && forms.some((it) => it.isThere && isWritten(it));
  };
  return told.flatMap((it): Violation[] => {
    if (it.writers.some((writer) => mayTell(it, writer))) return [];
    const who = it.writers.map(({ by, destination }) => `${by}/${destination}`).join(" and ");
    const text = `${it.what} was told while ${who} was suspended, gone, about others, or written otherwise`;
    return [{ promise: "silence", ms: it.ms, text }];
  });
};
