import { sanitizeText } from "../fleet/raw-value.ts";

/** The kinds of causes, the most informative first. A "slow" Pod may only be starting, and each other kind is a failure. */
export const podCauseKinds = ["image", "configuration", "memory", "crash", "scheduling", "slow"] as const;

/** What one Pod or container shows. */
export interface PodFinding {
  readonly kind: (typeof podCauseKinds)[number];
  readonly text: string;
  /** Set if a container has ended at least twice within a few minutes. */
  readonly isCrashLoop?: true;
}

export interface FindingFormatter {
  /** What the sentence begins with. */
  readonly subject: string;
  /** Makes a text from a Pod safe to show. Every such text must pass through here; all other words are Signalman's own. */
  readonly quote: (value: unknown) => string;
}

/** A pattern in a message, Signalman's text for it, and the kind if it is not the default. */
export type MessagePattern = readonly [pattern: RegExp, text: string, kind?: PodFinding["kind"]];

export const quoteMax = 100;
/** Messages can be long: the kubelet joins one error for each credential, and a scheduler may list hundreds of taints. */
const messageMax = 30_000;

/** A Pod's unredacted message, so that patterns can match it. It may contain secrets, and must never be shown. */
export function readRawMessage(value: unknown): string {
  return typeof value === "string" ? sanitizeText(value, messageMax) : "";
}
