import { listRecordStages } from "../../delivery/stream/reported-apps.ts";
import { buildAppData } from "../../message/app-update.ts";
import { buildTemplateContext } from "../../message/event-document.ts";
import { buildStageFields } from "../../message/stage-data.ts";
import { renderField } from "../../template/render-field.ts";
import { TemplateError } from "../../template/template-problem.ts";
import { type AppMessageSources, buildAppMessage } from "./app-message.ts";
import type { AppChange } from "./app-report-context.ts";
import { receivesWholeEvent, findTemplatesUsing } from "../../destination/template-usage.ts";
import { isWebhook } from "../../destination/kinds.ts";

/**
 * Groups the changes for which the webhook's templates render the same text, because a template can choose a channel by `app` or
 * by `stage`. A receiver of whole events may do its own routing, so it gets the folders of each stage separately.
 */
export function groupByRoute(changes: readonly AppChange[], sources: AppMessageSources): readonly (readonly AppChange[])[] {
  const { rule } = sources;
  const { config } = rule;
  if (changes.length < 2) return changes.length === 0 ? [] : [changes];
  const templates = [...new Set((["app", "stage", "production"] as const).flatMap((it) => findTemplatesUsing(it, config)))];
  const context = templates.length === 0 ? undefined : buildTemplateContext(buildAppMessage(changes.slice(0, 1), sources), "");
  const renderTexts = ({ after }: AppChange) => {
    if (context === undefined) return [];
    const own = {
      ...context,
      app: buildAppData({ listed: [after.identity] }).app,
      ...buildStageFields(listRecordStages(after, rule)),
    };
    try {
      return templates.map((source) => renderField(config, { source, contentType: "text/plain", context: own }));
    } catch (error) {
      // The message is parked with this error when it is sent.
      if (error instanceof TemplateError) return [];
      throw error;
    }
  };
  const isChat = isWebhook(config) && !receivesWholeEvent(config);
  return [...Map.groupBy(changes, (it) => JSON.stringify([isChat || it.after.identity.stage, renderTexts(it)])).values()];
}
