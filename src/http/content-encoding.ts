/** The values that Signalman sends as `Accept-Encoding`. "identity" requests an uncompressed response. */
export type AcceptedEncoding = "gzip" | "identity";

/** A response in an encoding that was not offered. Its body was not passed to any decoder. */
export class ContentEncodingError extends Error {
  override readonly name = "ContentEncodingError";
}

type Header = string | readonly string[] | undefined;

interface ResponseHead {
  readonly status: number;
  /** Their names are in lower case. */
  readonly headers: Readonly<Record<string, Header>>;
}

/** The encodings of a response body, in the order in which they were applied and in their usual spelling (RFC 9110 §8.4.1). */
export function parseContentEncodings({ status, headers }: ResponseHead): readonly string[] {
  // A response without a body may still name the encoding that its body would have.
  if ([204, 205, 304].includes(status) || headers["content-length"] === "0") return [];
  const names = [headers["content-encoding"] ?? []].flat().flatMap((it) => it.toLowerCase().split(","));
  return names
    .map((it) => it.trim())
    .filter((it) => it !== "" && it !== "identity")
    .map((it) => (it === "x-gzip" ? "gzip" : it));
}

/**
 * Returns the reason why a response body must not be read, or null. A Notification can name any server, so a server must not
 * choose which of Node's decoders runs. Two layers of gzip are rejected too, because each multiplies the size.
 */
export function checkContentEncoding(
  response: ResponseHead,
  { sender, offered }: { sender: string; offered: AcceptedEncoding },
): string | null {
  const encodings = parseContentEncodings(response);
  if (encodings.length === 0 || (encodings.length === 1 && encodings[0] === offered)) return null;
  const list = encodings.join(", ");
  // The header is untrusted, so it is quoted only if it looks like a short list of encodings.
  const found = list.length <= 40 && encodings.every((it) => /^[a-z\d-]{1,12}$/.test(it)) ? `"${list}"` : "an unknown value";
  const allowed = offered === "gzip" ? "gzip or no encoding" : "no encoding";
  return `${sender} returned ${response.status} with ${found} as its Content-Encoding. Allowed: ${allowed}. Configure the server, or the proxy in front of it, to honor Accept-Encoding`;
}
