import type { ConditionResult } from "../notification/conditions/condition.ts";
import type { Rule } from "../notification/rule.ts";
import type { FilterData } from "../event-schema/event-data.ts";
import { buildFilterData } from "./event-document.ts";
import type { Message } from "./message.ts";
import { buildStageFields, getMessageStages } from "./stage-data.ts";
import type { Stage } from "../verdict/stage.ts";
import { isAppEvent } from "../event-schema/event-types.ts";

/**
 * Evaluates whether the rule accepts the message. `events` and `when` act as one filter: callers cannot see which one rejected
 * it. `when` is evaluated for each stage, and one match is enough.
 */
export function evaluateRuleFilter({ events, when, installation, hasPresetEvents }: Rule, message: Message): ConditionResult {
  if (!events.has(message.event)) return { kind: "no" };
  if (when === null) return { kind: "yes" };
  const document = buildFilterData(message, installation);
  // A preset's filter is usually written for app events. Another event passes only if the filter matches without the app fields.
  const isNonAppEvent = hasPresetEvents === true && !isAppEvent(message.event);
  const fields = isNonAppEvent ? omitAppFields(document) : document;
  const results = getMessageStages(message).map((it) => when.evaluate({ ...fields, ...buildStageFields([it]) }));
  const error = isNonAppEvent ? undefined : results.find((it) => it.kind === "error");
  return results.find((it) => it.kind === "yes") ?? error ?? { kind: "no" };
}

function omitAppFields({ app: _app, apps: _apps, appCount: _appCount, ...rest }: FilterData): Partial<FilterData> {
  return rest;
}

/**
 * False if the rule rejects every event with these fields. In CEL, a missing field is an error only if the result depends on it.
 */
export function mayAcceptEvent(
  { events, when, installation = "" }: Rule,
  fields: Pick<FilterData, "type"> & Partial<FilterData>,
): boolean {
  return events.has(fields.type) && when?.evaluate({ ...fields, installation }).kind !== "no";
}

/** False if the rule rejects the message regardless of its pull requests and commit text, so the git host need not be queried. */
export function mayAcceptWithGitData(rule: Rule, message: Message): boolean {
  return rule.when === null ? rule.events.has(message.event) : listAcceptedStages(rule, message).length > 0;
}

/** Sets the message's stages. Stages that `when` rejects are omitted, unless it rejects all of them. */
export function setAcceptedStages(rule: Rule, original: Message, stages: readonly Stage[]): Message {
  if (stages.length === 0) return original;
  const message = { ...original, stages };
  const accepted = stages.length > 1 && filterReadsStage(rule) ? listAcceptedStages(rule, message) : [];
  return accepted.length === 0 ? message : { ...original, stages: accepted };
}

const stageFields: ReadonlySet<string> = new Set(["stage", "stages", "production"]);

/** True if the rule's `when` reads a field that can differ between stages. */
export function filterReadsStage({ when }: Rule): boolean {
  return when !== null && when.fields.flatMap((it) => it.split(".")).some((it) => stageFields.has(it));
}

/** The stages that the rule may accept. The fields from the git host are omitted, so they count as not known yet. */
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
