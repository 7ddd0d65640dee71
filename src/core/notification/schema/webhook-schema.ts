import { z } from "zod";
import { limits } from "../../limits.ts";
import { answerVariables } from "../conditions/condition-variables.ts";
import { validateCondition } from "../conditions/validate-condition.ts";
import { quotePrintable } from "../../fields/format-value.ts";
import { presetNames } from "../presets/presets.ts";
import { headersSchema } from "./header-schema.ts";
import { looksLikeText, plainTextHint } from "./hints.ts";
import { type CelRule, addValidation, type FieldError, createTextSchema } from "../../fields/shared-schemas.ts";
import { type SecretSchema, secretSchema } from "../../fields/secret-schema.ts";
import { validateTemplate } from "../../fields/validate-template.ts";
import { methodHasBody, webhookContentTypes, webhookFormats, webhookMethods } from "../../destination/kinds/webhook-config.ts";
import { createWebhookAuthSchema, createSigningSchema, createTlsSchema } from "./webhook-credentials-schema.ts";
import {
  validateRememberMethod,
  validateBodyMethod,
  followUpCel,
  followUpSchema,
  rememberSchema,
  bodyMethodCel,
} from "./webhook-follow-up-schema.ts";
import { mentionGroupSchema, mentionsSchema } from "./webhook-mentions-schema.ts";
import type { ContentType } from "../../template/escaping.ts";
import { buildFollowUpShape, statusShape } from "../../template/shape.ts";
import { webhookUrlSchema } from "../../fields/url-schema.ts";
import { createDurationSchema } from "../../fields/duration-schema.ts";
import { querySchema } from "./query-schema.ts";

/** The timeout of one webhook attempt: a shorter one is useless, and a longer one would outlive the Lease. */
export const webhookTimeoutMinMs = 1_000;
export const webhookTimeoutMaxMs = 30_000;

const perCommitRequirement = "perCommit requires format: template and cannot be used with followUp";

const body = createTextSchema({
  max: limits.templateSourceMax,
  code: "MissingField",
  allowed: "a valid template. Specify the body to send",
}).describe("Request body for format: template. A Handlebars template rendered with the event data.");

const channel = createTextSchema({
  max: limits.headerValueMax,
  code: "MissingField",
  allowed: 'a valid channel. Specify its name or ID in quotes, such as "#deploys"',
  validate: (value) => validateTemplate(value, { contentType: "text/plain" })[0] ?? null,
}).describe("Channel that the preset's bot posts to. Can be a template. Available in other templates as `channel`.");

/** The header that is sent for text/plain is accepted too. It is parsed as text/plain, so that both make the same rule. */
const contentType = z
  .enum([...webhookContentTypes, "text/plain; charset=utf-8"])
  .overwrite((it) => (it === "text/plain; charset=utf-8" ? "text/plain" : it)) as z.ZodType<(typeof webhookContentTypes)[number]>;

const createFields = (secret: SecretSchema) => ({
  preset: z
    .enum(presetNames)
    .describe(
      "Provides the body, events and other settings for a service. `when` is combined with the preset's filter; other fields override the preset.",
    ),
  channel,
  url: webhookUrlSchema.describe(
    "HTTP(S) URL of the receiver. The part after the host can be a template; inserted values are percent-encoded.",
  ),
  urlSecretRef: secret.describe("Receiver URL from a Secret, instead of url. Cannot be a template."),
  query: querySchema,
  method: z.enum(webhookMethods).describe("HTTP method. GET and HEAD requests have no body. Default: POST."),
  headers: headersSchema,
  format: z
    .enum(webhookFormats)
    .describe(
      "event sends the event as JSON. cloudevents sends it as a structured CloudEvent 1.0. template sends the rendered body. Default: event.",
    ),
  contentType: contentType.describe(
    "Content type for format: template. Inserted values are escaped accordingly, and JSON is validated before sending. text/plain is always sent with charset=utf-8. Default: application/json.",
  ),
  body,
  auth: createWebhookAuthSchema(secret),
  signing: createSigningSchema(secret),
  tls: createTlsSchema(secret),
  deliveredWhen: createTextSchema({
    max: limits.conditionMax,
    code: "MissingField",
    allowed: "a valid expression. Specify a condition on the response, such as answer.ok",
    validate: (value) => validateCondition(value, answerVariables),
  }).describe(
    "CEL expression evaluated against `answer`, the response body (parsed as JSON if possible). If set, delivery succeeds only when the status is 2xx and the expression is true.",
  ),
  remember: rememberSchema,
  followUp: followUpSchema,
  mentions: mentionsSchema,
  mentionGroup: mentionGroupSchema,
  perCommit: z
    .boolean()
    .describe(
      "Sends one request per commit whose status changes, including replaced and rolled-back commits. Templates receive that commit as `commit`; body can also use status.state and status.description. Default: false.",
    ),
  timeout: createDurationSchema({ minMs: webhookTimeoutMinMs, maxMs: webhookTimeoutMaxMs }).describe(
    "Request timeout. Default: 10s.",
  ),
});

