import type { Outcome } from "../core/delivery/stream/outcome.ts";
import { TemplateError } from "../core/template/template-problem.ts";

/** Returns the rendered text, or an outcome that parks the message if the template fails. `field`: "commitStatus.targetUrl". */
export function rendered(field: string, render: () => string): string | Outcome {
  try {
    return render();
  } catch (error) {
    if (error instanceof TemplateError) return templateFailed(field, `failed at ${error.message}`);
    throw error;
  }
}

export function templateFailed(field: string, how: string): Outcome {
  return { kind: "park", code: "TemplateFailed", reason: `The template in ${field} ${how}` };
}
