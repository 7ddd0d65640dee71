import { type ContentType, escapings } from "./escaping.ts";
import { renderTemplate } from "./evaluate.ts";
import { compileTemplate } from "./parse-template.ts";
import type { Template } from "./syntax.ts";

/** Parsed templates by configuration and source, freed with the configuration. Bounded by the number of its fields. */
const parsed = new WeakMap<object, Map<string, Template>>();

/**
 * Renders a template of a destination's configuration. Inserted values are escaped for the content type. `context` is plain data.
 * @throws TemplateError if the template is invalid or does not render.
 */
export function renderField(
  config: object,
  { source, contentType, context }: { source: string; contentType: ContentType; context: object },
): string {
  let templates = parsed.get(config);
  if (templates === undefined) {
    templates = new Map();
    parsed.set(config, templates);
  }
  let template = templates.get(source);
  if (template === undefined) {
    template = compileTemplate(source);
    templates.set(source, template);
  }
  return renderTemplate(template, { context, escaping: escapings[contentType] });
}
