import { printable } from "../../fields/found.ts";
import type { Complaint } from "../../fields/shared-schemas.ts";

/** Complains of list entries with the same name. `what` is the capitalised noun for an entry. */
export function complainOfNames(what: string, list: readonly { readonly name: string }[]): readonly Complaint[] {
  const seen = new Map<string, number>();
  return list.flatMap(({ name }, index): Complaint[] => {
    const first = seen.get(name);
    if (first === undefined) {
      seen.set(name, index);
      return [];
    }
    const message = `${what} ${first} is also named ${printable(name)}. Give each ${what.toLowerCase()} a name of its own.`;
    return [{ code: "DuplicateName", path: [index, "name"], message }];
  });
}
