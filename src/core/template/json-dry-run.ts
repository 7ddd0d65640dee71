import { renderTemplate } from "./evaluate.ts";
import { createOpenRecord } from "./open-record.ts";
import type { ValueShape } from "./shape.ts";
import type { Template } from "./syntax.ts";
import { TemplateError, type TemplateProblem } from "./template-problem.ts";

/**
 * Renders a template with full and with empty sample data, and returns a problem only if both results are invalid JSON. Other
 * errors are ignored. A template that is invalid only for some events fails when such an event is sent.
 */
export function dryRunJsonTemplate(template: Template, shape: ValueShape): TemplateProblem | null {
  const full = findJsonProblem(template, { shape, isFull: true });
  return full === null || findJsonProblem(template, { shape, isFull: false }) === null ? null : full;
}

function findJsonProblem(template: Template, { shape, isFull }: { shape: ValueShape; isFull: boolean }): TemplateProblem | null {
  try {
    renderTemplate(template, { context: buildSample(shape, isFull) as object, escaping: "json" });
    return null;
  } catch (error) {
    const problem = error instanceof TemplateError ? error.problem : null;
    return problem?.code === "TemplateJson" ? problem : null;
  }
}

/** A sample value of the shape. The sample text is a valid time, so that every helper accepts it. */
function buildSample(shape: ValueShape, isFull: boolean): unknown {
  switch (shape.kind) {
    case "text":
      return isFull ? "2026-11-23T12:00:00Z" : "";
    case "number":
      return isFull ? 1 : 0;
    case "boolean":
      return isFull;
    case "nothing":
      return null;
    case "list":
      return isFull ? [buildSample(shape.item, isFull)] : [];
    case "object":
      if (shape.others !== undefined) return createOpenRecord({});
      return Object.fromEntries([...shape.fields].map(([name, it]) => [name, buildSample(it, isFull)]));
  }
}
