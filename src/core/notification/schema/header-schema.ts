import { limits } from "../../limits.ts";
import { quotePrintable } from "../../fields/format-value.ts";
import { type FieldError, createMapSchema, createTextSchema } from "../../fields/shared-schemas.ts";
import { isTemplate } from "../../template/is-template.ts";
import { validateTemplate } from "../../fields/validate-template.ts";

const headersMax = 20;
const headerNameMax = 100;

/**
 * Headers that a Notification may not set, in lower case, each with its remedy: HTTP's connection and framing headers (RFC 9110
 * §7.6.1), and headers that Signalman sets itself.
 */
const reservedHeaders: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    [
      "connection",
      "content-encoding",
      "content-length",
      "expect",
      "host",
      "http2-settings",
      "keep-alive",
      "proxy-authenticate",
      "proxy-authorization",
      "proxy-connection",
      "te",
      "trailer",
      "transfer-encoding",
      "upgrade",
    ].map((name) => [name, "The HTTP client controls it. Remove it."]),
  ),
  "content-type": "Use contentType.",
};
/** Headers that would put a secret into a Notification. */
const secretHeaders: Readonly<Record<string, string>> = {
  authorization: "Use auth: do not put secrets in a Notification.",
  cookie: "Use auth.header: do not put secrets in a Notification.",
};

/** Prefixes of headers that Signalman sends. */
const reservedPrefixes = ["webhook-", "signalman-"];

const namePattern = "^[-A-Za-z0-9!#$%&'*+.^_`|~]+$";

const nameOptions = {
  max: headerNameMax,
  pattern: namePattern,
  code: "InvalidHeaderName",
  allowed: "a valid header name. Use letters, digits and -",
} as const;

const value = createTextSchema({
  min: 0,
  max: limits.headerValueMax,
  pattern: "^([!-~]([ -~]*[!-~])?)?$",
  code: "InvalidHeaderValue",
  allowed: "a valid header value. Use printable ASCII on one line, without leading or trailing spaces",
  isSecret: true,
  validate: (value) => (isTemplate(value) ? (validateTemplate(value, { contentType: "text/plain" })[0] ?? null) : null),
});

/** null if a header of this name may be set. */
function validateHeaderName(name: string, forbidden: Readonly<Record<string, string>>): FieldError | null {
  const lower = name.toLowerCase();
  const isOurs = reservedPrefixes.some((prefix) => lower.startsWith(prefix));
  if (!isOurs && !Object.hasOwn(forbidden, lower)) return null;
  const remedy = isOurs ? "Signalman sets it. Remove it." : forbidden[lower];
  return { code: "ReservedHeader", message: `The header ${quotePrintable(name)} cannot be set here. ${remedy}` };
}

function validateHeaders(headers: Record<string, string>): readonly FieldError[] {
  const seen = new Set<string>();
  return Object.keys(headers).flatMap((name): FieldError[] => {
    const lower = name.toLowerCase();
    const isDuplicate = seen.has(lower);
    seen.add(lower);
    if (isDuplicate) {
      return [{ code: "DuplicateHeader", path: [name], message: `${quotePrintable(name)} appears twice. Remove the duplicate.` }];
    }
    const error = validateHeaderName(name, { ...reservedHeaders, ...secretHeaders });
    return error === null ? [] : [{ ...error, path: [name] }];
  });
}

const buildCelPattern = (names: Readonly<Record<string, string>>) =>
  `(?i)^(${reservedPrefixes.join("|")}|(${Object.keys(names).join("|")})$)`;

/** The name of a header whose value is a secret: `Authorization` is allowed here. */
export const headerNameSchema = createTextSchema({
  ...nameOptions,
  validate: (value) => validateHeaderName(value, reservedHeaders),
  cel: [
    {
      rule: `!self.matches('${buildCelPattern(reservedHeaders)}')`,
      message: "this header is set by Signalman or its HTTP client",
    },
  ],
});

const cel = [
  {
    rule: `self.all(name, name.size() <= ${headerNameMax} && name.matches(r"${namePattern}"))`,
    message: "a header name may contain only letters, digits and -",
  },
  {
    rule: `self.all(name, !name.matches('${buildCelPattern({ ...reservedHeaders, ...secretHeaders })}'))`,
    message: "this header is set by Signalman or its HTTP client; use contentType and auth",
  },
];

export const headersSchema = createMapSchema(createTextSchema(nameOptions), value, {
  max: headersMax,
  validate: validateHeaders,
  cel,
}).describe("Additional request headers. Values can be templates. For secrets, use auth.");
