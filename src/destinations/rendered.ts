import type { Outcome } from "../core/delivery/stream/outcome.ts";
import { TemplateError } from "../core/template/template-problem.ts";

/** What `render` makes of a destination's template, or that the message waits until the template is mended. `field`: "commitStatus.targetUrl". */
export function rendered(field: string, render: () => string): string | Outcome {
  try {
    return render();
  } catch (error) {
    if (error instanceof TemplateError) return templateFailed(field, `failed at ${error.message}`);
    throw error;
  }
}

export function templateFailed(field: string, how: string): Outcome {
  return { kind: "park", code: "TemplateFailed", reason: `The template of ${field} ${how}` };
}
