import type { z } from "zod";
import { capitalize } from "../../text/letter-case.ts";
import { findClosestMatch } from "../../text/suggest.ts";
import { limits } from "../../limits.ts";
import { legacyEventsNames } from "./legacy-events.ts";
import { isDurationSchema } from "../../fields/duration-schema.ts";
import { formatFoundValue, formatChoices, quotePrintable } from "../../fields/format-value.ts";
import type { ProblemCode } from "../../fields/problem-codes.ts";
import type { Problem } from "../rule.ts";
import { getRequiredFields, getSchemaFields, isFieldRequired, getSchemaAtPath } from "./schema-at.ts";
import { plainTextHint, formatStageHint } from "./hints.ts";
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
export function toSchemaProblems(
  schema: z.ZodType,
  { raw, issues }: { raw: unknown; issues: readonly Issue[] },
): readonly Problem[] {
  return issues
    .flatMap((issue) => {
      const path = issue.path.map((it) => (typeof it === "number" ? it : String(it)));
      return convertIssue(issue, { schema, raw, value: getValueAtPath(raw, path), path });
    })
    .slice(0, limits.problemsMax);
}

/** `["spec", "destinations", 0, "headers", "X.Y"]` → `spec.destinations[0].headers["X.Y"]`; "" for the object itself. */
export function formatPath(path: Path): string {
  return path
    .map((it, index) => {
      if (typeof it === "number") return `[${it}]`;
      if (!/^[A-Za-z_][\w-]*$/.test(it) || it.length > limits.foundTextMax) return `[${quotePrintable(it)}]`;
      return index === 0 ? it : `.${it}`;
    })
    .join("");
}

/** One line: where, what is wrong and what to do. */
export function formatProblem({ path, message }: Problem): string {
  return path.length === 0 ? message : `${formatPath(path)}: ${message}`;
}

interface IssueContext {
  readonly schema: z.ZodType;
  /** The whole object. */
  readonly raw: unknown;
  readonly value: unknown;
  readonly path: Path;
}

function convertIssue(issue: Issue, context: IssueContext): readonly Problem[] {
  const { path, value } = context;
  const problem = (code: ProblemCode, message: string): Problem => ({ code, path, message });
  switch (issue.code) {
    case "custom":
      return [{ ...problem("UnknownValue", issue.message), ...readIssueParams(issue) }];
    case "unrecognized_keys":
      return issue.keys
        .slice(0, limits.problemsMax)
        .map((key) => ({ code: "UnknownField", path: [...path, key], message: describeUnknownField(key, context) }));
    case "invalid_key":
      return issue.issues.flatMap((inner) => convertIssue(inner, context));
    case "invalid_type":
      return [
        value === undefined
          ? problem("MissingField", describeMissingField(context, issue.expected))
          : buildWrongTypeProblem(context, issue.expected),
      ];
    case "invalid_value":
      if (value === undefined)
        return [
          problem(
            "MissingField",
            `${quotePrintable(String(path.at(-1)))} is required. Set it to ${formatChoices(issue.values.map(String))}.`,
          ),
        ];
      return [problem("UnknownValue", describeUnknownValue(context, issue.values.map(String)))];
    case "too_small":
      return Array.isArray(value) ? [problem("TooFew", `The list is empty. Add an entry${suggestRemoval(context)}.`)] : [];
    case "too_big":
      // If a string is given for a list, zod reports the wrong type and also checks the string's length. Skip that second issue.
      if (!Array.isArray(value)) return [];
      return [problem("TooMany", `${value.length} entries; at most ${String(issue.maximum)} are allowed. Remove some.`)];
    default:
      return [problem("UnknownValue", `${capitalize(formatFoundValue(value))} is not allowed here: ${issue.message}.`)];
  }
}

/** The code and position that `addValidation` attached to the issue. */
function readIssueParams({ params = {} }: z.core.$ZodIssueCustom): Partial<Pick<Problem, "code" | "at">> {
  const { code, at } = params as { code?: ProblemCode; at?: NonNullable<Problem["at"]> };
  return { ...(code !== undefined && { code }), ...(at !== undefined && { at }) };
}

/** The second remedy for an empty field, if the field is optional. */
function suggestRemoval({ schema, path }: IssueContext): string {
  return isFieldRequired(schema, path) ? "" : ", or remove the field";
}

/** The remedy for an object that is null or a plain value. A string in its place was probably meant for one of its fields. */
function suggestObjectFields(context: IssueContext): string {
  const { needed, choice } = getRequiredFields(context.schema, context.path);
  const fields = Object.keys(getSchemaFields(getSchemaAtPath(context.schema, context.path)) ?? {});
  const options = typeof context.value === "string" ? fields : choice;
  const suffix = `${suggestRemoval(context)}.`;
  if (needed.length > 0) return `Add its required fields: ${needed.join(", ")}${suffix}`;
  return options.length > 0 ? `Set one of its fields: ${options.join(", ")}${suffix}` : `Use {} for an empty object${suffix}`;
}

/** The remedy for a field that users often guess, and that is not a misspelling; null for any other. */
function explainGuess(key: string, { schema, path, value }: IssueContext): string | null {
  const fields = getSchemaFields(getSchemaAtPath(schema, path)) ?? {};
  if (Object.hasOwn(clusterOnly, key)) return `${clusterOnly[key]} Remove it.`;
  if (/^(?:forgejo|codeberg)$/i.test(key) && Object.hasOwn(fields, "gitea"))
    return `Forgejo implements the Gitea API: use "gitea".`;
  if (/^stages?$/.test(key) && (Object.hasOwn(fields, "targets") || path.at(-1) === "match"))
    return formatStageHint(getValueAtPath(value, [key, 0, "name"]) ?? getValueAtPath(value, [key]));
  const reference = `${key}SecretRef`;
  if (!Object.hasOwn(fields, reference)) return null;
  return `Store the value in a Secret, and set ${reference}: ${formatRequiredFields(schema, [...path, reference])}.`;
}

