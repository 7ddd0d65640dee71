import { checkTemplate } from "../template/check-template.ts";
import type { ContentType } from "../template/escaping.ts";
import type { ValueShape } from "../template/shape.ts";
import type { FieldError } from "./shared-schemas.ts";

/** Checks the template in the field at `path`. `contentType` chooses the escaping, and `shape` is the data that it may read. */
export function validateTemplate(
  source: string,
  {
    path = [],
    ...kind
  }: { readonly contentType: ContentType; readonly shape?: ValueShape; readonly path?: readonly (string | number)[] },
): readonly FieldError[] {
  return checkTemplate(source, kind).map(({ code, line, column, message }): FieldError => {
    return { code, path, message: `Line ${line}, column ${column}: ${message}`, at: { line, column } };
  });
}
