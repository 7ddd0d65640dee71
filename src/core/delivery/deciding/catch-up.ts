import type { Rule } from "../../notification/rule.ts";
import type { Knowledge } from "./knowledge.ts";
import { traitsOf } from "../stream/traits.ts";
import { requeueUnplaced } from "./requeue-unplaced.ts";
import { saysDeployed } from "../stream/said.ts";
import { type DeliveryState, markUnsaved } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";

/**
 * What a former holder of the Lease, or an answer that never came, has left open in a stream is settled before anything new is compared with it. Mostly there
 * is nothing. Returns how many messages fell off the queue.
 */
export function catchUp(
  state: DeliveryState,
  { stream, rule, knowledge }: { stream: StreamState; rule: Rule; knowledge: Knowledge },
  now: number,
): number {
  const unplaced = stream.unplaced.length;
  const fallenOff = requeueUnplaced({ stream, rule }, knowledge);
  if (stream.unplaced.length < unplaced) markUnsaved(state, stream, { isUrgent: false, now });
  followBack(stream, rule, knowledge);
  return fallenOff;
}

/**
 * A step back that may have been told to its end, whatever its answer was, took pull requests away: those that come after the commit at which it ended come
 * in with the next one. Before anything else is intended, which makes it forgotten.
 */
function followBack(stream: StreamState, rule: Rule, knowledge: Knowledge): void {
  if (!traitsOf(rule.config.type).namesPullRequests) return;
  const last = stream.possible.at(-1);
  if (last === undefined || last.rolledBackFrom === "" || (last.event !== "any" && !saysDeployed(last.event))) return;
  if (stream.pullRequestBase === "" || last.commit === stream.pullRequestBase) return;
  if (knowledge.relation(stream.pullRequestBase, last.commit) === "behind") stream.pullRequestBase = last.commit;
}
