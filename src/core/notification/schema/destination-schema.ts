import { z } from "zod";
import { limits } from "../../limits.ts";
import { validateCondition } from "../conditions/validate-condition.ts";
import { presetNames, presets } from "../presets/presets.ts";
import { validateHostEvents } from "./destination-events.ts";
import { errorSettings } from "../../destination/error-policy.ts";
import { hostEvents } from "../../destination/event-types.ts";
import { eventTypes } from "../../event-schema/event-types.ts";
import { legacyEventsNames } from "./legacy-events.ts";
import { createHostSchema, buildAccountCel } from "../../destination/host-schema.ts";
import { historySchema } from "../../destination/kinds/history-config.ts";
import { historyCel, validateHistoryDestination } from "./validate-history.ts";
import { validateMergedDestination } from "./validate-merged.ts";
import {
  type CelRule,
  addValidation,
  type FieldError,
  createDnsLabelSchema,
  createSetSchema,
  createTextSchema,
} from "../../fields/shared-schemas.ts";
import { clusterSecretSchema, type SecretSchema, secretSchema } from "../../fields/secret-schema.ts";
import { webhookFieldNames, createWebhookSchema } from "./webhook-schema.ts";
import type { DestinationSpec } from "./destination-spec.ts";
import { type HostName, hostNames, hosts } from "../../destination/hosts.ts";
import type { HostSpec } from "../../destination/host-spec.ts";

const common = {
  name: createDnsLabelSchema("a valid name", limits.destinationNameMax).describe(
    "Destination name, unique in the Notification. Streams are stored under this name.",
  ),
  events: createSetSchema(z.enum(eventTypes), { max: eventTypes.length })
    .optional()
    .describe(
      "Events to send. Default for git hosts: GitRepoDeploying (except for repositoryDispatch), GitRepoReady, GitRepoFailed, GitRepoRolledBack and, for comments, GitRepoWaiting. " +
        "Default for webhooks: the preset's events or, without a preset, GitRepoReady, GitRepoFailed, GitRepoRolledBack and GitRepoDegraded.",
    ),
  when: createTextSchema({
    max: limits.conditionMax,
    code: "MissingField",
    allowed: 'a valid expression. Specify a condition on the event, and quote it if it starts with "!"',
    validate: validateCondition,
  })
    .optional()
    .describe(
      "CEL expression evaluated against the event data. If it is false, the event is treated as if it were not in `events`.",
    ),
  unchanged: z
    .enum(["report", "skip"])
    .optional()
    .describe(
      "skip omits GitRepos and stages that a commit does not change. New failures, recoveries and rollbacks are still sent. Default: skip for deployments, otherwise report.",
    ),
  untargeted: z
    .enum(["removal", "failure"])
    .optional()
    .describe(
      "Event to send when Fleet uninstalls an app because a cluster's labels or groups changed: AppRemoved (removal) or AppFailed (failure), which triggers a page. Default: removal.",
    ),
  errors: z
    .enum(errorSettings)
    .optional()
    .describe(
      "full sends Fleet's whole error, even to a public repository. allowlist keeps only its resource, field and cause. Errors that involve a Secret always get the allowlist. " +
        "Default for git hosts: full if the repository is private, otherwise allowlist. Default for webhooks: allowlist for commit statuses and issues, otherwise full.",
    ),
  order: z
    .enum(["latest", "every"])
    .optional()
    .describe(
      "latest sends only the newest state once the receiver is reachable. every sends all messages in order. Default: latest.",
    ),
  suspend: z.boolean().optional().describe("Mutes this destination. Default: false."),
};

/** The fields that `overridable` can list. An account's fields are excluded: a tenant that changes one needs its own account. */
const overridableFields = [
  "errors",
  ...webhookFieldNames.map((it) => `webhook.${it}`),
  ...hostNames.flatMap((host) =>
    Object.entries(hosts[host].kinds).flatMap(([kind, { schema }]) =>
      Object.keys(schema instanceof z.ZodObject ? schema.shape : {}).map((it) => `${host}.${kind}.${it}`),
    ),
  ),
];

const platformFields = {
  overridable: z
    .array(z.enum(overridableFields))
    .max(overridableFields.length)
    .optional()
    .describe(
      "ClusterNotification only. Fields that a tenant's Notification can change while still inheriting this destination's secrets, in addition to those that control when messages are sent. Default: none, with or without a grant.",
    ),
  final: z
    .boolean()
    .optional()
    .describe(
      "ClusterNotification only. Prevents Notifications from changing this destination in any target, and GitRepo annotations from muting it. Default: false.",
    ),
};

