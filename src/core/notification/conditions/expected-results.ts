import type { ValueShape } from "../../template/shape.ts";

/** The types that an expression's result may have, and the texts of the error messages for a wrong expression. */
export interface ExpectedResult {
  readonly kinds: readonly ValueShape["kind"][];
  /** The end of the message "This is a list, …". */
  readonly remedy: string;
  /** The end of the message "Invalid CEL: …. Use …". */
  readonly example: string;
}

export const expectedResults = {
  condition: {
    kinds: ["boolean"],
    remedy: "not a boolean. Use a comparison.",
    example: "a comparison, such as rollout.clusters.total > 1",
  },
  value: {
    kinds: ["text", "number"],
    remedy: "not a string or a number. Select a single field, such as answer.id.",
    example: "a response field without braces, such as answer.id",
  },
} as const satisfies Readonly<Record<string, ExpectedResult>>;
