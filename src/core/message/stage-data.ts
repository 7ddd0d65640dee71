import { getGitRepoApp } from "../app/name.ts";
import { resolveStage } from "../app/stage.ts";
import type { FilterData } from "../event-schema/event-data.ts";
import type { Stage } from "../verdict/stage.ts";
import type { Message } from "./message.ts";
import { unnamedStage } from "../verdict/empty-values.ts";

/** The stages of a message; never empty. Without clusters, only its target and its app can name one. */
export function getMessageStages({ stages = [], target, gitRepo, appUpdate }: Message): readonly Stage[] {
  return stages.length > 0 ? stages : [resolveStage({ target, named: (appUpdate?.listed[0] ?? getGitRepoApp(gitRepo)).stage })];
}

/** The stage fields that templates and CEL read. `stage` is `preferred` if that is one of the stages, otherwise the last. */
export function buildStageFields(stages: readonly Stage[], preferred = ""): Pick<FilterData, "stage" | "stages" | "production"> {
  const names = stages.map((it) => it.name).filter(Boolean);
  return {
    stage: names.find((it) => it === preferred) ?? names.at(-1) ?? unnamedStage,
    stages: names,
    production: stages.some((it) => it.isProduction),
  };
}

/** A commit that Fleet cannot apply blocks every stage, but `stage` names the stage of the app that caused it. */
export function getMessageStageFields(message: Message): ReturnType<typeof buildStageFields> {
  const { harm, listed = [] } = message.appUpdate ?? {};
  return buildStageFields(getMessageStages(message), harm === "blocked" ? listed[0]?.stage : "");
}