const createPartialSchema = (secret: SecretSchema) => z.strictObject(createFields(secret)).partial();

/** `spec.destinations[].webhook`. Absent fields come from the level above or are defaults. */
export type WebhookSpec = z.output<ReturnType<typeof createPartialSchema>>;

export const webhookFieldNames = Object.keys(createFields(secretSchema));

/**
 * Finds fields of one webhook that contradict each other. Fields that may be inherited are checked after the levels are merged.
 */
function validateCombination(webhook: WebhookSpec): readonly FieldError[] {
  return [
    ...validateAddress(webhook),
    ...validateAuthHeader(webhook),
    ...validateBodyAuth(webhook),
    ...validateFormat(webhook),
    ...validateFollowUp(webhook),
    ...validatePerCommit(webhook),
  ];
}

function validatePerCommit({ perCommit, followUp, format = "template" }: WebhookSpec): readonly FieldError[] {
  if (perCommit !== true || (followUp === undefined && format === "template")) return [];
  return [
    { code: "UnusedField", path: ["perCommit"], message: `${perCommitRequirement}. Change the webhook, or remove perCommit.` },
  ];
}

function validateAddress({ url, urlSecretRef, tls }: WebhookSpec): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (url !== undefined && urlSecretRef !== undefined) {
    errors.push({
      code: "UnusedField",
      path: ["urlSecretRef"],
      message: "url and urlSecretRef are both set. Keep one of them.",
    });
  }
  if (tls !== undefined && url?.startsWith("http://") === true) {
    errors.push({
      code: "UnusedField",
      path: ["tls"],
      message: "tls cannot be used with an http:// URL. Remove tls, or use https://.",
    });
  }
  return errors;
}

/** A header that auth sends cannot be set by `headers` too. */
function validateAuthHeader({ headers = {}, auth }: WebhookSpec): readonly FieldError[] {
  const name = auth?.header?.name;
  const duplicate = Object.keys(headers).find((it) => it.toLowerCase() === name?.toLowerCase());
  if (name === undefined || duplicate === undefined) return [];
  return [
    {
      code: "DuplicateHeader",
      path: ["headers", duplicate],
      message: `auth.header also sets ${quotePrintable(name)}. Remove one of them.`,
    },
  ];
}

function validateBodyAuth({ auth, method = "POST", contentType }: WebhookSpec): readonly FieldError[] {
  if (auth?.body === undefined || (methodHasBody(method) && contentType !== "text/plain")) return [];
  const found = methodHasBody(method) ? "text/plain has no fields" : `${method} requests have no body`;
  const message = `${found}. Send a JSON or form body, or use a different auth method.`;
  return [{ code: "UnusedField", path: ["auth", "body"], message }];
}

/** Checks `body` and `contentType`, which only `format: template` uses. */
function validateFormat(webhook: WebhookSpec): readonly FieldError[] {
  const { format } = webhook;
  const unsent = validateBodyMethod(webhook);
  if (unsent.length > 0) return unsent;
  if (format === undefined || format === "template") return validateBodyTemplate(webhook);
  return (["body", "contentType"] as const).flatMap((field): FieldError[] => {
    if (webhook[field] === undefined) return [];
    const message = `format ${format} does not use ${field}. Remove it, or set format: template.`;
    return [{ code: "UnusedField", path: [field], message }];
  });
}

