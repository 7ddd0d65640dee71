import { chosenHost } from "../../destination/written-host.ts";
import type { EventType } from "../../event-schema/event-types.ts";
import { partialFields } from "../../event-schema/partial-fields.ts";
import type { Complaint } from "../../fields/shared-schemas.ts";
import { fieldsReadBy } from "../../template/check-template.ts";
import {
  commentShape,
  contextShape,
  followUpShape,
  shapeAt,
  statusShape,
  streamShape,
  type ValueShape,
} from "../../template/shape.ts";
import { positionAt } from "../../template/syntax.ts";
import type { TemplateProblem } from "../../template/template-problem.ts";
import { presets } from "../presets/presets.ts";
import { eventsOf } from "./destination-events.ts";
import type { WrittenDestination } from "./written-destination.ts";

interface PlacedTemplate {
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
const ofPresets = new Set(
  Object.values(presets).flatMap(({ webhook }) => templatesOf({ name: "", webhook }).map((it) => it.source)),
);

/** Finds what the written templates will never fill in. `merges` are the complete destinations that build on `written`. */
export function templateDoubts(written: WrittenDestination, merges: readonly WrittenDestination[]): readonly Complaint[] {
  return templatesOf(written).flatMap((template) => {
    const { path, source } = template;
    if (ofPresets.has(source)) return [];
    const users = merges.filter((merge) => templatesOf(merge).some((it) => it.source === source));
    const problems = [...emptyFields(template, [...new Set(users.flatMap(eventsOf))]), ...foreignPlaceholders(template)];
    return problems.map(({ code, message, ...at }) => ({
      code,
      path,
      at,
      message: `Line ${at.line}, column ${at.column}: ${message}`,
    }));
  });
}

function templatesOf(destination: WrittenDestination): readonly PlacedTemplate[] {
  const placed = (before: PlacedTemplate["path"], fields: object, shape: ValueShape | undefined) =>
    Object.entries(fields).flatMap(([name, source]) =>
      typeof source === "string" && shape ? { path: [...before, name], source, shape } : [],
    );
  const host = chosenHost(destination);
  if (host?.kind) {
    const before = [host.name, host.kind];
    return Object.entries(host.written[host.kind] ?? {}).flatMap(([name, it]) =>
      placed(before, { [name]: it }, hostTemplates[name]),
    );
  }
  const { url, channel, body, headers = {}, perCommit, remember = {}, followUp } = destination.webhook ?? {};
  return [
    ...placed(["webhook"], { url, channel }, contextShape),
    ...placed(["webhook", "headers"], headers, contextShape),
    ...placed(["webhook"], { body }, perCommit === true ? statusShape : contextShape),
    ...(followUp?.requests ?? []).flatMap((it, index) =>
      placed(["webhook", "followUp", "requests", index], { path: it.path, body: it.body }, followUpShape(Object.keys(remember))),
    ),
  ];
}

/** Names each field that none of the events has, at its first use. */
function emptyFields({ source, shape }: PlacedTemplate, events: readonly EventType[]): readonly TemplateProblem[] {
  const lacked = partialFields.filter((it) => !it.events.some((type) => events.includes(type)));
  const fields = new Map(lacked.flatMap(({ names, owners }) => names.map((name) => [shapeAt(shape, name), { name, owners }])));
  return [...fieldsReadBy(source, shape)].flatMap(([read, position]) => {
    const field = fields.get(read);
    if (field === undefined) return [];
    const found = `${field.name} is always empty here, because none of the destination's events has it: ${events.join(", ")}.`;
    const message = `${found} It is set only in ${field.owners}. Remove it, or list such an event in a webhook's events.`;
    return { code: "TemplateUnknownField", ...position, message };
  });
}

/** The placeholders of other languages: `${a}`, `#{a}`, `%{a}`, `$(a)` and `{a}`. `$a`, `b{a}` and `{ a }` are ordinary GraphQL. */
const placeholders = /[$#%]\{ *[\w.]+ *\}|\$\([\w.]+\)|(?<![\w)])\{[\w.]+\}/g;
const tags = /\{\{~?!--[^]*?(?:--~?\}\}|$)|\{\{[^]*?(?:\}\}|$)/g;

/** Finds the placeholders that name a field. They are one mistake, so only the first gets a warning. */
function foreignPlaceholders({ source, shape }: PlacedTemplate): readonly TemplateProblem[] {
  const content = source.replaceAll(tags, (it) => "-".repeat(it.length));
  for (const { 0: text, index } of content.matchAll(placeholders)) {
    const name = text.replaceAll(/[^\w.]/g, "");
    const field = shapeAt(shape, name);
    if (field === null) continue;
    const tag = field.kind === "object" ? `{{json ${name}}}` : `{{${name}}}`;
    const message = `${text} is sent as literal text. To insert the field, use ${tag}.`;
    return [{ code: "TemplateSyntax", ...positionAt(source, index), message }];
  }
  return [];
}
