import { isOnHost } from "../../destination/kinds.ts";
import type { Rule } from "../../notification/rule.ts";
import { type EndpointAddress, getRuleAddress } from "../stream/endpoint.ts";
import type { StreamState } from "../stream/stream.ts";

/** The address is needed whenever a stream is visited, and parsing a URL is expensive. A webhook's streams share one entry. */
const addressCache = new WeakMap<
  StreamState | Rule,
  { rule: Rule; repo: string; isUnchanged: boolean; address: EndpointAddress }
>();

export function getHeadAddress(stream: StreamState, rule: Rule): EndpointAddress {
  const isPerStream = isOnHost(rule.config);
  const key = isPerStream ? stream : rule;
  const repo = isPerStream ? stream.repo : "";
  const isUnchanged = isPerStream && hasOnlyUnchanged(stream);
  const cached = addressCache.get(key);
  if (cached?.rule === rule && cached.repo === repo && cached.isUnchanged === isUnchanged) return cached.address;
  const address = getRuleAddress(rule, repo, { isUnchanged });
  addressCache.set(key, { rule, repo, isUnchanged, address });
  return address;
}

/** True if nothing urgent is queued. Under `order: every`, a "No changes" is as urgent as the change that waits behind it. */
export function hasOnlyUnchanged({ queue }: StreamState): boolean {
  return queue.every((it) => it.isUnchanged === true);
}
