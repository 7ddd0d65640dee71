import type { z } from "zod";
import { capitalised } from "../../text/letter-case.ts";
import { nearest } from "../../text/suggest.ts";
import { limits } from "../../limits.ts";
import { formerEventsNames } from "./former-events.ts";
import { isDurationText } from "../../fields/duration-schema.ts";
import { found, oneOf, printable } from "../../fields/found.ts";
import type { ProblemCode } from "../../fields/problem-codes.ts";
import type { Problem } from "../rule.ts";
import { contentOf, fieldsOf, isRequired, schemaAt } from "./schema-at.ts";
import { plainTextHint, stageHint } from "./hints.ts";
import { suggestEvent } from "./suggest-event.ts";

type Issue = z.core.$ZodIssue;
type Path = readonly (string | number)[];

/** Fields that only a ClusterNotification has, each with the remedy for a Notification that sets it. */
const clusterOnly: Readonly<Record<string, string>> = {
  namespaces: "Only a ClusterNotification has this field; a Notification selects GitRepos in its own namespace.",
  namespace: "Only a ClusterNotification has this field; a Notification reads Secrets in its own namespace.",
};

/**
 * Turns zod's issues into problems. Each names the value found, the allowed values and the remedy. At most `limits.problemsMax`,
 * in zod's order. Values that may be secrets are not shown.
 */
export function toProblems(schema: z.ZodType, { raw, issues }: { raw: unknown; issues: readonly Issue[] }): readonly Problem[] {
  return issues
    .flatMap((issue) => {
      const path = issue.path.map((it) => (typeof it === "number" ? it : String(it)));
      return problemsOf(issue, { schema, raw, value: valueAt(raw, path), path });
    })
    .slice(0, limits.problemsMax);
}

/** `["spec", "destinations", 0, "headers", "X.Y"]` → `spec.destinations[0].headers["X.Y"]`; "" for the object itself. */
export function formatPath(path: Path): string {
  return path
    .map((it, index) => {
      if (typeof it === "number") return `[${it}]`;
      if (!/^[A-Za-z_][\w-]*$/.test(it) || it.length > limits.foundTextMax) return `[${printable(it)}]`;
      return index === 0 ? it : `.${it}`;
    })
    .join("");
}

/** One line: where, what is wrong and what to do. */
export function formatProblem({ path, message }: Problem): string {
  return path.length === 0 ? message : `${formatPath(path)}: ${message}`;
}

interface Place {
  readonly schema: z.ZodType;
  /** The whole object. */
  readonly raw: unknown;
  readonly value: unknown;
  readonly path: Path;
}

function problemsOf(issue: Issue, place: Place): readonly Problem[] {
  const { path, value } = place;
  const problem = (code: ProblemCode, message: string): Problem => ({ code, path, message });
  switch (issue.code) {
    case "custom":
      return [{ ...problem("UnknownValue", issue.message), ...paramsOf(issue) }];
    case "unrecognized_keys":
      return issue.keys
        .slice(0, limits.problemsMax)
        .map((key) => ({ code: "UnknownField", path: [...path, key], message: unknownField(key, place) }));
    case "invalid_key":
      return issue.issues.flatMap((inner) => problemsOf(inner, place));
    case "invalid_type":
      return [value === undefined ? problem("MissingField", missing(place, issue.expected)) : wrongType(place, issue.expected)];
    case "invalid_value":
      if (value === undefined)
        return [
          problem("MissingField", `${printable(String(path.at(-1)))} is required. Set it to ${oneOf(issue.values.map(String))}.`),
        ];
      return [problem("UnknownValue", unknownValue(place, issue.values.map(String)))];
    case "too_small":
      return Array.isArray(value) ? [problem("TooFew", `The list is empty. Add an entry${orRemove(place)}.`)] : [];
    case "too_big":
      // If a string is given for a list, zod reports the wrong type and also checks the string's length. Skip that second issue.
      if (!Array.isArray(value)) return [];
      return [problem("TooMany", `${value.length} entries; at most ${String(issue.maximum)} are allowed. Remove some.`)];
    default:
      return [problem("UnknownValue", `${capitalised(found(value))} is not allowed here: ${issue.message}.`)];
  }
}

