import { limits } from "../../limits.ts";
import { printable } from "../../fields/found.ts";
import { type Complaint, mapOf, text } from "../../fields/shared-schemas.ts";
import { isTemplate } from "../../template/is-template.ts";
import { templateComplaints } from "../../fields/template-complaints.ts";

const headersMax = 20;
const headerNameMax = 100;

/**
 * Headers that a Notification may not set, in lower case, each with its remedy: HTTP's connection and framing headers (RFC 9110
 * §7.6.1), and headers that Signalman sets itself.
 */
const reserved: Readonly<Record<string, string>> = {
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
const secret: Readonly<Record<string, string>> = {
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

const value = text({
  min: 0,
  max: limits.headerValueMax,
  pattern: "^([!-~]([ -~]*[!-~])?)?$",
  code: "InvalidHeaderValue",
  allowed: "a valid header value. Use printable ASCII on one line, without leading or trailing spaces",
  isSecret: true,
  complain: (value) => (isTemplate(value) ? (templateComplaints(value, { contentType: "text/plain" })[0] ?? null) : null),
});

/** null if a header of this name may be set. */
function complainOfName(name: string, refused: Readonly<Record<string, string>>): Complaint | null {
  const lower = name.toLowerCase();
  const isOurs = reservedPrefixes.some((prefix) => lower.startsWith(prefix));
  const remedy = isOurs ? "Signalman sets it. Remove it." : Object.hasOwn(refused, lower) ? refused[lower] : undefined;
  if (remedy === undefined) return null;
  return { code: "ReservedHeader", message: `The header ${printable(name)} cannot be set here. ${remedy}` };
}

function complain(headers: Record<string, string>): readonly Complaint[] {
  const seen = new Set<string>();
  return Object.keys(headers).flatMap((name): Complaint[] => {
    const lower = name.toLowerCase();
    const isDuplicate = seen.has(lower);
    seen.add(lower);
    if (isDuplicate) {
      return [{ code: "DuplicateHeader", path: [name], message: `${printable(name)} appears twice. Remove the duplicate.` }];
    }
    const complaint = complainOfName(name, { ...reserved, ...secret });
    return complaint === null ? [] : [{ ...complaint, path: [name] }];
  });
}

const celNames = (names: Readonly<Record<string, string>>) =>
  `(?i)^(${reservedPrefixes.join("|")}|(${Object.keys(names).join("|")})$)`;

/** The name of a header whose value is a secret: `Authorization` is allowed here. */
export const headerNameSchema = text({
  ...nameOptions,
  complain: (value) => complainOfName(value, reserved),
  cel: [
    {
      rule: `!self.matches('${celNames(reserved)}')`,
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
    rule: `self.all(name, !name.matches('${celNames({ ...reserved, ...secret })}'))`,
    message: "this header is set by Signalman or its HTTP client; use contentType and auth",
  },
];

export const headersSchema = mapOf(text(nameOptions), value, { max: headersMax, complain, cel }).describe(
  "Additional request headers. Values can be templates. For secrets, use auth.",
);
