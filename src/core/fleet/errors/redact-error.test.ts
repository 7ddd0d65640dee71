import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { sanitizeError } from "./read-error.ts";

const errors = readFileSync(new URL("../../../../test/support/samples/everyday-errors.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((it) => it !== "" && !it.startsWith("#"));
const values = ["zq7", "zq7 4711 Zq7", "zq7.example.com:4711", "zq7 is not zq7", "zq7: it is too long, zq7: expected zq7"];

test.each(errors)("the cause is kept and the value is redacted, also after an unknown word: %s", (line) => {
  const marked = line.replaceAll("\\n", "\n");
  for (const start of ["", "frobnicating zq7 went awry: "]) {
    for (const value of values) {
      const read = sanitizeError(start + marked.replaceAll(/[«»]/g, "").replaceAll("VALUE", value), true);
      expect(read).not.toMatch(/zq7|4711/i);
      expect(sanitizeError(read, true)).toBe(read);
      for (const [, stays] of marked.matchAll(/«([^»]*)»/g)) expect(read).toContain(stays);
    }
  }
});

test.each([
  "frobnicating my secret token is not allowed",
  'frobnicating "it, the secret token" is not allowed',
  'frobnicating Value:"zq7 is secret token"',
  "frobnicating got zq7, the secret token",
  'frobnicating zq7: Password "secret-token": too short',
  "frobnicating zq7/templates/secret-token",
])("a value after an unknown word is not mistaken for a sentence or a safe pattern: %s", (error) => {
  expect(sanitizeError(error, true)).not.toMatch(/secret|token|zq7/);
});
