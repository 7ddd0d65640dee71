import type { FollowUp, FollowUpRequest } from "../../destination/kinds/webhook-config.ts";
import { listProblemEvents } from "../../app/problem-kinds.ts";
import type { EventType } from "../../event-schema/event-types.ts";

/**
 * A preset holds the fields that a user would otherwise write for one service. `applyPreset` fills them in, and the result is an
 * ordinary webhook.
 *
 * Two things may never change in a released preset. An alert is resolved only under the key that opened it. A chat message or an
 * issue is continued only while `url`, `remember` and `followUp.per` stay the same (core/message/webhook/webhook-thread.ts).
 */
export interface Preset {
  /** The destination's name in the preset's recipe. `signalman preset` prints this name too, so the streams continue. */
  readonly service: string;
  /** What the receiver gets, for the list of presets. */
  readonly description: string;
  readonly events: readonly EventType[];
  /** What the apps of one cause share, also across GitRepos. Read it with `getPresetJoinMode`. */
  readonly joins?: "message" | "alert";
  /** The body of release 0.5.0, if it has changed since. A copy of it is still joined. */
  readonly legacyBody?: string;
  /** The preset's own condition. If the user writes a `when` too, both must be true. */
  readonly when?: string;
  /** The default for `errors`, if the service may show a message to the public. */
  readonly errors?: "allowlist";
  /** The default timing for this destination. It does not change the Notification's other destinations. */
  readonly timing?: { readonly maxHold: string };
  /** The format of a group's name in the chat. Absent if the preset cannot mention a group. */
  readonly group?: {
    readonly pattern: RegExp;
    /** The end of the message "Use …". */
    readonly expected: string;
    /** Set if no person's id has this form. */
    readonly isDistinct?: true;
  };
  readonly webhook: SuppliedFields;
  /** The fields that the user must write, with sample values. */
  readonly example: UserFields;
}

interface SuppliedFields {
  readonly url?: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  readonly deliveredWhen?: string;
  /** A template of JSON. */
  readonly body: string;
  readonly remember?: FollowUp["remember"];
  readonly followUp?: Partial<Pick<FollowUp, "per" | "lostWhen">> & { readonly requests: Partial<FollowUpRequest>[] };
}

interface UserFields {
  readonly url?: string;
  readonly urlSecretRef?: SecretKey;
  readonly channel?: string;
  readonly auth?: {
    readonly bearer?: { readonly secretRef: SecretKey };
    /** `field` is more than a sample: it is the default for the user's `auth.body.field`. */
    readonly body?: { readonly field: string; readonly secretRef: SecretKey };
  };
}

interface SecretKey {
  readonly name: string;
  readonly key: string;
}

/** The events of a chat that gets a new message for each outcome. */
export const outcomeEvents = ["AppDeployed", "AppRolledBack", ...listProblemEvents()] as const;

/** The events of a chat whose message is edited as the rollout goes on. */
export const progressEvents = ["AppDeploying", "AppWaiting", ...outcomeEvents] as const;

/** The condition for a new post in addition to an edit. An edit notifies nobody, so a warning or a failure needs both. */
export const needsAttentionCel = 'rollout.failure != null || type == "AppWarning"';
