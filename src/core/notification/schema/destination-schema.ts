import { z } from "zod";
import { limits } from "../../limits.ts";
import { conditionComplaint } from "../conditions/condition-complaint.ts";
import { presetNames, presets } from "../presets/presets.ts";
import { foreignEvents } from "./destination-events.ts";
import { hostEvents } from "../../destination/event-types.ts";
import { eventTypes } from "../../event-schema/event-types.ts";
import { formerEventsNames } from "./former-events.ts";
import { hostSchema, accountCel } from "../../destination/host-schema.ts";
import { historySchema } from "../../destination/kinds/history-config.ts";
import { historyCel, historyComplaints } from "./history-complaints.ts";
import { incompletenessOf } from "./incomplete.ts";
import { type CelRule, checked, type Complaint, dnsLabel, setOf, text } from "../../fields/shared-schemas.ts";
import { clusterSecretSchema, type SecretSchema, secretSchema } from "../../fields/secret-schema.ts";
import { webhookFieldNames, webhookSchema } from "./webhook-schema.ts";
import type { WrittenDestination } from "./written-destination.ts";
import { type HostName, hostNames, hosts } from "../../destination/hosts.ts";
import type { WrittenHost } from "../../destination/written-host.ts";

const common = {
  name: dnsLabel("a valid name", limits.destinationNameMax).describe(
    "The destination's name, unique in the Notification. Its streams are stored under this name.",
  ),
  events: setOf(z.enum(eventTypes), { max: eventTypes.length })
    .optional()
    .describe(
      "The events to send. Default for a git host: GitRepoDeploying (except for repositoryDispatch), GitRepoReady, GitRepoFailed, GitRepoRolledBack, and for a comment GitRepoWaiting. " +
        "Default for a webhook: those of its preset, or else GitRepoReady, GitRepoFailed, GitRepoRolledBack, GitRepoDegraded.",
    ),
  when: text({
    max: limits.conditionMax,
    code: "MissingField",
    allowed: 'an expression. Write what must be true of the event, in quotes if it begins with "!"',
    complain: conditionComplaint,
  })
    .optional()
    .describe(
      "A CEL expression over the event's data. The event is sent only if it is true. Otherwise the event is treated as if it were not in `events`.",
    ),
  unchanged: z
    .enum(["report", "skip"])
    .optional()
    .describe(
      "skip leaves out the GitRepos and stages that a commit does not change. A new failure, its end and a rollback are still sent. Default report; for a deployment, skip.",
    ),
  untargeted: z
    .enum(["removal", "failure"])
    .optional()
    .describe(
      "The event for apps that Fleet uninstalls because a cluster's labels or groups changed: AppRemoved (removal), or AppFailed (failure), which pages. Default removal.",
    ),
  order: z
    .enum(["latest", "every"])
    .optional()
    .describe(
      "latest sends the newest state once the receiver is reachable; every sends each message, in order. Default latest.",
    ),
  suspend: z.boolean().optional().describe("true mutes this destination. Default false."),
};

/** The fields that `overridable` can list. An account's fields are left out: a tenant that changes one needs its own account. */
const overridableFields = [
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
      "Only in a ClusterNotification. The fields that a tenant's Notification may change and still inherit this destination's secrets, beside those that say when it is sent. One list limits a grant in every target. Default: none without a grant, all with one.",
    ),
  final: z
    .boolean()
    .optional()
    .describe(
      "Only in a ClusterNotification. true lets no Notification change this destination in any target, and no GitRepo's annotation mute it. Default false.",
    ),
};

/** The fields that choose the type of a destination. */
function types(secret: SecretSchema) {
  const onHosts = Object.fromEntries(hostNames.map((it) => [it, hostSchema(it, secret).optional()]));
  return {
    ...(onHosts as Record<HostName, z.ZodOptional<z.ZodType<WrittenHost>>>),
    webhook: webhookSchema(secret).optional(),
    history: historySchema.optional(),
  };
}

const typeFields = [...hostNames, "webhook", "history"] as const;
const typeCountCel = `[${typeFields.map((it) => `has(self.${it})`).join(", ")}].filter(it, it).size()`;

function complainOfTypes(destination: WrittenDestination): Complaint[] {
  const [one, other] = typeFields.filter((it) => destination[it] !== undefined);
  if (other === undefined) return [];
  return [{ code: "DestinationType", message: `${one} and ${other} are both set. Make one destination for each.` }];
}

/** Every name of `events` (former-events.ts), in CEL's spelling: `__true__` is its name for the field `true`. */
const eventsNames = ["events", ...formerEventsNames.map((it) => (it === "true" ? "__true__" : it))];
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
const overridingSchema = <Schema extends z.ZodType<WrittenDestination>>(fields: Schema) =>
  checked(fields, {
    complain: (destination) => [
      ...complainOfTypes(destination),
      ...foreignEvents(destination),
      ...historyComplaints(destination),
    ],
    cel: [
      {
        rule: `${typeCountCel} < 2`,
        message: `only one of ${typeFields.join(", ")} may be set; make one destination for each`,
      },
      {
        rule: `${typeCountCel} > 0 || ${eventsNames.map((it) => `has(self.${it})`).join(" || ")} || has(self.when) || has(self.unchanged) || has(self.untargeted) || has(self.order) || has(self.suspend)`,
        message: `a destination needs ${typeFields.join(", ")}, or a field that overrides an inherited destination`,
      },
      ...eventsCel,
      historyCel,
    ],
  });

/** A destination of a Notification, or of one of its targets. */
export const destinationSchema = overridingSchema(z.strictObject({ ...common, ...types(secretSchema) }));

/** A destination of a target of a ClusterNotification. */
export const clusterTargetDestinationSchema = overridingSchema(
  z.strictObject({ ...common, ...platformFields, ...types(clusterSecretSchema) }),
);

const presetsWithUrl = presetNames.filter((it) => presets[it].webhook.url !== undefined);
const presetHasUrlCel = `has(self.webhook.preset) && self.webhook.preset in ['${presetsWithUrl.join("', '")}']`;

/** A destination of a ClusterNotification: it inherits nothing, so it must be complete. */
export const clusterDestinationSchema = checked(z.strictObject({ ...common, ...platformFields, ...types(clusterSecretSchema) }), {
  complain: (destination) => [...complainOfTypes(destination), ...incompletenessOf(destination)],
  cel: [
    { rule: `${typeCountCel} == 1`, message: `exactly one of ${typeFields.join(", ")} is needed` },
    {
      rule: `!has(self.webhook) || has(self.webhook.url) || has(self.webhook.urlSecretRef) || ${presetHasUrlCel}`,
      message: "a webhook needs a url or urlSecretRef",
      fieldPath: ".webhook",
    },
    {
      rule: "!has(self.webhook) || !has(self.webhook.format) || self.webhook.format != 'template' || has(self.webhook.body) || has(self.webhook.preset)",
      message: "format template needs a body",
      fieldPath: ".webhook",
    },
    {
      rule: "!has(self.webhook) || has(self.webhook.preset) || has(self.webhook.format) || !has(self.webhook.body) && !has(self.webhook.contentType)",
      message: "body and contentType are used only with format template",
      fieldPath: ".webhook",
    },
    ...hostNames.flatMap(accountCel),
    ...eventsCel,
    historyCel,
  ],
});