/** The code and position that `checked` attached to the issue. */
function paramsOf({ params = {} }: z.core.$ZodIssueCustom): Partial<Pick<Problem, "code" | "at">> {
  const { code, at } = params as { code?: ProblemCode; at?: NonNullable<Problem["at"]> };
  return { ...(code !== undefined && { code }), ...(at !== undefined && { at }) };
}

/** The second remedy for an empty field, if the field is optional. */
function orRemove({ schema, path }: Place): string {
  return isRequired(schema, path) ? "" : ", or remove the field";
}

/** The remedy for an object that is null or a plain value. A string in its place was probably meant for one of its fields. */
function fillObject(place: Place): string {
  const { needed, choice: required } = contentOf(place.schema, place.path);
  const fields = Object.keys(fieldsOf(schemaAt(place.schema, place.path)) ?? {});
  const choice = typeof place.value === "string" ? fields : required;
  const end = `${orRemove(place)}.`;
  if (needed.length > 0) return `Add its required fields: ${needed.join(", ")}${end}`;
  return choice.length > 0 ? `Set one of its fields: ${choice.join(", ")}${end}` : `Use {} for an empty object${end}`;
}

/** The remedy for a field that users often guess, and that is not a misspelling; null for any other. */
function explainGuess(key: string, { schema, path, value }: Place): string | null {
  const fields = fieldsOf(schemaAt(schema, path)) ?? {};
  if (Object.hasOwn(clusterOnly, key)) return `${clusterOnly[key]} Remove it.`;
  if (/^(?:forgejo|codeberg)$/i.test(key) && Object.hasOwn(fields, "gitea"))
    return `Forgejo implements the Gitea API: use "gitea".`;
  if (/^stages?$/.test(key) && (Object.hasOwn(fields, "targets") || path.at(-1) === "match"))
    return stageHint(valueAt(value, [key, 0, "name"]) ?? valueAt(value, [key]));
  const reference = `${key}SecretRef`;
  if (!Object.hasOwn(fields, reference)) return null;
  return `Store the value in a Secret, and set ${reference}: ${shapeOf(schema, [...path, reference])}.`;
}

function unknownField(key: string, place: Place): string {
  const { schema, path } = place;
  const fields = fieldsOf(schemaAt(schema, path)) ?? {};
  const names = Object.keys(fields);
  const unknown = `Unknown field ${printable(key)}.`;
  const remedy = explainGuess(key, place);
  if (remedy !== null) return `${unknown} ${remedy}`;
  const former = formerEventsNames.some((it) => it === key);
  if (former && Object.hasOwn(fields, "events"))
    return `${unknown} It is the former name of "events", which is also set. Remove it.`;
  const owner = names.find((name) => Object.hasOwn(fieldsOf(schemaAt(schema, [...path, name])) ?? {}, key));
  const meant = nearest(key, names);
  if (owner !== undefined)
    return `${unknown} It belongs under "${owner}"${meant === null ? "." : `; or did you mean "${meant}"?`}`;
  const beside = path.at(-1);
  const parentFields = fieldsOf(schemaAt(schema, path.slice(0, -1))) ?? {};
  if (typeof beside === "string" && Object.hasOwn(parentFields, key))
    return `${unknown} It belongs at the same level as "${beside}".`;
  if (former && Object.hasOwn(parentFields, "events"))
    return `${unknown} It belongs at the same level as "${beside}", and is named "events".`;
  if (meant !== null) return `${unknown} Did you mean "${meant}"?`;
  return `${unknown} ${names.length === 0 ? "This object has no fields; use {}." : `Allowed: ${names.join(", ")}.`}`;
}

