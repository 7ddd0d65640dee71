import { z } from "zod";
import { followUpScopes, hasBody, type WebhookMethod, webhookMethods } from "../../destination/kinds/webhook-config.ts";
import { type CelRule, checked, type Complaint, mapOf, text } from "../../fields/shared-schemas.ts";
import { webhookPathSchema } from "../../fields/url-schema.ts";
import { limits } from "../../limits.ts";
import { answerRoot, responseRoot } from "../conditions/check-condition.ts";
import { conditionComplaint } from "../conditions/condition-complaint.ts";
import { wantedResults } from "../conditions/wanted-results.ts";

/** The limit for the values in `remember`, which are stored with every stream. Slack needs two. */
const valuesMax = 5;
/** The limit for a follow-up's requests: enough for an edit, a reply and one more. The stream waits for all of them. */
const requestsMax = 3;
const nameMax = 32;
const namePattern = "^[a-z][a-zA-Z0-9]*$";

const expression = (allowed: string, complain: (value: string) => Complaint | null) =>
  text({ max: limits.conditionMax, code: "MissingField", allowed: `an expression. Write ${allowed}`, complain });

export const rememberSchema = mapOf(
  text({
    max: nameMax,
    pattern: namePattern,
    code: "InvalidName",
    allowed: "the name of a value. Use letters and digits, and begin with a small letter",
  }),
  expression("where the value is in the answer, like answer.id", (value) =>
    conditionComplaint(value, answerRoot, wantedResults.value),
  ),
  {
    max: valuesMax,
    complain: (values) => {
      return Object.keys(values).length > 0
        ? []
        : [{ code: "TooFew", message: "It names no value. Add one, like id: answer.id." }];
    },
    cel: [
      {
        rule: `size(self) > 0 && self.all(name, name.size() <= ${nameMax} && name.matches('${namePattern}'))`,
        message: "at least one value is needed, each with a name of letters and digits that begins with a small letter",
      },
    ],
  },
).describe(
  "Values to keep from the answer to the first request, by name: CEL expressions over `answer`, each giving a string or a whole number. followUp reads them as remembered.NAME.",
);

export function complainOfUnsentBody({
  method,
  body,
}: {
  method?: WebhookMethod | undefined;
  body?: string | undefined;
}): readonly Complaint[] {
  if (body === undefined || method === undefined || hasBody(method)) return [];
  return [{ code: "UnusedField", path: ["body"], message: `${method} sends no body. Remove it, or write method: POST.` }];
}

export const unsentBodyCel: CelRule = {
  rule: "!has(self.body) || !has(self.method) || !(self.method in ['GET', 'HEAD'])",
  message: "GET and HEAD send no body",
  fieldPath: ".body",
};

const request = checked(
  z
    .strictObject({
      when: expression("when to send this request, like rollout.failure != null", conditionComplaint).describe(
        "A CEL expression over the event's data. The request is sent only if it is true. Default: always.",
      ),
      method: z.enum(webhookMethods).describe("The request's method. Default: the webhook's."),
      path: webhookPathSchema.describe(
        "A template. With a leading / it replaces the path and query of the webhook's URL; without, it is appended to that path. Default: the webhook's URL.",
      ),
      body: text({ max: limits.templateSourceMax, code: "MissingField", allowed: "a template. Write the body to send" }).describe(
        "A template of the webhook's contentType. Default: the body that the first request would have for this message.",
      ),
    })
    .partial(),
  { complain: complainOfUnsentBody, cel: [unsentBodyCel] },
);

export const followUpSchema = z
  .strictObject({
    per: z
      .enum(followUpScopes)
      .optional()
      .describe(
        "commit: later messages of the same commit follow up. failure: only a failure makes the first request, and all messages until its end follow up. Default commit.",
      ),
    lostWhen: expression("how the receiver says that the message is gone, like status == 404", (value) =>
      conditionComplaint(value, responseRoot),
    )
      .optional()
      .describe(
        "A CEL expression over `status` and `answer` of a refused follow-up. If it is true, the first request is sent again. Default: status in [301, 404, 410].",
      ),
    requests: z
      .array(request)
      .min(1)
      .max(requestsMax)
      .describe(
        "Sent in this order, to the webhook's host and with its headers and credentials. If one fails, all are repeated.",
      ),
  })
  .describe("The requests for later messages, which continue what the first request made: an edit, a reply. Needs remember.");

/** Refuses `remember` with GET or HEAD. A Notification's author could otherwise read from servers that only Signalman reaches. */
export function complainOfMethod(method: WebhookMethod): readonly Complaint[] {
  if (hasBody(method)) return [];
  const message = `${method} makes nothing to follow up. Write method: POST, or remove remember and followUp.`;
  return [{ code: "UnusedField", path: ["remember"], message }];
}

export const followUpCel: readonly CelRule[] = [
  { rule: "has(self.remember) == has(self.followUp)", message: "remember and followUp need each other", fieldPath: ".remember" },
  {
    rule: "!has(self.remember) || !has(self.method) || !(self.method in ['GET', 'HEAD'])",
    message: "GET and HEAD make nothing to follow up",
    fieldPath: ".remember",
  },
];
