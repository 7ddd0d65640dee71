import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import type { ObservedWorld } from "./observed-world.ts";
import { blame } from "./blame.ts";
import { bounds } from "./bounds.ts";
import { changed } from "./changed.ts";
import { clusters } from "./clusters.ts";
import { containment } from "./containment.ts";
import { continuity } from "./continuity.ts";
import { conversations } from "./conversations.ts";
import { desired } from "./desired.ts";
import { everyMessage } from "./every-message.ts";
import { everyState } from "./every-state.ts";
import { groups } from "./groups.ts";
import { fencing } from "./fencing.ts";
import { memory } from "./memory.ts";
import { news } from "./news.ts";
import { noDuplicates } from "./no-duplicates.ts";
import { nothingLost } from "./nothing-lost.ts";
import { outcomeKept } from "./outcome-kept.ts";
import { order } from "./order.ts";
import { pendings } from "./pendings.ts";
import { statusesByApp } from "./statuses-by-app.ts";
import { targets } from "./targets.ts";
import { truth } from "./truth.ts";
import { silence } from "./silence.ts";
import { rateLimits } from "./rate-limits.ts";
import { falseRejections, refusals } from "./refusals.ts";
import { rest } from "./rest.ts";
import type { Violation } from "./violation.ts";
import { webhookIdentity } from "./webhook-identity.ts";
import { writes } from "./writes.ts";

/** Checkers that need only the receivers' records and the stored Deliveries. */
const visible = [
  truth,
  order,
  nothingLost,
  statusesByApp,
  noDuplicates,
  webhookIdentity,
  continuity,
  pendings,
  containment,
  conversations,
  groups,
  desired,
  everyMessage,
  bounds,
];
/** Checkers that need the internals of a simulated world. */
const inside = [
  blame,
  changed,
  targets,
  everyState,
  outcomeKept,
  fencing,
  rateLimits,
  refusals,
  falseRejections,
  silence,
  news,
  clusters,
  writes,
  memory,
  rest,
];

/** Every violation of a guarantee in a world, sorted by time. */
export function check(world: SimulatedWorld): readonly Violation[] {
  return [...checkVisible(world), ...inside.flatMap((checker) => checker(world))].sort((a, b) => a.ms - b.ms);
}

/** The violations that receivers and stored Deliveries show, sorted by time. Works for simulated and for real processes. */
export function checkVisible(world: ObservedWorld): readonly Violation[] {
  return visible.flatMap((checker) => checker(world)).sort((a, b) => a.ms - b.ms);
}
