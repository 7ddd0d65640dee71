import { globSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { truncateError } from "../../../src/core/message/errors/truncate-error.ts";
import { summarizeError, shortenError } from "../../../src/core/message/errors/error-text.ts";
import { countCodePoints } from "../../../src/core/text/truncate.ts";
import { recordingsFolder } from "./replayed.ts";
import { errorOf } from "../../support/samples/fleet-errors.ts";
import { parseBundleCause, formatCause } from "../../../src/core/message/sentences/cause-text.ts";

/** Every text that a recorded object has under the name `message`. */
const texts = new Set(
  globSync(`${recordingsFolder}/**/*.jsonl.gz`).flatMap((file) => {
    const found = gunzipSync(readFileSync(file))
      .toString()
      .matchAll(/"message": ?\[?("(?:[^"\\]|\\.)+")/g);
    return [...new Set(Array.from(found, (it) => it[1] ?? ""))].map((it) => errorOf(JSON.parse(it) as string));
  }),
);

/** The space that a status, a message and a summary have for an error. */
const rooms = [80, 90, 102, 120, 200, 260];

/** As in a status: the error is shortened for the message, gets its bundle's name, and is truncated to the remaining space. */
const shown = (text: string, room: number) =>
  truncateError(formatCause(parseBundleCause({ bundle: "mono-infra-infra-logs", message: shortenError(text, 200) })!), room);

test("every recorded error fits, and keeps the name of its bundle", () => {
  expect(texts.size).toBeGreaterThan(300);
  for (const text of texts)
    for (const room of rooms) {
      expect(countCodePoints(shown(text, room)), text).toBeLessThanOrEqual(room);
      expect(shown(text, room), text).toMatch(/^mono-infra-infra-logs: /);
    }
});

test("a rejected field keeps its name, its value and the start of the cause", () => {
  const refusal =
    /is invalid: \[?(?:\S+\.)??((?:[\w[\]]+\.)?[\w[\]]+): (?:Invalid value|Forbidden): (?:("[^"]*"|-?\d+): |\{\S*\}: )?(\w+)/;
  const kept = [...texts].flatMap((text) => {
    const [, field, value, cause] = refusal.exec(text) ?? [];
    return field === undefined ? [] : { text, words: [field, value, cause].filter(Boolean).join(": ") };
  });
  expect(new Set(kept.map((it) => it.words)).size).toBeGreaterThan(6);
  for (const { text, words } of kept) for (const room of rooms) expect(shown(text, room)).toContain(words);
});

test("an exceeded quota is named", () => {
  const quotas = [...texts].filter((it) => it.includes("exceeded quota"));
  expect(quotas).not.toEqual([]);
  for (const text of quotas) for (const room of rooms) expect(shown(text, room)).toContain(/exceeded quota: \w+/.exec(text)![0]);
});

test("any other error keeps its last words, which are the cause", () => {
  for (const text of [...texts].filter((it) => !/is invalid: |exceeded quota/.test(it)))
    for (const room of rooms) expect(shown(text, room).slice(-20), text).toContain(summarizeError(text).slice(-20));
});
