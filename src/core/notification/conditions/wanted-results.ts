import type { ValueShape } from "../../template/shape.ts";

/** The types that an expression's result may have, and the texts of the error messages for a wrong expression. */
export interface WantedResult {
  readonly kinds: readonly ValueShape["kind"][];
  /** The end of the message "This is a list, …". */
  readonly remedy: string;
  /** The end of the message "This is not CEL. Write …". */
  readonly example: string;
}

export const wantedResults = {
  condition: {
    kinds: ["boolean"],
    remedy: "not true or false. Compare it with something.",
    example: "a comparison, like rollout.clusters.total > 1",
  },
  value: {
    kinds: ["text", "number"],
    remedy: "not a string or a number. Name one field, like answer.id.",
    example: "a field of the answer without braces, like answer.id",
  },
} as const satisfies Readonly<Record<string, WantedResult>>;
