import { z } from "zod";
import { limits } from "../../limits.ts";
import { addValidation, createMapSchema, createTextSchema } from "../../fields/shared-schemas.ts";

/** The limits for the entries of `matchLabels` and of `matchExpressions`, and for the values of one expression. */
const labelTermsMax = 20;
const labelValuesMax = 50;
/** Kubernetes' limit: 253 for the prefix, "/", 63 for the name. */
const labelKeyMax = 317;

const labelKeyPattern = "^([a-z0-9][-a-z0-9.]{0,252}/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$";

const labelKey = createTextSchema({
  max: labelKeyMax,
  pattern: labelKeyPattern,
  code: "InvalidName",
  allowed: 'a valid label key. Use letters, digits, "-", "_" and ".", at most 63 characters, after an optional "prefix/"',
});
const labelValue = createTextSchema({
  min: 0,
  max: limits.labelValueMax,
  pattern: "^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$",
  code: "InvalidName",
  allowed: 'a valid label value. Use letters, digits, "-", "_" and "."',
});

const operators = ["In", "NotIn", "Exists", "DoesNotExist"] as const;

const labelExpression = addValidation(
  z.strictObject({
    key: labelKey.describe("Label key."),
    operator: z
      .enum(operators)
      .describe(
        "In and NotIn compare the label with values. Exists and DoesNotExist check only the key. NotIn also matches if the label is absent.",
      ),
    values: z.array(labelValue).max(labelValuesMax).optional().describe("Values for In and NotIn."),
  }),
  {
    validate: ({ operator, values = [] }) => {
      const needsValues = operator === "In" || operator === "NotIn";
      if (needsValues === values.length > 0) return [];
      const message = needsValues
        ? `${operator} requires at least one value. Add values, or use Exists or DoesNotExist.`
        : `${operator} does not accept values. Remove values, or use In or NotIn.`;
      return [{ code: "InvalidSelector", path: ["values"], message }];
    },
    cel: [
      {
        rule: "self.operator in ['In', 'NotIn'] ? has(self.values) && self.values.size() > 0 : !has(self.values) || self.values.size() == 0",
        message: "In and NotIn require at least one value; Exists and DoesNotExist do not accept values",
        fieldPath: ".values",
      },
    ],
  },
);

/** A standard Kubernetes label selector. `objects` names the selected objects, in the plural. */
export const createSelectorSchema = (objects: string) =>
  z
    .strictObject({
      matchLabels: createMapSchema(labelKey, labelValue, {
        max: labelTermsMax,
        cel: [
          {
            rule: `self.all(key, key.matches('${labelKeyPattern}'))`,
            message: "a label key may contain only letters, digits, -, _ and ., after an optional prefix/",
          },
        ],
      }).describe(`Labels that ${objects} must have, with these values.`),
      matchExpressions: z.array(labelExpression).max(labelTermsMax).describe("Label selector requirements. All must match."),
    })
    .partial()
    .describe(`Kubernetes label selector for ${objects}.`);
