import { chosenHost } from "../../destination/written-host.ts";
import type { Rule } from "../rule.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";
import { isPlatformNamespace } from "./repository-policy.ts";

/** The fields of a comment that only choose who sees the namespace's own rows. Any other field changes the whole comment. */
const ofOwnRows: ReadonlySet<string> = new Set(["announceFailures", "cherryPicks", "previews", "sources"]);

/**
 * Sets `Rule.owner` if a tenant wrote the destination or changed what it sends. `written` is the destination as the Notification
 * in `namespace` has it, if it does.
 */
export function withOwner(rule: Rule, written: WrittenDestination | undefined, namespace: string): Rule {
  if (written === undefined || isPlatformNamespace(namespace)) return rule;
  const ofComment = Object.keys(chosenHost(written)?.written.pullRequestComment ?? {}).filter((it) => !ofOwnRows.has(it));
  const isShaped = ofComment.length > 0 || Object.keys(written.webhook ?? {}).length > 0;
  return isShaped || rule.notification.kind === "Notification" ? { ...rule, owner: namespace } : rule;
}
