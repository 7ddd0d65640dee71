import { commitState } from "../message/status/status-description.ts";
import type { Observation } from "./observation.ts";
import { bundleCause } from "../message/sentences/cause-text.ts";
import { lowered } from "../text/letter-case.ts";
import { verdictWords } from "../message/sentences/verdict-words.ts";

const kinds: Readonly<Record<string, string>> = { NotReady: "not ready", Modified: lowered(verdictWords.edited.label) };

/** A status text about the first trouble, such as `Timer restarted, not ready: berlin: shop-web: the cause`. */
export function troubleText(opening: string, { troubles }: Observation): string {
  const [first] = troubles;
  if (first === undefined) return `${opening}: a bundle may have been unhealthy while it was not watched`;
  const names = [...new Set(troubles.map((it) => it.cluster))];
  const sentence = { opening: `${opening}, ${kinds[first.code] ?? "unhealthy"}`, names, cause: bundleCause(first) };
  return commitState("pending", sentence).description;
}
