import { expect, test } from "vitest";
import { checkOutputs } from "../../settings/subcommand-settings.ts";
import type { CheckFinding } from "./check-source.ts";
import { formatFindings } from "./format-findings.ts";

const finding: CheckFinding = {
  file: "a,b:c.yaml",
  line: 9,
  column: 3,
  code: "UnknownField",
  message: 'Unknown field "urll". Did you mean "url"? 100% sure.',
};

test("text is file:line:column: message [code]", () => {
  expect(formatFindings([finding], { output: "text", notifications: 1 })).toMatchInlineSnapshot(`
    "a,b:c.yaml:9:3: Unknown field "urll". Did you mean "url"? 100% sure. [UnknownField]
    "
  `);
});

test("json is one object, even without findings", () => {
  expect(JSON.parse(formatFindings([finding], { output: "json", notifications: 1 }))).toEqual({
    notifications: 1,
    findings: [finding],
    suggestions: [],
  });
  expect(JSON.parse(formatFindings([], { output: "json", notifications: 2 }))).toMatchObject({ notifications: 2, findings: [] });
});

test("github is one workflow command each, with property delimiters escaped", () => {
  expect(formatFindings([finding], { output: "github", notifications: 1 })).toMatchInlineSnapshot(`
    "::error file=a%2Cb%3Ac.yaml,line=9,col=3,title=UnknownField::Unknown field "urll". Did you mean "url"? 100%25 sure.
    "
  `);
});

test.each(checkOutputs)("no name or message can inject a second line, command, colour or JSON value into %s", (output) => {
  const hostile = 'x\r\n::error::forged\n{"findings":[]}\u2028\u001b[31m\u202e%0A::stop-commands::x';
  const text = formatFindings([{ ...finding, file: hostile, message: hostile }], { output, notifications: 1 });
  for (const control of ["\r", "\u001b"]) expect(text).not.toContain(control);
  if (output === "json") {
    expect(JSON.parse(text)).toMatchObject({ findings: [{ file: hostile, message: hostile }] });
    return;
  }
  expect(text).not.toMatch(/[\u2028\u202e]/);
  expect(text.split("\n")).toHaveLength(2);
  if (output === "github") expect(text).not.toMatch(/%0[AD]/i);
});
