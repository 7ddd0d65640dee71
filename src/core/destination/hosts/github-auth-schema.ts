import { z } from "zod";
import { checked, complainOfChoice } from "../../fields/shared-schemas.ts";
import { type SecretSchema, secretWithoutKey } from "../../fields/secret-schema.ts";

const authKinds = ["tokenSecretRef", "appSecretRef"] as const;

/** Credentials that are used in place of Signalman's own GitHub App or token. */
export function gitHubAuthSchema(secret: SecretSchema) {
  const fields = {
    tokenSecretRef: secret.describe("A GitHub token."),
    appSecretRef: secretWithoutKey(secret).describe("Another GitHub App: a Secret with the keys appId and privateKey (PEM)."),
  };
  return checked(z.strictObject(fields).partial(), {
    complain: (auth) => complainOfChoice(auth, { code: "InvalidAuth", owner: "auth", choices: authKinds }),
    cel: [
      {
        rule: "has(self.tokenSecretRef) != has(self.appSecretRef)",
        message: "exactly one of tokenSecretRef and appSecretRef is needed",
      },
    ],
  }).describe(
    "Credentials to use instead of Signalman's own GitHub App or token. Exactly one of tokenSecretRef and appSecretRef.",
  );
}
