import { alertEvents, type Preset } from "./preset.ts";

// dedup_key may never change, or the alerts that are open during an upgrade would never be resolved.
const body = `{
  "event_action": "{{#if rollout.failure}}trigger{{else}}resolve{{/if}}",
  "dedup_key": "{{#if installation}}{{installation}}/{{/if}}fleet/{{alertKey}}",
  {{#if boardUrl}}"links": [{ "href": "{{boardUrl}}", "text": "See it on the board" }],{{/if}}
  "payload": {
    "summary": "{{#if installation}}{{installation}}: {{/if}}{{summary}}",
    "severity": "error",
    "source": "{{#if installation}}{{installation}}/{{/if}}{{gitRepo.namespace}}/{{gitRepo.name}}",
    "custom_details": { "commit": "{{commit}}", "apps": {{json apps}}, "changes": {{json brief.links}} }
  }
}
`;

export const pagerDuty: Preset = {
  service: "pagerduty",
  description: "an alert in PagerDuty for each failing app, which resolves itself",
  events: alertEvents,
  joins: "alert",
  // An app that was only edited by hand pages nobody.
  when: 'harm != "edited" && (rollout.failure != null || endsFailure)',
  // While the git host is down, a page waits this long for the order of the commits.
  timing: { maxHold: "30s" },
  webhook: { url: "https://events.pagerduty.com/v2/enqueue", body },
  example: { auth: { body: { field: "routing_key", secretRef: { name: "pagerduty", key: "routingKey" } } } },
};
