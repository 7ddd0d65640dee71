import { createMapSchema, createTextSchema } from "../../fields/shared-schemas.ts";

const parametersMax = 10;

const createTokenSchema = (what: string, code: "InvalidName" | "InvalidUrl") =>
  createTextSchema({
    max: 100,
    pattern: "^[A-Za-z0-9_.~-]+$",
    code,
    allowed: `${what}. Use letters, digits and _ . ~ -`,
    isSecret: true,
  });

/** Names and values need no encoding, so they are put into a URL as they are. */
export const querySchema = createMapSchema(
  createTokenSchema("a valid parameter name", "InvalidName"),
  createTokenSchema("a valid parameter value", "InvalidUrl"),
  {
    max: parametersMax,
  },
).describe(
  'Query parameters to set in the URL (including a URL from a Secret), such as wait: "true". Other parameters are preserved. Templates are not supported.',
);
