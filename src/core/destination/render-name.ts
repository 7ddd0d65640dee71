import type { StreamData } from "../event-schema/event-data.ts";
import { isTemplate } from "../template/is-template.ts";
import { toOneLineName } from "../text/one-line.ts";
import { renderField } from "../template/render-field.ts";
import { TemplateError } from "../template/template-problem.ts";
import type { MarkScope } from "./kind.ts";

/** Renders the name of a mark; "" if the template fails, or if its result is empty or is a template itself. */
export function renderMarkName(config: object, source: string, { gitRepo, target }: MarkScope): string {
  if (!isTemplate(source)) return toOneLineName(source);
  const context: StreamData = { gitRepo: { namespace: gitRepo.namespace, name: gitRepo.name }, target: { name: target } };
  try {
    const name = toOneLineName(renderField(config, { source, contentType: "text/plain", context }));
    return isTemplate(name) ? "" : name;
  } catch (error) {
    if (error instanceof TemplateError) return "";
    throw error;
  }
}
