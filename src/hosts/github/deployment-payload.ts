/** What we keep in a deployment to find it again. */
export interface Payload {
  readonly stream?: unknown;
  readonly rollout?: unknown;
}

export function payloadOf(payload: unknown): Payload {
  const parsed: unknown = typeof payload === "string" ? tryParse(payload) : payload;
  return typeof parsed === "object" && parsed !== null ? parsed : {};
}

function tryParse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
