import { z } from "zod";
import { limits } from "../../limits.ts";
import { answerRoot } from "../conditions/check-condition.ts";
import { conditionComplaint } from "../conditions/condition-complaint.ts";
import { printable } from "../../fields/found.ts";
import { presetNames } from "../presets/presets.ts";
import { headersSchema } from "./header-schema.ts";
import { looksLikeText, plainTextHint } from "./hints.ts";
import { type CelRule, checked, type Complaint, text } from "../../fields/shared-schemas.ts";
import { type SecretSchema, secretSchema } from "../../fields/secret-schema.ts";
import { templateComplaints } from "../../fields/template-complaints.ts";
import { hasBody, webhookContentTypes, webhookFormats, webhookMethods } from "../../destination/kinds/webhook-config.ts";
import { authSchema, signingSchema, tlsSchema } from "./webhook-credentials-schema.ts";
import {
  complainOfMethod,
  complainOfUnsentBody,
  followUpCel,
  followUpSchema,
  rememberSchema,
  unsentBodyCel,
} from "./webhook-follow-up-schema.ts";
import { mentionGroupSchema, mentionsSchema } from "./webhook-mentions-schema.ts";
import type { ContentType } from "../../template/escaping.ts";
import { followUpShape, statusShape } from "../../template/shape.ts";
import { webhookUrlSchema } from "../../fields/url-schema.ts";
import { durationText } from "../../fields/duration-schema.ts";
import { querySchema } from "./query-schema.ts";

/** The timeout of one webhook attempt: a shorter one is useless, and a longer one would outlive the Lease. */
export const webhookTimeoutMinMs = 1_000;
export const webhookTimeoutMaxMs = 30_000;

const perCommitNeeds = "perCommit needs format template, and no followUp";

const body = text({
  max: limits.templateSourceMax,
  code: "MissingField",
  allowed: "a template. Write the body to send",
}).describe("The request's body for format template: a Handlebars template over the event's data.");

const channel = text({
  max: limits.headerValueMax,
  code: "MissingField",
  allowed: 'a channel. Write its name or id in quotes, like "#deploys"',
  complain: (value) => templateComplaints(value, { contentType: "text/plain" })[0] ?? null,
}).describe("The channel in which a preset's bot posts. It is a template, and the other templates read its result as `channel`.");

/** The header that is sent for text/plain is accepted too. It is parsed as text/plain, so that both make the same rule. */
const contentType = z
  .enum([...webhookContentTypes, "text/plain; charset=utf-8"])
  .overwrite((it) => (it === "text/plain; charset=utf-8" ? "text/plain" : it)) as z.ZodType<(typeof webhookContentTypes)[number]>;

const fields = (secret: SecretSchema) => ({
  preset: z
    .enum(presetNames)
    .describe(
      "The receiver's service. It supplies the body, the events and what else that service needs. `when` narrows it, and other written fields win.",
    ),
  channel,
  url: webhookUrlSchema.describe(
    "The receiver's URL: http or https. The part after the host may be a template; inserted values are percent-encoded.",
  ),
  urlSecretRef: secret.describe("The receiver's URL from a Secret, instead of url. It cannot be a template."),
  query: querySchema,
  method: z.enum(webhookMethods).describe("The request's method. Default POST. GET and HEAD send no body."),
  headers: headersSchema,
  format: z
    .enum(webhookFormats)
    .describe(
      "event sends the documented JSON of the event, cloudevents the same as a CloudEvent (1.0, structured), template sends body. Default event.",
    ),
  contentType: contentType.describe(
    "The body's content type for format template. Inserted values are escaped for this type, and a JSON body is checked before it is sent. text/plain is sent as text/plain; charset=utf-8, and both spellings are accepted. Default application/json.",
  ),
  body,
  auth: authSchema(secret),
  signing: signingSchema(secret),
  tls: tlsSchema(secret),
  deliveredWhen: text({
    max: limits.conditionMax,
    code: "MissingField",
    allowed: "an expression. Write what must be true of the answer, like answer.ok",
    complain: (value) => conditionComplaint(value, answerRoot),
  }).describe(
    "A CEL expression over `answer`, the body of the receiver's response as JSON or else as text. A message counts as delivered if the status is 2xx and the expression is true. Default: 2xx is enough.",
  ),
  remember: rememberSchema,
  followUp: followUpSchema,
  mentions: mentionsSchema,
  mentionGroup: mentionGroupSchema,
  perCommit: z
    .boolean()
    .describe(
      "true sends one request for each commit whose status changes, also a replaced or rolled-back one. Templates read that commit as `commit`, and body reads status.state and status.description. Default false.",
    ),
  timeout: durationText({ minMs: webhookTimeoutMinMs, maxMs: webhookTimeoutMaxMs }).describe(
    "How long one request may take. Default 10s.",
  ),
});

