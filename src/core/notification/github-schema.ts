import { z } from "zod";
import { gitHubAuthSchema } from "./github-auth-schema.ts";
import { checked, complainOfChoice } from "./schema-parts.ts";
import { gitHubTypeNames, gitHubTypes } from "./github/git-hub-types.ts";
import type { GitHubTypeName } from "./github/git-hub-types.ts";
import type { SecretSchema } from "./secret-schema.ts";
import { gitHubUrlSchema } from "./webhook-url-schema.ts";

type Shape = { readonly [Name in GitHubTypeName]: (typeof gitHubTypes)[Name]["schema"] };

const shape = Object.fromEntries(Object.entries(gitHubTypes).map(([name, { schema }]) => [name, schema])) as unknown as Shape;
const names = gitHubTypeNames.join(", ");

/** The schema of `github`: a destination that writes to the GitRepo's own repository. */
export function gitHubSchema(secret: SecretSchema) {
  const fields = {
    ...shape,
    auth: gitHubAuthSchema(secret),
    apiUrl: gitHubUrlSchema.describe(
      "The API URL of a GitHub other than Signalman's own, like https://github.example.com/api/v3 for a GHES. Needs auth. Only GitRepos with a repository on that GitHub are reported to it.",
    ),
    tls: z
      .strictObject({
        caSecretRef: secret.describe("Certificates (PEM) of the authorities that are trusted, in place of the system's."),
      })
      .describe("The certificate authorities to trust for apiUrl."),
  };
  return checked(z.strictObject(fields).partial(), {
    complain: (github) => {
      return complainOfChoice(github, {
        code: "DestinationType",
        owner: "github",
        choices: gitHubTypeNames,
        remedy: "Make one destination for each.",
      });
    },
    cel: [
      {
        rule: `[${gitHubTypeNames.map((it) => `has(self.${it})`).join(", ")}].filter(it, it).size() == 1`,
        message: `exactly one of ${names} is needed`,
      },
    ],
  }).describe(`Reports to the GitRepo's own repository on GitHub. Exactly one of ${names}.`);
}
