import { z } from "zod";
import { limits } from "../limits.ts";
import type { SecretRefSpec } from "./secret-reference.ts";
import { namespaceNameSchema, createObjectNameSchema, createTextSchema } from "./shared-schemas.ts";

const key = createTextSchema({
  max: limits.globLengthMax,
  pattern: "^[-._a-zA-Z0-9]+$",
  code: "InvalidName",
  allowed: 'a valid Secret key. Use letters, digits, "-", "_" and "."',
});

const fields = {
  name: createObjectNameSchema().describe("Name of the Secret."),
  key: key.describe("Key in the Secret."),
};

/** One key of one Secret in the Notification's own namespace. */
export const secretSchema = z.strictObject(fields);

/** A ClusterNotification has no namespace, so it must name the Secret's namespace. */
export const clusterSecretSchema = z.strictObject({
  namespace: namespaceNameSchema.describe("Namespace of the Secret."),
  ...fields,
});

export type SecretSchema = typeof secretSchema | typeof clusterSecretSchema;

/** A reference to a Secret whose keys have fixed names. It has a `namespace` field if `secret` has one. */
export function omitSecretKey(secret: SecretSchema): z.ZodType<Omit<SecretRefSpec, "key">> {
  return "namespace" in secret.shape ? clusterSecretSchema.omit({ key: true }) : secretSchema.omit({ key: true });
}
