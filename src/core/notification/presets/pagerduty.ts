import { listProblemEvents, problemKinds } from "../../app/problem-kinds.ts";
import { failureSeverities } from "../../event-schema/app-data.ts";
import type { Preset } from "./preset.ts";

const nonPagingFilters = failureSeverities.filter((it) => !problemKinds[it].pages).map((it) => `harm != "${it}"`);

const briefLinks = `{{#if brief.links}}"links": [{{#each brief.links}}{ "href": "{{url}}", "text": "{{title}}" }{{#unless @last}}, {{/unless}}{{/each}}],{{/if}}`;
const boardLinkOnly = `{{#if boardUrl}}"links": [{ "href": "{{boardUrl}}", "text": "View on the board" }],{{/if}}`;

// dedup_key may never change, or the alerts that are open during an upgrade would never be resolved.
const buildBody = (links: string) => `{
  "event_action": "{{#if rollout.failure}}trigger{{else}}{{#if (eq type 'ClusterOffline')}}trigger{{else}}resolve{{/if}}{{/if}}",
  "dedup_key": "{{#if installation}}{{installation}}/{{/if}}fleet/{{alertKey}}",
  ${links}
  "payload": {
    "summary": "{{#if installation}}{{installation}}: {{/if}}{{summary}}",
    "severity": "error",
    "source": "{{#if installation}}{{installation}}/{{/if}}{{#if cluster}}{{cluster.namespace}}/{{cluster.name}}{{else}}{{gitRepo.namespace}}/{{gitRepo.name}}{{/if}}",
    "custom_details": { "commit": "{{commit}}", "apps": {{json apps}}, "changes": {{json brief.links}} }
  }
}
`;

export const pagerDuty: Preset = {
  service: "pagerduty",
  description: "a PagerDuty alert for each failing app and for offline clusters, resolved automatically",
  events: listProblemEvents((it) => it.pages),
  joins: "alert",
  when: `type == "ClusterOffline" || (${[...nonPagingFilters, "(rollout.failure != null || endsFailure)"].join(" && ")})`,
  // While the git host is down, a page waits this long for the order of the commits.
  timing: { maxHold: "30s" },
  webhook: { url: "https://events.pagerduty.com/v2/enqueue", body: buildBody(briefLinks) },
  legacyBody: buildBody(boardLinkOnly),
  example: { auth: { body: { field: "routing_key", secretRef: { name: "pagerduty", key: "routingKey" } } } },
};
