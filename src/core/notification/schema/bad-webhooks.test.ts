import { expect, test } from "vitest";
import { badWebhooks } from "../../../../test/modules/notifications/bad-webhooks.ts";
import { toldOf } from "../../../../test/modules/notifications/told-of.ts";

test("the error for every bad webhook has the location, the value, the allowed values and the remedy", () => {
  const reported = Object.entries(badWebhooks).map(([title, yaml]) => `# ${title}\n${toldOf(yaml)}`);
  expect(reported.join("\n\n")).toMatchInlineSnapshot(`
    "# a webhook that is its address
    WrongType spec.destinations[0].webhook: Found a string; expected an object. Put the URL in its url field.

    # a method that asks for a tunnel
    UnknownValue spec.destinations[0].webhook.method: Found "CONNECT"; expected "POST", "PUT", "PATCH", "DELETE", "GET", "HEAD" or "OPTIONS".

    # a method that sends credentials back
    UnknownValue spec.destinations[0].webhook.method: Found "TRACE"; expected "POST", "PUT", "PATCH", "DELETE", "GET", "HEAD" or "OPTIONS".

    # a method in small letters
    UnknownValue spec.destinations[0].webhook.method: Found "put"; expected "POST", "PUT", "PATCH", "DELETE", "GET", "HEAD" or "OPTIONS". Did you mean "PUT"?

    # a body with GET
    UnusedField spec.destinations[0].webhook.body: GET requests have no body. Remove the body, or set method: POST.

    # a body with cloudevents
    UnusedField spec.destinations[0].webhook.body: format cloudevents does not use body. Remove it, or set format: template.

    # a content type with cloudevents
    UnusedField spec.destinations[0].webhook.contentType: format cloudevents does not use contentType. Remove it, or set format: template.

    # a url and a Secret with a url
    UnusedField spec.destinations[0].webhook.urlSecretRef: url and urlSecretRef are both set. Keep one of them.

    # a Secret with a url, without a key
    MissingField spec.destinations[0].webhook.urlSecretRef.key: "key" is required. Set it to a string.

    # a url with a part that is never sent
    InvalidUrl spec.destinations[0].webhook.url: The part of a URL after "#" is never sent. Remove it, or use %23 for a literal "#".

    # a url with two dots in its host
    InvalidUrl spec.destinations[0].webhook.url: The URL must have a valid host, and any port must be between 1 and 65535. Use the form https://host/path.

    # a url whose host is too long for DNS
    InvalidUrl spec.destinations[0].webhook.url: The URL must have a valid host, and any port must be between 1 and 65535. Use the form https://host/path.

    # a url with the port 0
    InvalidUrl spec.destinations[0].webhook.url: The URL must have a valid host, and any port must be between 1 and 65535. Use the form https://host/path.

    # a url with a port too high
    InvalidUrl spec.destinations[0].webhook.url: The URL must have a valid host, and any port must be between 1 and 65535. Use the form https://host/path.

    # a url with letters of another alphabet
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a url with a backslash
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a url with a space at its end
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a url with a template of a shell
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a body that makes no JSON whatever the values are
    TemplateJson spec.destinations[0].webhook.body: Line 1, column 1: The rendered template is not JSON: Expected double-quoted property name in JSON at position 32 (line 1 column 33)

    # a body that is a text
    TemplateJson spec.destinations[0].webhook.body: Line 1, column 1: The rendered template is not JSON: Unexpected token 'h', "hello" is not valid JSON. For plain text, set contentType: text/plain.

    # a body of two JSON values
    TemplateJson spec.destinations[0].webhook.body: Line 1, column 1: The rendered template is not JSON: Unexpected non-whitespace character after JSON at position 22 (line 1 column 23). For plain text, set contentType: text/plain.

    # a body in place of its text
    WrongType spec.destinations[0].webhook.body: Found an object; expected a string.

    # a template of the whole event
    TemplateType spec.destinations[0].webhook.body: Line 1, column 1: "." is an object, which cannot be printed. Use one of its fields (type, …), or use {{json .}}.

    # a header's value with letters of another alphabet
    InvalidHeaderValue spec.destinations[0].webhook.headers.X-Env: This is not a valid header value. Use printable ASCII on one line, without leading or trailing spaces.

    # a header's name with a line end
    InvalidHeaderName spec.destinations[0].webhook.headers["X-A\\r\\nX-B"]: "X-A\\r\\nX-B" is not a valid header name. Use letters, digits and -.

    # a template in the host
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a template in the port
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a template right behind the scheme
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a template in the scheme
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a template in the user name
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a template in a url with a misspelt field
    TemplateUnknownField spec.destinations[0].webhook.url: Line 1, column 29: Unknown field "comit". Did you mean "commit"?

    # a url whose template does not end
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a raw value in a url
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # an unescaped value in a url
    TemplateUnsupported spec.destinations[0].webhook.url: Line 1, column 27: {{{x}}} is not allowed in a URL or a form: use {{x}}.

    # a raw value in a form
    TemplateUnsupported spec.destinations[0].webhook.body: Line 1, column 6: {{{x}}} is not allowed in a URL or a form: use {{x}}.

    # a header's template with a misspelt field
    TemplateUnknownField spec.destinations[0].webhook.headers.X-Commit: Line 1, column 3: Unknown field "comit". Did you mean "commit"?

    # a header's template that does not end
    TemplateSyntax spec.destinations[0].webhook.headers.X-Commit: Line 1, column 9: This character is not allowed here. Put names that contain special characters [in brackets].

    # a cookie
    ReservedHeader spec.destinations[0].webhook.headers.Cookie: The header "Cookie" cannot be set here. Use auth.header: do not put secrets in a Notification.

    # a signature of one's own
    ReservedHeader spec.destinations[0].webhook.headers.webhook-signature: The header "webhook-signature" cannot be set here. Signalman sets it. Remove it.

    # auth by header without a name
    MissingField spec.destinations[0].webhook.auth.header.name: "name" is required. Set it to a string.

    # auth by a header of the connection
    ReservedHeader spec.destinations[0].webhook.auth.header.name: The header "Transfer-Encoding" cannot be set here. The HTTP client controls it. Remove it.

    # auth by a header that Signalman sets
    ReservedHeader spec.destinations[0].webhook.auth.header.name: The header "signalman-stream" cannot be set here. Signalman sets it. Remove it.

    # auth by a header with a line end
    InvalidHeaderName spec.destinations[0].webhook.auth.header.name: "X-A\\r\\nX-B" is not a valid header name. Use letters, digits and -.

    # auth by a header that is set as well
    DuplicateHeader spec.destinations[0].webhook.headers.x-api-key: auth.header also sets "X-Api-Key". Remove one of them.

    # auth in a nested field of the body
    InvalidName spec.destinations[0].webhook.auth.body.field: "payload.key" is not a valid top-level field name. Use letters, digits, "-" and "_".

    # auth in the body of a GET
    UnusedField spec.destinations[0].webhook.auth.body: GET requests have no body. Send a JSON or form body, or use a different auth method.

    # auth in a body of plain text
    UnusedField spec.destinations[0].webhook.auth.body: text/plain has no fields. Send a JSON or form body, or use a different auth method.

    # auth in a body of plain text with its charset
    UnusedField spec.destinations[0].webhook.auth.body: text/plain has no fields. Send a JSON or form body, or use a different auth method.

    # three kinds of auth
    InvalidAuth spec.destinations[0].webhook.auth: auth has bearer, basic and header. Keep one of them.

    # signing without a Secret
    MissingField spec.destinations[0].webhook.signing.secretRef: "secretRef" is required. Set it to { name: …, key: … }.

    # a signing secret in place of its Secret
    WrongType spec.destinations[0].webhook.signing: Found a string; expected an object. Add its required fields: secretRef, or remove the field.

    # tls without anything
    MissingField spec.destinations[0].webhook.tls: tls has neither caSecretRef nor clientCertSecretRef. Add one of them, or remove tls.

    # tls for http
    UnusedField spec.destinations[0].webhook.tls: tls cannot be used with an http:// URL. Remove tls, or use https://.

    # certificates that are not checked
    UnknownField spec.destinations[0].webhook.tls.insecureSkipVerify: Unknown field "insecureSkipVerify". Allowed: caSecretRef, clientCertSecretRef.
    MissingField spec.destinations[0].webhook.tls: tls has neither caSecretRef nor clientCertSecretRef. Add one of them, or remove tls.

    # a key for a client certificate
    UnknownField spec.destinations[0].webhook.tls.clientCertSecretRef.key: Unknown field "key". Allowed: name.

    # an answer by its field alone
    ConditionUnknownField spec.destinations[0].webhook.deliveredWhen: Line 1, column 1: Unknown variable "ok". Use answer.ok to read a field of the answer.

    # an answer that is compared by one = too few
    ConditionSyntax spec.destinations[0].webhook.deliveredWhen: Line 1, column 11: Invalid CEL. Use == instead of "=".

    # an answer that is a text
    ConditionType spec.destinations[0].webhook.deliveredWhen: Line 1, column 1: This is a string, not a boolean. Use a comparison.

    # a mention with its markup
    InvalidName spec.destinations[0].webhook.mentions.ada: "<@U0123456789>" is not a valid chat ID. Omit the leading "<@" or "@", for example U0123456789.

    # a mention's id that YAML reads as a number
    WrongType spec.destinations[0].webhook.mentions.ada: Found the number 123456789012345680; expected a string. Put it in quotes.

    # statuses in the format of events
    UnusedField spec.destinations[0].webhook.perCommit: perCommit requires format: template and cannot be used with followUp. Change the webhook, or remove perCommit.

    # a timeout of nothing
    DurationOutOfRange spec.destinations[0].webhook.timeout: "0s" is out of range; expected 1s to 30s."
  `);
});

test("no error repeats what may be a secret, and each is one printable line", () => {
  const reported = Object.values(badWebhooks).flatMap((yaml) => toldOf(yaml).split("\n"));
  for (const line of reported) expect(line).toMatch(/^[A-Z][A-Za-z]+ [\P{C}]+$/u);
  expect(reported.join("\n")).not.toContain("hunter2");
});
