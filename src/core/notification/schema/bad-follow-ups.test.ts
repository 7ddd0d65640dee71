import { expect, test } from "vitest";
import { badFollowUps } from "../../../../test/modules/notifications/bad-webhooks.ts";
import { toldOf } from "../../../../test/modules/notifications/told-of.ts";

test("the error for every bad remember and followUp says where, what was found and what to do", () => {
  const reported = Object.entries(badFollowUps).map(([title, yaml]) => `# ${title}\n${toldOf(yaml)}`);
  expect(
    reported
      .join("\n\n")
      .replaceAll("spec.destinations[0].", "")
      .replace(/(?<=Allowed: type, ).*/, "…"),
  ).toMatchInlineSnapshot(`
    "# remember without followUp
    UnusedField webhook.remember: Only followUp reads these values. Add followUp beside it, or remove remember.

    # followUp without remember
    MissingField webhook.remember: followUp needs values from the first answer. Add remember beside it, like remember: { id: answer.id }.

    # remember with GET
    UnusedField webhook.remember: GET makes nothing to follow up. Write method: POST, or remove remember and followUp.

    # remember nothing
    TooFew webhook.remember: It names no value. Add one, like id: answer.id.

    # remember six values
    TooMany webhook.remember: 6 entries; at most 5 are allowed. Remove some.

    # remember under a name with a dash
    InvalidName webhook.remember.message-id: "message-id" is not the name of a value. Use letters and digits, and begin with a small letter.

    # remember a field by its name alone
    ConditionUnknownField webhook.remember.id: Line 1, column 1: There is no "id" here. Write answer.id for a field of the answer.

    # remember a template
    ConditionSyntax webhook.remember.id: Line 1, column 12: This is not CEL: found } but expecting ':'. Write a field of the answer without braces, like answer.id.

    # remember a comparison
    ConditionType webhook.remember.id: Line 1, column 11: This is true or false, not a string or a number. Name one field, like answer.id.

    # follow-ups per cluster
    UnknownValue webhook.followUp.per: Found "cluster"; expected "commit" or "failure".

    # a follow-up outside of requests
    UnknownField webhook.followUp.path: There is no field "path" here. Allowed: per, lostWhen, requests.

    # no follow-ups
    TooFew webhook.followUp.requests: The list is empty. Add an entry.

    # four follow-ups
    TooMany webhook.followUp.requests: 4 entries; at most 3 are allowed. Remove some.

    # lost by a status that is a text
    ConditionType webhook.followUp.lostWhen: Line 1, column 7: This compares a number with a string. Compare values of the same type.

    # a follow-up with a url
    UnknownField webhook.followUp.requests[0].url: There is no field "url" here. Allowed: when, method, path, body.

    # a follow-up with a host in its path
    InvalidUrl webhook.followUp.requests[0].path: A follow-up always goes to the host of the webhook's URL. Write only the path, like /api/chat.update.

    # a follow-up with a host without a scheme
    InvalidUrl webhook.followUp.requests[0].path: A follow-up always goes to the host of the webhook's URL. Write only the path, like /api/chat.update.

    # a follow-up that goes up its path
    InvalidUrl webhook.followUp.requests[0].path: A segment "." or ".." is not allowed. Write the whole path, beginning with "/".

    # a follow-up with a space in its path
    InvalidUrl webhook.followUp.requests[0].path: This is not a path. Percent-encode special characters (%20 for a space), as in messages/{{remembered.id}}.

    # a follow-up with a value that is not remembered
    TemplateUnknownField webhook.followUp.requests[0].path: Line 1, column 3: There is no field "remembered.ts". Allowed: remembered.id.

    # a follow-up with a value outside of quotes
    TemplateJson webhook.followUp.requests[0].body: Line 1, column 8: Text in JSON needs quotes: write "{{x}}" or {{json x}}.

    # a follow-up that makes no JSON
    TemplateJson webhook.followUp.requests[0].body: Line 1, column 1: The rendered template is not JSON: Expected double-quoted property name in JSON at position 30 (line 1 column 31)

    # a follow-up with a body and GET
    UnusedField webhook.followUp.requests[0].body: GET sends no body. Remove it, or write method: POST.

    # a follow-up when a misspelt field
    ConditionUnknownField webhook.followUp.requests[0].when: Line 1, column 1: There is no field "endsFailur". Did you mean "endsFailure"?

    # a remembered value in the first request
    TemplateUnknownField webhook.body: Line 1, column 11: There is no field "remembered.id". Allowed: type, …"
  `);
});
