import type { Answer } from "../notification/conditions/condition.ts";
import type { Rule } from "../notification/rule.ts";
import type { SeenData } from "../event-schema/event-data.ts";
import { eventDocument } from "./event-document.ts";
import type { Message } from "./message.ts";
import { stageData, stagesIn } from "./stage-data.ts";
import type { Stage } from "../verdict/stage.ts";
import { isAppEvent } from "../event-schema/event-types.ts";

/**
 * Whether the rule lets the message through. `events` and `when` are one filter: no caller can tell which of them said no. `when`
 * is asked once for each stage, and one yes is enough.
 */
export function asksFor({ events, when, installation, hasPresetEvents }: Rule, message: Message): Answer {
  if (!events.has(message.event)) return { kind: "no" };
  if (when === null) return { kind: "yes" };
  const document = eventDocument(message, installation);
  // The filter of a preset is mostly written with apps in mind. A further event passes only if the filter needs no app to say so.
  const isBesideApps = hasPresetEvents === true && !isAppEvent(message.event);
  const known = isBesideApps ? withoutApps(document) : document;
  const answers = stagesIn(message).map((it) => when.ask({ ...known, ...stageData([it]) }));
  const error = isBesideApps ? undefined : answers.find((it) => it.kind === "error");
  return answers.find((it) => it.kind === "yes") ?? error ?? { kind: "no" };
}

function withoutApps({ app: _app, apps: _apps, appCount: _appCount, ...rest }: SeenData): Partial<SeenData> {
  return rest;
}

/** False if the rule refuses every event with these fields. In CEL, a missing field is an error only if the result needs it. */
export function mayAskFor({ events, when, installation = "" }: Rule, known: Pick<SeenData, "type"> & Partial<SeenData>): boolean {
  return events.has(known.type) && when?.ask({ ...known, installation }).kind !== "no";
}

/** False if the rule refuses the message, whatever its pull requests and commit text are. The git host need not be asked then. */
export function mayAskWithGit(rule: Rule, message: Message): boolean {
  return rule.when === null ? rule.events.has(message.event) : acceptedStages(rule, message).length > 0;
}

/** The message with these stages. Those that `when` refuses are left out, unless it refuses all. */
export function withStages(rule: Rule, bare: Message, stages: readonly Stage[]): Message {
  if (stages.length === 0) return bare;
  const message = { ...bare, stages };
  const accepted = stages.length > 1 && readsStage(rule) ? acceptedStages(rule, message) : [];
  return accepted.length === 0 ? message : { ...bare, stages: accepted };
}

const stageFields: ReadonlySet<string> = new Set(["stage", "stages", "production"]);

/** True if the rule's `when` may tell stages apart. */
export function readsStage({ when }: Rule): boolean {
  return when !== null && when.fields.flatMap((it) => it.split(".")).some((it) => stageFields.has(it));
}

function acceptedStages(rule: Rule, message: Message): readonly Stage[] {
  const {
    pullRequests: _pullRequests,
    pullRequestsPending: _pending,
    commitAuthor: _author,
    commitMessage: _message,
    ...known
  } = eventDocument(message);
  return stagesIn(message).filter((it) => mayAskFor(rule, { ...known, ...stageData([it]) }));
}
