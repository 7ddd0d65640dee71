import { expect, test } from "vitest";
import { sanitizeError } from "../core/fleet/errors/read-error.ts";
import { redactSecrets } from "./redact-secrets.ts";

const claims = Buffer.from(JSON.stringify({ made: "up ".repeat(80) })).toString("base64url");
const token = `ghs_12345_eyJhbGciOiJFUzI1NiJ9.${claims}.made-up_signature-`;

test.each([
  [`bad credentials ${token}`, "bad credentials ***"],
  [`GitHub refused ${token}. Try again`, "GitHub refused ***. Try again"],
  [`the user x-access-token:${token} is unknown`, "the user x-access-token:*** is unknown"],
  [`cloning https://x-access-token:${token}@example.com failed`, "cloning https://example.com failed"],
  [`authorization: bearer ${token}`, "authorization: bearer ***"],
  [`it begins with ${token.slice(0, 60)}`, "it begins with ***"],
])("a token of the form ghs_APPID_JWT is masked whole, in a log and in an error of Fleet: case %#", (text, masked) => {
  expect([redactSecrets(text), sanitizeError(text, false)]).toEqual([masked, masked]);
});
