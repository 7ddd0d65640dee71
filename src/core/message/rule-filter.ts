import type { ConditionResult } from "../notification/conditions/condition.ts";
import type { Rule } from "../notification/rule.ts";
import type { FilterData } from "../event-schema/event-data.ts";
import { buildFilterData } from "./event-document.ts";
import type { Message } from "./message.ts";
import { buildStageFields, getMessageStages } from "./stage-data.ts";
import type { Stage } from "../verdict/stage.ts";
import { isAppEvent } from "../event-schema/event-types.ts";

/**
 * Whether the rule lets the message through. `events` and `when` are one filter: no caller can tell which of them said no. `when`
 * is asked once for each stage, and one yes is enough.
 */
export function evaluateRuleFilter({ events, when, installation, hasPresetEvents }: Rule, message: Message): ConditionResult {
  if (!events.has(message.event)) return { kind: "no" };
  if (when === null) return { kind: "yes" };
  const document = buildFilterData(message, installation);
  // The filter of a preset is mostly written with apps in mind. A further event passes only if the filter needs no app to say so.
  const isNonAppEvent = hasPresetEvents === true && !isAppEvent(message.event);
  const fields = isNonAppEvent ? omitAppFields(document) : document;
  const results = getMessageStages(message).map((it) => when.evaluate({ ...fields, ...buildStageFields([it]) }));
  const error = isNonAppEvent ? undefined : results.find((it) => it.kind === "error");
  return results.find((it) => it.kind === "yes") ?? error ?? { kind: "no" };
}

function omitAppFields({ app: _app, apps: _apps, appCount: _appCount, ...rest }: FilterData): Partial<FilterData> {
  return rest;
}

/** False if the rule refuses every event with these fields. In CEL, a missing field is an error only if the result needs it. */
export function mayAcceptEvent(
  { events, when, installation = "" }: Rule,
  fields: Pick<FilterData, "type"> & Partial<FilterData>,
): boolean {
  return events.has(fields.type) && when?.evaluate({ ...fields, installation }).kind !== "no";
}

/** False if the rule refuses the message, whatever its pull requests and commit text are. The git host need not be asked then. */
export function mayAcceptWithGitData(rule: Rule, message: Message): boolean {
  return rule.when === null ? rule.events.has(message.event) : listAcceptedStages(rule, message).length > 0;
}

/** The message with these stages. Those that `when` refuses are left out, unless it refuses all. */
export function setAcceptedStages(rule: Rule, original: Message, stages: readonly Stage[]): Message {
  if (stages.length === 0) return original;
  const message = { ...original, stages };
  const accepted = stages.length > 1 && filterReadsStage(rule) ? listAcceptedStages(rule, message) : [];
  return accepted.length === 0 ? message : { ...original, stages: accepted };
}

const stageFields: ReadonlySet<string> = new Set(["stage", "stages", "production"]);

/** True if the rule's `when` may tell stages apart. */
export function filterReadsStage({ when }: Rule): boolean {
  return when !== null && when.fields.flatMap((it) => it.split(".")).some((it) => stageFields.has(it));
}

function listAcceptedStages(rule: Rule, message: Message): readonly Stage[] {
  const {
    pullRequests: _pullRequests,
    pullRequestsPending: _pending,
    commitAuthor: _author,
    commitMessage: _message,
    ...fields
  } = buildFilterData(message);
  return getMessageStages(message).filter((it) => mayAcceptEvent(rule, { ...fields, ...buildStageFields([it]) }));
}
