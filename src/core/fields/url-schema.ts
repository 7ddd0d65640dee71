import { limits } from "../limits.ts";
import { type FieldError, createTextSchema } from "./shared-schemas.ts";
import { isTemplate } from "../template/is-template.ts";
import { validateTemplate } from "./validate-template.ts";

const urlCharacters = "-A-Za-z0-9._~:/?#@!$&'()*+,;=%\\[\\]";
const hostCharacters = "-A-Za-z0-9._~:@!$&'()*+,;=%\\[\\]";

/** A URL with a literal scheme, host and port, so that inserted values cannot change them. */
const urlOptions = {
  max: limits.urlMax,
  pattern: `^https?://([${hostCharacters}]*([/?#]([${urlCharacters}]|\\{\\{[^{}]*\\}\\})*)?)$`,
  code: "InvalidUrl" as const,
  allowed:
    "a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host",
};

const hostCel = { rule: "isURL(self) && url(self).getHostname() != ''", message: "must be a URL with a host" };
const credentialsRule = "!self.matches('^https?://[^/?#]*@')";

/** The link of a commit status. Everybody who can see the commit can read this URL. */
export const statusUrlSchema = createTextSchema({
  ...urlOptions,
  validate: (value) => validateUrl(value, "Remove them: anyone who can see the commit can read the URL."),
  cel: [hostCel, { rule: credentialsRule, message: "a URL must not contain a username or password" }],
});

const templateInHost = "\\{\\{[-A-Za-z0-9._ ]+\\}\\}";

/**
 * The URL of an environment. Its host may be a template, because previews have their own hosts. The text after the host's last
 * `{{…}}` keeps the link inside one domain.
 */
export const environmentUrlSchema = createTextSchema({
  ...urlOptions,
  pattern: `^https?://([${hostCharacters}]*|([${hostCharacters}]|${templateInHost})*${templateInHost}[${hostCharacters}]*\\.[A-Za-z0-9][${hostCharacters}]*)([/?#]([${urlCharacters}]|\\{\\{[^{}]*\\}\\})*)?$`,
  allowed:
    "a valid URL. Start with http:// or https:// and a host; a host that contains {{…}} must end with a domain, as in https://{{gitRepo.name}}.example.com",
  validate: (value) => validateUrl(value, "Remove them: anyone who can see the environment can read the URL."),
  cel: [
    { ...hostCel, rule: `self.matches('^https?://[^/?#]*\\\\{\\\\{') || (${hostCel.rule})` },
    { rule: credentialsRule, message: "a URL must not contain a username or password" },
  ],
});

/** The base URL of a git host's API. */
export const createApiUrlSchema = (title: string, example: string) =>
  createTextSchema({
    max: limits.urlMax,
    pattern: `^https?://[${hostCharacters}]+(/[-A-Za-z0-9._~/]*)?$`,
    code: "InvalidUrl",
    isSecret: true,
    allowed: `the base URL of ${title}'s API. Use ${example}`,
    validate: (value) => validateUrl(value, `Use ${title.toLowerCase()}.auth with a Secret.`),
    cel: [hostCel, { rule: credentialsRule, message: "a URL must not contain a username or password; use auth" }],
  });

export const webhookUrlSchema = createTextSchema({
  ...urlOptions,
  isSecret: true,
  validate: (value) => validateUrl(value, "Use auth.basic with a Secret.") ?? validateFragment(value),
  cel: [hostCel, { rule: credentialsRule, message: "a URL must not contain a username or password; use auth" }],
});

/** The path of a webhook's follow-up. Its template is validated later, when the names in `remember` are available. */
export const webhookPathSchema = createTextSchema({
  max: limits.urlMax,
  pattern: `^([${urlCharacters}]|\\{\\{[^{}]*\\}\\})+$`,
  code: "InvalidUrl",
  isSecret: true,
  allowed: "a valid path. Percent-encode special characters (%20 for a space), as in messages/{{remembered.id}}",
  validate: (value) => validatePath(value) ?? validateFragment(value),
  cel: [
    { rule: "!self.matches('^([a-zA-Z]+:)?//')", message: "a follow-up is sent to the webhook's host; specify only the path" },
  ],
});

function validatePath(value: string): FieldError | null {
  if (/^([a-z]+:)?\/\//i.test(value)) {
    const message = "A follow-up is always sent to the host of the webhook URL. Specify only the path, such as /api/chat.update.";
    return { code: "InvalidUrl", message };
  }
  const hasDotSegment = /^(?:[^?]*\/)?(?:\.|%2e){1,2}(?:[/?]|$)/i.test(value.replaceAll(templateTags, "x"));
  if (!hasDotSegment) return null;
  return {
    code: "InvalidUrl",
    message: 'The path segments "." and ".." are not allowed. Specify the full path, starting with "/".',
  };
}

function validateUrl(value: string, remedy: string): FieldError | null {
  if (/^https?:\/\/[^/?#]*@/u.test(value)) {
    return { code: "UrlCredentials", message: `A URL must not contain a username or password. ${remedy}` };
  }
  if (!hasHost(value)) {
    return {
      code: "InvalidUrl",
      message: "The URL must have a valid host, and any port must be between 1 and 65535. Use the form https://host/path.",
    };
  }
  // Values in a URL are encoded in the same way as in a form.
  return isTemplate(value) ? (validateTemplate(value, { contentType: "application/x-www-form-urlencoded" })[0] ?? null) : null;
}

const templateTags = /\{\{[^{}]*\}\}/g;

/**
 * True if host and port are usable. DNS allows labels of 1 to 63 characters and names of up to 253. No server listens on port 0.
 */
function hasHost(value: string): boolean {
  // `URL` reads `https:///x` as `https://x`; other parsers do not.
  const url = /^https?:\/\/[^/?#:]/u.test(value) ? URL.parse(value.replaceAll(templateTags, "x")) : null;
  if (url === null || url.port === "0") return false;
  const name = url.hostname.replace(/\.$/, "");
  return name.length <= 253 && name.split(".").every((label) => label.length > 0 && label.length <= 63);
}

function validateFragment(value: string): FieldError | null {
  if (!value.replaceAll(templateTags, "").includes("#")) return null;
  return {
    code: "InvalidUrl",
    message: 'The part of a URL after "#" is never sent. Remove it, or use %23 for a literal "#".',
  };
}
