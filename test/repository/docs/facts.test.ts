import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { coreLayers } from "../../../lint/layer-order.ts";
import { parse } from "yaml";
import { appSecretName } from "../../../src/commands/setup/app-secret.ts";
import { limits } from "../../../src/core/limits.ts";
import { seenCommitsMax } from "../../../src/core/delivery/stream/journal.ts";
import { queuedMessagesMax, queuedBytesMax } from "../../../src/core/delivery/stream/enqueue.ts";
import { deliveryBytesMax } from "../../../src/core/delivery/stream/delivery.ts";
import { retryMaxMs } from "../../../src/core/delivery/stream/queue-head.ts";
import { unknownHostInFlightMax, breakerFailures } from "../../../src/core/delivery/stream/endpoint.ts";
import { shutdownTimeoutMs } from "../../../src/engine/engine.ts";
import { orphanKeptMs } from "../../../src/core/reports/commits/orphan.ts";
import { savesInFlightMax } from "../../../src/core/delivery/storage/storage.ts";
import { templateStepsMax, templateOutputMax } from "../../../src/core/template/evaluate-limits.ts";
import { leaseDurationMs } from "../../../src/kubernetes/lease.ts";
import { webhookTimeoutMinMs, webhookTimeoutMaxMs } from "../../../src/core/notification/schema/webhook-schema.ts";
import { gitHubQueryGapMs } from "../../../src/hosts/github/throttled-fetch.ts";
import { gitHubWriteReserveHourly } from "../../../src/hosts/github/rate-limits.ts";
import { timingDefaults, webhookTimeoutDefaultMs } from "../../../src/core/notification/resolving/defaults.ts";
import { defaultEvents } from "../../../src/core/notification/schema/destination-events.ts";
import { hostEvents } from "../../../src/core/destination/event-types.ts";
import { eventTypes } from "../../../src/core/event-schema/event-types.ts";
import { formatDuration } from "../../../src/core/fields/duration.ts";
import { hosts } from "../../../src/core/destination/hosts.ts";
import type { EventType } from "../../../src/core/notification/rule.ts";
import { helperNames } from "../../../src/core/template/syntax.ts";
import { hooksPath } from "../../../src/hosts/github/start-github.ts";
import { readSettings } from "../../../src/settings/settings.ts";
import type { Setting } from "../../../src/settings/setting.ts";
import { subcommands } from "../../../src/settings/subcommands.ts";
import { settingsTable } from "../../../src/settings/settings-table.ts";
import { samplePrivateKey } from "../../support/samples/private-key.ts";
import { readDocuments, root } from "./markdown.ts";

const documents = new Map(readDocuments().map((it) => [it.file, it]));
const textOf = (file: string) =>
  documents
    .get(file)
    ?.prose.map((it) => it.text)
    .join("\n") ?? "";
/** The cells of the table rows whose first cell is one `code`. */
const rowsOf = (file: string) =>
  new Map([...textOf(file).matchAll(/^\| `([^`]+)` \| (.*) \|$/gm)].map(([, name = "", rest = ""]) => [name, rest.split(" | ")]));

describe("configuration.md", () => {
  const rows = rowsOf("docs/reference/configuration.md");

  test("lists the default events of each destination type", () => {
    expect([...rows.keys()].filter((it) => /^(?:GitRepo|Bundle|Cluster|App)[A-Z]/.test(it))).toEqual([...eventTypes]);
    for (const event of eventTypes) {
      const [, gitHub, webhook] = rows.get(event) ?? [];
      expect([event, gitHub?.replace(" (comments only)", "")]).toEqual([
        event,
        standing(event, { allowed: hostEvents, byDefault: hostEvents }),
      ]);
      expect([event, webhook]).toEqual([event, standing(event, { allowed: eventTypes, byDefault: defaultEvents.webhook })]);
    }
  });

  test("documents where the defaults of the GitHub destination types differ", () => {
    const typesWith = (event: EventType) =>
      Object.entries(hosts.github.kinds).flatMap(([type, { onByDefault }]) => (onByDefault.includes(event) ? [type] : []));
    const onRequest = hostEvents.filter((it) => !typesWith(it).includes("repositoryDispatch"));
    expect(textOf("docs/reference/configuration.md")).toContain(
      `For \`repositoryDispatch\`, \`${onRequest.join("` and `")}\` are opt-in.`,
    );
    expect(typesWith("GitRepoWaiting")).toEqual(["pullRequestComment"]);
  });

  function standing(
    event: EventType,
    { allowed, byDefault }: { allowed: readonly EventType[]; byDefault: readonly EventType[] },
  ): string {
    if (byDefault.includes(event)) return "default";
    return allowed.includes(event) ? "opt-in" : "never";
  }
});

