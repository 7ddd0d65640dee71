import { expect, test } from "vitest";
import type { DestinationConfig } from "../../destination/kinds.ts";
import { getPresetJoinMode } from "./joins.ts";

/** As `signalman preset pagerduty` of 0.5.0 printed it. */
const body = `{
  "event_action": "{{#if rollout.failure}}trigger{{else}}{{#if (eq type 'ClusterOffline')}}trigger{{else}}resolve{{/if}}{{/if}}",
  "dedup_key": "{{#if installation}}{{installation}}/{{/if}}fleet/{{alertKey}}",
  {{#if boardUrl}}"links": [{ "href": "{{boardUrl}}", "text": "View on the board" }],{{/if}}
  "payload": {
    "summary": "{{#if installation}}{{installation}}: {{/if}}{{summary}}",
    "severity": "error",
    "source": "{{#if installation}}{{installation}}/{{/if}}{{#if cluster}}{{cluster.namespace}}/{{cluster.name}}{{else}}{{gitRepo.namespace}}/{{gitRepo.name}}{{/if}}",
    "custom_details": { "commit": "{{commit}}", "apps": {{json apps}}, "changes": {{json brief.links}} }
  }
}
`;

test("a copy of the PagerDuty preset of 0.5.0 still opens one alert for one cause", () => {
  expect(getPresetJoinMode({ type: "webhook", url: "", body, followUp: null } as DestinationConfig)).toBe("alert");
});