const partialSchema = (secret: SecretSchema) => z.strictObject(fields(secret)).partial();

/** `spec.destinations[].webhook` as written. Absent fields come from the level above or are defaults. */
export type WrittenWebhook = z.output<ReturnType<typeof partialSchema>>;

export const webhookFieldNames = Object.keys(fields(secretSchema));

/**
 * Finds fields of one webhook that contradict each other. Fields that may be inherited are checked after the levels are merged.
 */
function complainOfCombination(webhook: WrittenWebhook): readonly Complaint[] {
  return [
    ...complainOfAddress(webhook),
    ...complainOfHeader(webhook),
    ...complainOfBodyAuth(webhook),
    ...complainOfFormat(webhook),
    ...complainOfFollowUp(webhook),
    ...complainOfPerCommit(webhook),
  ];
}

function complainOfPerCommit({ perCommit, followUp, format = "template" }: WrittenWebhook): readonly Complaint[] {
  if (perCommit !== true || (followUp === undefined && format === "template")) return [];
  return [{ code: "UnusedField", path: ["perCommit"], message: `${perCommitNeeds}. Change the webhook, or remove perCommit.` }];
}

function complainOfAddress({ url, urlSecretRef, tls }: WrittenWebhook): readonly Complaint[] {
  const complaints: Complaint[] = [];
  if (url !== undefined && urlSecretRef !== undefined) {
    complaints.push({
      code: "UnusedField",
      path: ["urlSecretRef"],
      message: "url and urlSecretRef are both set. Keep one of them.",
    });
  }
  if (tls !== undefined && url?.startsWith("http://") === true) {
    complaints.push({ code: "UnusedField", path: ["tls"], message: "http:// does not use tls. Remove it, or write https://." });
  }
  return complaints;
}

/** A header that auth sends cannot be set by `headers` too. */
function complainOfHeader({ headers = {}, auth }: WrittenWebhook): readonly Complaint[] {
  const name = auth?.header?.name;
  const twice = Object.keys(headers).find((it) => it.toLowerCase() === name?.toLowerCase());
  if (name === undefined || twice === undefined) return [];
  return [
    {
      code: "DuplicateHeader",
      path: ["headers", twice],
      message: `auth.header sends ${printable(name)} too. Remove one of the two.`,
    },
  ];
}

function complainOfBodyAuth({ auth, method = "POST", contentType }: WrittenWebhook): readonly Complaint[] {
  if (auth?.body === undefined || (hasBody(method) && contentType !== "text/plain")) return [];
  const found = hasBody(method) ? "text/plain has no fields" : `${method} sends no body`;
  const message = `${found}. Send a JSON or form body, or use another kind of auth.`;
  return [{ code: "UnusedField", path: ["auth", "body"], message }];
}

/** Checks `body` and `contentType`, which only `format: template` uses. */
function complainOfFormat(webhook: WrittenWebhook): readonly Complaint[] {
  const { format } = webhook;
  const unsent = complainOfUnsentBody(webhook);
  if (unsent.length > 0) return unsent;
  if (format === undefined || format === "template") return complainOfTemplate(webhook);
  return (["body", "contentType"] as const).flatMap((field): Complaint[] => {
    if (webhook[field] === undefined) return [];
    const message = `format ${format} does not use ${field}. Remove it, or set format: template.`;
    return [{ code: "UnusedField", path: [field], message }];
  });
}