/** The fields that choose the type of a destination. */
function createTypeSchemas(secret: SecretSchema) {
  const onHosts = Object.fromEntries(hostNames.map((it) => [it, createHostSchema(it, secret).optional()]));
  return {
    ...(onHosts as Record<HostName, z.ZodOptional<z.ZodType<HostSpec>>>),
    webhook: createWebhookSchema(secret).optional(),
    history: historySchema.optional(),
  };
}

const typeFields = [...hostNames, "webhook", "history"] as const;
const typeCountCel = `[${typeFields.map((it) => `has(self.${it})`).join(", ")}].filter(it, it).size()`;

function validateSingleType(destination: DestinationSpec): FieldError[] {
  const [one, other] = typeFields.filter((it) => destination[it] !== undefined);
  if (other === undefined) return [];
  return [{ code: "DestinationType", message: `${one} and ${other} are both set. Use a separate destination for each.` }];
}

/** Every name of `events` (legacy-events.ts), in CEL's spelling: `__true__` is its name for the field `true`. */
const eventsNames = ["events", ...legacyEventsNames.map((it) => (it === "true" ? "__true__" : it))];
const eventsCel: readonly CelRule[] = [
  ...eventsNames.map((field) => ({
    rule: `${hostNames.map((it) => `!has(self.${it})`).join(" && ")} || !has(self.${field}) || self.${field}.all(it, it in [${hostEvents.map((it) => `'${it}'`).join(", ")}])`,
    message: `a destination on a git host can report only ${hostEvents.join(", ")}`,
    ...(field !== "__true__" && { fieldPath: `.${field}` }),
  })),
  {
    rule: `[${eventsNames.map((it) => `has(self.${it})`).join(", ")}].filter(it, it).size() < 2`,
    message: "events and its former name, on, are both set. Keep events",
  },
];

/** A destination that may override another, and inherit every field except its name. `resolveRules` finds missing fields. */
const createOverridingSchema = <Schema extends z.ZodType<DestinationSpec>>(fields: Schema) =>
  addValidation(fields, {
    validate: (destination) => [
      ...validateSingleType(destination),
      ...validateHostEvents(destination),
      ...validateHistoryDestination(destination),
    ],
    cel: [
      {
        rule: `${typeCountCel} < 2`,
        message: `only one of ${typeFields.join(", ")} may be set; use a separate destination for each`,
      },
      {
        rule: `${typeCountCel} > 0 || ${eventsNames.map((it) => `has(self.${it})`).join(" || ")} || has(self.when) || has(self.unchanged) || has(self.untargeted) || has(self.errors) || has(self.order) || has(self.suspend)`,
        message: `a destination requires ${typeFields.join(", ")}, or a field that overrides an inherited destination`,
      },
      ...eventsCel,
      historyCel,
    ],
  });

/** A destination of a Notification, or of one of its targets. */
export const destinationSchema = createOverridingSchema(z.strictObject({ ...common, ...createTypeSchemas(secretSchema) }));

/** A destination of a target of a ClusterNotification. */
export const clusterTargetDestinationSchema = createOverridingSchema(
  z.strictObject({ ...common, ...platformFields, ...createTypeSchemas(clusterSecretSchema) }),
);

const presetsWithUrl = presetNames.filter((it) => presets[it].webhook.url !== undefined);
const presetHasUrlCel = `has(self.webhook.preset) && self.webhook.preset in ['${presetsWithUrl.join("', '")}']`;

/** A destination of a ClusterNotification: it inherits nothing, so it must be complete. */
export const clusterDestinationSchema = addValidation(
  z.strictObject({ ...common, ...platformFields, ...createTypeSchemas(clusterSecretSchema) }),
  {
    validate: (destination) => [...validateSingleType(destination), ...validateMergedDestination(destination)],
    cel: [
      { rule: `${typeCountCel} == 1`, message: `exactly one of ${typeFields.join(", ")} is required` },
      {
        rule: `!has(self.webhook) || has(self.webhook.url) || has(self.webhook.urlSecretRef) || ${presetHasUrlCel}`,
        message: "a webhook requires a url or urlSecretRef",
        fieldPath: ".webhook",
      },
      {
        rule: "!has(self.webhook) || !has(self.webhook.format) || self.webhook.format != 'template' || has(self.webhook.body) || has(self.webhook.preset)",
        message: "format: template requires a body",
        fieldPath: ".webhook",
      },
      {
        rule: "!has(self.webhook) || has(self.webhook.preset) || has(self.webhook.format) || !has(self.webhook.body) && !has(self.webhook.contentType)",
        message: "body and contentType are used only with format: template",
        fieldPath: ".webhook",
      },
      ...hostNames.flatMap(buildAccountCel),
      ...eventsCel,
      historyCel,
    ],
  },
);
