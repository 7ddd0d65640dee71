import { expect, test } from "vitest";
import { badDestinations } from "../../../../test/modules/notifications/bad-notifications.ts";
import { toldOf } from "../../../../test/modules/notifications/told-of.ts";

test("the error for every bad destination has the location, the value, the allowed values and the remedy", () => {
  const reported = Object.entries(badDestinations).map(([title, yaml]) => `# ${title}\n${toldOf(yaml)}`);
  expect(reported.join("\n\n")).toMatchInlineSnapshot(`
    "# when is empty
    MissingField spec.destinations[0].when: An empty string is not a valid expression. Specify a condition on the event, and quote it if it starts with "!".

    # when is no CEL
    ConditionSyntax spec.destinations[0].when: Line 1, column 24: Invalid CEL: found > but expecting end of input. Use a comparison, such as rollout.clusters.total > 1.

    # when with a misspelt field
    ConditionUnknownField spec.destinations[0].when: Line 1, column 8: Unknown field "rollout.cluster". Did you mean "rollout.clusters"?

    # when with a field of nobody
    ConditionUnknownField spec.destinations[0].when: Line 1, column 1: Unknown field "branch". Did you mean "gitRepo.branch"?

    # when with a function of nobody
    ConditionUnknownField spec.destinations[0].when: Line 1, column 13: Unknown function "like". Use a CEL function: size, startsWith, matches, exists, …

    # when that compares a number with a text
    ConditionType spec.destinations[0].when: Line 1, column 24: This compares a number with a string. Compare values of the same type.

    # when that adds a number and a text
    ConditionType spec.destinations[0].when: Line 1, column 24: This adds a number and a string. Add values of the same type.

    # when that divides a text
    ConditionType spec.destinations[0].when: Line 1, column 14: / requires numbers; this is a string.

    # when that looks into a text
    ConditionType spec.destinations[0].when: Line 1, column 2: "in" requires a list or an object as its right operand; this is a string.

    # when with a text's function on a number
    ConditionType spec.destinations[0].when: Line 1, column 23: startsWith requires strings; this is a number.

    # when with the size of a number
    ConditionType spec.destinations[0].when: Line 1, column 1: size requires a string, a list or an object; this is a number.

    # when with a pattern that is none
    ConditionSyntax spec.destinations[0].when: Line 1, column 22: Invalid pattern. Use RE2 syntax, such as 'shop-.*'.

    # when that is a number
    ConditionType spec.destinations[0].when: Line 1, column 17: This is a number, not a boolean. Use a comparison.

    # when with a macro inside of a macro
    ConditionTooDeep spec.destinations[0].when: Line 1, column 36: exists is nested in another macro. Chain them instead: a.filter(…).exists(…).

    # when with 60 brackets
    ConditionSyntax spec.destinations[0].when: Line 1, column 1: Invalid CEL: more than 50 levels of nested brackets. Use a comparison, such as rollout.clusters.total > 1.

    # when with 1,025 characters
    TooLong spec.destinations[0].when: 1025 characters; at most 1024 are allowed. Shorten it.

    # when with a name of JavaScript
    ConditionUnknownField spec.destinations[0].when: Line 1, column 8: Unknown field "gitRepo.constructor". Allowed: namespace, name, uid, repo, branch, revision, owner, repository, labels, project, annotations.

    # when that is true without quotes
    WrongType spec.destinations[0].when: Found true; expected a string. Put it in quotes.

    # when that is a list
    ConditionType spec.destinations[0].when: Line 1, column 1: This is a list or an object, not a boolean. Use a comparison.

    # when with one = too few
    ConditionSyntax spec.destinations[0].when: Line 1, column 14: Invalid CEL. Use == instead of "=".

    # when with and
    ConditionSyntax spec.destinations[0].when: Line 1, column 21: Invalid CEL. Use && instead of "and".

    # a destination's name with a dot
    InvalidName spec.destinations[0].name: "a.b" is not a valid name. Use lowercase letters, digits and "-", and start and end with a letter or digit.

    # a destination without a type
    DestinationType spec.destinations[0]: A destination requires exactly one of github, gitea, gitlab, webhook and history. Add one of them. No ClusterNotification "deployments" has a destination "chat" to inherit from.

    # github without a type
    DestinationType spec.destinations[0].github: github has none of commitStatus, checkRun, pullRequestComment, deployment and repositoryDispatch. Add one of them.

    # two types in github
    DestinationType spec.destinations[0].github: github has both commitStatus and pullRequestComment. Use a separate destination for each.

    # github and a webhook
    DestinationType spec.destinations[0]: github and webhook are both set. Use a separate destination for each.

    # a commit status that is nothing
    WrongType spec.destinations[0].github.commitStatus: Found nothing; expected an object. Use {} for an empty object, or remove the field.

    # an option that a comment has not
    UnknownField spec.destinations[0].github.pullRequestComment.text: Unknown field "text". Allowed: body, announceFailures, cherryPicks, previews, sources.

    # announceFailures in quotes
    WrongType spec.destinations[0].github.pullRequestComment.announceFailures: Found "true"; expected true or false. Remove the quotes.

    # announceFailures with a name
    WrongType spec.destinations[0].github.pullRequestComment.announceFailures: Found "ada"; expected true or false.

    # announceFailures on a status
    UnknownField spec.destinations[0].github.commitStatus.announceFailures: Unknown field "announceFailures". Allowed: context, description, group, scope, healthyFor, unreadyGrace, pullRequestHeads, targetUrl.

    # a comment with a field of events
    TemplateUnknownField spec.destinations[0].github.pullRequestComment.body: Line 1, column 3: Unknown field "commit". Allowed: installation, pullRequest, rows.

    # a comment with a field that a row has not
    TemplateUnknownField spec.destinations[0].github.pullRequestComment.body: Line 1, column 17: Unknown field "name". Allowed: gitRepo, target, state, label, commit, rolledBackTo, ready, total, offline, failed, failedNames, failureMessage, changed, changes, updatedTime.

    # a comment that inserts Markdown
    TemplateUnsupported spec.destinations[0].github.pullRequestComment.body: Line 1, column 1: {{{x}}} is not allowed in Markdown: use {{x}}.

    # a comment with another body for a target
    UnusedField spec.targets[0].destinations[0].github.pullRequestComment.body: All targets share the comment of destination "pr", so it can have only one body. Set it in spec.destinations.

    # pullRequestHeads as a text
    WrongType spec.destinations[0].github.commitStatus.pullRequestHeads: Found "always"; expected true or false.

    # a status that leads to a path alone
    InvalidUrl spec.destinations[0].github.commitStatus.targetUrl: "/fleet" is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a status that leads to a URL with a password
    UrlCredentials spec.destinations[0].github.commitStatus.targetUrl: A URL must not contain a username or password. Remove them: anyone who can see the commit can read the URL.

    # a status that leads to a host from a template
    InvalidUrl spec.destinations[0].github.commitStatus.targetUrl: "https://{{target.name}}.example" is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # an environment whose host is a template alone
    InvalidUrl spec.destinations[0].github.deployment.environmentUrl: "https://{{gitRepo.branch}}/" is not a valid URL. Start with http:// or https:// and a host; a host that contains {{…}} must end with a domain, as in https://{{gitRepo.name}}.example.com.

    # a status that leads to a field that is not there
    TemplateUnknownField spec.destinations[0].github.commitStatus.targetUrl: Line 1, column 21: Unknown field "gitRepo.nam". Did you mean "gitRepo.name"?

    # a status named by the commit
    TemplateUnknownField spec.destinations[0].github.commitStatus.context: Line 1, column 16: "commit" can change between messages, so it cannot be used in a name. Allowed: gitRepo.namespace, gitRepo.name, target.name.

    # a status named by the repository
    TemplateUnknownField spec.destinations[0].github.commitStatus.context: Line 1, column 3: "gitRepo.repo" can change between messages, so it cannot be used in a name. Allowed: gitRepo.namespace, gitRepo.name, target.name.

    # a status named by a field that is not there
    TemplateUnknownField spec.destinations[0].github.commitStatus.context: Line 1, column 3: Unknown field "gitRepo.nam". Did you mean "gitRepo.name"?

    # a group of nobody
    UnknownValue spec.destinations[0].github.commitStatus.group: Found "branch"; expected "gitRepo" or "repository".

    # a group's status that is named by each GitRepo
    UnusedField spec.destinations[0].github.commitStatus.context: group: repository creates one status for all GitRepos, so its context cannot use gitRepo.name. Remove it from the context.

    # a status with an empty name
    MissingField spec.destinations[0].github.commitStatus.context: An empty string is not a valid status name or template. Use a non-blank name without backslashes.

    # a status with a backslash in its name
    MissingField spec.destinations[0].github.commitStatus.context: "a\\\\{{x}}" is not a valid status name or template. Use a non-blank name without backslashes.

    # a status with a name of 300 letters
    TooLong spec.destinations[0].github.commitStatus.context: 300 characters; at most 255 are allowed. Shorten it.

    # a description with a field that is not there
    TemplateUnknownField spec.destinations[0].github.commitStatus.description: Line 1, column 3: Unknown field "status.text". Did you mean "@root.brief.text"?

    # an event of nobody
    UnknownValue spec.destinations[0].events[0]: Unknown event "GitRepoDone". Use "GitRepoAdded", "GitRepoRemoved", "GitRepoDeploying", "GitRepoWaiting", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack", "GitRepoDegraded", "GitRepoUnreadable", "GitRepoReadable", "GitRepoBehind" or "GitRepoCaughtUp".

    # a misspelt event
    UnknownValue spec.destinations[0].events[0]: Unknown event "gitRepoRady". Did you mean "GitRepoReady"?

    # an event twice
    DuplicateValue spec.destinations[0].events[1]: "GitRepoReady" appears twice. Remove the duplicate.

    # no events
    TooFew spec.destinations[0].events: The list is empty. Add an entry, or remove the field.

    # events as a text
    WrongType spec.destinations[0].events: Found "GitRepoReady"; expected a list. Start each entry with "- ".

    # an event that GitHub cannot show
    EventNotTheirs spec.destinations[0].events[1]: A github destination cannot report GitRepoDegraded; expected "GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack" or "GitRepoWaiting". Remove it, or use a webhook.

    # an unknown order
    UnknownValue spec.destinations[0].order: Found "newest"; expected "latest" or "every".

    # a webhook without a url
    MissingField spec.destinations[0].webhook.url: A webhook requires a url. Add webhook.url, or webhook.urlSecretRef. No ClusterNotification "deployments" has a destination "chat" to inherit from.

    # a url beside the webhook
    UnknownField spec.destinations[0].url: Unknown field "url". It belongs under "webhook".

    # a url of another scheme
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a url with a space
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a url with a line end
    InvalidUrl spec.destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a url without a host
    InvalidUrl spec.destinations[0].webhook.url: The URL must have a valid host, and any port must be between 1 and 65535. Use the form https://host/path.

    # a url with a password
    UrlCredentials spec.destinations[0].webhook.url: A URL must not contain a username or password. Use auth.basic with a Secret.

    # an empty url
    InvalidUrl spec.destinations[0].webhook.url: An empty string is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a url of 3,000 letters
    TooLong spec.destinations[0].webhook.url: 3018 characters; at most 2048 are allowed. Shorten it.

    # another method
    UnknownValue spec.destinations[0].webhook.method: Found "FETCH"; expected "POST", "PUT", "PATCH", "DELETE", "GET", "HEAD" or "OPTIONS".

    # an unknown format
    UnknownValue spec.destinations[0].webhook.format: Found "slack"; expected "event", "cloudevents" or "template". For a custom body, set format: template. For plain text, set contentType: text/plain.

    # format template without a body
    MissingField spec.destinations[0].webhook.body: format: template requires a body. Add webhook.body. No ClusterNotification "deployments" has a destination "chat" to inherit from.

    # a body without format template
    UnusedField spec.destinations[0].webhook.body: body is used only with format: template. Add format: template, or remove body. For plain text, set contentType: text/plain.

    # a body with format event
    UnusedField spec.destinations[0].webhook.body: format event does not use body. Remove it, or set format: template.

    # another content type
    UnknownValue spec.destinations[0].webhook.contentType: Found "text/xml"; expected "application/json", "application/x-www-form-urlencoded", "text/plain" or "text/plain; charset=utf-8".

    # a template that does not end
    TemplateSyntax spec.destinations[0].webhook.body: Line 1, column 24: This character is not allowed here. Put names that contain special characters [in brackets].

    # a template with a misspelt field
    TemplateUnknownField spec.destinations[0].webhook.body: Line 3, column 3: Unknown field "gitRepo.nam". Did you mean "gitRepo.name"?

    # a template that makes no JSON
    TemplateJson spec.destinations[0].webhook.body: Line 1, column 10: Strings in JSON must be quoted: use "{{x}}" or {{json x}}.

    # a template with a helper of nobody
    TemplateUnknownHelper spec.destinations[0].webhook.body: Line 1, column 1: Unknown helper "upper". Allowed: json, md, short, hash, date, seconds, cut, more, eq, lt, gt, discord, slack.

    # a header with a line end
    InvalidHeaderValue spec.destinations[0].webhook.headers.X-Env: This is not a valid header value. Use printable ASCII on one line, without leading or trailing spaces.

    # a header's name with a space
    InvalidHeaderName spec.destinations[0].webhook.headers["X Env"]: "X Env" is not a valid header name. Use letters, digits and -.

    # a header that is a number
    WrongType spec.destinations[0].webhook.headers.X-Retries: Found a number; expected a string. Put it in quotes.

    # a header that Signalman sets
    ReservedHeader spec.destinations[0].webhook.headers.Webhook-Id: The header "Webhook-Id" cannot be set here. Signalman sets it. Remove it.

    # a header of the connection
    ReservedHeader spec.destinations[0].webhook.headers.Host: The header "Host" cannot be set here. The HTTP client controls it. Remove it.

    # a token as a header
    ReservedHeader spec.destinations[0].webhook.headers.Authorization: The header "Authorization" cannot be set here. Use auth: do not put secrets in a Notification.

    # one header in two spellings
    DuplicateHeader spec.destinations[0].webhook.headers.x-env: "x-env" appears twice. Remove the duplicate.

    # twenty-one headers
    TooMany spec.destinations[0].webhook.headers: 21 entries; at most 20 are allowed. Remove some.

    # auth without a kind
    InvalidAuth spec.destinations[0].webhook.auth: auth has none of bearer, basic, header and body. Add one of them.

    # two kinds of auth
    InvalidAuth spec.destinations[0].webhook.auth: auth has both bearer and basic. Keep one of them.

    # basic auth without a password
    MissingField spec.destinations[0].webhook.auth.basic.passwordSecretRef: "passwordSecretRef" is required. Set it to { name: …, key: … }.

    # a token in place of its Secret
    WrongType spec.destinations[0].webhook.auth.bearer: Found a string; expected an object. Add its required fields: secretRef, or remove the field.

    # a Secret of another namespace
    UnknownField spec.destinations[0].webhook.auth.bearer.secretRef.namespace: Unknown field "namespace". Only a ClusterNotification has this field; a Notification reads Secrets in its own namespace. Remove it.

    # a Secret without a key
    MissingField spec.destinations[0].webhook.auth.bearer.secretRef.key: "key" is required. Set it to a string.

    # a timeout without a unit
    WrongType spec.destinations[0].webhook.timeout: Found the number 10; expected a string. Add a unit, for example "10s".

    # a timeout of an hour
    DurationOutOfRange spec.destinations[0].webhook.timeout: "1h" is out of range; expected 1s to 30s.

    # names of JavaScript as events and headers
    UnknownField spec.destinations[0].webhook.events: Unknown field "events". It belongs at the same level as "webhook"."
  `);
});

test("no error repeats what may be a secret, and each is one printable line", () => {
  const reported = Object.values(badDestinations).flatMap((yaml) => toldOf(yaml).split("\n"));
  for (const line of reported) expect(line).toMatch(/^[A-Z][A-Za-z]+ [\P{C}]+$/u);
  expect(reported.join("\n")).not.toContain("hunter2");
});
