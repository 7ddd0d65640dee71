import { reasonCodes } from "./reason-codes.ts";
import type { Reason } from "../rollout.ts";

/** `C  shop-web on c7: the agent has not applied the new content`: one line without Fleet's own message. */
export function reasonSentence({ code, bundle, cluster }: Reason): string {
  const { part, sentence } = reasonCodes[code];
  const about = [bundle, cluster].filter((it) => it !== "").join(" on ");
  return `${part}  ${about === "" ? "" : `${about}: `}${sentence}`;
}

/**
 * `Fleet has not given the change to the cluster (bundle shop-web, cluster c7)`. Names no duration, so that the text of a failure
 * stays the same and is reported once.
 */
export function overdueSentence({ code, bundle, cluster, message }: Reason): string {
  const about = [bundle === "" ? "" : `bundle ${bundle}`, cluster === "" ? "" : `cluster ${cluster}`].filter((it) => it !== "");
  const place = about.length === 0 ? "" : ` (${about.join(", ")})`;
  return `${reasonCodes[code].overdue}${place}${message === "" ? "" : `: ${message}`}`;
}
