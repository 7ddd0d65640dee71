import { quotePrintable } from "../../fields/format-value.ts";

export const plainTextHint = "For plain text, set contentType: text/plain.";

/** True if a body has no JSON object with a key, so that its author probably did not mean JSON. */
export function looksLikeText(body: string): boolean {
  return !/\{\s*"/.test(body);
}

/** Shows how to define a target for a stage. `stage` is what the user gave as the stage's name, and may be any value. */
export function formatStageHint(stage: unknown): string {
  const name = quotePrintable(typeof stage === "string" ? stage : "production");
  return (
    `A stage is not selected by its name. If its clusters have an env label, set targets: [{ name: ${name}, match: { clusterSelector: { matchLabels: { env: ${name} } } } }]. ` +
    `To filter a single destination instead, set when: stage == ${name}.`
  );
}
