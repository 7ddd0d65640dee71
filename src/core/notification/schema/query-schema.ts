import { mapOf, text } from "../../fields/shared-schemas.ts";

const parametersMax = 10;

const word = (what: string, code: "InvalidName" | "InvalidUrl") =>
  text({ max: 100, pattern: "^[A-Za-z0-9_.~-]+$", code, allowed: `${what}. Use letters, digits and _ . ~ -`, isSecret: true });

/** Names and values need no encoding, so they are put into a URL as they are. */
export const querySchema = mapOf(word("the name of a parameter", "InvalidName"), word("the value of a parameter", "InvalidUrl"), {
  max: parametersMax,
}).describe(
  'Parameters to set in the URL, also in one from a Secret, like wait: "true". Its other parameters stay. They are no templates. Default: none.',
);
