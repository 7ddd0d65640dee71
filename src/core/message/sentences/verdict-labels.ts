// The icon, label and verb of every verdict, for the comment, the status and the chat. Code decides on a verdict's kind, and
// looks up its text here last. So any text in this table can be changed without changing anything else, apart from
// `currentWording` (delivery/stream/shown-text.ts) and docs/reference/states.md.

/** The singular and plural verb of a first line, and the preposition before the locations. */
export interface VerdictVerb {
  readonly one: string;
  readonly many: string;
  readonly preposition: "to" | "in" | "from";
}

export interface VerdictText {
  readonly icon: string;
  /** In a comment's table, and at the start of a status. */
  readonly label: string;
  /** Absent if no verb fits. A first line then has the label after its locations. */
  readonly verb?: VerdictVerb;
}

function defineText(icon: string, label: string, verb?: readonly [string, string, VerdictVerb["preposition"]]): VerdictText {
  return { icon, label, ...(verb && { verb: { one: verb[0], many: verb[1], preposition: verb[2] } }) };
}

export const verdictTexts = {
  // The change is running.
  deployed: defineText("✅", "Deployed", ["is deployed", "are deployed", "to"]),
  deployedEarlier: defineText("✅", "Deployed", ["was deployed", "were deployed", "to"]),
  unchanged: defineText("➖", "No changes", ["has no changes", "have no changes", "in"]),

  // The change is in progress.
  underWay: defineText("⏳", "Deploying", ["is deploying", "are deploying", "to"]),
  waiting: defineText("⏳", "Waiting", ["is waiting to deploy", "are waiting to deploy", "to"]),
  overtaken: defineText("⏳", "Fleet moved on to another commit"),

  // Its Pods are failing. The keys are those of `PodFailureKind`.
  image: defineText("⚠️", "Image pull error", ["has an image pull error", "have image pull errors", "in"]),
  configuration: defineText("⚠️", "Cannot start", ["cannot start", "cannot start", "in"]),
  memory: defineText("⚠️", "Out of memory", ["is out of memory", "are out of memory", "in"]),
  crash: defineText("⚠️", "Crashing", ["is crashing", "are crashing", "in"]),
  scheduling: defineText("⚠️", "Cannot be scheduled", ["cannot be scheduled", "cannot be scheduled", "in"]),

  // It was healthy, and some of its Pods are now unavailable.
  reduced: defineText("⚠️", "Pods unavailable", ["has unavailable Pods", "have unavailable Pods", "in"]),

  // It has failed.
  failed: defineText("❌", "Failed", ["failed", "failed", "in"]),
  stillFailing: defineText("❌", "Still failing", ["is still failing", "are still failing", "in"]),
  degraded: defineText("❌", "Degraded", ["is degraded", "are degraded", "in"]),
  edited: defineText("⚠️", "Changed outside git", ["was changed outside git", "were changed outside git", "in"]),

  // Something else has failed, or had failed before it.
  blocked: defineText("❌", "Deployments", ["are blocked", "are blocked", "in"]),
  heldUp: defineText("⚠️", "Blocked", ["is blocked", "are blocked", "in"]),
  failing: defineText("⚠️", "Failing", ["is failing", "are failing", "in"]),
  failingSince: defineText("⚠️", "Failing", ["has been failing", "have been failing", "in"]),
  unchangedBesideFailure: defineText("⚠️", "No changes"),
  heldBackByFailure: defineText("⚠️", "Held back"),
  deployedBesideFailure: defineText("⚠️", "Change deployed"),

  // A failure is resolved.
  recovered: defineText("✅", "Recovered", ["has recovered", "have recovered", "in"]),
  backOnVersion: defineText("✅", "Recovered", ["is back on its previous version", "are back on their previous versions", "in"]),
  recoveredButEdited: defineText("⚠️", "Recovered", ["has recovered", "have recovered", "in"]),
  crashEnded: defineText("✅", "Recovered", ["has stopped crashing", "have stopped crashing", "in"]),
  restored: defineText("✅", "Recovered", ["has all Pods available again", "have all Pods available again", "in"]),
  unblocked: defineText("▶️", "Deployments", ["are no longer blocked", "are no longer blocked", "in"]),

  // The change is no longer deployed.
  reverted: defineText("↩️", "Reverted", ["was reverted", "were reverted", "in"]),
  replaced: defineText("↪️", "Superseded", ["was superseded", "were superseded", "in"]),
  unconfirmed: defineText("⚠️", "Not confirmed", ["is not confirmed", "are not confirmed", "in"]),
  rolledBack: defineText("↩️", "Rolled back", ["was rolled back", "were rolled back", "in"]),
  rewritten: defineText("⚠️", "No longer deployed"),
  switched: defineText("⚠️", "No longer deployed"),

  // The app is no longer deployed.
  removed: defineText("🗑️", "Removed", ["was removed", "were removed", "from"]),
  removedByChange: defineText("✅", "Removed", ["is removed", "are removed", "from"]),
  removedInPart: defineText("⚠️", "Removed", ["was removed", "were removed", "from"]),
  movedOut: defineText("⚠️", "Uninstalled", ["was uninstalled", "were uninstalled", "from"]),
  kept: defineText("⚠️", "No longer managed"),
  withoutClusters: defineText("🗑️", "No clusters", ["has no clusters", "have no clusters", "in"]),
  uninstalled: defineText("🗑️", "Uninstalled", ["is uninstalled", "are uninstalled", "from"]),
  unmanaged: defineText("🗑️", "No longer managed", ["is no longer managed", "are no longer managed", "in"]),
  unreported: defineText("🗑️", "No longer reported", ["is no longer reported", "are no longer reported", "in"]),
} as const;

export type VerdictKind = keyof typeof verdictTexts;

/** The outcome of a change or an app. `rest` is the text that follows its label or statement, such as ` by #2`. */
export interface ShownVerdict {
  readonly kind: VerdictKind;
  readonly rest?: string;
}

/** `Reverted by #2`. */
export function formatVerdictLabel({ kind, rest = "" }: ShownVerdict): string {
  return verdictTexts[kind].label + rest;
}
