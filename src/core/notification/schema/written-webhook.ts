import type { FollowUp, WebhookFormat, WebhookMethod } from "../../destination/kinds/webhook-config.ts";
import type { WrittenSecret } from "../../fields/secret-reference.ts";

export interface WrittenAuth {
  readonly bearer?: { readonly secretRef: WrittenSecret } | undefined;
  readonly basic?: { readonly usernameSecretRef: WrittenSecret; readonly passwordSecretRef: WrittenSecret } | undefined;
  readonly header?: { readonly name: string; readonly secretRef: WrittenSecret } | undefined;
  readonly body?: { readonly field: string; readonly secretRef: WrittenSecret } | undefined;
}

export interface WrittenSigning {
  readonly secretRef: WrittenSecret;
  readonly previousSecretRef?: WrittenSecret | undefined;
}

export interface WrittenTls {
  readonly caSecretRef?: WrittenSecret | undefined;
  readonly clientCertSecretRef?: Omit<WrittenSecret, "key"> | undefined;
}

export interface WrittenFollowUp {
  readonly per?: FollowUp["per"] | undefined;
  readonly lostWhen?: string | undefined;
  readonly requests: readonly {
    readonly when?: string | undefined;
    readonly method?: WebhookMethod | undefined;
    readonly path?: string | undefined;
    readonly body?: string | undefined;
  }[];
}

/** `spec.destinations[].webhook` as written. Absent fields come from the level above or are defaults. */
export interface WrittenWebhook {
  readonly url?: string | undefined;
  readonly urlSecretRef?: WrittenSecret | undefined;
  readonly method?: WebhookMethod | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly format?: WebhookFormat | undefined;
  readonly contentType?: "application/json" | "application/x-www-form-urlencoded" | "text/plain" | undefined;
  readonly body?: string | undefined;
  readonly auth?: WrittenAuth | undefined;
  readonly signing?: WrittenSigning | undefined;
  readonly tls?: WrittenTls | undefined;
  readonly deliveredWhen?: string | undefined;
  readonly remember?: Readonly<Record<string, string>> | undefined;
  readonly followUp?: WrittenFollowUp | undefined;
  readonly mentions?: Readonly<Record<string, string>> | undefined;
  readonly perCommit?: boolean | undefined;
  readonly timeout?: string | undefined;
}