/** Checks the body. An override may inherit its content type from another level, so its body is checked as text by default. */
function complainOfTemplate({
  preset,
  url,
  urlSecretRef,
  format,
  contentType,
  perCommit,
  body = "",
}: WrittenWebhook): readonly Complaint[] {
  if (body === "") return [];
  const isWhole = preset !== undefined || ((url !== undefined || urlSecretRef !== undefined) && format === "template");
  const complaints = templateComplaints(body, {
    contentType: contentType ?? (isWhole ? "application/json" : "text/plain"),
    ...(perCommit === true && { shape: statusShape }),
    path: ["body"],
  });
  const first = complaints.find((it) => it.code === "TemplateJson");
  if (first === undefined || preset !== undefined || !looksLikeText(body)) return complaints;
  // Each inserted value of a plain text is a JSON error, and all have one remedy.
  const others = complaints.filter((it) => it.code !== "TemplateJson");
  return [{ ...first, message: `${first.message.replace(/\.?$/, ".")} ${plainTextHint}` }, ...others];
}

/** Checks `remember` and `followUp` against each other and against their webhook. They are always written at one level. */
function complainOfFollowUp(webhook: WrittenWebhook): readonly Complaint[] {
  const { remember, followUp, method = "POST" } = webhook;
  if (followUp === undefined) {
    const message = "Only followUp reads these values. Add followUp beside it, or remove remember.";
    return remember === undefined ? [] : [{ code: "UnusedField", path: ["remember"], message }];
  }
  if (remember === undefined) {
    const message = "followUp needs values from the first answer. Add remember beside it, like remember: { id: answer.id }.";
    return [{ code: "MissingField", path: ["remember"], message }];
  }
  return [...complainOfMethod(method), ...complainOfRequests(webhook)];
}

/** Checks the follow-ups' templates. An override may inherit its content type, so its bodies are checked as text by default. */
function complainOfRequests({ url, urlSecretRef, contentType, remember = {}, followUp }: WrittenWebhook): readonly Complaint[] {
  const shape = followUpShape(Object.keys(remember));
  const bodyType = contentType ?? (url === undefined && urlSecretRef === undefined ? "text/plain" : "application/json");
  return (followUp?.requests ?? []).flatMap(({ path = "", body = "" }, index) => {
    const check = (field: string, source: string, type: ContentType) =>
      source === "" ? [] : templateComplaints(source, { contentType: type, shape, path: ["followUp", "requests", index, field] });
    return [...check("path", path, "application/x-www-form-urlencoded"), ...check("body", body, bodyType)];
  });
}

const cel: readonly CelRule[] = [
  unsentBodyCel,
  {
    rule: "!has(self.url) || !has(self.urlSecretRef)",
    message: "url and urlSecretRef are both set",
    fieldPath: ".urlSecretRef",
  },
  {
    rule: "!has(self.url) || !has(self.tls) || !self.url.startsWith('http://')",
    message: "http:// does not use tls",
    fieldPath: ".tls",
  },
  {
    rule: "!has(self.auth) || !has(self.auth.header) || !has(self.headers) || self.headers.all(it, it.lowerAscii() != self.auth.header.name.lowerAscii())",
    message: "auth.header sends this header too",
    fieldPath: ".headers",
  },
  {
    rule: "!has(self.auth) || !has(self.auth.body) || !((has(self.method) && self.method in ['GET', 'HEAD']) || (has(self.contentType) && self.contentType.startsWith('text/plain')))",
    message: "auth.body needs a JSON or form body",
    fieldPath: ".auth.body",
  },
  ...(["body", "contentType"] as const).map((field) => ({
    rule: `!has(self.format) || self.format == 'template' || !has(self.${field})`,
    message: `${field} is used only with format template`,
    fieldPath: `.${field}`,
  })),
  ...followUpCel,
  {
    rule: "!has(self.perCommit) || !self.perCommit || (!has(self.followUp) && (!has(self.format) || self.format == 'template'))",
    message: perCommitNeeds,
    fieldPath: ".perCommit",
  },
];

/** A webhook as a Notification may write it: every field may come from a higher level. */
export function webhookSchema(secret: SecretSchema) {
  return checked(partialSchema(secret), { complain: complainOfCombination, cel }).describe("An HTTP request to any receiver.");
}
