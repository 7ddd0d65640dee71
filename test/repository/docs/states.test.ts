import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { changeStateNames } from "../../../src/core/history/queries/state-names.ts";
import { type VerdictText, verdictTexts } from "../../../src/core/message/sentences/verdict-labels.ts";
import { unconfirmedReasons } from "../../../src/core/pull-requests/unconfirmed.ts";
import { root } from "./markdown.ts";

const page = readFileSync(join(root, "docs/reference/states.md"), "utf8");
const rows = [...page.matchAll(/^\| ((?:[^|\n]+ \| ){7}[^|\n]+) \|$/gm)].slice(1).map(([, cells = ""]) => {
  const [state = "", , comment = "", , chat = "", displayed = "", json = ""] = cells.split(" | ");
  return { state, comment, chat, displayed, json: json.replaceAll("`", "") };
});
const words = Object.values<VerdictText>(verdictTexts);

test("the page has every state that `status` displays, with its value in JSON", () => {
  const inTable = rows.map(({ json, displayed }) => [json, displayed]);
  const inProse = [...page.replaceAll("\n", " ").matchAll(/"([a-z ]+)" \(`(\w+)`\)/g)].map(([, name, json]) => [json, name]);
  expect(new Set([...inTable, ...inProse].map(String))).toEqual(new Set(Object.entries(changeStateNames).map(String)));
});

test.each(rows)("the comment and the chat show $state as the table does", ({ comment, chat }) => {
  const label = comment.replace(/(?:;| by) .*/, "");
  expect(["–", ...words.map((it) => `${it.icon} ${it.label}`)]).toContain(label);
  expect(["–", ...words.flatMap(({ verb }) => [verb?.one, verb?.many])]).toContain(chat);
});

test("the page explains every reason for Not confirmed", () => {
  expect([...page.matchAll(/^\| `(\w+)` \| [A-Z]/gm)].map(([, it]) => it).slice(1)).toEqual([...unconfirmedReasons]);
});
