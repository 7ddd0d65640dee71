import type { FieldError } from "../../fields/shared-schemas.ts";
import type { DestinationSpec } from "./destination-spec.ts";
import { findConfiguredHost } from "../../destination/host-spec.ts";

interface DestinationLists {
  readonly destinations?: readonly DestinationSpec[] | undefined;
  readonly targets?: readonly { readonly destinations?: readonly DestinationSpec[] | undefined }[] | undefined;
}

/** The fields that must be equal in all targets that share a comment, with their paths. */
const sharedFields = {
  body: ["pullRequestComment", "body"],
  auth: ["auth"],
  apiUrl: ["apiUrl"],
} as const;

type SharedField = keyof typeof sharedFields;

/**
 * All targets of a Notification share a destination's comment, so they must agree on its body and account. Two bodies would
 * overwrite each other, and two authors cannot edit one comment.
 */
export function validateSharedComments({ destinations = [], targets = [] }: DestinationLists): readonly FieldError[] {
  const inherited = new Set(destinations.map((it) => it.name));
  return (Object.keys(sharedFields) as SharedField[]).flatMap((field) => {
    const first = new Map(destinations.map((it) => [it.name, serializeField(it, field)]));
    return targets.flatMap((target, index) => {
      return (target.destinations ?? []).flatMap((destination, position): FieldError[] => {
        const { name } = destination;
        const host = findConfiguredHost(destination);
        if (host?.spec.pullRequestComment === undefined) return [];
        const text = serializeField(destination, field);
        if (!first.has(name)) first.set(name, text);
        const isInherited = text === undefined && inherited.has(name);
        if (isInherited || text === first.get(name)) return [];
        const path = ["targets", index, "destinations", position, host.name, ...sharedFields[field]];
        const message = `All targets share the comment of destination "${name}", so it can have only one ${field}. Set it in spec.destinations.`;
        return [{ code: "UnusedField", path, message }];
      });
    });
  });
}

function serializeField(destination: DestinationSpec, field: SharedField): string | undefined {
  const spec = findConfiguredHost(destination)?.spec;
  return JSON.stringify(field === "body" ? spec?.pullRequestComment?.body : spec?.[field]);
}