/** Checks the body. An override may inherit its content type from another level, so its body is checked as text by default. */
function validateBodyTemplate({
  preset,
  url,
  urlSecretRef,
  format,
  contentType,
  perCommit,
  body = "",
}: WebhookSpec): readonly FieldError[] {
  if (body === "") return [];
  const isComplete = preset !== undefined || ((url !== undefined || urlSecretRef !== undefined) && format === "template");
  const errors = validateTemplate(body, {
    contentType: contentType ?? (isComplete ? "application/json" : "text/plain"),
    ...(perCommit === true && { shape: statusShape }),
    path: ["body"],
  });
  const first = errors.find((it) => it.code === "TemplateJson");
  if (first === undefined || preset !== undefined || !looksLikeText(body)) return errors;
  // Each inserted value of a plain text is a JSON error, and all have one remedy.
  const others = errors.filter((it) => it.code !== "TemplateJson");
  return [{ ...first, message: `${first.message.replace(/\.?$/, ".")} ${plainTextHint}` }, ...others];
}

/** Checks `remember` and `followUp` against each other and against their webhook. They are always set on the same level. */
function validateFollowUp(webhook: WebhookSpec): readonly FieldError[] {
  const { remember, followUp, method = "POST" } = webhook;
  if (followUp === undefined) {
    const message = "Only followUp reads these values. Add followUp, or remove remember.";
    return remember === undefined ? [] : [{ code: "UnusedField", path: ["remember"], message }];
  }
  if (remember === undefined) {
    const message = "followUp requires values from the first response. Add remember, for example remember: { id: answer.id }.";
    return [{ code: "MissingField", path: ["remember"], message }];
  }
  return [...validateRememberMethod(method), ...validateRequests(webhook)];
}

/** Checks the follow-ups' templates. An override may inherit its content type, so its bodies are checked as text by default. */
function validateRequests({ url, urlSecretRef, contentType, remember = {}, followUp }: WebhookSpec): readonly FieldError[] {
  const shape = buildFollowUpShape(Object.keys(remember));
  const bodyType = contentType ?? (url === undefined && urlSecretRef === undefined ? "text/plain" : "application/json");
  return (followUp?.requests ?? []).flatMap(({ path = "", body = "" }, index) => {
    const check = (field: string, source: string, type: ContentType) =>
      source === "" ? [] : validateTemplate(source, { contentType: type, shape, path: ["followUp", "requests", index, field] });
    return [...check("path", path, "application/x-www-form-urlencoded"), ...check("body", body, bodyType)];
  });
}

const cel: readonly CelRule[] = [
  bodyMethodCel,
  {
    rule: "!has(self.url) || !has(self.urlSecretRef)",
    message: "url and urlSecretRef are both set",
    fieldPath: ".urlSecretRef",
  },
  {
    rule: "!has(self.url) || !has(self.tls) || !self.url.startsWith('http://')",
    message: "tls cannot be used with an http:// URL",
    fieldPath: ".tls",
  },
  {
    rule: "!has(self.auth) || !has(self.auth.header) || !has(self.headers) || self.headers.all(it, it.lowerAscii() != self.auth.header.name.lowerAscii())",
    message: "auth.header also sets this header",
    fieldPath: ".headers",
  },
  {
    rule: "!has(self.auth) || !has(self.auth.body) || !((has(self.method) && self.method in ['GET', 'HEAD']) || (has(self.contentType) && self.contentType.startsWith('text/plain')))",
    message: "auth.body requires a JSON or form body",
    fieldPath: ".auth.body",
  },
  ...(["body", "contentType"] as const).map((field) => ({
    rule: `!has(self.format) || self.format == 'template' || !has(self.${field})`,
    message: `${field} is used only with format: template`,
    fieldPath: `.${field}`,
  })),
  ...followUpCel,
  {
    rule: "!has(self.perCommit) || !self.perCommit || (!has(self.followUp) && (!has(self.format) || self.format == 'template'))",
    message: perCommitRequirement,
    fieldPath: ".perCommit",
  },
];

/** The schema of a webhook in a Notification. Every field is optional, because it may come from a higher level. */
export function createWebhookSchema(secret: SecretSchema) {
  return addValidation(createPartialSchema(secret), { validate: validateCombination, cel }).describe(
    "Sends an HTTP request to any receiver.",
  );
}
