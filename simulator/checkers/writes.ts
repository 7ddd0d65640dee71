import { namespace, notificationName, receivers } from "../simulation/simulated-notification.ts";
import { teamName } from "../simulation/simulated-team.ts";
import type { Comment, Status } from "../simulation/ledger.ts";
import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import type { Checker, Violation } from "./violation.ts";

const windowMs = 10_000;
/** Writes of one Delivery within a window beside one for each webhook's message: acknowledgements, and what failed and is tried again. */
const savesMax = 20;

/**
 * Writes of a mark or a comment beside one for each thing that happened meanwhile: it begins, is under way, fails on one cluster and on all, and a cluster that
 * fell silent before is offline; at the end of a world all is applied anew.
 */
const marksMax = 7;

/** Writes stay few: of a Delivery in a span of time, and of what GitHub shows, whose text follows what happens. */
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

/** Each row of a comment, of a GitRepo in a target, comes by itself. */
function rowsOf(entry: Comment | Status | undefined): number {
  return entry?.kind === "comment" ? entry.body.split("\n").filter((it) => it.startsWith(`| ${namespace}/`)).length : 0;
}

/** A mark or a comment is written anew where something happened in the world, and not for each cluster on the way. */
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
