import type { TemplateContext } from "../../event-schema/event-data.ts";
import { isTemplate } from "../../template/is-template.ts";
import { TemplateError } from "../../template/template-problem.ts";
import { renderField } from "../../template/render-field.ts";

/** The maximum length of a rendered URL. Servers accept about 8 KiB for the request line. */
export const renderedUrlMax = 8_000;

/**
 * Renders a URL of a destination's configuration. Most fields allow a template only after the host. Inserted values are
 * percent-encoded, so they stay inside their path segment or query value. A segment "." or ".." would still change the path, and
 * is rejected. `context` is a function, because it is costly to build and most URLs have no template.
 * @throws TemplateError if the template is invalid, does not render, or leaves the configured host or path.
 */
export function renderUrl(config: object, { source, context }: { source: string; context: () => TemplateContext }): string {
  if (!isTemplate(source)) return source;
  const url = renderField(config, { source, contentType: "application/x-www-form-urlencoded", context: context() });
  if (url.length > renderedUrlMax) throw createUrlError(`${url.length} characters; at most ${renderedUrlMax} are sent`);
  if (splitPathSegments(url).some(isDotSegment))
    throw createUrlError('a segment of the path is "." or "..", which would change the path');
  if (!isConfiguredHost(getOrigin(url), getOrigin(source)) || !URL.canParse(url))
    throw createUrlError("the host differs from the host in the template");
  return url;
}

function getOrigin(text: string): string {
  return /^https?:\/\/[^/?#]*/.exec(text)?.[0] ?? "";
}

/** True if the host is the configured host. A host with a template must stay inside the domain that follows the template. */
function isConfiguredHost(host: string, configured: string): boolean {
  const [before = "", ...others] = configured.split(/\{\{[^{}]*\}\}/);
  const domain = others.at(-1);
  if (domain === undefined) return host === configured;
  return host.startsWith(before) && host.endsWith(domain) && /^https?:\/\/[-A-Za-z0-9.:]+$/.test(host);
}

function splitPathSegments(url: string): readonly string[] {
  const [path = ""] = url.replace(/^https?:\/\//, "").split(/[?#]/, 1);
  return path.split("/");
}

/** URL parsers (WHATWG) also read `%2e` as a dot. */
function isDotSegment(segment: string): boolean {
  return /^(?:\.|%2e){1,2}$/i.test(segment);
}

function createUrlError(what: string): TemplateError {
  return new TemplateError({
    code: "TemplateType",
    line: 1,
    column: 1,
    message: `The rendered URL cannot be used: ${what}.`,
  });
}
