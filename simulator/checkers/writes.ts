import { namespace, notificationName, receivers } from "../simulation/simulated-notification.ts";
import { teamName } from "../simulation/simulated-team.ts";
import type { Comment, Status } from "../simulation/ledger.ts";
import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import type { Checker, Violation } from "./violation.ts";
import { tableRows } from "../world/comment-table.ts";

const windowMs = 10_000;
/** The writes of one Delivery allowed in a window, beyond one per webhook message. They cover acknowledgements and retries. */
const savesMax = 20;

/**
 * The writes of a mark or comment allowed beyond one per event in the world. They cover the start, progress, a failure on one
 * cluster and on all, a cluster that misses check-ins and becomes offline, and the redeployment at the end of a world.
 */
const marksMax = 7;

/** Checks the number of writes: per time window for a Delivery, and per event in the world for marks and comments. */
export const writes: Checker<SimulatedWorld> = (world) => [...saves(world), ...marks(world)];

function saves(world: SimulatedWorld): Violation[] {
  const byName = Map.groupBy(world.ledger.of("save"), ({ name }) => name);
  const hooks = Map.groupBy(world.ledger.of("hook"), ({ receiver }) => receiver);
  return [...byName].flatMap(([name, written]) => {
    const told = hooks.get(receiverOf(name)) ?? [];
    return written.flatMap(({ ms }, index): Violation[] => {
      const allowed = savesMax + told.filter((it) => it.ms >= ms && it.ms < ms + windowMs).length;
      const last = written[index + allowed];
      if (last === undefined || last.ms - ms >= windowMs) return [];
      return [{ promise: "writes", ms, text: `${name} was written more than ${allowed} times within ${windowMs} ms` }];
    });
  });
}

/** The receiver whose messages a Delivery stores; "" for marks and comments on GitHub. */
function receiverOf(delivery: string): string {
  const of = {
    [`${notificationName}-news`]: receivers.news,
    [`${notificationName}-clusters`]: receivers.clusters,
    [`${notificationName}-log`]: receivers.every,
    [`${notificationName}-chat`]: receivers.latest,
    [`${notificationName}-workflows`]: receivers.workflows,
    [`${teamName}-audit`]: receivers.team,
  };
  return Object.entries(of).find(([name]) => delivery.startsWith(`${namespace}/${name}-`))?.[1] ?? "";
}

/** Each row of a comment (one GitRepo in one target) may need its own write. */
function rowsOf(entry: Comment | Status | undefined): number {
  return entry?.kind === "comment" ? tableRows(entry.body).length : 0;
}

/** A mark or a comment may be rewritten for each event in the world, but not for each cluster's progress. */
function marks({ ledger, nowMs }: SimulatedWorld): Violation[] {
  const happened = [...ledger.of("told"), ...ledger.of("look")];
  const statuses = Map.groupBy(ledger.of("status"), (it) => `${it.context} of ${it.sha} (${it.place})`);
  const comments = Map.groupBy(ledger.of("comment"), (it) => `the comment ${it.id}`);
  return [...statuses, ...comments].flatMap(([mark, written]): Violation[] => {
    const [fromMs, toMs] = [written[0]?.ms ?? nowMs, written.at(-1)?.ms ?? nowMs];
    const allowed = marksMax + rowsOf(written.at(-1)) + happened.filter(({ ms }) => ms >= fromMs && ms <= toMs).length;
    if (written.length <= allowed) return [];
    return [{ promise: "writes", ms: fromMs, text: `${mark} was written ${written.length} times; ${allowed} are allowed` }];
  });
}
