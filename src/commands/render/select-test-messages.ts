import { buildFilterData } from "../../core/message/event-document.ts";
import { findClosestMatch } from "../../core/text/suggest.ts";
import type { Settings } from "../../settings/settings.ts";
import type { TestMessage } from "./test-message.ts";
import { listRuleNotifications } from "../../core/notification/rule.ts";

const getAppName = ({ message }: TestMessage) => buildFilterData(message).app.name;

/** The flags that select among the test messages, each with the name that it is compared with. */
const selectorFlags = [
  {
    what: "Notification",
    setting: "notificationName",
    getName: (it: TestMessage) => listRuleNotifications(it.rule).at(-1)?.name ?? "",
  },
  { what: "destination", setting: "destination", getName: (it: TestMessage) => it.rule.destination },
  { what: "app", setting: "sampleApp", getName: getAppName },
  { what: "stage", setting: "sampleStage", getName: (it: TestMessage) => buildFilterData(it.message).stage },
] as const;

/** The test messages that the flags select, or the error if a flag matches nothing. */
export function selectTestMessages(all: readonly TestMessage[], settings: Settings): readonly TestMessage[] | string {
  let tests = all;
  for (const { what, setting, getName } of selectorFlags) {
    const name = settings[setting];
    if (name === "") continue;
    const names = distinct(tests.map(getName));
    if (!names.includes(name)) return describeUnknown({ what, name, names });
    tests = tests.filter((it) => getName(it) === name);
  }
  // One command must not post a message for each of a hundred apps.
  const apps = distinct(tests.map(getAppName));
  return apps.length > 1 ? `the GitRepo has several apps. Select one with --app: ${apps.join(", ")}.` : tests;
}

function distinct(names: readonly string[]): readonly string[] {
  return [...new Set(names)].filter((it) => it !== "");
}

function describeUnknown({ what, name, names }: { what: string; name: string; names: readonly string[] }): string {
  const suggestion = findClosestMatch(name, names);
  const remedy = suggestion === null ? `Available: ${names.join(", ") || "none"}.` : `Did you mean ${suggestion}?`;
  return `unknown ${what} ${JSON.stringify(name)}. ${remedy}`;
}
