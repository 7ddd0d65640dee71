import type { CelRule, FieldError } from "../../fields/shared-schemas.ts";
import type { DestinationSpec } from "./destination-spec.ts";

/** These fields drop messages. A history with missing messages would show that an old commit still runs. */
const filters = ["events", "when", "unchanged", "order"] as const;

export function validateHistoryDestination(destination: DestinationSpec): FieldError[] {
  if (destination.history === undefined) return [];
  const filterErrors = filters.flatMap((field): FieldError[] => {
    if (destination[field] === undefined) return [];
    const message = `A history destination receives every event in order, so it does not support ${field}. Remove it; use gitRepos to select which GitRepos have a history.`;
    return [{ code: "UnusedField", path: [field], message }];
  });
  if (destination.errors === undefined) return filterErrors;
  const message = "A history stays in the cluster and keeps the whole error, so it does not support errors. Remove it.";
  return [...filterErrors, { code: "UnusedField", path: ["errors"], message }];
}

export const historyCel: CelRule = {
  rule: `!has(self.history) || ${filters.map((it) => `!has(self.${it})`).join(" && ")}`,
  message: `a history destination receives every event in order, so it does not support ${filters.join(", ")}`,
};
