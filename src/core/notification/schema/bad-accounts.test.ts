import { expect, test } from "vitest";
import { badAccounts } from "../../../../test/modules/notifications/bad-accounts.ts";
import { toldOf } from "../../../../test/modules/notifications/told-of.ts";

test("the error for Forgejo suggests Gitea", () => {
  expect(toldOf(badAccounts["an account without credentials"]!.replace("github", "forgejo"))).toContain(
    `Unknown field "forgejo". Forgejo implements the Gitea API: use "gitea".`,
  );
});

test("the error for every bad account has the location, the value, the allowed values and the remedy", () => {
  const reported = Object.entries(badAccounts).map(([title, yaml]) => `# ${title}\n${toldOf(yaml)}`);
  expect(reported.join("\n\n")).toMatchInlineSnapshot(`
    "# an account without credentials
    InvalidAuth spec.destinations[0].github.auth: auth has neither tokenSecretRef nor appSecretRef. Add one of them.

    # an account with a token and an App
    InvalidAuth spec.destinations[0].github.auth: auth has both tokenSecretRef and appSecretRef. Keep one of them.

    # a token in place of the Secret that holds it
    WrongType spec.destinations[0].github.auth.tokenSecretRef: Found a string; expected an object. Add its required fields: name, key, or remove the field.

    # a token that is written out
    UnknownField spec.destinations[0].github.auth.token: Unknown field "token". Store the value in a Secret, and set tokenSecretRef: { name: …, key: … }.
    InvalidAuth spec.destinations[0].github.auth: auth has neither tokenSecretRef nor appSecretRef. Add one of them.

    # an account's Secret without a key
    MissingField spec.destinations[0].github.auth.tokenSecretRef.key: "key" is required. Set it to a string.

    # an account's Secret of another namespace
    UnknownField spec.destinations[0].github.auth.tokenSecretRef.namespace: Unknown field "namespace". Only a ClusterNotification has this field; a Notification reads Secrets in its own namespace. Remove it.

    # an App's Secret with a key
    UnknownField spec.destinations[0].github.auth.appSecretRef.key: Unknown field "key". Allowed: name.

    # an App's Secret of a ClusterNotification without a namespace
    MissingField spec.destinations[0].github.auth.appSecretRef.namespace: "namespace" is required. Set it to a string.

    # auth beside github
    UnknownField spec.destinations[0].auth: Unknown field "auth". It belongs under "github".

    # auth in a type
    UnknownField spec.destinations[0].github.commitStatus.auth: Unknown field "auth". It belongs at the same level as "commitStatus".

    # an account and no type
    DestinationType spec.destinations[0].github: github has none of commitStatus, checkRun, pullRequestComment, deployment and repositoryDispatch. Add one of them.

    # an apiUrl without auth
    MissingField spec.destinations[0].github.auth: github.apiUrl requires github.auth: Signalman's own GitHub App or token is not sent to that URL. Add github.auth, or remove apiUrl.

    # an apiUrl of a ClusterNotification without auth
    MissingField spec.destinations[0].github.auth: github.apiUrl requires github.auth: Signalman's own GitHub App or token is not sent to that URL. Add github.auth, or remove apiUrl.

    # an authority without an apiUrl
    UnusedField spec.destinations[0].github.tls: github.tls requires an apiUrl that starts with https://. Add github.apiUrl, or remove tls. For the default GitHub, set NODE_EXTRA_CA_CERTS for signalman run.

    # an authority of a ClusterNotification without an apiUrl
    UnusedField spec.destinations[0].github.tls: github.tls requires an apiUrl that starts with https://. Add github.apiUrl, or remove tls. For the default GitHub, set NODE_EXTRA_CA_CERTS for signalman run.

    # an apiUrl with a password
    UrlCredentials spec.destinations[0].github.apiUrl: A URL must not contain a username or password. Use github.auth with a Secret.

    # an apiUrl that is a template
    InvalidUrl spec.destinations[0].github.apiUrl: This is not the base URL of GitHub's API. Use https://github.example.com/api/v3 for GitHub Enterprise Server, or https://api.github.com for github.com.

    # an apiUrl that asks something
    InvalidUrl spec.destinations[0].github.apiUrl: This is not the base URL of GitHub's API. Use https://github.example.com/api/v3 for GitHub Enterprise Server, or https://api.github.com for github.com.

    # an apiUrl without a scheme
    InvalidUrl spec.destinations[0].github.apiUrl: This is not the base URL of GitHub's API. Use https://github.example.com/api/v3 for GitHub Enterprise Server, or https://api.github.com for github.com.

    # an apiUrl of another scheme
    InvalidUrl spec.destinations[0].github.apiUrl: This is not the base URL of GitHub's API. Use https://github.example.com/api/v3 for GitHub Enterprise Server, or https://api.github.com for github.com.

    # an apiUrl without a host
    InvalidUrl spec.destinations[0].github.apiUrl: This is not the base URL of GitHub's API. Use https://github.example.com/api/v3 for GitHub Enterprise Server, or https://api.github.com for github.com.

    # a misspelt apiUrl
    UnknownField spec.destinations[0].github.apiURL: Unknown field "apiURL". Did you mean "apiUrl"?

    # a comment with another account for a target
    UnusedField spec.targets[0].destinations[0].github.auth: All targets share the comment of destination "pr", so it can have only one auth. Set it in spec.destinations.

    # a comment with another GitHub for a target
    UnusedField spec.targets[0].destinations[0].github.apiUrl: All targets share the comment of destination "pr", so it can have only one apiUrl. Set it in spec.destinations."
  `);
});

test("no error repeats what may be a secret, and every error is one printable line", () => {
  const reported = Object.values(badAccounts).flatMap((yaml) => toldOf(yaml).split("\n"));
  for (const line of reported) expect(line).toMatch(/^[A-Z][A-Za-z]+ [\P{C}]+$/u);
  expect(reported.join("\n")).not.toContain("hunter2");
});
