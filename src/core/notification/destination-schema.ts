import { z } from "zod";
import { limits } from "../limits.ts";
import { conditionComplaint } from "./condition-complaint.ts";
import { foreignEvents, gitHubEvents, webhookEvents } from "./destination-events.ts";
import { formerEventsNames } from "./former-events.ts";
import { gitHubSchema } from "./github-schema.ts";
import { incompletenessOf } from "./incomplete.ts";
import { type CelRule, checked, type Complaint, dnsLabelPattern, setOf, text } from "./schema-parts.ts";
import { clusterSecretSchema, type SecretSchema, secretSchema } from "./secret-schema.ts";
import { webhookSchema } from "./webhook-schema.ts";
import type { WrittenDestination } from "./written-destination.ts";

const common = {
  name: text({
    max: limits.destinationNameMax,
    pattern: dnsLabelPattern,
    code: "InvalidName",
    allowed: 'a valid name. Use lowercase letters, digits and "-", with a letter or digit at both ends',
  }).describe("The destination's name, unique in the Notification. Its streams are stored under this name."),
  events: setOf(z.enum(webhookEvents), { max: webhookEvents.length })
    .optional()
    .describe(
      "The events to send. Default for GitHub: GitRepoDeploying (except for repositoryDispatch), GitRepoReady, GitRepoFailed, GitRepoRolledBack, and for a comment GitRepoWaiting. " +
        "Default for a webhook: GitRepoReady, GitRepoFailed, GitRepoRolledBack, GitRepoDegraded.",
    ),
  when: text({
    max: limits.conditionMax,
    code: "MissingField",
    allowed: "an expression. Write what must be true of the event",
    complain: (value) => conditionComplaint(value),
  })
    .optional()
    .describe(
      "A CEL expression over the event's data. The event is sent only if it is true. Otherwise the event is treated as if it were not in `events`.",
    ),
  unchanged: z
    .enum(["report", "skip"])
    .optional()
    .describe(
      "skip leaves out the GitRepos and targets that a commit does not change. A new failure, its end and a rollback are still sent. Default report; for a deployment, skip.",
    ),
  order: z
    .enum(["latest", "every"])
    .optional()
    .describe(
      "latest sends the newest state once the receiver is reachable; every sends each message, in order. Default latest.",
    ),
  suspend: z.boolean().optional().describe("true mutes this destination. Default false."),
};

/** The fields that choose the type of a destination. */
function types(secret: SecretSchema) {
  return { github: gitHubSchema(secret).optional(), webhook: webhookSchema(secret).optional() };
}

function complainOfTypes({ github, webhook }: WrittenDestination): Complaint[] {
  if (github === undefined || webhook === undefined) return [];
  return [{ code: "DestinationType", message: "github and webhook are both set. Make one destination for each." }];
}

/** Every name of `events` (former-events.ts), in CEL's spelling: `__true__` is its name for the field `true`. */
const eventsNames = ["events", ...formerEventsNames.map((it) => (it === "true" ? "__true__" : it))];
const eventsCel: readonly CelRule[] = [
  ...eventsNames.map((field) => ({
    rule: `!has(self.github) || !has(self.${field}) || self.${field}.all(it, it in [${gitHubEvents.map((it) => `'${it}'`).join(", ")}])`,
    message: `a github destination can report only ${gitHubEvents.join(", ")}`,
    ...(field !== "__true__" && { fieldPath: `.${field}` }),
  })),
  {
    rule: `[${eventsNames.map((it) => `has(self.${it})`).join(", ")}].filter(it, it).size() < 2`,
    message: "events and its former name, on, are both set. Keep events",
  },
];

/** A destination that may override another, and inherit every field except its name. `resolveRules` finds missing fields. */
const overridingSchema = (secret: SecretSchema) =>
  checked(z.strictObject({ ...common, ...types(secret) }), {
    complain: (destination) => [...complainOfTypes(destination), ...foreignEvents(destination)],
    cel: [
      {
        rule: "!has(self.github) || !has(self.webhook)",
        message: "github and webhook are both set; make one destination for each",
      },
      {
        rule: `has(self.github) || has(self.webhook) || ${eventsNames.map((it) => `has(self.${it})`).join(" || ")} || has(self.when) || has(self.unchanged) || has(self.order) || has(self.suspend)`,
        message: "a destination needs github, webhook, or a field that overrides an inherited destination",
      },
      ...eventsCel,
    ],
  });

/** A destination of a Notification, or of one of its targets. */
export const destinationSchema = overridingSchema(secretSchema);

/** A destination of a target of a ClusterNotification. */
export const clusterTargetDestinationSchema = overridingSchema(clusterSecretSchema);

/** A destination of a ClusterNotification: it inherits nothing, so it must be complete. */
export const clusterDestinationSchema = checked(z.strictObject({ ...common, ...types(clusterSecretSchema) }), {
  complain: (destination) => [...complainOfTypes(destination), ...incompletenessOf(destination)],
  cel: [
    { rule: "has(self.github) != has(self.webhook)", message: "exactly one of github and webhook is needed" },
    {
      rule: "!has(self.webhook) || has(self.webhook.url) || has(self.webhook.urlSecretRef)",
      message: "a webhook needs a url or urlSecretRef",
      fieldPath: ".webhook",
    },
    {
      rule: "!has(self.webhook) || !has(self.webhook.format) || self.webhook.format != 'template' || has(self.webhook.body)",
      message: "format template needs a body",
      fieldPath: ".webhook",
    },
    {
      rule: "!has(self.webhook) || has(self.webhook.format) || !has(self.webhook.body) && !has(self.webhook.contentType)",
      message: "body and contentType are used only with format template",
      fieldPath: ".webhook",
    },
    {
      rule: "!has(self.github) || !has(self.github.tls) || has(self.github.apiUrl) && self.github.apiUrl.startsWith('https://')",
      message: "tls needs an apiUrl that begins with https://",
      fieldPath: ".github",
    },
    {
      rule: "!has(self.github) || !has(self.github.apiUrl) || has(self.github.auth)",
      message: "apiUrl needs auth",
      fieldPath: ".github",
    },
    ...eventsCel,
  ],
});
