import { listProblemEvents } from "../../app/problem-kinds.ts";
import type { Preset } from "./preset.ts";

const body = String.raw`{
  "title": "{{brief.headline}}",
  "body": "{{md summary}}\n
  {{~#if brief.names}}\n- Apps: {{md brief.names}}{{/if}}
  {{~#each brief.links}}\n- [{{md title}}]({{url}}) {{md byline}}{{/each}}"
}
`;

export const issue: Preset = {
  service: "issue",
  description: "an issue on Gitea or GitHub that is opened on failure and closed on recovery",
  events: listProblemEvents((it) => it.begins === "AppFailed"),
  when: "rollout.failure != null || endsFailure",
  errors: "allowlist",
  webhook: {
    body,
    remember: { number: "answer.number" },
    followUp: {
      per: "failure",
      // GitHub redirects from an issue that was transferred. The next failure then opens a new one.
      lostWhen: "status in [301, 302, 307, 308, 404, 410]",
      requests: [
        // A further failure reopens an issue that was closed too early.
        {
          method: "PATCH",
          path: "{{remembered.number}}",
          body: '{ "state": "{{#if rollout.failure}}open{{else}}closed{{/if}}" }\n',
        },
        { path: "{{remembered.number}}/comments", body: '{ "body": "{{md summary}}" }\n' },
      ],
    },
  },
  example: {
    url: "https://gitea.example.com/api/v1/repos/acme/operations/issues",
    auth: { bearer: { secretRef: { name: "issues", key: "token" } } },
  },
};
