import { z } from "zod";
import { limits } from "../limits.ts";
import type { ProblemCode } from "./problem-codes.ts";
import { printable } from "./found.ts";

/** A CEL validation rule for the API server. `fieldPath` names the checked field, relative to the rule's schema. */
export interface CelRule {
  readonly rule: string;
  readonly message: string;
  readonly fieldPath?: string;
}

/** An error in a value. `path` is relative to the schema that found it. */
export interface Complaint {
  readonly code: ProblemCode;
  readonly path?: readonly (string | number)[];
  readonly message: string;
  /** As in `Problem`. */
  readonly at?: { readonly line: number; readonly column: number };
}

/**
 * Adds checks to a schema. `complain` finds a value's errors, for `check` and at run time. `cel` gives the API server the same
 * checks, as far as CEL can express them. test/e2e/crds.test.ts compares the two.
 */
export function checked<S extends z.ZodType>(
  schema: S,
  { complain, cel = [] }: { complain: (value: z.output<S>) => readonly Complaint[]; cel?: readonly CelRule[] },
): S {
  const refined = schema.superRefine((value, context) => {
    for (const { code, path, message, at } of complain(value)) {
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

/** Complains unless exactly one of the fields is set. */
export function complainOfChoice<Name extends string>(
  value: { readonly [Field in Name]?: unknown },
  { code, owner, choices, remedy = "Keep one of them." }: Choice<Name>,
): readonly Complaint[] {
  const given = choices.filter((it) => value[it] !== undefined);
  if (given.length === 1) return [];
  if (given.length > 1)
    return [{ code, message: `${owner} has ${given.length === 2 ? "both " : ""}${listed(given, "and")}. ${remedy}` }];
  const none = choices.length === 2 ? `neither ${listed(choices, "nor")}` : `none of ${listed(choices, "and")}`;
  return [{ code, message: `${owner} has ${none}. Add one of them.` }];
}

/** "a, b and c" */
function listed(names: readonly string[], joint: string): string {
  return `${names.slice(0, -1).join(", ")} ${joint} ${names.at(-1)}`;
}

interface TextOptions {
  readonly min?: number;
  readonly max: number;
  /** A regular expression that both the API server and Signalman check. `complain` may be stricter. */
  readonly pattern?: string;
  readonly code: ProblemCode;
  /** The allowed values, as the end of the error message "… is not …". */
  readonly allowed: string;
  /** True if the text may hold a secret. Error messages then do not show it. */
  readonly isSecret?: boolean;
  readonly complain?: (value: string) => Complaint | null;
  readonly cel?: readonly CelRule[];
}

/** A string with bounds, a pattern, and an error that says what is allowed. */
export function text(options: TextOptions): z.ZodString {
  const { min = 1, max, pattern, code, allowed, isSecret = false, complain, cel = [] } = options;
  const form = pattern === undefined ? null : new RegExp(pattern, "u");
  const judge = (value: string): Complaint | null => {
    const { length } = Array.from(value);
    if (length > max) return { code: "TooLong", message: `${length} characters; at most ${max} are allowed. Shorten it.` };
    if (length >= min && (form === null || form.test(value))) return complain?.(value) ?? null;
    const shown = isSecret ? "This" : printable(value);
    return { code, message: `${length === 0 ? "An empty string" : shown} is not ${allowed}.` };
  };
  const schema = checked(z.string(), { complain: (value) => [judge(value)].filter((it) => it !== null), cel });
  return schema.meta({
    ...(min > 0 && { minLength: min }),
    maxLength: max,
    ...(pattern !== undefined && { pattern }),
  });
}

/** A list without duplicates; sent to the API server as a set. */
export function setOf<S extends z.ZodType>(item: S, { max }: { max: number }): z.ZodArray<S> {
  const schema = checked(z.array(item).min(1).max(max), {
    complain: (values) => {
      const seen = new Set<unknown>();
      return values.flatMap((value, index): Complaint[] => {
        if (!seen.has(value)) {
          seen.add(value);
          return [];
        }
        const message = `${printable(String(value))} appears twice. Remove the duplicate.`;
        return [{ code: "DuplicateValue", path: [index], message }];
      });
    },
  });
  return schema.meta({ "x-kubernetes-list-type": "set" });
}

/** A map of strings with at most `max` entries. */
export function mapOf(
  key: z.ZodString,
  value: z.ZodString,
  {
    max,
    complain,
    cel,
  }: { max: number; complain?: (map: Record<string, string>) => readonly Complaint[]; cel?: readonly CelRule[] },
): z.ZodRecord<z.ZodString, z.ZodString> {
  const schema = checked(z.record(key, value), {
    complain: (map) => {
      const count = Object.keys(map).length;
      if (count > max) return [{ code: "TooMany", message: `${count} entries; at most ${max} are allowed. Remove some.` }];
      return complain?.(map) ?? [];
    },
    ...(cel !== undefined && { cel }),
  });
  return schema.meta({ maxProperties: max });
}

/** One label of a DNS name. `what` ends the error message "… is not …". */
export function dnsLabel(what: string, max: number = limits.labelValueMax): z.ZodString {
  return text({
    max,
    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$",
    code: "InvalidName",
    allowed: `${what}. Use lowercase letters, digits and "-", and start and end with a letter or digit`,
  });
}

export const namespaceName = dnsLabel("a valid namespace name");

export const dnsNamePattern = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$";

/** The name of a Kubernetes object. `what` is as in `dnsLabel`. */
export function objectName(what = "a Kubernetes name"): z.ZodString {
  return text({
    max: limits.globLengthMax,
    pattern: dnsNamePattern,
    code: "InvalidName",
    allowed: `${what}. Use lowercase letters, digits, "-" and "."`,
  });
}
