import { chartFiles } from "./chart-files.ts";
import { customResourceDefinition } from "./custom-resource-definition.ts";
import { dashboard } from "./dashboard.ts";
import { withLinkedEvents } from "./event-list.ts";
import { eventReference } from "./event-reference.ts";
import { notificationReference } from "./notification-reference.ts";
import { customResources } from "./resources.ts";
import { settingsReference } from "./settings-reference.ts";

/** Every file that is generated from the program's own schemas, as its path from the repository's root and its text. */
export function generatedFiles(): ReadonlyMap<string, string> {
  // Helm reads nothing outside of its chart.
  const definitions = ["deploy/crds", "deploy/chart/files/crds"].flatMap((folder) =>
    customResources.map((it) => [`${folder}/${it.plural}.yaml`, customResourceDefinition(it)] as const),
  );
  return new Map([
    ...definitions,
    ...chartFiles(),
    ["deploy/chart/files/dashboard.json", dashboard()],
    ["docs/reference/events.md", `${withLinkedEvents(eventReference())}\n`],
    ["docs/reference/notification.md", withLinkedEvents(notificationReference())],
    ["docs/reference/settings.md", withLinkedEvents(settingsReference())],
  ]);
}
