import type { FieldError } from "../../fields/shared-schemas.ts";
import type { DestinationSpec } from "./destination-spec.ts";
import type { ConfiguredHost } from "../../destination/host-spec.ts";

/** Rejects the settings with which a gate could show a success that is premature or no longer true. */
export function validateGate({ events, when, unchanged, order }: DestinationSpec, host: ConfiguredHost): readonly FieldError[] {
  const { healthyFor, unreadyGrace, group, pullRequestHeads, description } = host.spec.commitStatus ?? {};
  if (healthyFor === undefined) {
    const message = "unreadyGrace is used only by a gate. Add healthyFor, or remove unreadyGrace.";
    return unreadyGrace === undefined
      ? []
      : [{ code: "UnusedField", path: [host.name, "commitStatus", "unreadyGrace"], message }];
  }
  const filters = "a filter could prevent it from revoking a success";
  const forbidden: readonly (readonly [isSet: boolean, path: string, setting: string, why: string])[] = [
    [events !== undefined, "events", "events", filters],
    [when !== undefined, "when", "when", filters],
    [unchanged === "skip", "unchanged", "unchanged: skip", "a commit without the status could never be merged"],
    [order === "every", "order", "order: every", "an outdated success could be sent"],
    [group === "repository", `${host.name}.commitStatus.group`, "group: repository", "each GitRepo has a separate gate"],
    [
      pullRequestHeads === true,
      `${host.name}.commitStatus.pullRequestHeads`,
      "pullRequestHeads",
      "those commits were never deployed",
    ],
    [
      description !== undefined,
      `${host.name}.commitStatus.description`,
      "description",
      "signalman wait identifies a gate by its description",
    ],
  ];
  return forbidden
    .filter(([isSet]) => isSet)
    .map(([, path, setting, why]) => ({
      code: "UnusedField",
      path: path.split("."),
      message: `A gate (healthyFor) cannot have ${setting}: ${why}. Remove it, or move the gate to a separate destination.`,
    }));
}
