import type { Rule } from "../../notification/rule.ts";
import type { Knowledge } from "./knowledge.ts";
import { traitsOf } from "../stream/traits.ts";
import { requeueUnplaced } from "./requeue-unplaced.ts";
import { saysDeployed } from "../stream/said.ts";
import { type DeliveryState, markUnsaved } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";

/**
 * Resolves the state that a former Lease holder or a lost answer left open, before a rollout is compared with it. Usually there
 * is nothing to do. Returns the number of messages that fell off the queue.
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
 * Moves `pullRequestBase` back if the end of a rollback may have been reported, so that the next commit names the removed pull
 * requests again. Must run before the next intent, which may overwrite the rollback's position.
 */
function followBack(stream: StreamState, rule: Rule, knowledge: Knowledge): void {
  if (!traitsOf(rule.config.type).namesPullRequests) return;
  const last = stream.possible.at(-1);
  if (last === undefined || last.rolledBackFrom === "" || (last.event !== "any" && !saysDeployed(last.event))) return;
  if (stream.pullRequestBase === "" || last.commit === stream.pullRequestBase) return;
  if (knowledge.relation(stream.pullRequestBase, last.commit) === "behind") stream.pullRequestBase = last.commit;
}
