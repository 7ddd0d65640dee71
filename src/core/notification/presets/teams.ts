import { outcomeEvents, type Preset } from "./preset.ts";

// The card has TextRuns, which show plain text. A TextBlock would render Markdown.
const body = `{
  "type": "message",
  "summary": "{{brief.text}}",
  "attachments": [
    {
      "contentType": "application/vnd.microsoft.card.adaptive",
      "content": {
        "type": "AdaptiveCard",
        "version": "1.4",
        "fallbackText": "{{md brief.text}}",
        "body": [
          { "type": "RichTextBlock", "inlines": [{ "type": "TextRun", "weight": "Bolder", "text": "{{brief.headline}}" }] }
          {{#if brief.cause}}, { "type": "RichTextBlock", "inlines": [{ "type": "TextRun", "text": "{{brief.cause}}" }] }{{/if}}
          {{#if brief.names}}, { "type": "RichTextBlock", "inlines": [{ "type": "TextRun", "text": "{{brief.names}}" }] }{{/if}}
          {{#each brief.links}}, { "type": "RichTextBlock", "inlines": [
            { "type": "TextRun", "text": "{{title}}", "selectAction": { "type": "Action.OpenUrl", "url": "{{url}}" } },
            { "type": "TextRun", "text": " {{byline}}" }
          ] }{{/each}}
          {{#if rollout.failure}}{{#if mentions}},
          { "type": "TextBlock", "wrap": true, "text": "{{#each mentions}}<at>{{login}}</at> {{/each}}" }
          {{/if}}{{/if}}
        ]
        {{#if rollout.failure}}{{#if mentions}},
        "msteams": {
          "entities": [
            {{#each mentions}}
            { "type": "mention", "text": "<at>{{login}}</at>", "mentioned": { "id": "{{id}}", "name": "{{login}}" } }{{#unless @last}},{{/unless}}
            {{/each}}
          ]
        }
        {{/if}}{{/if}}
      }
    }
  ]
}
`;

export const teams: Preset = {
  service: "teams",
  description: "a card in Microsoft Teams, through a workflow",
  events: outcomeEvents,
  joins: "message",
  webhook: { body },
  example: { urlSecretRef: { name: "teams", key: "url" } },
};
