import type { SecretReference } from "../../fields/secret-reference.ts";

/** Every method of RFC 9110 and 5789 except CONNECT, which opens a tunnel, and TRACE, which would send credentials back. */
export const webhookMethods = ["POST", "PUT", "PATCH", "DELETE", "GET", "HEAD", "OPTIONS"] as const;
export type WebhookMethod = (typeof webhookMethods)[number];

export const webhookFormats = ["event", "cloudevents", "template"] as const;
export type WebhookFormat = (typeof webhookFormats)[number];

export const webhookContentTypes = ["application/json", "application/x-www-form-urlencoded", "text/plain"] as const;

export type WebhookAuth =
  | { readonly kind: "none" }
  | { readonly kind: "bearer"; readonly secret: SecretReference }
  | { readonly kind: "basic"; readonly username: SecretReference; readonly password: SecretReference }
  | { readonly kind: "header"; readonly name: string; readonly secret: SecretReference }
  | { readonly kind: "body"; readonly field: string; readonly secret: SecretReference };

/** Requests are signed with both secrets, so that a receiver can use either during a rotation (Standard Webhooks 1.0). */
export interface WebhookSigning {
  readonly current: SecretReference;
  readonly previous: SecretReference | null;
}

/** The authorities to trust in place of the system's, and our client certificate. All in PEM. */
export interface WebhookTls {
  readonly ca: SecretReference | null;
  readonly client: { readonly certificate: SecretReference; readonly key: SecretReference } | null;
}

export const followUpScopes = ["commit", "failure"] as const;

/** How later messages continue what a webhook's first request created (core/message/webhook/webhook-thread.ts). */
export interface FollowUp {
  readonly per: (typeof followUpScopes)[number];
  /** CEL over `answer`, by the value's name. */
  readonly remember: Readonly<Record<string, string>>;
  /** CEL over `status` and `answer`. */
  readonly lostWhen: string;
  readonly requests: readonly FollowUpRequest[];
}

export interface FollowUpRequest {
  /** CEL over the event. */
  readonly when: string;
  readonly method: WebhookMethod;
  /** A template without a host; "" for the webhook's own URL. */
  readonly path: string;
  /** A template; "" for the webhook's own body. */
  readonly body: string;
}

/** A webhook with every default filled in. Secrets are only referenced here, and are read when a message is sent. */
export interface WebhookConfig {
  readonly type: "webhook";
  /** A template with a literal scheme and host. "" if `urlSecret` is set. */
  readonly url: string;
  /** Set if the URL is in a Secret. Such a URL is not a template. */
  readonly urlSecret: SecretReference | null;
  /** Parameters to set in either URL. Absent if there are none. */
  readonly query?: Readonly<Record<string, string>>;
  readonly method: WebhookMethod;
  /** Values are templates. */
  readonly headers: Readonly<Record<string, string>>;
  readonly format: WebhookFormat;
  /** Content type of a template's body. */
  readonly contentType: (typeof webhookContentTypes)[number];
  /** Handlebars source; "" unless format is "template". */
  readonly body: string;
  readonly auth: WebhookAuth;
  readonly signing: WebhookSigning | null;
  readonly tls: WebhookTls | null;
  /** CEL over `answer`; "" if a status of 2xx is enough. */
  readonly deliveredWhen: string;
  readonly followUp: FollowUp | null;
  /** A template of plain text, whose result the other templates read. */
  readonly channel?: string;
  /** Maps lowercase logins on the git host to ids in the receiver's chat. Absent if there are none. */
  readonly mentions?: Readonly<Record<string, string>>;
  /** The id or name of a group in the receiver's chat. */
  readonly mentionGroup?: string;
  /** Set if a message sends one request for each commit whose status it changes. */
  readonly perCommit?: true;
  readonly timeoutMs: number;
}

/** False for methods whose requests have no body (RFC 9110 §9.3.1: a body has no meaning, and some servers reject it). */
export function methodHasBody(method: WebhookMethod): boolean {
  return method !== "GET" && method !== "HEAD";
}
