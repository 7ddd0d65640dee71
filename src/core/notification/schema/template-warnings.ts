import { findConfiguredHost } from "../../destination/host-spec.ts";
import type { EventType } from "../../event-schema/event-types.ts";
import { partialFields } from "../../event-schema/partial-fields.ts";
import type { FieldError } from "../../fields/shared-schemas.ts";
import { findTemplateReads } from "../../template/check-template.ts";
import {
  commentShape,
  contextShape,
  buildFollowUpShape,
  getShapeAtPath,
  statusShape,
  streamShape,
  type ValueShape,
} from "../../template/shape.ts";
import { getTextPosition } from "../../template/syntax.ts";
import type { TemplateProblem } from "../../template/template-problem.ts";
import { presets } from "../presets/presets.ts";
import { getDestinationEvents } from "./destination-events.ts";
import type { DestinationSpec } from "./destination-spec.ts";

interface LocatedTemplate {
  readonly path: readonly (string | number)[];
  readonly source: string;
  readonly shape: ValueShape;
}

/** The fields of the kinds on git hosts that are templates, with the data that each reads. */
const hostTemplates: Readonly<Record<string, ValueShape>> = {
  name: streamShape,
  context: streamShape,
  description: statusShape,
  body: commentShape,
  environment: contextShape,
  environmentUrl: contextShape,
  targetUrl: contextShape,
  detailsUrl: contextShape,
  logUrl: contextShape,
};

/** A preset's templates are made for all events, and `signalman preset` prints them to be copied. */
const presetSources = new Set(
  Object.values(presets).flatMap(({ webhook }) => listTemplates({ name: "", webhook }).map((it) => it.source)),
);

/**
 * Finds the values that the configured templates will never fill in. `merges` are the complete destinations that build on
 * `configured`.
 */
export function findTemplateWarnings(configured: DestinationSpec, merges: readonly DestinationSpec[]): readonly FieldError[] {
  return listTemplates(configured).flatMap((template) => {
    const { path, source } = template;
    if (presetSources.has(source)) return [];
    const users = merges.filter((merge) => listTemplates(merge).some((it) => it.source === source));
    const problems = [
      ...findEmptyFields(template, [...new Set(users.flatMap(getDestinationEvents))]),
      ...findForeignPlaceholders(template),
    ];
    return problems.map(({ code, message, ...at }) => ({
      code,
      path,
      at,
      message: `Line ${at.line}, column ${at.column}: ${message}`,
    }));
  });
}

function listTemplates(destination: DestinationSpec): readonly LocatedTemplate[] {
  const locate = (prefix: LocatedTemplate["path"], fields: object, shape: ValueShape | undefined) =>
    Object.entries(fields).flatMap(([name, source]) =>
      typeof source === "string" && shape ? { path: [...prefix, name], source, shape } : [],
    );
  const host = findConfiguredHost(destination);
  if (host?.kind) {
    const prefix = [host.name, host.kind];
    return Object.entries(host.spec[host.kind] ?? {}).flatMap(([name, it]) =>
      locate(prefix, { [name]: it }, hostTemplates[name]),
    );
  }
  const { url, channel, body, headers = {}, perCommit, remember = {}, followUp } = destination.webhook ?? {};
  return [
    ...locate(["webhook"], { url, channel }, contextShape),
    ...locate(["webhook", "headers"], headers, contextShape),
    ...locate(["webhook"], { body }, perCommit === true ? statusShape : contextShape),
    ...(followUp?.requests ?? []).flatMap((it, index) =>
      locate(
        ["webhook", "followUp", "requests", index],
        { path: it.path, body: it.body },
        buildFollowUpShape(Object.keys(remember)),
      ),
    ),
  ];
}

/** Reports each field that none of the events has, at its first use. */
function findEmptyFields({ source, shape }: LocatedTemplate, events: readonly EventType[]): readonly TemplateProblem[] {
  const absent = partialFields.filter((it) => !it.events.some((type) => events.includes(type)));
  const fields = new Map(
    absent.flatMap(({ names, eventsText }) => names.map((name) => [getShapeAtPath(shape, name), { name, eventsText }])),
  );
  return [...findTemplateReads(source, shape)].flatMap(([read, position]) => {
    const field = fields.get(read);
    if (field === undefined) return [];
    const found = `${field.name} is always empty here, because none of the destination's events has it: ${events.join(", ")}.`;
    const message = `${found} It is set only in ${field.eventsText}. Remove it, or list such an event in a webhook's events.`;
    return { code: "TemplateUnknownField", ...position, message };
  });
}

/** The placeholders of other languages: `${a}`, `#{a}`, `%{a}`, `$(a)` and `{a}`. `$a`, `b{a}` and `{ a }` are ordinary GraphQL. */
const placeholders = /[$#%]\{ *[\w.]+ *\}|\$\([\w.]+\)|(?<![\w)])\{[\w.]+\}/g;
const tags = /\{\{~?!--[^]*?(?:--~?\}\}|$)|\{\{[^]*?(?:\}\}|$)/g;

/** Finds the placeholders that name a field. They are one mistake, so only the first gets a warning. */
function findForeignPlaceholders({ source, shape }: LocatedTemplate): readonly TemplateProblem[] {
  const content = source.replaceAll(tags, (it) => "-".repeat(it.length));
  for (const { 0: text, index } of content.matchAll(placeholders)) {
    const name = text.replaceAll(/[^\w.]/g, "");
    const field = getShapeAtPath(shape, name);
    if (field === null) continue;
    const tag = field.kind === "object" ? `{{json ${name}}}` : `{{${name}}}`;
    const message = `${text} is sent as literal text. To insert the field, use ${tag}.`;
    return [{ code: "TemplateSyntax", ...getTextPosition(source, index), message }];
  }
  return [];
}
