/**
 * The meaning of a response, if its status is not enough:
 * - unknownCommit: the commit is not in the repository.
 * - transient: a temporary error. Nothing was written, and a retry may work.
 * - wrongServer: the response is not from this kind of host.
 */
type Meaning = "unknownCommit" | "transient" | "wrongServer";

/** An error response or an unexpected response. `message` is the host's own text, as one short line. */
export class HostResponseError extends Error {
  override readonly name = "HostResponseError";
  readonly status: number;
  readonly headers: Headers;
  readonly meaning: Meaning | null;

  constructor({ status, headers }: Pick<Response, "status" | "headers">, message: string, meaning: Meaning | null = null) {
    super(message);
    this.status = status;
    this.headers = headers;
    this.meaning = meaning;
  }

  withMeaning(meaning: Meaning): HostResponseError {
    return new HostResponseError(this, this.message, meaning);
  }
}

export function isResponseError(error: unknown, status: number, text = /(?:)/): error is HostResponseError {
  return error instanceof HostResponseError && error.status === status && text.test(error.message);
}

/** For `catch`: turns a 404 into null. */
export function nullIfMissing(error: unknown): null {
  if (isResponseError(error, 404) && error.meaning === null) return null;
  throw error;
}
