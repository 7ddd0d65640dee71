import { isOnHost } from "../../destination/kinds.ts";
import type { Rule } from "../../notification/rule.ts";
import { type Address, addressOf } from "../stream/endpoint.ts";
import type { StreamState } from "../stream/stream.ts";

/** A cache: each visit to a stream needs its address, and parsing a URL is expensive. A webhook's streams share one entry. */
const addresses = new WeakMap<StreamState | Rule, { rule: Rule; repo: string; isUnchanged: boolean; address: Address }>();

/** The address of the stream's first message. */
export function nextAddress(stream: StreamState, rule: Rule): Address {
  const isOwn = isOnHost(rule.config);
  const key = isOwn ? stream : rule;
  const repo = isOwn ? stream.repo : "";
  const isUnchanged = isOwn && hasOnlyUnchanged(stream);
  const known = addresses.get(key);
  if (known?.rule === rule && known.repo === repo && known.isUnchanged === isUnchanged) return known.address;
  const address = addressOf(rule, repo, { isUnchanged });
  addresses.set(key, { rule, repo, isUnchanged, address });
  return address;
}

/** True if nothing urgent is queued. Under `order: every`, a "No changes" is as urgent as the change that waits behind it. */
export function hasOnlyUnchanged({ queue }: StreamState): boolean {
  return queue.every((it) => it.isUnchanged === true);
}