test("notification.md has the defaults of timing", () => {
  const rows = rowsOf("docs/reference/notification.md");
  for (const [name, ms] of Object.entries(timingDefaults)) {
    const [, meaning = ""] = rows.get(`spec.timing.${name.replace(/Ms$/, "")}`) ?? [];
    expect([name, /Default: (\w+)/.exec(meaning)?.[1]]).toEqual([name, formatDuration(ms)]);
  }
});

describe("git-hosts.md", () => {
  test("the App's permissions are those of app.yml", () => {
    const app = parse(readFileSync(join(root, "app.yml"), "utf8")) as { default_permissions: Record<string, string> };
    const words: Record<string, string> = {
      statuses: "Commit statuses",
      checks: "Checks",
      deployments: "Deployments",
      pull_requests: "Pull requests",
      contents: "Contents",
      metadata: "Metadata",
    };
    const text = textOf("docs/reference/git-hosts.md").replaceAll("\n", " ");
    const told = [...text.matchAll(/\*\*([A-Z][a-z ]+)\*\* \((read|read and write)\)/g)].map(([, name, right]) => [name, right]);
    // `setup --with checks` adds the `checks` permission to the defaults.
    const wanted = Object.entries({ ...app.default_permissions, checks: "write" }).map(([name, right]) => [
      words[name],
      right === "write" ? "read and write" : "read",
    ]);
    expect(told).toEqual(wanted);
  });

  test("`run` accepts each documented way to authenticate to GitHub", () => {
    const text = textOf("docs/reference/git-hosts.md");
    const ways = [...text.matchAll(/^\| (?:GitHub App|Token|None)[^|]*\| ([^|]*)\|$/gm)];
    expect(ways).toHaveLength(4);
    const values: Readonly<Record<string, string>> = { APP_ID: "1", PRIVATE_KEY: samplePrivateKey };
    for (const [, variables = ""] of ways) {
      const named = [...variables.matchAll(/`([A-Z_]+)`/g)]
        .map(([, name = ""]) => name)
        .filter((it) => it !== "PRIVATE_KEY_PATH");
      const env = Object.fromEntries(named.map((it) => [it, values[it] ?? "x"]));
      const read = readSettings("run", { args: [], env });
      // Code generation from strings is not under test here.
      const problems = read.kind === "refused" ? read.problems.filter((it) => it.code !== "UnsafeRuntime") : [];
      expect({ named, problems }).toEqual({ named, problems: [] });
    }
  });

  test("the documented address for GitHub's webhooks is correct", () => {
    expect(textOf("docs/reference/git-hosts.md")).toContain(hooksPath);
  });
});

