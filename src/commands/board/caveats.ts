import type { App, Stage } from "../../core/history/questions/apps.ts";
import { troubleBesideBlock } from "../../core/history/questions/blocks.ts";
import { hasUnhealthyBundle } from "../../core/history/questions/bundle-apps.ts";
import { silentText } from "../../core/history/questions/silent-clusters.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import { capitalised } from "../../core/text/letter-case.ts";
import { leftOutOf } from "./stages-now.ts";
import type { BoardView } from "./views.ts";

/** The caveats of the front page. Each is said once, because an expired token or an offline cluster concerns a hundred apps alike. */
export function caveatsIn(apps: readonly App[]): NonNullable<BoardView["caveats"]> {
  const all = apps.flatMap((app) => app.stages.flatMap(caveatsOf).map((text) => ({ app, text })));
  return [...Map.groupBy(all, (it) => it.text)].map(([text, same]) => {
    const names = [...new Set(same.map((it) => it.app))].map((it) => it.name);
    return { text, apps: listNames(names, names.length) };
  });
}

/** What a reader must know although the stage is deployed. */
export function caveatsOf(stage: Stage): readonly string[] {
  if (stage.state !== "deployed") return [];
  const texts = [
    troubleBesideBlock(stage),
    capitalised(silentText(stage.silent)),
    leftOutText(stage),
    stuckText(stage.history.whole),
  ];
  return texts.flatMap((it) => it || []);
}

function leftOutText(stage: Stage): string {
  const names = leftOutOf(stage);
  return names.length === 0 ? "" : `Excluded clusters, which may be running an older commit: ${listNames(names, names.length)}`;
}

/** A GitRepo can be stuck while each of its bundles runs an older commit well. A block is shown above the apps instead. */
function stuckText(whole: RolloutHistory | undefined): string {
  if (whole === undefined || whole.blocked !== undefined || hasUnhealthyBundle(whole)) return "";
  const { state, cause } = whole.current;
  return state === "waiting" || state === "degraded" ? `${whole.gitRepo} is ${state}: ${cause}` : "";
}
