import { createPrivateKey } from "node:crypto";
import { readFileSync } from "node:fs";

/** Returns an App's private key as PEM, or null if invalid. Accepts PEM, PEM with a literal \n, or base64, quoted or not. */
export function parsePrivateKey(text: string): string | null {
  const unquoted = /^\s*(["'])([\s\S]*)\1\s*$/.exec(text)?.[2] ?? text;
  const lines = unquoted.replaceAll("\\n", "\n").trim();
  const pem = lines.startsWith("-----BEGIN") ? lines : Buffer.from(lines, "base64").toString("utf8");
  try {
    createPrivateKey(pem);
    return pem;
  } catch {
    // The error message could quote a part of the key.
    return null;
  }
}

/** The key from the settings. Throws if it is invalid, because every request would later fail with a less helpful error. */
export function loadOwnPrivateKey(settings: { readonly privateKey: string; readonly privateKeyPath: string }): string {
  const { privateKey, privateKeyPath } = settings;
  const source = privateKeyPath === "" ? "PRIVATE_KEY" : "PRIVATE_KEY_PATH";
  const key = parsePrivateKey(privateKeyPath === "" ? privateKey : readKeyFile(privateKeyPath));
  if (key !== null) return key;
  throw new Error(
    `${source} does not contain a private key. Use the .pem file that GitHub generated for the GitHub App, either unchanged or base64-encoded`,
  );
}

function readKeyFile(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Error(`PRIVATE_KEY_PATH points to ${path}, which cannot be read (${code}). Set it to the GitHub App's .pem file`, {
      cause: error,
    });
  }
}
