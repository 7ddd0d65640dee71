import { stagesOfRecord } from "../../delivery/stream/told-apps.ts";
import { appData } from "../../message/app-news.ts";
import { templateContext } from "../../message/event-document.ts";
import { stageData } from "../../message/stage-data.ts";
import { renderField } from "../../template/render-field.ts";
import { TemplateError } from "../../template/template-problem.ts";
import { type Sources, appMessage } from "./app-message.ts";
import type { AppChange } from "./app-pass.ts";
import { getsWholeEvent, templatesReading } from "../../destination/templates-reading.ts";
import { isWebhook } from "../../destination/kinds.ts";

/**
 * Groups the changes for which the webhook's templates give the same text, because a template can choose a channel by `app` or by
 * `stage`. A receiver of whole events may do so by itself, and gets the folders of each stage apart.
 */
export function byRoute(changes: readonly AppChange[], sources: Sources): readonly (readonly AppChange[])[] {
  const { rule } = sources;
  const { config } = rule;
  if (changes.length < 2) return changes.length === 0 ? [] : [changes];
  const templates = [...new Set((["app", "stage", "production"] as const).flatMap((it) => templatesReading(it, config)))];
  const context = templates.length === 0 ? undefined : templateContext(appMessage(changes.slice(0, 1), sources), "");
  const textsOf = ({ after }: AppChange) => {
    if (context === undefined) return [];
    const own = { ...context, app: appData({ listed: [after.identity] }).app, ...stageData(stagesOfRecord(after, rule)) };
    try {
      return templates.map((source) => renderField(config, { source, contentType: "text/plain", context: own }));
    } catch (error) {
      // The message is parked with this error when it is sent.
      if (error instanceof TemplateError) return [];
      throw error;
    }
  };
  const isChat = isWebhook(config) && !getsWholeEvent(config);
  return [...Map.groupBy(changes, (it) => JSON.stringify([isChat || it.after.identity.stage, textsOf(it)])).values()];
}
