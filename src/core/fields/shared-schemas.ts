import { z } from "zod";
import { limits } from "../limits.ts";
import type { ProblemCode } from "./problem-codes.ts";
import { quotePrintable } from "./format-value.ts";

/** A CEL validation rule for the API server. `fieldPath` names the checked field, relative to the rule's schema. */
export interface CelRule {
  readonly rule: string;
  readonly message: string;
  readonly fieldPath?: string;
}

/** An error in a value. `path` is relative to the schema that found it. */
export interface FieldError {
  readonly code: ProblemCode;
  readonly path?: readonly (string | number)[];
  readonly message: string;
  /** As in `Problem`. */
  readonly at?: { readonly line: number; readonly column: number };
}

/**
 * Adds checks to a schema. `validate` finds a value's errors, for `signalman check` and at run time. `cel` gives the API server
 * the same checks, as far as CEL can express them. test/e2e/crds.test.ts compares the two.
 */
export function addValidation<S extends z.ZodType>(
  schema: S,
  { validate, cel = [] }: { validate: (value: z.output<S>) => readonly FieldError[]; cel?: readonly CelRule[] },
): S {
  const refined = schema.superRefine((value, context) => {
    for (const { code, path, message, at } of validate(value)) {
      context.addIssue({ code: "custom", path: [...(path ?? [])], message, params: { code, at } });
    }
  });
  return cel.length === 0 ? refined : refined.meta({ "x-kubernetes-validations": cel });
}

interface Choice<Name extends string> {
  readonly code: ProblemCode;
  readonly owner: string;
  readonly choices: readonly Name[];
  readonly remedy?: string;
}

/** Returns an error unless exactly one of the fields is set. */
export function validateExactlyOne<Name extends string>(
  value: { readonly [Field in Name]?: unknown },
  { code, owner, choices, remedy = "Keep one of them." }: Choice<Name>,
): readonly FieldError[] {
  const given = choices.filter((it) => value[it] !== undefined);
  if (given.length === 1) return [];
  if (given.length > 1)
    return [{ code, message: `${owner} has ${given.length === 2 ? "both " : ""}${joinNames(given, "and")}. ${remedy}` }];
  const none = choices.length === 2 ? `neither ${joinNames(choices, "nor")}` : `none of ${joinNames(choices, "and")}`;
  return [{ code, message: `${owner} has ${none}. Add one of them.` }];
}

/** "a, b and c" */
function joinNames(names: readonly string[], conjunction: string): string {
  return `${names.slice(0, -1).join(", ")} ${conjunction} ${names.at(-1)}`;
}

interface TextOptions {
  readonly min?: number;
  readonly max: number;
  /** A regular expression that both the API server and Signalman check. `validate` may be stricter. */
  readonly pattern?: string;
  readonly code: ProblemCode;
  /** The allowed values, as the end of the error message "… is not …". */
  readonly allowed: string;
  /** True if the text may hold a secret. Error messages then do not show it. */
  readonly isSecret?: boolean;
  readonly validate?: (value: string) => FieldError | null;
  readonly cel?: readonly CelRule[];
}

/** A string with bounds, a pattern, and an error that describes what is allowed. */
export function createTextSchema(options: TextOptions): z.ZodString {
  const { min = 1, max, pattern, code, allowed, isSecret = false, validate, cel = [] } = options;
  const regExp = pattern === undefined ? null : new RegExp(pattern, "u");
  const findError = (value: string): FieldError | null => {
    const { length } = Array.from(value);
    if (length > max) return { code: "TooLong", message: `${length} characters; at most ${max} are allowed. Shorten it.` };
    if (length >= min && (regExp === null || regExp.test(value))) return validate?.(value) ?? null;
    const shown = isSecret ? "This" : quotePrintable(value);
    return { code, message: `${length === 0 ? "An empty string" : shown} is not ${allowed}.` };
  };
  const schema = addValidation(z.string(), { validate: (value) => [findError(value)].filter((it) => it !== null), cel });
  return schema.meta({
    ...(min > 0 && { minLength: min }),
    maxLength: max,
    ...(pattern !== undefined && { pattern }),
  });
}

/** A list without duplicates; sent to the API server as a set. */
export function createSetSchema<S extends z.ZodType>(item: S, { max }: { max: number }): z.ZodArray<S> {
  const schema = addValidation(z.array(item).min(1).max(max), {
    validate: (values) => {
      const seen = new Set<unknown>();
      return values.flatMap((value, index): FieldError[] => {
        const isDuplicate = seen.has(value);
        seen.add(value);
        if (!isDuplicate) return [];
        const message = `${quotePrintable(String(value))} appears twice. Remove the duplicate.`;
        return [{ code: "DuplicateValue", path: [index], message }];
      });
    },
  });
  return schema.meta({ "x-kubernetes-list-type": "set" });
}

/** A map of strings with at most `max` entries. */
export function createMapSchema(
  key: z.ZodString,
  value: z.ZodString,
  {
    max,
    validate,
    cel,
  }: { max: number; validate?: (map: Record<string, string>) => readonly FieldError[]; cel?: readonly CelRule[] },
): z.ZodRecord<z.ZodString, z.ZodString> {
  const schema = addValidation(z.record(key, value), {
    validate: (map) => {
      const count = Object.keys(map).length;
      if (count > max) return [{ code: "TooMany", message: `${count} entries; at most ${max} are allowed. Remove some.` }];
      return validate?.(map) ?? [];
    },
    ...(cel !== undefined && { cel }),
  });
  return schema.meta({ maxProperties: max });
}

/** One label of a DNS name. `what` ends the error message "… is not …". */
export function createDnsLabelSchema(what: string, max: number = limits.labelValueMax): z.ZodString {
  return createTextSchema({
    max,
    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$",
    code: "InvalidName",
    allowed: `${what}. Use lowercase letters, digits and "-", and start and end with a letter or digit`,
  });
}

export const namespaceNameSchema = createDnsLabelSchema("a valid namespace name");

export const dnsNamePattern = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$";

/** The name of a Kubernetes object. `what` is as in `createDnsLabelSchema`. */
export function createObjectNameSchema(what = "a Kubernetes name"): z.ZodString {
  return createTextSchema({
    max: limits.globLengthMax,
    pattern: dnsNamePattern,
    code: "InvalidName",
    allowed: `${what}. Use lowercase letters, digits, "-" and "."`,
  });
}
