import { eventBody } from "../../src/core/message/event-document.ts";
import { sampleMessage } from "../../src/core/message/sample-message.ts";
import {
  commentDataSchema,
  eventDataSchema,
  statusContextSchema,
  templateContextSchema,
} from "../../src/core/event-schema/event-data.ts";
import { fieldRows } from "./field-rows.ts";
import { shownJson } from "./shown-json.ts";
import { tableRow } from "./table-row.ts";
import { withoutRepeats } from "./without-repeats.ts";

/** As it stands in a Notification's messages: Notification/NAMESPACE/NAME/DESTINATION:GITREPO:TARGET. */
const stream = "Notification/fleet-default/deployments/chat:fleet-default/shop:";

/** docs/reference/events.md */
export function eventReference(): string {
  const data = fieldRows(eventDataSchema, "");
  const sent = new Set(data.map(([name]) => name));
  const around = fieldRows(templateContextSchema, "").filter(([name]) => !sent.has(name));
  return [
    introduction,
    table(withoutRepeats(data)),
    aroundText,
    table(withoutRepeats(around, data)),
    statusText,
    table(fieldRows(statusContextSchema, "").filter(([name = ""]) => name.startsWith("`status."))),
    commentText,
    table(withoutRepeats(fieldRows(commentDataSchema, ""), data)),
    examplesText,
    `\`\`\`json\n${shownJson(JSON.parse(eventBody(sampleMessage("GitRepoFailed"), stream)))}\n\`\`\``,
  ].join("\n\n");
}

const introduction = `<!-- Made by \`npm run generate\` from src/core/event-schema/event-data.ts. Do not edit. -->
# Events

These fields appear under \`data\` in the body of \`format: event\` and \`format: cloudevents\`. Templates use the same names
(\`{{gitRepo.name}}\`, \`{{rollout.clusters.ready}}\`). Ignore unknown fields, because more may be added.`;

const aroundText = `## Other template fields

Templates can also use these fields. In \`format: event\`, \`timestamp\`, \`stream\` and \`sequence\` are top-level fields.`;

const statusText = `## Commit status template fields

\`commitStatus.description\` can use all the fields above, plus:`;

const commentText = `## Pull request comment template fields

\`pullRequestComment.body\` can use only these fields, because a comment shows the latest state of all GitRepos and targets.`;

const examplesText = `## Example

This example shows a failure in \`format: event\`. \`signalman render FILE --event EVENT\` prints a sample of any other event.`;

function table(rows: readonly (readonly string[])[]): string {
  return ["| Field | Type | Description |", "|---|---|---|", ...rows.map(tableRow)].join("\n");
}
