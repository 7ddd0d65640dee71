import { describe, expect, test } from "vitest";
import { checkTemplate } from "./check-template.ts";
import type { ContentType } from "./escaping.ts";

function check(source: string, contentType = "text/plain"): string[] {
  return checkTemplate(source, { contentType: contentType as ContentType }).map(
    (it) => `${it.line}:${it.column} ${it.code}: ${it.message}`,
  );
}
const json = "application/json";
const form = "application/x-www-form-urlencoded";

describe("a template that may be used has no problem", () => {
  test.each([
    ['{"text": {{json summary}}}', json],
    ['{"a": {"b": {"c": {{sequence}}}}}', json],
    ['{"text": "{{#if rollout.failure}}{{rollout.failure.message}}{{else}}ok{{/if}}", "n": {{rollout.clusters.total}}}', json],
    [
      "{{#each pullRequests}}#{{number}} {{title}} by {{../gitRepo.name}} {{@index}}{{#if @last}}.{{/if}}{{else}}none{{/each}}",
      "text/plain",
    ],
    [
      "{{#with rollout.clusters}}{{ready}}/{{total}}{{#each failedNames}}{{this}}{{#unless @last}}, {{/unless}}{{/each}}{{/with}}",
      "text/plain",
    ],
    [
      "{{#with cluster}}{{name}}{{/with}}{{cluster.name}}{{target.name}}{{stream}} {{sequence}} {{date timestamp}} {{short commit}} {{md summary}}",
      "text/plain",
    ],
    [
      "{{pullRequests.length}} {{pullRequests.[0].title}} {{@root.summary}} {{summary.length}} {{rollout.clusters.failedNames}}",
      "text/plain",
    ],
    ["<b>{{{summary}}}</b>", "text/plain"],
    ["", "text/plain"],
    [
      "{{#each (cut pullRequests 3)}}{{cut title 80}} {{/each}}{{#if (more pullRequests 3)}}and {{more pullRequests 3}} more{{/if}}",
      "text/plain",
    ],
    [
      '{"ts": {{seconds timestamp}}, "more": {{more pullRequests 3}}, "bad": {{eq type "GitRepoFailed"}}, "t": "{{cut summary 9}}"}',
      json,
    ],
    [
      "{{#if (gt rollout.clusters.failed 1)}}a{{/if}}{{#if (lt rollout.startedTime timestamp)}}b{{/if}}{{#if (eq cluster.name null)}}c{{/if}}",
      "text/plain",
    ],
    ['12" pipes, {{summary}}, "{{commit}}', "text/plain"],
    ["text={{summary}}&n={{sequence}}&json={{json gitRepo}}", form],
  ])("%s", (source, contentType) => {
    expect(check(source, contentType)).toEqual([]);
  });
});

