import type { Answer } from "../notification/conditions/condition.ts";
import type { Rule } from "../notification/rule.ts";
import type { SeenData } from "../event-schema/event-data.ts";
import { eventDocument } from "./event-document.ts";
import type { Message } from "./message.ts";

/** Whether the rule lets the message through. `events` and `when` are one filter: no caller can tell which of them said no. */
export function asksFor({ events, when, installation }: Rule, message: Message): Answer {
  if (!events.has(message.event)) return { kind: "no" };
  return when?.ask(eventDocument(message, installation)) ?? { kind: "yes" };
}

/** False if the rule refuses every event with these fields. In CEL, a missing field is an error only if the result needs it. */
export function mayAskFor({ events, when, installation = "" }: Rule, known: Pick<SeenData, "type"> & Partial<SeenData>): boolean {
  return events.has(known.type) && when?.ask({ ...known, installation }).kind !== "no";
}

/** False if the rule refuses the message, whatever its pull requests and commit text are. The git host need not be asked then. */
export function mayAskWithGit(rule: Rule, message: Message): boolean {
  if (rule.when === null) return rule.events.has(message.event);
  const {
    pullRequests: _pullRequests,
    pullRequestsPending: _pending,
    commitAuthor: _author,
    commitMessage: _message,
    ...known
  } = eventDocument(message);
  return mayAskFor(rule, known);
}
