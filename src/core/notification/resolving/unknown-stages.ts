import { distinctStages, stageOf } from "../../app/stage.ts";
import { respeltWords } from "../../fleet/stage-words.ts";
import { nearest } from "../../text/suggest.ts";
import { oneOf, printable } from "../../fields/found.ts";
import type { Stage } from "../../verdict/stage.ts";
import { type ComparedText, comparedTexts } from "../conditions/compared-texts.ts";
import { type Condition, compileCondition } from "../conditions/condition.ts";
import type { Problem } from "../rule.ts";
import type { Notification } from "../schema/notification.ts";
import { conditionsOf } from "./unknown-targets.ts";

/** The stages that a Notification's filters can meet. */
export interface KnownStages {
  readonly stages: readonly Stage[];
  /** False if the apps may have further stages, as when only files are read. Only a near miss is a problem then. */
  readonly isComplete: boolean;
  /** False for a stage that the message must not name, because it is a tenant's. By default all are named. */
  readonly mayName?: (stage: string) => boolean;
}

interface Comparing {
  readonly path: Problem["path"];
  readonly condition: Condition;
  /** Never empty. */
  readonly texts: readonly ComparedText[];
}

/** A cache, because each report on a Notification asks again. */
const comparing = new WeakMap<Notification, readonly Comparing[]>();

function comparingIn(own: Notification): readonly Comparing[] {
  const found =
    comparing.get(own) ??
    conditionsOf(own).flatMap(({ when, path }) => {
      const texts = [...comparedTexts(when, ["stage"]), ...comparedTexts(when, ["stages"])].filter((it) => it.text !== "");
      return texts.length === 0 ? [] : { path, texts, condition: compileCondition(when) };
    });
  comparing.set(own, found);
  return found;
}

export function comparesStage(own: Notification): boolean {
  return comparingIn(own).length > 0;
}

/** The stages that the targets of these Notifications name. Files show no others. */
export function stagesInFiles(all: readonly Notification[]): KnownStages {
  const names = all.flatMap((it) => it.spec.targets ?? []).map((it) => it.name);
  return { stages: distinctStages(names.map((target) => stageOf({ target }))), isComplete: false };
}

/**
 * Finds each name that a `when` compares with `stage`, if no app has it or the filter misses another spelling of it. These are
 * warnings: the Notification stays in force.
 */
export function unknownStagesOf(own: Notification, known: KnownStages): readonly Problem[] {
  return comparingIn(own).flatMap((comparison) =>
    comparison.texts.flatMap(({ text, line, column }) => {
      const complaint = complaintAbout(text, comparison, known);
      const message = `Line ${line}, column ${column}: ${complaint}`;
      return complaint === "" ? [] : { code: "UnknownStage", path: comparison.path, message, at: { line, column } };
    }),
  );
}

/** "" if there is nothing to say. */
function complaintAbout(text: string, comparison: Comparing, { stages, isComplete, mayName = () => true }: KnownStages): string {
  const names = stages.map((it) => it.name).filter((it) => it !== "" && mayName(it));
  const missed = stages.filter((it) => isMissed(it, text, comparison) && mayName(it.name)).map((it) => it.name);
  const remedy = stageOf({ target: text }).isProduction
    ? 'Use "when: production", which matches every spelling and region. '
    : "";
  const existing =
    names.length === 0
      ? "No app has a stage: label the clusters, for example with env: prod."
      : `Existing stages: ${names.map((it) => printable(it)).join(", ")}.`;
  if (stages.some((it) => it.name === text))
    return missed.length === 0 ? "" : `${printable(text)} does not match the stage ${oneOf(missed)}. ${remedy}${existing}`;
  const near = missed[0] ?? nearest(text, names);
  if (!isComplete && near === null) return "";
  const reason = isComplete ? "no app has that stage" : "no known stage has that name";
  return `stage might never equal ${printable(text)}: ${reason}. ${near === null ? "" : `Did you mean "${near}"? `}${remedy}${existing}`;
}

/** True if the stage is `text` in another spelling or with a region, and the filter tells the two apart. */
function isMissed(stage: Stage, text: string, { condition, texts }: Comparing): boolean {
  const [asked, own] = [respeltWords(text), respeltWords(stage.name)];
  if (asked.length === 0 || !asked.every((it) => own.includes(it)) || texts.some((it) => it.text === stage.name)) return false;
  const answerFor = (name: string) => condition.ask({ stage: name, stages: [name], production: stage.isProduction }).kind;
  return answerFor(stage.name) !== answerFor(text);
}