const typeNames: Readonly<Record<string, string>> = {
  string: "a string",
  number: "a number",
  boolean: "true or false",
  array: "a list",
  object: "an object",
  record: "an object",
};

function missing({ schema, raw, path }: Place, expected: string): string {
  const name = path.at(-1) ?? "object";
  const required = `${printable(String(name))} is required.`;
  if (expected !== "object") return `${required} Set it to ${typeNames[expected] ?? expected}.`;
  const { needed, choice } = contentOf(schema, path);
  const shape = needed.length > 0 ? shapeOf(schema, path) : `an object${choice.length > 0 ? ` with ${oneOf(choice)}` : ""}`;
  const hint = name === "match" ? ` ${stageHint(valueAt(raw, [...path.slice(0, -1), "name"]))}` : "";
  return `${required} Set it to ${shape}.${hint}`;
}

/** An object's required fields as YAML: `{ name: …, key: … }`. */
function shapeOf(schema: z.ZodType, path: Path): string {
  const fields = contentOf(schema, path).needed.map((it) => `${it}: ${shapeOf(schema, [...path, it])}`);
  return fields.length === 0 ? "…" : `{ ${fields.join(", ")} }`;
}

function wrongType(place: Place, expected: string): Problem {
  const { path, value } = place;
  const wanted = typeNames[expected] ?? expected;
  const isDuration = isDurationText(schemaAt(place.schema, path));
  let remedy = "";
  if (expected === "array" && value !== null) remedy = ' Start each entry with "- ".';
  else if (expected === "string" && typeof value === "number" && isDuration) remedy = ` Add a unit, for example "${value}s".`;
  else if (expected === "string" && value !== null && typeof value !== "object") remedy = " Put it in quotes.";
  else if (isSecretAsUrl(place)) remedy = " For a URL in a Secret, use urlSecretRef instead of url.";
  else if (path.at(-1) === "webhook" && typeof value === "string") remedy = " Put the URL in its url field.";
  else if (wanted === "an object" && !Array.isArray(value)) remedy = ` ${fillObject(place)}`;
  else if (value === null) remedy = ` Set a value${orRemove(place)}.`;
  else if (expected === "boolean" && (value === "true" || value === "false")) remedy = " Remove the quotes.";
  return { code: "WrongType", path, message: `Found ${shown(path, value)}; expected ${wanted}.${remedy}` };
}

function isSecretAsUrl({ path, value }: Place): boolean {
  return path.at(-1) === "url" && typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Fields that may hold secrets. Error messages do not show their values. */
const secretFields = new Set<string | number>(["headers", "url", "urlSecretRef", "query", "auth", "signing", "tls", "body"]);

function shown(path: Path, value: unknown): string {
  // A string in place of a webhook is probably its URL.
  const isSecret = value !== null && (path.at(-1) === "webhook" || path.some((it) => secretFields.has(it)));
  return isSecret && typeof value !== "object" ? (typeNames[typeof value] ?? "something else") : found(value);
}

function unknownValue({ path, value }: Place, allowed: readonly string[]): string {
  if (path.at(-2) === "events" && typeof value === "string") return `Unknown event ${found(value)}. ${suggestEvent(value)}`;
  const meant = typeof value === "string" ? nearest(value, allowed) : null;
  const hint = path.at(-1) === "format" ? ` For a custom body, set format: template. ${plainTextHint}` : "";
  const suggestion = meant === null ? hint : ` Did you mean "${meant}"?`;
  return `Found ${found(value)}; expected ${oneOf(allowed)}.${suggestion}`;
}

export function valueAt(raw: unknown, path: Path): unknown {
  let value = raw;
  for (const key of path) {
    if (value === null || typeof value !== "object" || !Object.hasOwn(value, key)) return undefined;
    value = (value as Record<PropertyKey, unknown>)[key];
  }
  return value;
}
