import { z } from "zod";
import { headerNameSchema } from "./header-schema.ts";
import { addValidation, validateExactlyOne, type FieldError, createTextSchema } from "../../fields/shared-schemas.ts";
import { type SecretSchema, omitSecretKey } from "../../fields/secret-schema.ts";

const authKinds = ["bearer", "basic", "header", "body"] as const;

const fieldName = createTextSchema({
  max: 64,
  pattern: "^[-_a-zA-Z0-9]+$",
  code: "InvalidName",
  allowed: 'a valid top-level field name. Use letters, digits, "-" and "_"',
});

/** The credentials that are sent to the receiver. */
export function createWebhookAuthSchema(secret: SecretSchema) {
  const bearer = z
    .strictObject({ secretRef: secret.describe("The token.") })
    .describe("Bearer authentication with a token from a Secret.");
  const basic = z
    .strictObject({
      usernameSecretRef: secret.describe("The username."),
      passwordSecretRef: secret.describe("The password."),
    })
    .describe("Basic authentication with a username and password from a Secret.");
  const header = z
    .strictObject({
      name: headerNameSchema.describe("Header name, such as X-Api-Key, or Authorization for a custom scheme."),
      secretRef: secret.describe("The full header value."),
    })
    .describe("A header whose value comes from a Secret.");
  const body = z
    .strictObject({
      field: fieldName
        .optional()
        .describe("Field name, such as routing_key. Omit the field from the template. Required unless the preset provides it."),
      secretRef: secret.describe("The field value."),
    })
    .describe("A top-level field added to a JSON or form body, with its value from a Secret.");
  return addValidation(z.strictObject({ bearer, basic, header, body }).partial(), {
    validate: (auth) => validateExactlyOne(auth, { code: "InvalidAuth", owner: "auth", choices: authKinds }),
    cel: [
      {
        rule: `[${authKinds.map((it) => `has(self.${it})`).join(", ")}].filter(it, it).size() == 1`,
        message: "exactly one of bearer, basic, header and body is required",
      },
    ],
  }).describe("Request authentication. Set exactly one of bearer, basic, header or body.");
}

export function createSigningSchema(secret: SecretSchema) {
  return z
    .strictObject({
      secretRef: secret.describe("Signing secret: whsec_ followed by 24 to 64 random bytes in base64."),
      previousSecretRef: secret.optional().describe("Previous secret, for rotation. Requests are signed with both secrets."),
    })
    .describe("Signs requests according to Standard Webhooks 1.0, in the webhook-signature header.");
}

export function createTlsSchema(secret: SecretSchema) {
  const fields = {
    caSecretRef: secret.describe("CA certificates (PEM) to trust instead of the system certificates."),
    clientCertSecretRef: omitSecretKey(secret).describe(
      "A kubernetes.io/tls Secret with the client certificate (tls.crt) and key (tls.key).",
    ),
  };
  return addValidation(z.strictObject(fields).partial(), {
    validate: (tls) => (Object.keys(tls).length > 0 ? [] : [emptyTls]),
    cel: [
      {
        rule: "has(self.caSecretRef) || has(self.clientCertSecretRef)",
        message: "caSecretRef or clientCertSecretRef is required",
      },
    ],
  }).describe("TLS settings for the receiver.");
}

const emptyTls: FieldError = {
  code: "MissingField",
  message: "tls has neither caSecretRef nor clientCertSecretRef. Add one of them, or remove tls.",
};
