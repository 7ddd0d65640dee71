import { appOfGitRepo } from "../app/name.ts";
import { stageOf } from "../app/stage.ts";
import type { SeenData } from "../event-schema/event-data.ts";
import type { Stage } from "../verdict/stage.ts";
import type { Message } from "./message.ts";
import { unnamedStage } from "../verdict/blanks.ts";

/** The stages of a message; never empty. Without clusters, only its target and its app can name one. */
export function stagesIn({ stages = [], target, gitRepo, appNews }: Message): readonly Stage[] {
  return stages.length > 0 ? stages : [stageOf({ target, named: (appNews?.listed[0] ?? appOfGitRepo(gitRepo)).stage })];
}

/** The fields that templates and CEL read of these stages. `stage` is `own` if that is among them, and else the last. */
export function stageData(stages: readonly Stage[], own = ""): Pick<SeenData, "stage" | "stages" | "production"> {
  const names = stages.map((it) => it.name).filter(Boolean);
  return {
    stage: names.find((it) => it === own) ?? names.at(-1) ?? unnamedStage,
    stages: names,
    production: stages.some((it) => it.isProduction),
  };
}

/** A commit that Fleet cannot apply blocks every stage, but is the fault of the app's own. */
export function stageDataOf(message: Message): ReturnType<typeof stageData> {
  const { harm, listed = [] } = message.appNews ?? {};
  return stageData(stagesIn(message), harm === "blocked" ? listed[0]?.stage : "");
}
