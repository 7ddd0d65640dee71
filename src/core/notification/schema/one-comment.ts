import type { Complaint } from "../../fields/shared-schemas.ts";
import type { WrittenDestination } from "./written-destination.ts";
import { chosenHost } from "../../destination/written-host.ts";

interface WrittenDestinations {
  readonly destinations?: readonly WrittenDestination[] | undefined;
  readonly targets?: readonly { readonly destinations?: readonly WrittenDestination[] | undefined }[] | undefined;
}

/** The fields that must be equal in all targets that share a comment, with their paths. */
const shared = {
  body: ["pullRequestComment", "body"],
  auth: ["auth"],
  apiUrl: ["apiUrl"],
} as const;

type Shared = keyof typeof shared;

/**
 * All targets of a Notification share a destination's comment, so they must agree on its body and account. Two bodies would
 * overwrite each other, and two authors cannot edit one comment.
 */
export function complainOfComments({ destinations = [], targets = [] }: WrittenDestinations): readonly Complaint[] {
  const inherited = new Set(destinations.map((it) => it.name));
  return (Object.keys(shared) as Shared[]).flatMap((field) => {
    const first = new Map(destinations.map((it) => [it.name, textOf(it, field)]));
    return targets.flatMap((target, index) => {
      return (target.destinations ?? []).flatMap((destination, position): Complaint[] => {
        const { name } = destination;
        const host = chosenHost(destination);
        if (host?.written.pullRequestComment === undefined) return [];
        const text = textOf(destination, field);
        if (!first.has(name)) first.set(name, text);
        const isInherited = text === undefined && inherited.has(name);
        if (isInherited || text === first.get(name)) return [];
        const path = ["targets", index, "destinations", position, host.name, ...shared[field]];
        const message = `All targets share the comment of destination "${name}", so it can have only one ${field}. Set it in spec.destinations.`;
        return [{ code: "UnusedField", path, message }];
      });
    });
  });
}

/** The field as JSON, for comparing. */
function textOf(destination: WrittenDestination, field: Shared): string | undefined {
  const written = chosenHost(destination)?.written;
  return JSON.stringify(field === "body" ? written?.pullRequestComment?.body : written?.[field]);
}
