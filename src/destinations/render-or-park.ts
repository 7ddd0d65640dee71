import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { TemplateError } from "../core/template/template-problem.ts";

/** Returns the rendered text, or an outcome that parks the message if the template fails. `field`: "commitStatus.targetUrl". */
export function renderOrPark(field: string, render: () => string): string | SendOutcome {
  try {
    return render();
  } catch (error) {
    if (error instanceof TemplateError) return createTemplateFailure(field, `failed at ${error.message}`);
    throw error;
  }
}

export function createTemplateFailure(field: string, how: string): SendOutcome {
  return { kind: "park", code: "TemplateFailed", reason: `The template in ${field} ${how}` };
}
