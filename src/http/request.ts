import type { EgressUse } from "../core/destination/egress-use.ts";
import type { TlsIdentity } from "../secrets/tls-identity.ts";

export interface HttpRequest {
  readonly method: string;
  readonly url: string;
  /** The receiver's name in messages: its host, unless that is a secret. */
  readonly receiver: string;
  readonly headers: Readonly<Record<string, string>>;
  /** "": none. */
  readonly body: string;
  /** If absent, the system's CAs are used, without a client certificate. */
  readonly tls?: TlsIdentity;
  /** The tenant whose connections are used. If absent, the platform's are. */
  readonly owner?: string;
  /** If absent, the URL is the platform's, and the request has no credentials. */
  readonly use?: EgressUse;
  readonly timeoutMs: number;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /** Truncated at `responseBytesMax`. */
  readonly body: string;
  /** Set if the body was interrupted or timed out. `body` is the part that arrived. */
  readonly isIncomplete?: true;
  /** Set if the body is compressed: an explanation with a remedy. `body` is then "". */
  readonly unreadableReason?: string;
  /** Set if nothing was sent (`render`, `replay`). The receiver is assumed to accept the message. */
  readonly isAssumed?: true;
}
