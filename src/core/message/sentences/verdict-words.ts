// The words of every verdict, for the comment, the status and the chat. Code decides on a verdict's kind, and takes the words from
// here last. So any word in this table can be changed without changing anything else, apart from `currentWording`
// (delivery/stream/shown-text.ts) and docs/reference/states.md.

/** What a first line says of one subject and of several, and the word before the places. */
export interface Verb {
  readonly one: string;
  readonly many: string;
  readonly preposition: "to" | "in" | "from";
}

export interface VerdictWords {
  readonly icon: string;
  /** In a comment's table, and at the start of a status. */
  readonly label: string;
  /** Absent if no verb fits. A first line then has the label after its places. */
  readonly verb?: Verb;
}

function words(icon: string, label: string, verb?: readonly [string, string, Verb["preposition"]]): VerdictWords {
  return { icon, label, ...(verb && { verb: { one: verb[0], many: verb[1], preposition: verb[2] } }) };
}

export const verdictWords = {
  // The change runs.
  deployed: words("✅", "Deployed", ["is deployed", "are deployed", "to"]),
  deployedEarlier: words("✅", "Deployed", ["was deployed", "were deployed", "to"]),
  unchanged: words("➖", "No changes", ["has no changes", "have no changes", "in"]),

  // It is on its way.
  underWay: words("⏳", "Deploying", ["is deploying", "are deploying", "to"]),
  waiting: words("⏳", "Waiting", ["is waiting to deploy", "are waiting to deploy", "to"]),
  overtaken: words("⏳", "Fleet moved on to another commit"),

  // Its Pods show a fault. The keys are those of `PodFault`.
  image: words("⚠️", "Image pull error", ["has an image pull error", "have image pull errors", "in"]),
  configuration: words("⚠️", "Cannot start", ["cannot start", "cannot start", "in"]),
  memory: words("⚠️", "Out of memory", ["is out of memory", "are out of memory", "in"]),
  crash: words("⚠️", "Crashing", ["is crashing", "are crashing", "in"]),
  scheduling: words("⚠️", "Cannot be scheduled", ["cannot be scheduled", "cannot be scheduled", "in"]),

  // It ran well, and lacks some of its Pods.
  reduced: words("⚠️", "Pods unavailable", ["has unavailable Pods", "have unavailable Pods", "in"]),

  // It has failed.
  failed: words("❌", "Failed", ["failed", "failed", "in"]),
  stillFailing: words("❌", "Still failing", ["is still failing", "are still failing", "in"]),
  degraded: words("❌", "Degraded", ["is degraded", "are degraded", "in"]),
  edited: words("⚠️", "Changed outside git", ["was changed outside git", "were changed outside git", "in"]),

  // Something else has failed, or had failed before it.
  blocked: words("❌", "Deployments", ["are blocked", "are blocked", "in"]),
  heldUp: words("⚠️", "Blocked", ["is blocked", "are blocked", "in"]),
  failing: words("⚠️", "Failing", ["is failing", "are failing", "in"]),
  failingSince: words("⚠️", "Failing", ["has been failing", "have been failing", "in"]),
  unchangedBesideFailure: words("⚠️", "No changes"),
  heldBackByFailure: words("⚠️", "Held back"),
  deployedBesideFailure: words("⚠️", "Change deployed"),

  // A failure has ended.
  recovered: words("✅", "Recovered", ["has recovered", "have recovered", "in"]),
  backOnVersion: words("✅", "Recovered", ["is back on its previous version", "are back on their previous versions", "in"]),
  recoveredButEdited: words("⚠️", "Recovered", ["has recovered", "have recovered", "in"]),
  crashEnded: words("✅", "Recovered", ["has stopped crashing", "have stopped crashing", "in"]),
  restored: words("✅", "Recovered", ["has all Pods available again", "have all Pods available again", "in"]),
  unblocked: words("▶️", "Deployments", ["are no longer blocked", "are no longer blocked", "in"]),

  // The change is no longer there.
  reverted: words("↩️", "Reverted", ["was reverted", "were reverted", "in"]),
  replaced: words("↪️", "Superseded", ["was superseded", "were superseded", "in"]),
  unconfirmed: words("⚠️", "Not confirmed", ["is not confirmed", "are not confirmed", "in"]),
  rolledBack: words("↩️", "Rolled back", ["was rolled back", "were rolled back", "in"]),
  rewritten: words("⚠️", "No longer deployed"),
  switched: words("⚠️", "No longer deployed"),

  // The app is no longer there.
  removed: words("🗑️", "Removed", ["was removed", "were removed", "from"]),
  removedByChange: words("✅", "Removed", ["is removed", "are removed", "from"]),
  removedInPart: words("⚠️", "Removed", ["was removed", "were removed", "from"]),
  movedOut: words("⚠️", "Uninstalled", ["was uninstalled", "were uninstalled", "from"]),
  kept: words("⚠️", "No longer managed"),
  withoutClusters: words("🗑️", "No clusters", ["has no clusters", "have no clusters", "in"]),
  uninstalled: words("🗑️", "Uninstalled", ["is uninstalled", "are uninstalled", "from"]),
  unmanaged: words("🗑️", "No longer managed", ["is no longer managed", "are no longer managed", "in"]),
  unreported: words("🗑️", "No longer reported", ["is no longer reported", "are no longer reported", "in"]),
} as const;

export type VerdictKind = keyof typeof verdictWords;

/** What became of a change or of an app. `rest` is what its label or its statement goes on with, such as ` by #2`. */
export interface ShownVerdict {
  readonly kind: VerdictKind;
  readonly rest?: string;
}

/** `Reverted by #2`. */
export function labelOf({ kind, rest = "" }: ShownVerdict): string {
  return verdictWords[kind].label + rest;
}
