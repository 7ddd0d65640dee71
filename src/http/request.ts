import type { TlsIdentity } from "../secrets/tls-identity.ts";

export interface HttpRequest {
  readonly method: string;
  readonly url: string;
  /** The receiver's name in messages: its host, unless that is a secret. */
  readonly receiver: string;
  readonly headers: Readonly<Record<string, string>>;
  /** "": none. */
  readonly body: string;
  /** Absent: the system's authorities, and no certificate of ours. */
  readonly tls?: TlsIdentity;
  readonly timeoutMs: number;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /** Cut at `limits.responseBytesMax`. */
  readonly body: string;
  /** Set where the body broke off, or did not end in time: `body` is what had come. */
  readonly isBrokenOff?: true;
  /** Set where nothing was sent (`render`, `replay`): the receiver is taken to have said yes. */
  readonly isAssumed?: true;
}
