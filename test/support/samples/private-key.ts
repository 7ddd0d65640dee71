import { generateKeyPairSync } from "node:crypto";

/** A private key for tests that need only a valid format. */
export const samplePrivateKey = generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" }).toString();
