import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { checkCommand } from "../../../src/commands/check.ts";
import { buildTemplateContext } from "../../../src/core/message/event-document.ts";
import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { eventTypes } from "../../../src/core/event-schema/event-types.ts";
import { parseNotification } from "../../../src/core/notification/schema/parse-notification.ts";
import { apiVersion } from "../../../src/core/notification/schema/schema.ts";
import type { DestinationSpec } from "../../../src/core/notification/schema/destination-spec.ts";
import { escapings } from "../../../src/core/template/escaping.ts";
import { renderTemplate } from "../../../src/core/template/evaluate.ts";
import { compileTemplate } from "../../../src/core/template/parse-template.ts";
import { readDocuments, withDefault } from "./markdown.ts";
import { runCommand } from "./run-command.ts";

const blocks = readDocuments().flatMap((it) => it.blocks);
const inLanguage = (...languages: string[]) => blocks.filter(({ info }) => languages.includes(info.split(" ")[0] ?? ""));
const placed = <B extends { file: string; line: number }>(block: B) => ({ ...block, place: `${block.file}:${block.line}` });

const yaml = inLanguage("yaml").map(placed);
const notifications = yaml.filter(({ text }) => text.includes(apiVersion.split("/")[0] ?? "")).map((it) => withDefault(it, yaml));

test("there are examples of both kinds", () => {
  expect(notifications.length).toBeGreaterThan(6);
  expect(notifications.some(({ text }) => text.includes("kind: ClusterNotification"))).toBe(true);
});

test.each(notifications)("$place: the example passes `check`", async ({ text, file }) => {
  const ran = await runCommand(checkCommand, ["-"], text);
  // The story shows on purpose that a stage with another address gets no token.
  const stdout =
    file === "test/repository/docs/story.md" ? expect.stringMatching(/^.*targets\[1\].*\[AuthNotInherited\]\n$/) : "";
  expect(ran).toMatchObject({ stdout, exitCode: 0 });
  expect(ran.stderr).not.toMatch(/^0 Notifications/);
});

test("an example that does not pass `check` is detected", async () => {
  const text = (notifications[0]?.text ?? "").replace("destinations", "destinatons");
  expect((await runCommand(checkCommand, ["-"], text)).exitCode).toBe(1);
});

test.each(yaml)("$place: the YAML can be parsed", ({ text }) => {
  expect(parseAllDocuments(text).flatMap((it) => it.errors)).toEqual([]);
});

test.each(inLanguage("json").map(placed))("$place: the JSON can be parsed", ({ text }) => {
  JSON.parse(text);
});

test.each(inLanguage("jsonl").map(placed))("$place: each line is JSON", ({ text }) => {
  for (const line of text.split("\n")) JSON.parse(line);
});

test.each(notifications)("$place: every template renders for every event", ({ text }) => {
  for (const raw of parseAllDocuments(text).map((it) => it.toJS() as unknown)) {
    const parsed = parseNotification(raw);
    const destinations: readonly DestinationSpec[] = parsed.kind === "valid" ? (parsed.notification.spec.destinations ?? []) : [];
    for (const { webhook } of destinations) {
      if (webhook?.body === undefined) continue;
      const escaping = escapings[webhook.contentType ?? "application/json"];
      for (const event of eventTypes) {
        const context = buildTemplateContext(createSampleMessage(event), "stream");
        expect(renderTemplate(compileTemplate(webhook.body), { context, escaping })).not.toBe("");
      }
    }
  }
});

test("webhooks.md: the receiver's code drops duplicate and late messages", async () => {
  const [block] = inLanguage("js");
  const code = `data:text/javascript,${encodeURIComponent(block?.text ?? "")}`;
  const { isNew } = (await import(/* @vite-ignore */ code)) as { isNew: (headers: Record<string, string>) => boolean };
  const arrives = (id: string, sequence: number, stream = "a") =>
    isNew({ "webhook-id": id, "signalman-stream": stream, "signalman-sequence": String(sequence) });
  expect([arrives("m1", 1), arrives("m1", 1), arrives("m3", 3), arrives("m2", 2), arrives("n1", 1, "b")]).toEqual([
    true,
    false,
    true,
    false,
    true,
  ]);
});

test("every code block names its language", () => {
  const known = new Set(["diff", "sh", "yaml", "json", "jsonl", "text", "markdown", "js", "ts"]);
  const others = blocks.filter(({ info, file }) => !known.has(info.split(" ")[0] ?? "") && file !== "docs/architecture.md");
  expect(others.map(({ file, line, info }) => `${file}:${line}: ${info}`)).toEqual([]);
});
