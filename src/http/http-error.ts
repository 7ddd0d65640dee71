/** Why there was no response. The codes are stable, but the messages may change. */
export type HttpErrorCode = "InvalidRequest" | "ConnectFailed" | "TimedOut" | "Aborted" | "ConnectionLost";

/**
 * A request without a response. `mayHaveArrived` is false if no byte can have been sent (connection refused, DNS, TLS, connect
 * timeout). It is true once the request was passed to an open connection.
 */
export class HttpError extends Error {
  override readonly name = "HttpError";
  readonly code: HttpErrorCode;
  readonly mayHaveArrived: boolean;

  constructor(
    code: HttpErrorCode,
    { message, mayHaveArrived, cause }: { message: string; mayHaveArrived: boolean; cause?: unknown },
  ) {
    super(message, { cause });
    this.code = code;
    this.mayHaveArrived = mayHaveArrived;
  }
}
