import { z } from "zod";
import { printable } from "../../fields/found.ts";
import { checked, type Complaint } from "../../fields/shared-schemas.ts";

/** A list whose entries have unique names; sent to the API server as a map. `what` is the capitalised noun for an entry. */
export function namedList<Entry extends z.ZodType<{ name: string }>>(what: string, entry: Entry, max: number): z.ZodArray<Entry> {
  const schema = checked(z.array(entry).min(1).max(max), { complain: (list) => complainOfNames(what, list) });
  return schema.meta({ "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"] });
}

function complainOfNames(what: string, list: readonly { readonly name: string }[]): readonly Complaint[] {
  const seen = new Map<string, number>();
  return list.flatMap(({ name }, index): Complaint[] => {
    const first = seen.get(name);
    if (first === undefined) {
      seen.set(name, index);
      return [];
    }
    const message = `${what} ${first} is also named ${printable(name)}. Give each ${what.toLowerCase()} a unique name.`;
    return [{ code: "DuplicateName", path: [index, "name"], message }];
  });
}
