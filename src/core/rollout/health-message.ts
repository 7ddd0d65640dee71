import type { Health } from "./health.ts";

/**
 * Fleet's message about the problem, with "not ready since" if the message shows only progress. Uses a time and not a duration,
 * so that the text stays the same while the problem lasts.
 */
export function healthMessage({ code, message, errorMessage, brokenMs, isResourceError }: Health): string {
  if (errorMessage !== "") return errorMessage;
  const isProgress = code === "NotReady" && !isResourceError && message !== "" && Number.isFinite(brokenMs);
  return isProgress ? `not ready since ${minuteOf(brokenMs)}: ${message}` : message;
}

/** `07:47 UTC`. */
function minuteOf(ms: number): string {
  return `${new Date(ms).toISOString().slice(11, 16)} UTC`;
}
