import { expect, test } from "vitest";
import { badFollowUps } from "../../../../test/modules/notifications/bad-webhooks.ts";
import { toldOf } from "../../../../test/modules/notifications/told-of.ts";

test("the error for every bad remember and followUp has the location, the value and the remedy", () => {
  const reported = Object.entries(badFollowUps).map(([title, yaml]) => `# ${title}\n${toldOf(yaml)}`);
  expect(
    reported
      .join("\n\n")
      .replaceAll("spec.destinations[0].", "")
      .replace(/(?<=Allowed: type, ).*/, "…"),
  ).toMatchInlineSnapshot(`
    "# remember without followUp
    UnusedField webhook.remember: Only followUp reads these values. Add followUp, or remove remember.

    # followUp without remember
    MissingField webhook.remember: followUp requires values from the first response. Add remember, for example remember: { id: answer.id }.

    # remember with GET
    UnusedField webhook.remember: GET requests cannot have follow-ups. Set method: POST, or remove remember and followUp.

    # remember nothing
    TooFew webhook.remember: At least one value is required. Add one, for example id: answer.id.

    # remember six values
    TooMany webhook.remember: 6 entries; at most 5 are allowed. Remove some.

    # remember under a name with a dash
    InvalidName webhook.remember.message-id: "message-id" is not a valid name. Use letters and digits, and start with a lowercase letter.

    # remember a field by its name alone
    ConditionUnknownField webhook.remember.id: Line 1, column 1: Unknown variable "id". Use answer.id to read a field of the answer.

    # remember a template
    ConditionSyntax webhook.remember.id: Line 1, column 12: Invalid CEL: found } but expecting ':'. Use a response field without braces, such as answer.id.

    # remember a comparison
    ConditionType webhook.remember.id: Line 1, column 11: This is true or false, not a string or a number. Select a single field, such as answer.id.

    # follow-ups per cluster
    UnknownValue webhook.followUp.per: Found "cluster"; expected "commit" or "failure".

    # a follow-up outside of requests
    UnknownField webhook.followUp.path: Unknown field "path". Allowed: per, lostWhen, requests.

    # no follow-ups
    TooFew webhook.followUp.requests: The list is empty. Add an entry.

    # four follow-ups
    TooMany webhook.followUp.requests: 4 entries; at most 3 are allowed. Remove some.

    # lost by a status that is a text
    ConditionType webhook.followUp.lostWhen: Line 1, column 7: This compares a number with a string. Compare values of the same type.

    # a follow-up with a url
    UnknownField webhook.followUp.requests[0].url: Unknown field "url". Allowed: when, method, path, body.

    # a follow-up with a host in its path
    InvalidUrl webhook.followUp.requests[0].path: A follow-up is always sent to the host of the webhook URL. Specify only the path, such as /api/chat.update.

    # a follow-up with a host without a scheme
    InvalidUrl webhook.followUp.requests[0].path: A follow-up is always sent to the host of the webhook URL. Specify only the path, such as /api/chat.update.

    # a follow-up that goes up its path
    InvalidUrl webhook.followUp.requests[0].path: The path segments "." and ".." are not allowed. Specify the full path, starting with "/".

    # a follow-up with a space in its path
    InvalidUrl webhook.followUp.requests[0].path: This is not a valid path. Percent-encode special characters (%20 for a space), as in messages/{{remembered.id}}.

    # a follow-up with a value that is not remembered
    TemplateUnknownField webhook.followUp.requests[0].path: Line 1, column 3: Unknown field "remembered.ts". Allowed: remembered.id.

    # a follow-up with a value outside of quotes
    TemplateJson webhook.followUp.requests[0].body: Line 1, column 8: Strings in JSON must be quoted: use "{{x}}" or {{json x}}.

    # a follow-up that makes no JSON
    TemplateJson webhook.followUp.requests[0].body: Line 1, column 1: The rendered template is not JSON: Expected double-quoted property name in JSON at position 30 (line 1 column 31)

    # a follow-up with a body and GET
    UnusedField webhook.followUp.requests[0].body: GET requests have no body. Remove the body, or set method: POST.

    # a follow-up when a misspelt field
    ConditionUnknownField webhook.followUp.requests[0].when: Line 1, column 1: Unknown field "endsFailur". Did you mean "endsFailure"?

    # a remembered value in the first request
    TemplateUnknownField webhook.body: Line 1, column 11: Unknown field "remembered.id". Allowed: type, …"
  `);
});
