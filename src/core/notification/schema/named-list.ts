import { z } from "zod";
import { quotePrintable } from "../../fields/format-value.ts";
import { addValidation, type FieldError } from "../../fields/shared-schemas.ts";

/** A list whose entries have unique names; sent to the API server as a map. `what` is the capitalised noun for an entry. */
export function createNamedListSchema<Entry extends z.ZodType<{ name: string }>>(
  what: string,
  entry: Entry,
  max: number,
): z.ZodArray<Entry> {
  const schema = addValidation(z.array(entry).min(1).max(max), { validate: (list) => validateUniqueNames(what, list) });
  return schema.meta({ "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"] });
}

function validateUniqueNames(what: string, list: readonly { readonly name: string }[]): readonly FieldError[] {
  const seen = new Map<string, number>();
  return list.flatMap(({ name }, index): FieldError[] => {
    const first = seen.get(name);
    if (first === undefined) {
      seen.set(name, index);
      return [];
    }
    const message = `${what} ${first} is also named ${quotePrintable(name)}. Give each ${what.toLowerCase()} a unique name.`;
    return [{ code: "DuplicateName", path: [index, "name"], message }];
  });
}
