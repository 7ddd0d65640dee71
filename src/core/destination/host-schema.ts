import { z } from "zod";
import {
  type CelRule,
  addValidation,
  type FieldError,
  validateExactlyOne,
  dnsNamePattern,
  createTextSchema,
} from "../fields/shared-schemas.ts";
import type { SecretSchema } from "../fields/secret-schema.ts";
import { type HostName, hosts } from "./hosts.ts";
import type { ConfiguredHost, HostSpec } from "./host-spec.ts";

const sshHost = createTextSchema({
  max: 253,
  pattern: dnsNamePattern,
  code: "InvalidName",
  allowed: "a valid hostname. Use lowercase, without a user or port, such as ssh.example.com",
}).describe("Host in the GitRepos' SSH URLs, if it differs from the apiUrl host.");

/** The schema of a host's field: a destination that writes to the GitRepo's own repository. */
export function createHostSchema(name: HostName, secret: SecretSchema): z.ZodType<HostSpec> {
  const { title, kinds, authSchema, apiUrlSchema } = hosts[name];
  const choices = Object.keys(kinds);
  const names = choices.join(", ");
  const fields: Record<string, z.ZodType> = {
    ...Object.fromEntries(Object.entries(kinds).map(([field, { schema }]) => [field, schema])),
    auth: authSchema(secret),
    apiUrl: apiUrlSchema,
    sshHost,
    tls: z
      .strictObject({
        caSecretRef: secret.describe("CA certificates (PEM) to trust instead of the system certificates."),
      })
      .describe("TLS settings for apiUrl."),
  };
  return addValidation(z.strictObject(fields).partial(), {
    validate: (spec) =>
      validateExactlyOne(spec, {
        code: "DestinationType",
        owner: name,
        choices,
        remedy: "Use a separate destination for each.",
      }),
    cel: [
      {
        rule: `[${choices.map((it) => `has(self.${it})`).join(", ")}].filter(it, it).size() == 1`,
        message: `exactly one of ${names} is required`,
      },
    ],
  }).describe(`Reports to the GitRepo's repository on ${title}. Set exactly one of ${names}.`);
}

/**
 * Checks an account after all levels are merged. `apiUrl` needs `auth`, or an author of Notifications could have Signalman's
 * credentials sent to any server. `tls` and `sshHost` need `apiUrl`, because all destinations share the server of the settings.
 */
export function validateAccount({ name, spec: { apiUrl, auth, tls, sshHost } }: ConfiguredHost): readonly FieldError[] {
  const { title, hasOwnAccount } = hosts[name];
  const errors: FieldError[] = [];
  const add = (code: FieldError["code"], field: string, message: string) => errors.push({ code, path: [name, field], message });
  const formatSettingHint = (variable: string) =>
    hasOwnAccount ? ` For the default ${title}, set ${variable} for signalman run.` : "";
  if (apiUrl === undefined && !hasOwnAccount)
    add("MissingField", "apiUrl", `${name} requires the URL of the ${title} instance. Add ${name}.apiUrl.`);
  else if (apiUrl === undefined && sshHost !== undefined)
    add(
      "UnusedField",
      "sshHost",
      `${name}.sshHost requires ${name}.apiUrl. Add it, or remove sshHost.${formatSettingHint("GHE_SSH_HOST")}`,
    );
  if (auth === undefined && !hasOwnAccount)
    add("MissingField", "auth", `${name} requires a token. Add ${name}.auth.tokenSecretRef.`);
  else if (auth === undefined && apiUrl !== undefined) {
    const why = "Signalman's own GitHub App or token is not sent to that URL";
    add("MissingField", "auth", `${name}.apiUrl requires ${name}.auth: ${why}. Add ${name}.auth, or remove apiUrl.`);
  }
  if (tls !== undefined && apiUrl?.startsWith("https://") !== true) {
    const remedy = `Add ${name}.apiUrl, or remove tls.${formatSettingHint("NODE_EXTRA_CA_CERTS")}`;
    add("UnusedField", "tls", `${name}.tls requires an apiUrl that starts with https://. ${remedy}`);
  }
  return errors;
}

/** The checks of `validateAccount` as CEL rules for the API server, for a destination that inherits nothing. */
export function buildAccountCel(name: HostName): readonly CelRule[] {
  const has = (field: string) => `has(self.${name}.${field})`;
  const rules = [
    {
      rule: `!${has("tls")} || ${has("apiUrl")} && self.${name}.apiUrl.startsWith('https://')`,
      message: "tls requires an apiUrl that starts with https://",
    },
    { rule: `!${has("apiUrl")} || ${has("auth")}`, message: "apiUrl requires auth" },
    hosts[name].hasOwnAccount
      ? { rule: `!${has("sshHost")} || ${has("apiUrl")}`, message: "sshHost requires apiUrl" }
      : { rule: has("apiUrl"), message: "apiUrl is required" },
  ];
  return rules.map(({ rule, message }) => ({ rule: `!has(self.${name}) || ${rule}`, message, fieldPath: `.${name}` }));
}
