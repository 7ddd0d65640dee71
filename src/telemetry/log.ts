import { type DestinationStream, type Logger, pino, stdSerializers } from "pino";
import { redactSecrets } from "../secrets/redact-secrets.ts";

export type Log = Logger;

export interface LogOptions {
  /** pino's: "trace", "debug", "info", "warn", "error", "fatal", "silent". */
  readonly level: string;
  /** Where lines go; stdout by default. */
  readonly destination?: DestinationStream;
}

/** Fields that may hold a credential, wherever a library puts them in what it logs; in lower case. */
const secretFields = new Set([
  "authorization",
  "token",
  "password",
  "privatekey",
  "secret",
  "webhooksecret",
  "cookie",
  "set-cookie",
]);
/** How deep to search for secret fields: `{request: {headers: {authorization}}}`. */
const secretDepth = 3;

/**
 * Creates the log. Each entry is one JSON line, so no text can forge a line or move a terminal's cursor. Never log a secret. In
 * case a library does, in an error or in headers, the known fields are redacted. Use `child` for a part of the program:
 * `log.child({ part: "kubernetes" })`.
 */
export function createLog({ level, destination }: LogOptions): Log {
  const options = {
    level,
    base: null,
    timestamp: () => `,"time":"${new Date().toISOString()}"`,
    formatters: { level: (label: string) => ({ level: label }), log: (fields: Record<string, unknown>) => redactFields(fields) },
    serializers: {
      err: serializeError,
      error: serializeError,
      reason: (it: unknown) => (typeof it === "string" ? redactSecrets(it) : it),
    },
  };
  return destination === undefined ? pino(options) : pino(options, destination);
}

/** Redacts the secret fields. pino's own `redact` would double the time to log a line. */
function redactFields(fields: Record<string, unknown>, depth = secretDepth): Record<string, unknown> {
  const shown: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(fields)) {
    const isPlain =
      typeof value === "object" && value !== null && !(value instanceof Error) && !Array.isArray(value) && !("toJSON" in value);
    if (secretFields.has(name.toLowerCase())) shown[name] = "***";
    else shown[name] = isPlain && depth > 1 ? redactFields(value as Record<string, unknown>, depth - 1) : value;
  }
  return shown;
}

/** Keeps type, code, status, message and stack. Drops the requests, headers and bodies that libraries attach to errors. */
function serializeError(error: unknown): unknown {
  if (!(error instanceof Error)) return typeof error === "string" ? redactSecrets(error) : error;
  const { type, message, stack } = stdSerializers.err(error);
  const { code, status } = error as { code?: unknown; status?: unknown };
  return {
    type,
    message: redactSecrets(message),
    ...(typeof code === "string" ? { code } : {}),
    ...(typeof status === "number" ? { status } : {}),
    stack: stack.split("\n").map(redactSecrets).join("\n"),
  };
}
