import manifest from "../../../../package.json" with { type: "json" };
import { needsAttentionCel, outcomeEvents, type Preset, progressEvents } from "./preset.ts";

// A title is written outside its link, because Discord escapes nothing in a link's label and shows the backslashes.
// allowed_mentions disables all mentions but those of the authors and of the group.
const body = String.raw`{
  "content": "**{{discord brief.headline}}**
    {{~#if brief.cause}}\n{{discord brief.cause}}{{/if}}
    {{~#if brief.names}}\n{{discord brief.names}}{{/if}}
    {{~#each brief.links}}\n{{discord title}}{{#if byline}} {{discord byline}}{{/if}} · [open](<{{url}}>){{/each}}
    {{~#if rollout.failure}}{{#each mentions}} <@{{id}}>{{/each}}{{/if}}
    {{~#if mentionGroup}} <@&{{mentionGroup}}>{{/if}}",
  "allowed_mentions": { "parse": []
    {{~#if mentions}}, "users": [{{#each mentions}}{{json id}}{{#unless @last}}, {{/unless}}{{/each}}]{{/if}}
    {{~#if mentionGroup}}, "roles": [{{json mentionGroup}}]{{/if}} }
}
`;

export const discord: Preset = {
  service: "discord",
  description: "a message in a Discord channel",
  events: outcomeEvents,
  joins: "message",
  group: { pattern: /^\d{1,20}$/, expected: 'a role ID in quotes, such as "123456789012345678"' },
  webhook: {
    // Without this, Discord responds before it has saved the message. It then reports no error, and returns no id for an edit.
    query: { wait: "true" },
    // Discord requires the form "DiscordBot (URL, VERSION)". Signalman has no website, so a package URL names it.
    headers: { "User-Agent": `DiscordBot (pkg:generic/signalman, ${manifest.version})` },
    body,
  },
  example: { urlSecretRef: { name: "discord", key: "url" } },
};

export const discordOneMessage: Preset = {
  ...discord,
  description: "one Discord message for each change, updated in place, and a new message on failure",
  events: progressEvents,
  webhook: {
    ...discord.webhook,
    remember: { id: "answer.id" },
    // A webhook cannot reply, so the second request is a message of its own.
    followUp: { requests: [{ method: "PATCH", path: "messages/{{remembered.id}}" }, { when: needsAttentionCel }] },
  },
};