describe("documented limits match the code", () => {
  const amount = (it: number) => it.toLocaleString("en-US");
  const seconds = (ms: number) => `${ms / 1_000} s`;

  test.each([
    ["docs/reference/webhooks.md", `${amount(limits.templateSourceMax)} characters of source`],
    ["docs/internals/delivery.md", `At most ${savesInFlightMax} Deliveries`],
    ["docs/reference/webhooks.md", `${amount(templateOutputMax)} characters of output`],
    ["docs/reference/webhooks.md", `${amount(templateStepsMax)} evaluation steps`],
    [
      "docs/reference/webhooks.md",
      `${webhookTimeoutMinMs / 1_000} to ${seconds(webhookTimeoutMaxMs)}, ${seconds(webhookTimeoutDefaultMs)} by default`,
    ],
    ["docs/reference/guarantees-in-detail.md", `${seconds(limits.retryMinMs)} to ${retryMaxMs / 60_000} min`],
    ["docs/reference/guarantees-in-detail.md", `The last ${seenCommitsMax} commits`],
    ["docs/reference/guarantees-in-detail.md", `${queuedMessagesMax} messages or ${queuedBytesMax / 1_024} KiB`],
    ["docs/reference/guarantees-in-detail.md", `At most ${limits.replacedMax} commits`],
    ["docs/reference/guarantees-in-detail.md", `${limits.giveUpMs / 3_600_000} h`],
    ["docs/reference/guarantees-in-detail.md", `after ${breakerFailures} failures in a row`],
    ["docs/reference/guarantees-in-detail.md", `${limits.hostInFlightMax} requests at a time`],
    ["docs/reference/guarantees-in-detail.md", `(${unknownHostInFlightMax} for a URL in a Secret)`],
    ["docs/reference/guarantees-in-detail.md", `${limits.ownerInFlightMax} messages at a time`],
    ["docs/guarantees.md", `no sooner than ${seconds(limits.unknownOutcomeMs)}`],
    ["docs/reference/guarantees-in-detail.md", `after ${limits.commitUnknownForNowMs / 60_000} min`],
    ["docs/reference/runtime.md", `at most ${deliveryBytesMax / 1_024} KiB`],
    ["docs/reference/runtime.md", `renewed for ${seconds(leaseDurationMs)}`],
    ["docs/reference/runtime.md", `abandoned within ${seconds(shutdownTimeoutMs)}`],
    ["docs/reference/runtime.md", `limited to ${1_000 / gitHubQueryGapMs} per second`],
    [
      "docs/reference/runtime.md",
      `${amount(gitHubWriteReserveHourly)} requests per hour for writes, or half of the rate limit if that is below ${amount(2 * gitHubWriteReserveHourly)}`,
    ],
    ["docs/reference/configuration.md", `for ${orphanKeptMs / 3_600_000} h`],
    ["docs/reference/configuration.md", `at most every ${seconds(limits.pendingUpdateMs)}`],
    ["docs/reference/notification.md", `treated as ${formatDuration(limits.errorGraceMinMs)}`],
  ])("%s: %s", (file, text) => {
    expect(textOf(file).replaceAll(/\s+/g, " ")).toContain(text);
  });
});

describe("code-map.md", () => {
  const named = new Set(documents.get("docs/internals/code-map.md")?.codes.map(({ text }) => text));

  test("names every folder and top-level file of the core", () => {
    const entries = readdirSync(join(root, "src/core"), { withFileTypes: true }).filter((it) => !it.name.endsWith(".test.ts"));
    const names = entries.map((it) => (it.isDirectory() ? `core/${it.name}` : it.name));
    expect(
      names.filter((it) => ![...named].some((name) => name === it || name === `core/${it}` || name?.startsWith(`${it}/`))),
    ).toEqual([]);
  });

  test("lists the core's folders in the order that lint enforces", () => {
    const told = [...textOf("docs/internals/code-map.md").matchAll(/^\| `core\/([^`]+)` \|/gm)].map(([, room]) => room);
    expect(told).toEqual(coreLayers);
  });
});

test("webhooks.md documents every helper", () => {
  const told = [...textOf("docs/reference/webhooks.md").matchAll(/^\| `\{\{(\w+)(?: \w+)+\}\}`/gm)].map(([, name]) => name);
  expect(new Set(told)).toEqual(new Set(helperNames));
});

test("the Secret that setup creates, and that git-hosts.md creates by hand, is the one that the Deployment reads", () => {
  const blocks = documents.get("docs/reference/git-hosts.md")?.blocks ?? [];
  expect(blocks.flatMap(({ text }) => /create secret generic (\S+)/.exec(text)?.[1] ?? [])).toEqual([appSecretName]);
  expect(readFileSync(join(root, "deploy/signalman.yaml"), "utf8")).toContain(`name: ${appSecretName}`);
});

test("the index has every subcommand", () => {
  const told = [...textOf("docs/README.md").matchAll(/^\| `([a-z]+)[^`]*` \|/gm)].map(([, subcommand]) => subcommand);
  expect(told).toEqual([...subcommands]);
});

test("every variable in the documents is a real setting", () => {
  const known = new Set(Object.values<Setting>(settingsTable).map((it) => it.variable));
  const named = [...documents.values()]
    .filter(({ file }) => !/^docs\/reference\/(events|notification|settings)\.md$/.test(file))
    .flatMap(({ file, codes, blocks }) => {
      // A variable that the page's own commands read is the reader's shell variable, not a setting.
      const isReaders = (name: string) => blocks.some(({ text }) => text.includes(`$${name}`));
      const variables = codes.filter(({ text }) => /^[A-Z]{2,}(_[A-Z]+)+$/.test(text) && !isReaders(text));
      return variables.map(({ line, text }) => ({ place: `${file}:${line}`, text }));
    });
  expect(named.length).toBeGreaterThan(10);
  expect(named.filter(({ text }) => !known.has(text as "HOST") && !text.startsWith("YOUR_") && text !== "FULL_SHA")).toEqual([]);
});
