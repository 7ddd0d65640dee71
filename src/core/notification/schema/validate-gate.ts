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
  const reject = (path: readonly string[], setting: string, why: string): FieldError => {
    const message = `A gate (healthyFor) cannot have ${setting}: ${why}. Remove it, or move the gate to a separate destination.`;
    return { code: "UnusedField", path, message };
  };
  const inStatus = (field: string) => [host.name, "commitStatus", field];
  const whyNoFilter = "a filter could prevent it from revoking a success";
  return [
    events !== undefined && reject(["events"], "events", whyNoFilter),
    when !== undefined && reject(["when"], "when", whyNoFilter),
    unchanged === "skip" && reject(["unchanged"], "unchanged: skip", "a commit without the status could never be merged"),
    order === "every" && reject(["order"], "order: every", "an outdated success could be sent"),
    group === "repository" && reject(inStatus("group"), "group: repository", "each GitRepo has a separate gate"),
    pullRequestHeads === true && reject(inStatus("pullRequestHeads"), "pullRequestHeads", "those commits were never deployed"),
    description !== undefined &&
      reject(inStatus("description"), "description", "signalman wait identifies a gate by its description"),
  ].filter((it) => it !== false);
}