function describeUnknownField(key: string, context: IssueContext): string {
  const { schema, path } = context;
  const fields = getSchemaFields(getSchemaAtPath(schema, path)) ?? {};
  const names = Object.keys(fields);
  const unknown = `Unknown field ${quotePrintable(key)}.`;
  const remedy = explainGuess(key, context);
  if (remedy !== null) return `${unknown} ${remedy}`;
  const isLegacy = legacyEventsNames.some((it) => it === key);
  if (isLegacy && Object.hasOwn(fields, "events"))
    return `${unknown} It is the former name of "events", which is also set. Remove it.`;
  const owner = names.find((name) => Object.hasOwn(getSchemaFields(getSchemaAtPath(schema, [...path, name])) ?? {}, key));
  const closest = findClosestMatch(key, names);
  if (owner !== undefined)
    return `${unknown} It belongs under "${owner}"${closest === null ? "." : `; or did you mean "${closest}"?`}`;
  const parentKey = path.at(-1);
  const parentFields = getSchemaFields(getSchemaAtPath(schema, path.slice(0, -1))) ?? {};
  if (typeof parentKey === "string" && Object.hasOwn(parentFields, key))
    return `${unknown} It belongs at the same level as "${parentKey}".`;
  if (isLegacy && Object.hasOwn(parentFields, "events"))
    return `${unknown} It belongs at the same level as "${parentKey}", and is named "events".`;
  if (closest !== null) return `${unknown} Did you mean "${closest}"?`;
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

function describeMissingField({ schema, raw, path }: IssueContext, expected: string): string {
  const name = path.at(-1) ?? "object";
  const required = `${quotePrintable(String(name))} is required.`;
  if (expected !== "object") return `${required} Set it to ${typeNames[expected] ?? expected}.`;
  const { needed, choice } = getRequiredFields(schema, path);
  const anyObject = choice.length > 0 ? `an object with ${formatChoices(choice)}` : "an object";
  const shape = needed.length > 0 ? formatRequiredFields(schema, path) : anyObject;
  const hint = name === "match" ? ` ${formatStageHint(getValueAtPath(raw, [...path.slice(0, -1), "name"]))}` : "";
  return `${required} Set it to ${shape}.${hint}`;
}

/** An object's required fields as YAML: `{ name: …, key: … }`. */
function formatRequiredFields(schema: z.ZodType, path: Path): string {
  const fields = getRequiredFields(schema, path).needed.map((it) => `${it}: ${formatRequiredFields(schema, [...path, it])}`);
  return fields.length === 0 ? "…" : `{ ${fields.join(", ")} }`;
}

function buildWrongTypeProblem(context: IssueContext, expected: string): Problem {
  const { path, value } = context;
  const expectedName = typeNames[expected] ?? expected;
  const isDuration = isDurationSchema(getSchemaAtPath(context.schema, path));
  let remedy = "";
  if (expected === "array" && value !== null) remedy = ' Start each entry with "- ".';
  else if (expected === "string" && typeof value === "number" && isDuration) remedy = ` Add a unit, for example "${value}s".`;
  else if (expected === "string" && value !== null && typeof value !== "object") remedy = " Put it in quotes.";
  else if (isSecretAsUrl(context)) remedy = " For a URL in a Secret, use urlSecretRef instead of url.";
  else if (path.at(-1) === "webhook" && typeof value === "string") remedy = " Put the URL in its url field.";
  else if (expectedName === "an object" && !Array.isArray(value)) remedy = ` ${suggestObjectFields(context)}`;
  else if (value === null) remedy = ` Set a value${suggestRemoval(context)}.`;
  else if (expected === "boolean" && (value === "true" || value === "false")) remedy = " Remove the quotes.";
  return { code: "WrongType", path, message: `Found ${formatRedacted(path, value)}; expected ${expectedName}.${remedy}` };
}

function isSecretAsUrl({ path, value }: IssueContext): boolean {
  return path.at(-1) === "url" && typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Fields that may hold secrets. Error messages do not show their values. */
const secretFields = new Set<string | number>(["headers", "url", "urlSecretRef", "query", "auth", "signing", "tls", "body"]);

function formatRedacted(path: Path, value: unknown): string {
  // A string in place of a webhook is probably its URL.
  const isSecret = value !== null && (path.at(-1) === "webhook" || path.some((it) => secretFields.has(it)));
  return isSecret && typeof value !== "object" ? (typeNames[typeof value] ?? "something else") : formatFoundValue(value);
}

function describeUnknownValue({ path, value }: IssueContext, allowed: readonly string[]): string {
  if (path.at(-2) === "events" && typeof value === "string")
    return `Unknown event ${formatFoundValue(value)}. ${suggestEvent(value)}`;
  const closest = typeof value === "string" ? findClosestMatch(value, allowed) : null;
  const hint = path.at(-1) === "format" ? ` For a custom body, set format: template. ${plainTextHint}` : "";
  const suggestion = closest === null ? hint : ` Did you mean "${closest}"?`;
  return `Found ${formatFoundValue(value)}; expected ${formatChoices(allowed)}.${suggestion}`;
}

export function getValueAtPath(raw: unknown, path: Path): unknown {
  let value = raw;
  for (const key of path) {
    if (value === null || typeof value !== "object" || !Object.hasOwn(value, key)) return undefined;
    value = (value as Record<PropertyKey, unknown>)[key];
  }
  return value;
}
