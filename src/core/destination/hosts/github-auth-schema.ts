import { z } from "zod";
import { addValidation, validateExactlyOne } from "../../fields/shared-schemas.ts";
import { type SecretSchema, omitSecretKey } from "../../fields/secret-schema.ts";

const authKinds = ["tokenSecretRef", "appSecretRef"] as const;

/** Credentials that are used in place of Signalman's own GitHub App or token. */
export function createGitHubAuthSchema(secret: SecretSchema) {
  const fields = {
    tokenSecretRef: secret.describe("A GitHub token."),
    appSecretRef: omitSecretKey(secret).describe("Secret with the appId and privateKey (PEM) of a GitHub App."),
  };
  return addValidation(z.strictObject(fields).partial(), {
    validate: (auth) => validateExactlyOne(auth, { code: "InvalidAuth", owner: "auth", choices: authKinds }),
    cel: [
      {
        rule: "has(self.tokenSecretRef) != has(self.appSecretRef)",
        message: "exactly one of tokenSecretRef and appSecretRef is required",
      },
    ],
  }).describe("Credentials to use instead of Signalman's GitHub App or token. Set either tokenSecretRef or appSecretRef.");
}