describe("each problem has its line, its column and its remedy", () => {
  test.each<[string, string, string[]]>([
    ["a={{{summary}}}", form, ["1:3 TemplateUnsupported: {{{x}}} is not allowed in a URL or a form: use {{x}}."]],
    ["{{gitRepo.nmae}}", "text/plain", ['1:3 TemplateUnknownField: Unknown field "gitRepo.nmae". Did you mean "gitRepo.name"?']],
    ["a\n b {{comit}}", "text/plain", ['2:6 TemplateUnknownField: Unknown field "comit". Did you mean "commit"?']],
    ["{{name}}", "text/plain", ['1:3 TemplateUnknownField: Unknown field "name". Did you mean "gitRepo.name"?']],
    [
      "{{failedNames}}",
      "text/plain",
      ['1:3 TemplateUnknownField: Unknown field "failedNames". Did you mean "rollout.clusters.failedNames"?'],
    ],
    [
      "{{#each pullRequests}}{{gitRepo.name}}{{/each}}",
      "text/plain",
      ['1:25 TemplateUnknownField: Unknown field "gitRepo.name". Did you mean "@root.gitRepo.name"?'],
    ],
    [
      "{{gitRepo.zzzzzz}}",
      "text/plain",
      [
        expect.stringMatching(
          /^1:3 TemplateUnknownField: Unknown field "gitRepo.zzzzzz". Allowed: gitRepo.namespace, gitRepo.name, /,
        ),
      ],
    ],
    [
      "{{sequence.x}}",
      "text/plain",
      ['1:3 TemplateUnknownField: Unknown field "sequence.x". "sequence" is a number: use {{sequence}}.'],
    ],
    [
      "{{commit.sha}}",
      "text/plain",
      ['1:3 TemplateUnknownField: Unknown field "commit.sha". "commit" is a string: use {{commit}}.'],
    ],
    [
      "{{pullRequests.title}}",
      "text/plain",
      [
        '1:3 TemplateUnknownField: Unknown field "pullRequests.title". "pullRequests" is a list: use {{#each pullRequests}}{{title}}{{/each}}.',
      ],
    ],
    [
      "{{constructor}} {{__proto__.x}}",
      "text/plain",
      [expect.stringContaining("1:3 TemplateUnknownField"), expect.stringContaining("1:19 TemplateUnknownField")],
    ],
    [
      "{{../summary}}",
      "text/plain",
      ['1:3 TemplateUnknownField: "../summary" goes above the root context. Remove the extra "../".'],
    ],
    [
      "{{@index}}",
      "text/plain",
      [
        '1:3 TemplateUnknownField: Unknown variable "@index". Allowed in {{#each}}: @index, @key, @first, @last; everywhere: @root.',
      ],
    ],
    ["{{shrt commit}}", "text/plain", ['1:1 TemplateUnknownHelper: Unknown helper "shrt". Did you mean "short"?']],
    [
      "{{lookup gitRepo 'name'}}",
      "text/plain",
      [
        '1:1 TemplateUnknownHelper: Unknown helper "lookup". Allowed: json, md, short, hash, date, seconds, cut, more, eq, lt, gt, discord, slack.',
      ],
    ],
    [
      "{{short}} {{short commit 7}} {{short commit length=7}}",
      "text/plain",
      [
        "1:1 TemplateArguments: short takes one argument, but has 0.",
        "1:11 TemplateArguments: short takes one argument, but has 2.",
        '1:45 TemplateArguments: short has no argument "length".',
      ],
    ],
    ["{{#iff commit}}{{/iff}}", "text/plain", ['1:1 TemplateUnknownHelper: Unknown block "iff". Did you mean {{#if}}?']],
    [
      "{{#pullRequests}}{{/pullRequests}}",
      "text/plain",
      [
        '1:1 TemplateUnknownHelper: Unknown block "pullRequests". Use {{#if pullRequests}}, {{#each pullRequests}} or {{#with pullRequests}}.',
      ],
    ],
    [
      "{{#if commit incldeZero=true}}{{/if}}",
      "text/plain",
      ['1:14 TemplateArguments: if has no argument "incldeZero". Allowed: includeZero.'],
    ],
    [
      "{{if commit}}{{#json commit}}{{/json}}",
      "text/plain",
      [
        "1:1 TemplateArguments: if is a block: use {{#if …}} … {{/if}}.",
        "1:14 TemplateArguments: json is not a block: use {{json …}}.",
      ],
    ],
    [
      "{{#each gitRepo}}{{/each}}",
      "text/plain",
      ['1:9 TemplateType: "gitRepo" is an object, not a list. Reference its fields, or use {{#with}}.'],
    ],
    [
      "{{rollout}}",
      "text/plain",
      [
        '1:1 TemplateType: "rollout" is an object, which cannot be printed. Use one of its fields (rollout.phase, …), or use {{json rollout}}.',
      ],
    ],
    ["{{cut summary}}", "text/plain", ["1:1 TemplateArguments: cut takes two arguments, but has 1."]],
    [
      "{{cut summary 'x'}}{{cut sequence 3}}{{cut summary -1}}{{more summary 3}}",
      "text/plain",
      [
        '1:7 TemplateType: cut takes an integer after "summary", for example cut summary 10.',
        '1:26 TemplateType: cut takes a string or a list, but "sequence" is a number.',
        '1:44 TemplateType: cut takes an integer after "summary", for example cut summary 10.',
        '1:63 TemplateType: more takes a list, but "summary" is a string.',
      ],
    ],
    [
      "{{#if (gt rollout.clusters.failed '1')}}{{/if}}{{#if (eq pullRequests 0)}}{{/if}}",
      "text/plain",
      [
        "1:11 TemplateType: This compares a number with a string, which are never equal. Put strings in quotes, but not numbers.",
        "1:58 TemplateType: eq does not compare lists. Compare pullRequests.length with a number.",
      ],
    ],
    [
      '{"n": "{{seconds timestamp}}", "x": {{cut summary 3}}}',
      json,
      ['1:37 TemplateJson: Strings in JSON must be quoted: use "{{x}}" or {{json x}}.'],
    ],
    [
      "{{short gitRepo}}",
      "text/plain",
      ['1:9 TemplateType: short takes a string, but "gitRepo" is an object. Use one of its fields: gitRepo.namespace.'],
    ],
    [
      "{{> other}}{{#*inline 'x'}}{{/inline}}",
      "text/plain",
      [
        "1:1 TemplateUnsupported: Partials ({{> name}}) are not supported. Inline the text instead.",
        "1:12 TemplateUnsupported: Inline partials and decorators ({{#* name}}) are not supported. Remove them.",
      ],
    ],
    [
      "{{{{if x}}}}{{{{/if}}}}",
      "text/plain",
      ["1:1 TemplateUnsupported: Raw blocks ({{{{name}}}}) are not supported. Use \\{{ for a literal {{."],
    ],
    [
      "{{#each pullRequests as |pr|}}{{/each}}",
      "text/plain",
      ["1:1 TemplateUnsupported: Block parameters (as |name|) are not supported. Use this, @index and ../."],
    ],
    [
      "{{#if commit}}\nx",
      "text/plain",
      ["2:2 TemplateSyntax: Unexpected end of template: a {{#block}} without its {{/block}}, or a {{ without its }}."],
    ],
    ["{{#if commit}}{{/unless}}", "text/plain", ["1:4 TemplateSyntax: if doesn't match unless."]],
    ["x{{/if}}", "text/plain", ["1:2 TemplateSyntax: A {{/block}} has no matching {{#block}}."]],
    [
      "{{a%b}}",
      "text/plain",
      ["1:3 TemplateSyntax: This character is not allowed here. Put names that contain special characters [in brackets]."],
    ],
    ['{"a": {{summary}}}', json, ['1:7 TemplateJson: Strings in JSON must be quoted: use "{{x}}" or {{json x}}.']],
    [
      '{"a": "{{json summary}}"}',
      json,
      ["1:8 TemplateJson: The json helper adds its own quotes: remove the surrounding quotes, or remove json."],
    ],
    ['{"a": "{{{summary}}}"}', json, ["1:8 TemplateJson: {{{x}}} is not allowed in JSON: use {{x}} in quotes, or {{json x}}."]],
    [
      '{"a": {{#if commit}}"{{else}}1{{/if}}}',
      json,
      [
        "1:7 TemplateJson: The branches of this block do not open and close the same quotes. Each branch must contain complete strings.",
      ],
    ],
    ['{"a": "}', json, ["1:1 TemplateJson: The body ends inside a string: a quote is missing."]],
  ])("%s", (source, contentType, problems) => {
    expect(check(source, contentType)).toEqual(problems);
  });

  test("all of them are reported at once, in the order of the text", () => {
    expect(check("{{a}}\n{{#if b}}{{c.d}}{{/if}}\n{{e x}}")).toHaveLength(4);
  });
});
