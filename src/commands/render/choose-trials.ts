import { eventDocument } from "../../core/message/event-document.ts";
import { nearest } from "../../core/text/suggest.ts";
import type { Settings } from "../../settings/settings.ts";
import type { Trial } from "./trial.ts";
import { notificationsOf } from "../../core/notification/rule.ts";

const appOf = ({ message }: Trial) => eventDocument(message).app.name;

/** The flags that choose among the trials, each with the name that it is compared with. */
const choices = [
  { what: "Notification", setting: "notificationName", nameOf: (it: Trial) => notificationsOf(it.rule).at(-1)?.name ?? "" },
  { what: "destination", setting: "destination", nameOf: (it: Trial) => it.rule.destination },
  { what: "app", setting: "triedApp", nameOf: appOf },
  { what: "stage", setting: "triedStage", nameOf: (it: Trial) => eventDocument(it.message).stage },
] as const;

/** The trials that the flags ask for, or the error if a flag matches nothing. */
export function chooseTrials(all: readonly Trial[], settings: Settings): readonly Trial[] | string {
  let trials = all;
  for (const { what, setting, nameOf } of choices) {
    const name = settings[setting];
    if (name === "") continue;
    const names = distinct(trials.map(nameOf));
    if (!names.includes(name)) return notThere({ what, name, names });
    trials = trials.filter((it) => nameOf(it) === name);
  }
  // One command must not post a message for each of a hundred apps.
  const apps = distinct(trials.map(appOf));
  return apps.length > 1 ? `the GitRepo has several apps. Select one with --app: ${apps.join(", ")}.` : trials;
}

function distinct(names: readonly string[]): readonly string[] {
  return [...new Set(names)].filter((it) => it !== "");
}

function notThere({ what, name, names }: { what: string; name: string; names: readonly string[] }): string {
  const meant = nearest(name, names);
  const remedy = meant === null ? `Available: ${names.join(", ") || "none"}.` : `Did you mean ${meant}?`;
  return `unknown ${what} ${JSON.stringify(name)}. ${remedy}`;
}
