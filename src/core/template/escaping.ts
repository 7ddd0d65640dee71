import { escapeMarkdown } from "../text/escape-markdown.ts";
import type { TemplateProblemCode } from "./template-problem.ts";

/** GitHub's Markdown (RFC 7764). Inserted values are escaped, so they stay plain text. */
export const gitHubMarkdown = "text/markdown; variant=GFM";

/** The escaping of `{{x}}` in each content type that a template can have. */
export const escapings = {
  "application/json": "json",
  "application/x-www-form-urlencoded": "url",
  [gitHubMarkdown]: "markdown",
  "text/plain": "text",
} as const;

export type ContentType = keyof typeof escapings;
export type Escaping = (typeof escapings)[ContentType];

/** The error for `{{{x}}}` in formats in which an unescaped value could change the structure; null if it is allowed. */
export function checkRawOutput(escaping: Escaping): { readonly code: TemplateProblemCode; readonly message: string } | null {
  switch (escaping) {
    case "json":
      return { code: "TemplateJson", message: "{{{x}}} is not allowed in JSON: use {{x}} in quotes, or {{json x}}." };
    case "url":
      return { code: "TemplateUnsupported", message: "{{{x}}} is not allowed in a URL or a form: use {{x}}." };
    case "markdown":
      return { code: "TemplateUnsupported", message: "{{{x}}} is not allowed in Markdown: use {{x}}." };
    case "text":
      return null;
  }
}

export function escapeTemplateValue(escaping: Escaping, text: string): string {
  switch (escaping) {
    case "json":
      // Lone surrogates are escaped too, so that encoding does not change them.
      return JSON.stringify(text).slice(1, -1);
    case "url":
      return encodeURIComponent(text.toWellFormed());
    case "markdown":
      return escapeMarkdown(text);
    case "text":
      return text;
  }
}
