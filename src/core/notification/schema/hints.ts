import { quotePrintable } from "../../fields/format-value.ts";

export const plainTextHint = "For plain text, set contentType: text/plain.";

/** True if a body has no JSON object with a key, so that its author probably did not mean JSON. */
export function looksLikeText(body: string): boolean {
  return !/\{\s*"/.test(body);
}

/** Shows the target for a stage. `stage` is what the user wrote in place of its name, and may be anything. */
export function formatStageHint(stage: unknown): string {
  const name = quotePrintable(typeof stage === "string" ? stage : "production");
  return (
    `A stage is not selected by its name. If its clusters have an env label, set targets: [{ name: ${name}, match: { clusterSelector: { matchLabels: { env: ${name} } } } }]. ` +
    `To filter a single destination instead, set when: stage == ${name}.`
  );
}
