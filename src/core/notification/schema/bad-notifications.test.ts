import { expect, test } from "vitest";
import { badNotifications } from "../../../../test/modules/notifications/bad-notifications.ts";
import { toldOf } from "../../../../test/modules/notifications/told-of.ts";

test("the error for every bad Notification has the location, the value, the allowed values and the remedy", () => {
  const reported = Object.entries(badNotifications).map(([title, yaml]) => `# ${title}\n${toldOf(yaml)}`);
  expect(reported.join("\n\n")).toMatchInlineSnapshot(`
    "# a list instead of an object
    NotAnObject Found a list; expected an object of kind Notification or ClusterNotification.

    # nothing
    NotAnObject Found nothing; expected an object of kind Notification or ClusterNotification.

    # another version
    UnknownValue apiVersion: Found "signalman.dev/v1"; expected "signalman.dev/v1alpha1".

    # another group
    UnknownValue apiVersion: Found "signalman.io/v1alpha1"; expected "signalman.dev/v1alpha1". Did you mean "signalman.dev/v1alpha1"?

    # a kind in small letters
    UnknownValue kind: Found "Clusternotification"; expected "Notification" or "ClusterNotification". Did you mean "ClusterNotification"?

    # a kind of nobody
    UnknownValue kind: Found "Alert"; expected "Notification" or "ClusterNotification".

    # a namespace with a dot
    InvalidName metadata.namespace: "a.b" is not a valid namespace name. Use lowercase letters, digits and "-", and start and end with a letter or digit.

    # no spec
    MissingField spec: "spec" is required. Set it to an object with "suspend", "timing", "maxOffline", "targetsFrom", "modified", "overrides", "gitRepos", "helmOps", "destinations" or "targets".

    # no name
    MissingField metadata.name: "name" is required. Set it to a string.

    # a name in capitals
    InvalidName metadata.name: "Deployments" is not a Kubernetes name. Use lowercase letters, digits, "-" and ".".

    # a ClusterNotification in a namespace
    UnusedField metadata.namespace: A ClusterNotification has no namespace. Remove it.

    # an empty spec
    MissingField spec.destinations: The spec is empty. Add "destinations", or a field that overrides the ClusterNotification of the same name.

    # no destinations
    TooFew spec.destinations: The list is empty. Add an entry, or remove the field.

    # a misspelt field
    UnknownField spec.destination: Unknown field "destination". Did you mean "destinations"?

    # a field of nobody
    UnknownField spec.slack: Unknown field "slack". Allowed: suspend, timing, maxOffline, targetsFrom, modified, overrides, gitRepos, helmOps, destinations, targets.

    # spec is a text
    WrongType spec: Found "yes please"; expected an object. Set one of its fields: suspend, timing, maxOffline, targetsFrom, modified, overrides, gitRepos, helmOps, destinations, targets.

    # suspend in quotes
    WrongType spec.suspend: Found "true"; expected true or false. Remove the quotes.

    # an unknown meaning of modified
    UnknownValue spec.modified: Found "fail"; expected "failure" or "ignore".

    # destinations as an object
    WrongType spec.destinations: Found an object; expected a list. Start each entry with "- ".

    # twenty-one destinations
    TooMany spec.destinations: 21 entries; at most 20 are allowed. Remove some.

    # two destinations of one name
    DuplicateName spec.destinations[1].name: Destination 0 is also named "a". Give each destination a unique name.

    # a destination without a name
    MissingField spec.destinations[0].name: "name" is required. Set it to a string.

    # a duration in weeks
    InvalidDuration spec.timing.notReadyDeadline: "2w" is not a valid duration. Use integers with the units d, h, m, s or ms, largest unit first: "15s", "1h30m".

    # a deadline of more than a week, in days
    DurationOutOfRange spec.timing.notReadyDeadline: "7d1s" is out of range; expected 1s to 168h.

    # a gate's time without a unit
    WrongType spec.destinations[0].github.commitStatus.healthyFor: Found the number 7200; expected a string. Add a unit, for example "7200s".

    # a grace without a unit
    WrongType spec.destinations[0].github.commitStatus.unreadyGrace: Found the number 90; expected a string. Add a unit, for example "90s".

    # a grace of two hours
    DurationOutOfRange spec.destinations[0].github.commitStatus.unreadyGrace: "2h" is out of range; expected 0s to 1h.

    # a grace without a gate
    UnusedField spec.destinations[0].github.commitStatus.unreadyGrace: unreadyGrace is used only by a gate. Add healthyFor, or remove unreadyGrace.

    # a duration with a fraction
    InvalidDuration spec.timing.notReadyDeadline: "1.5h" is not a valid duration. Use integers with the units d, h, m, s or ms, largest unit first: "15s", "1h30m".

    # an empty duration
    InvalidDuration spec.timing.settle: An empty string is not a valid duration. Use integers with the units d, h, m, s or ms, largest unit first: "15s", "1h30m".

    # a settle time of an hour
    DurationOutOfRange spec.timing.settle: "1h" is out of range; expected 0s to 10m.

    # a misspelt duration
    UnknownField spec.timing.errorGrase: Unknown field "errorGrase". Did you mean "errorGrace"?

    # a pattern with a slash
    InvalidPattern spec.gitRepos.names[0]: "fleet-default/*" is not a pattern for GitRepo names. Use lowercase letters, digits, "-" and "."; "*" matches any characters, and "?" matches one character.

    # a name in place of gitRepos
    WrongType spec.gitRepos: Found "shop"; expected an object. Set one of its fields: names, selector, or remove the field.

    # no names
    TooFew spec.gitRepos.names: The list is empty. Add an entry, or remove the field.

    # one name as a text
    WrongType spec.gitRepos.names: Found "shop"; expected a list. Start each entry with "- ".

    # namespaces in a Notification
    UnknownField spec.gitRepos.namespaces: Unknown field "namespaces". Only a ClusterNotification has this field; a Notification selects GitRepos in its own namespace. Remove it.

    # a label's value with a space
    InvalidName spec.gitRepos.selector.matchLabels.team: "shop a" is not a valid label value. Use letters, digits, "-", "_" and ".".

    # a label's key with a space
    InvalidName spec.gitRepos.selector.matchLabels["te am"]: "te am" is not a valid label key. Use letters, digits, "-", "_" and ".", at most 63 characters, after an optional "prefix/".

    # In without values
    InvalidSelector spec.gitRepos.selector.matchExpressions[0].values: In requires at least one value. Add values, or use Exists or DoesNotExist.

    # Exists with values
    InvalidSelector spec.gitRepos.selector.matchExpressions[0].values: Exists does not accept values. Remove values, or use In or NotIn.

    # an unknown operator
    UnknownValue spec.gitRepos.selector.matchExpressions[0].operator: Found "in"; expected "In", "NotIn", "Exists" or "DoesNotExist". Did you mean "In"?

    # events under its former name too
    UnknownField spec.destinations[0].on: Unknown field "on". It is the former name of "events", which is also set. Remove it.

    # on with and without quotes
    UnknownField spec.destinations[0].true: Unknown field "true". It is the former name of "events", which is also set. Remove it.

    # on with an event of nobody
    UnknownValue spec.destinations[0].on[1]: Unknown event "GitRepoDone". Use "GitRepoAdded", "GitRepoRemoved", "GitRepoDeploying", "GitRepoWaiting", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack", "GitRepoDegraded", "GitRepoUnreadable", "GitRepoReadable", "GitRepoBehind" or "GitRepoCaughtUp".

    # on with one event, not in a list
    WrongType spec.destinations[0].on: Found "GitRepoReady"; expected a list. Start each entry with "- ".

    # on with nothing
    WrongType spec.destinations[0].on: Found nothing; expected a list. Set a value, or remove the field.

    # a label's key with half a prefix
    InvalidName spec.gitRepos.selector.matchLabels["-/team"]: "-/team" is not a valid label key. Use letters, digits, "-", "_" and ".", at most 63 characters, after an optional "prefix/".

    # a pattern as a regular expression
    InvalidPattern spec.gitRepos.names[0]: "^shop-[a-z]+$" is not a pattern for GitRepo names. Use lowercase letters, digits, "-" and "."; "*" matches any characters, and "?" matches one character.

    # a cluster's name as a pattern
    InvalidName spec.targets[0].match.clusterName: "prod-*" is not a valid Cluster name. Use letters, digits, "-", "_" and ".".

    # no targets
    TooFew spec.targets: The list is empty. Add an entry, or remove the field.

    # a target without a name
    MissingField spec.targets[0].name: "name" is required. Set it to a string.

    # a target without a match
    MissingField spec.targets[0].match: A target requires a match. Add clusterName, clusterGroup or clusterSelector. No ClusterNotification "deployments" has a target "prod" to inherit it from. A stage is not selected by its name. If its clusters have an env label, set targets: [{ name: "prod", match: { clusterSelector: { matchLabels: { env: "prod" } } } }]. To filter a single destination instead, set when: stage == "prod".

    # a target whose match says nothing
    MissingField spec.targets[0].match: match is empty. Add clusterName, clusterGroup or clusterSelector.

    # a target by the labels of a group
    UnknownField spec.targets[0].match.clusterGroupSelector: Unknown field "clusterGroupSelector". Allowed: clusterName, clusterGroup, clusterSelector.
    MissingField spec.targets[0].match: match is empty. Add clusterName, clusterGroup or clusterSelector.

    # a target's name in capitals
    InvalidName spec.targets[0].name: "Prod" is not a valid name. Use lowercase letters, digits and "-", and start and end with a letter or digit.

    # two targets of one name
    DuplicateName spec.targets[1].name: Target 0 is also named "prod". Give each target a unique name.

    # a selector of a target without values
    InvalidSelector spec.targets[0].match.clusterSelector.matchExpressions[0].values: In requires at least one value. Add values, or use Exists or DoesNotExist.

    # a target's destination with an event that GitHub cannot show
    EventNotTheirs spec.targets[0].destinations[0].events[0]: A github destination cannot report GitRepoDegraded; expected "GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoRolledBack" or "GitRepoWaiting". Remove it, or use a webhook.

    # a target's destination with a url that is none
    InvalidUrl spec.targets[0].destinations[0].webhook.url: This is not a valid URL. Start with http:// or https:// and a host, percent-encode special characters (%20 for a space), and use {{…}} only after the host.

    # a target's destination that is nowhere else and has no type
    DestinationType spec.targets[0].destinations[0]: A destination requires exactly one of github, gitea, gitlab, webhook and history. Add one of them. No ClusterNotification "deployments" has a destination "chat" to inherit from.

    # a target of a ClusterNotification without a match
    MissingField spec.targets[0].match: "match" is required. Set it to an object with "clusterName", "clusterGroup" or "clusterSelector". A stage is not selected by its name. If its clusters have an env label, set targets: [{ name: "prod", match: { clusterSelector: { matchLabels: { env: "prod" } } } }]. To filter a single destination instead, set when: stage == "prod".

    # names of JavaScript as fields
    UnknownField spec.__proto__: Unknown field "__proto__". Allowed: suspend, timing, maxOffline, targetsFrom, modified, overrides, gitRepos, helmOps, destinations, targets.
    UnknownField spec.constructor: Unknown field "constructor". Allowed: suspend, timing, maxOffline, targetsFrom, modified, overrides, gitRepos, helmOps, destinations, targets.

    # an invisible letter
    UnknownValue spec.destinations[0].events[0]: Unknown event "GitRepoReady\\u{202e}\\u0007". Did you mean "GitRepoReady"?

    # a text of 1 MB
    UnknownValue spec.modified: Found "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…"; expected "failure" or "ignore".

    # a ClusterNotification's webhook without a url
    MissingField spec.destinations[0].webhook.url: A webhook requires a url. Add webhook.url, or webhook.urlSecretRef.

    # a ClusterNotification's destination without a type
    DestinationType spec.destinations[0]: A destination requires exactly one of github, gitea, gitlab, webhook and history. Add one of them.

    # a ClusterNotification's Secret without a namespace
    MissingField spec.destinations[0].webhook.auth.bearer.secretRef.namespace: "namespace" is required. Set it to a string."
  `);
});

test("no error repeats what may be a secret, and each is one printable line", () => {
  const reported = Object.values(badNotifications).flatMap((yaml) => toldOf(yaml).split("\n"));
  for (const line of reported) expect(line).toMatch(/^[A-Z][A-Za-z]+ [\P{C}]+$/u);
  expect(reported.join("\n")).not.toContain("hunter2");
});
