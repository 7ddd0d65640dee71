/** The folders of `src/core/`: each imports only from those before it. `step.ts` comes last. */
const coreFolders = [
  "limits.ts",
  "text",
  "fleet",
  "released",
  "verdict",
  "git",
  "pull-requests",
  "event-schema",
  "template",
  "app",
  "fields",
  "destination",
  "notification",
  "message",
  "legacy",
  "gate",
  "history",
  "delivery",
  "group",
  "shards",
  "workloads",
  "state",
  "reports",
  "active-rules",
  "reconcile",
];

/** The order within the largest folders. No other folder can stand between two of their parts. */
const innerLayers: Readonly<Record<string, readonly string[]>> = {
  notification: ["conditions", "presets", "rule.ts", "schema", "resolving"],
  delivery: ["stream", "storage", "sending", "step.ts"],
  reports: [
    "context.ts",
    "git-deadline.ts",
    "waiting.ts",
    "changes",
    "commits",
    "comments",
    "origins",
    "events",
    "apps",
    "gates.ts",
    "report.ts",
    "record-send.ts",
  ],
};

export const coreLayers = coreFolders.flatMap((folder) => innerLayers[folder]?.map((it) => `${folder}/${it}`) ?? [folder]);

/** The edges, layers of `src/` beside `core`: each imports only from those before it, so that no two import each other. */
export const edgeLayers = [
  "clock",
  "ports",
  "secrets",
  "telemetry",
  "http",
  "settings",
  "kubernetes",
  "destinations",
  "hosts",
  "engine",
  "commands",
];
