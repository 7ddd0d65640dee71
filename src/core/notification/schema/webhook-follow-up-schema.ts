import { z } from "zod";
import { followUpScopes, methodHasBody, type WebhookMethod, webhookMethods } from "../../destination/kinds/webhook-config.ts";
import { type CelRule, addValidation, type FieldError, createMapSchema, createTextSchema } from "../../fields/shared-schemas.ts";
import { webhookPathSchema } from "../../fields/url-schema.ts";
import { limits } from "../../limits.ts";
import { answerVariables, responseVariables } from "../conditions/condition-variables.ts";
import { validateCondition } from "../conditions/validate-condition.ts";
import { expectedResults } from "../conditions/expected-results.ts";

/** The limit for the values in `remember`, which are stored with every stream. Slack needs two. */
const valuesMax = 5;
/** The limit for a follow-up's requests: enough for an edit, a reply and one more. The stream waits for all of them. */
const requestsMax = 3;
const nameMax = 32;
const namePattern = "^[a-z][a-zA-Z0-9]*$";

const createExpressionSchema = (allowed: string, validate: (value: string) => FieldError | null) =>
  createTextSchema({
    max: limits.conditionMax,
    code: "MissingField",
    allowed: `a valid expression. Specify ${allowed}`,
    validate,
  });

export const rememberSchema = createMapSchema(
  createTextSchema({
    max: nameMax,
    pattern: namePattern,
    code: "InvalidName",
    allowed: "a valid name. Use letters and digits, and start with a lowercase letter",
  }),
  createExpressionSchema("where the value is in the response, such as answer.id", (value) =>
    validateCondition(value, answerVariables, expectedResults.value),
  ),
  {
    max: valuesMax,
    validate: (values) => {
      return Object.keys(values).length > 0
        ? []
        : [{ code: "TooFew", message: "At least one value is required. Add one, for example id: answer.id." }];
    },
    cel: [
      {
        rule: `size(self) > 0 && self.all(name, name.size() <= ${nameMax} && name.matches('${namePattern}'))`,
        message: "at least one value is required; names must be alphanumeric and start with a lowercase letter",
      },
    ],
  },
).describe(
  "Named values to save from the response to the first request. Each is a CEL expression on `answer` that returns a string or integer. Available in followUp as remembered.NAME.",
);

export function validateBodyMethod({
  method,
  body,
}: {
  method?: WebhookMethod | undefined;
  body?: string | undefined;
}): readonly FieldError[] {
  if (body === undefined || method === undefined || methodHasBody(method)) return [];
  return [
    { code: "UnusedField", path: ["body"], message: `${method} requests have no body. Remove the body, or set method: POST.` },
  ];
}

export const bodyMethodCel: CelRule = {
  rule: "!has(self.body) || !has(self.method) || !(self.method in ['GET', 'HEAD'])",
  message: "GET and HEAD requests have no body",
  fieldPath: ".body",
};

const request = addValidation(
  z
    .strictObject({
      when: createExpressionSchema("when to send this request, such as rollout.failure != null", validateCondition).describe(
        "CEL expression evaluated against the event data. If set, the request is sent only when it is true.",
      ),
      method: z.enum(webhookMethods).describe("HTTP method. Default: the webhook's method."),
      path: webhookPathSchema.describe(
        "Path template. With a leading /, it replaces the path and query of the webhook URL; otherwise it is appended to the path. Default: the webhook URL.",
      ),
      body: createTextSchema({
        max: limits.templateSourceMax,
        code: "MissingField",
        allowed: "a valid template. Specify the body to send",
      }).describe("Body template, in the webhook's contentType. Default: the webhook's body, rendered for this message."),
    })
    .partial(),
  { validate: validateBodyMethod, cel: [bodyMethodCel] },
);

export const followUpSchema = z
  .strictObject({
    per: z
      .enum(followUpScopes)
      .optional()
      .describe(
        "With commit, later messages about the same commit are sent as follow-ups. With failure, only a failure sends the first request, and later messages are sent as follow-ups until the failure is resolved. Default: commit.",
      ),
    lostWhen: createExpressionSchema("how the receiver reports a deleted message, such as status == 404", (value) =>
      validateCondition(value, responseVariables),
    )
      .optional()
      .describe(
        "CEL expression evaluated against `status` and `answer` when a follow-up is rejected. If it is true, the first request is resent. Default: status in [301, 404, 410].",
      ),
    requests: z
      .array(request)
      .min(1)
      .max(requestsMax)
      .describe("Requests sent in order to the webhook's host, with its headers and credentials. If one fails, all are retried."),
  })
  .describe("Requests for later messages, for example to edit or reply to the first message. Requires remember.");

/**
 * Rejects `remember` with GET or HEAD. A Notification's author could otherwise read from servers that only Signalman can reach.
 */
export function validateRememberMethod(method: WebhookMethod): readonly FieldError[] {
  if (methodHasBody(method)) return [];
  const message = `${method} requests cannot have follow-ups. Set method: POST, or remove remember and followUp.`;
  return [{ code: "UnusedField", path: ["remember"], message }];
}

export const followUpCel: readonly CelRule[] = [
  {
    rule: "has(self.remember) == has(self.followUp)",
    message: "remember and followUp must be set together",
    fieldPath: ".remember",
  },
  {
    rule: "!has(self.remember) || !has(self.method) || !(self.method in ['GET', 'HEAD'])",
    message: "GET and HEAD requests cannot have follow-ups",
    fieldPath: ".remember",
  },
];
