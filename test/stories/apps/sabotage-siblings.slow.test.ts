import { expect, test } from "vitest";
import { type Happening, judgeSiblings } from "./judge-siblings.ts";
import { playSiblings, siblings } from "./play-siblings.ts";

// The judge reads only the record of a story, so one story serves all sabotages.
const { story, happenings, findings } = await playSiblings(3);

const matches = (pattern: RegExp) => (it: Happening) => it.kind === "request" && pattern.test(JSON.stringify(it.body));
const isSharedEnd = matches(/"resolve","dedup_key":"[^"]*\w\+\d+"/);
const isJoinedSuccess = matches(/"✅[^"]* are deployed/);
const isJoinedOutage = matches(/"❌ c\d: \d apps/);

function altered(isChosen: (it: Happening) => boolean, pattern: RegExp, replacement: string): readonly Happening[] {
  return happenings.map((it) =>
    isChosen(it) ? (JSON.parse(JSON.stringify(it).replace(pattern, replacement)) as Happening) : it,
  );
}

function endingWithFirstRepair(): readonly Happening[] {
  const openedAt = happenings.findIndex(isJoinedOutage);
  const repairAt = happenings.findIndex((it, index) => index > openedAt && it.kind === "repair");
  return happenings.toSpliced(repairAt + 1, 0, happenings.find(isSharedEnd)!);
}

test("the story has joined messages and a shared alert, and no finding without a sabotage", () => {
  expect([isJoinedSuccess, isJoinedOutage, isSharedEnd].map((it) => happenings.some(it))).toEqual([true, true, true]);
  expect(findings, story.join("\n")).toEqual([]);
});

test.each([
  ["a joined success leaves an app out", () => altered(isJoinedSuccess, /, wiki/g, ""), /^a change is unheard: #\d of wiki/],
  [
    "a joined outage leaves an app out",
    () => altered(isJoinedOutage, /, wiki/g, ""),
    /^the chat has not heard that wiki is down/,
  ],
  ["a joined message is repeated after a later one", () => [...happenings, happenings.find(isJoinedSuccess)!], /^out of order/],
  ["a shared alert ends with its first app", endingWithFirstRepair, /^an alert ends while \w+ is down/],
  ["each app leaves the end to another", () => happenings.filter((it) => !isSharedEnd(it)), /^an alert is left open/],
  [
    "a joined page leaves an app out",
    () => altered(matches(/"trigger"/), /,\{"name":"wiki".*?\}/, ""),
    /^no alert: wiki is down/,
  ],
  ["a later outage joins an open alert", () => altered(matches(/dedup_key/), /"fleet\/[^"]*"/, '"shared"'), /^nobody was called/],
])("sabotage: it is detected if %s", (_, sabotaged, finding) => {
  expect(judgeSiblings(siblings, sabotaged())).toContainEqual(expect.stringMatching(finding));
});
