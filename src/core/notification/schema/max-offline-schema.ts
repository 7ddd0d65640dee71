import { z } from "zod";
import { formatFoundValue } from "../../fields/format-value.ts";
import { addValidation } from "../../fields/shared-schemas.ts";

const percentage = "^[0-9]{1,2}%$";
const allowed = 'a non-negative integer or a percentage from "0%" to "99%"';

/** A number or a percentage, like Fleet's `maxUnavailable`. A CRD cannot express a union, so `validate` checks the type too. */
export const maxOfflineSchema = addValidation(z.unknown() as z.ZodType<number | string>, {
  validate: (value) => {
    const isValid = typeof value === "string" ? new RegExp(percentage).test(value) : Number.isSafeInteger(value) && value >= 0;
    const message = `${formatFoundValue(value)} is not ${allowed}. Use a value such as 3 (without quotes) or 10%.`;
    return isValid ? [] : [{ code: "UnknownValue", message }];
  },
}).meta({ "x-kubernetes-int-or-string": true, pattern: percentage, minimum: 0 });
