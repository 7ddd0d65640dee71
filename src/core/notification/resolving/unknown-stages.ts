import { listDistinctStages, resolveStage } from "../../app/stage.ts";
import { normalizeNameWords } from "../../fleet/stage-names.ts";
import { findClosestMatch } from "../../text/suggest.ts";
import { formatChoices, quotePrintable } from "../../fields/format-value.ts";
import type { Stage } from "../../verdict/stage.ts";
import { type ComparedText, findComparedTexts } from "../conditions/compared-texts.ts";
import { type CelCondition, compileCondition } from "../conditions/condition.ts";
import type { Problem } from "../rule.ts";
import type { Notification } from "../schema/notification.ts";
import { listConditions } from "./unknown-targets.ts";

/** The stages that a Notification's filters can encounter. */
export interface KnownStages {
  readonly stages: readonly Stage[];
  /** False if the apps may have further stages, as when only files are read. Only a near miss is a problem then. */
  readonly isComplete: boolean;
  /** False for a stage that the message must not mention, because it is a tenant's. By default all may be mentioned. */
  readonly mayDisclose?: (stage: string) => boolean;
}

interface StageComparison {
  readonly path: Problem["path"];
  readonly condition: CelCondition;
  /** Never empty. */
  readonly texts: readonly ComparedText[];
}

/** Cached, because each status update of a Notification needs them again. */
const comparisonCache = new WeakMap<Notification, readonly StageComparison[]>();

function findStageComparisons(own: Notification): readonly StageComparison[] {
  const found =
    comparisonCache.get(own) ??
    listConditions(own).flatMap(({ when, path }) => {
      const texts = [...findComparedTexts(when, ["stage"]), ...findComparedTexts(when, ["stages"])].filter(
        (it) => it.text !== "",
      );
      return texts.length === 0 ? [] : { path, texts, condition: compileCondition(when) };
    });
  comparisonCache.set(own, found);
  return found;
}

export function comparesStage(own: Notification): boolean {
  return findStageComparisons(own).length > 0;
}

/** The stages of these Notifications' targets. No other stages can be determined from files. */
export function collectStagesInFiles(all: readonly Notification[]): KnownStages {
  const names = all.flatMap((it) => it.spec.targets ?? []).map((it) => it.name);
  return { stages: listDistinctStages(names.map((target) => resolveStage({ target }))), isComplete: false };
}

/**
 * Finds each name that a `when` compares with `stage`, if no app has it or the filter misses another spelling of it. These are
 * warnings: the Notification stays in effect.
 */
export function findUnknownStages(own: Notification, known: KnownStages): readonly Problem[] {
  return findStageComparisons(own).flatMap((comparison) =>
    comparison.texts.flatMap(({ text, line, column }) => {
      const warning = describeUnknownStage(text, comparison, known);
      const message = `Line ${line}, column ${column}: ${warning}`;
      return warning === "" ? [] : { code: "UnknownStage", path: comparison.path, message, at: { line, column } };
    }),
  );
}

/** Returns "" if there is no warning. */
function describeUnknownStage(
  text: string,
  comparison: StageComparison,
  { stages, isComplete, mayDisclose = () => true }: KnownStages,
): string {
  const names = stages.map((it) => it.name).filter((it) => it !== "" && mayDisclose(it));
  const missed = stages.filter((it) => isMissed(it, text, comparison) && mayDisclose(it.name)).map((it) => it.name);
  const remedy = resolveStage({ target: text }).isProduction
    ? 'Use "when: production", which matches every spelling and region. '
    : "";
  const existing =
    names.length === 0
      ? "No app has a stage: label the clusters, for example with env: prod."
      : `Existing stages: ${names.map((it) => quotePrintable(it)).join(", ")}.`;
  if (stages.some((it) => it.name === text)) {
    if (missed.length === 0) return "";
    return `${quotePrintable(text)} does not match the stage ${formatChoices(missed)}. ${remedy}${existing}`;
  }
  const suggestion = missed[0] ?? findClosestMatch(text, names);
  if (!isComplete && suggestion === null) return "";
  const reason = isComplete ? "no app has that stage" : "no known stage has that name";
  return `stage might never equal ${quotePrintable(text)}: ${reason}. ${suggestion === null ? "" : `Did you mean "${suggestion}"? `}${remedy}${existing}`;
}

/** True if the stage is `text` in another spelling or with a region, and the filter treats the two differently. */
function isMissed(stage: Stage, text: string, { condition, texts }: StageComparison): boolean {
  const textWords = normalizeNameWords(text);
  const stageWords = normalizeNameWords(stage.name);
  const isVariant = textWords.length > 0 && textWords.every((it) => stageWords.includes(it));
  if (!isVariant || texts.some((it) => it.text === stage.name)) return false;
  const evaluate = (name: string) => condition.evaluate({ stage: name, stages: [name], production: stage.isProduction }).kind;
  return evaluate(stage.name) !== evaluate(text);
}
