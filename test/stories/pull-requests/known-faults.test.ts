import { expect, test } from "vitest";
import { change, trunk } from "./acts.ts";
import { headingOf } from "./judge.ts";
import { knownFaultOf, knownFaults } from "./known-faults.ts";
import { complaintLines } from "./play.ts";
import { playVirtually, simulatedHosts } from "./play-virtually.ts";
import { scopes } from "./story.ts";

const plain = await playVirtually({ ...trunk, rounds: [[change("plain", "cart", "squash")]] }, 1, simulatedHosts.github);

const cases = Object.entries(knownFaults).flatMap(([name, fault]) => scopes.map((scope) => [name, scope, fault] as const));

test.each(cases)("the story %s with `scope: %s` has its own fault, and no other", async (name, scope, fault) => {
  const played = await playVirtually({ ...fault.story, scope }, 1, simulatedHosts[fault.host ?? "github"]);
  const { findings } = played;
  if ((fault.onlyScope ?? scope) !== scope) return expect(findings).toEqual([]);
  expect(
    findings,
    "It is fixed. Move its story to known-stories.ts, and take it out of docs/reference/known-faults.md",
  ).not.toEqual([]);
  expect(new Set(findings.map((it) => knownFaultOf(it, played))), complaintLines(played).join("\n")).toEqual(new Set([name]));

  // The fault covers neither another finding about that pull request, nor the same one about a plain change.
  const heading = headingOf(plain.records[0]!, plain.records[0]!.merged[0]!);
  for (const { rule, text } of findings) {
    expect(knownFaultOf({ rule: "twice", text }, played)).toBeNull();
    expect(knownFaultOf({ rule, text: text.replace(/^.*?: /, heading) }, plain)).toBeNull();
  }
});
