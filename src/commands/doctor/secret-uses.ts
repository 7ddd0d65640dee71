import { type PreflightRuleUse, isMutedUse } from "../../core/active-rules/preflight/rule-uses.ts";
import { toObjectKey } from "../../core/fleet/record-key.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { formatNotificationName } from "../../core/notification/resolving/context-conflicts.ts";
import { type NotificationIdentity, type SecretReference, getRuleAuthor } from "../../core/notification/rule.ts";
import { getNotificationKey } from "../../core/state/notification-set.ts";
import { type SecretNeed, getSecretNeed, listNeededSecrets } from "../../core/state/secret-needs.ts";
import type { SecretName } from "../../secrets/secret-policy.ts";
import type { DoctorFinding } from "./finding.ts";
import type { DoctorRemedy } from "./remedies.ts";

/** One key of a Secret, as one rule reads it. */
export interface RequiredKey extends SecretReference {
  readonly use: PreflightRuleUse;
  readonly need: SecretNeed;
}

export function listRequiredKeys(uses: readonly PreflightRuleUse[]): readonly RequiredKey[] {
  return uses.flatMap((use) => {
    const need = getSecretNeed(use.rule);
    return need === null ? [] : listNeededSecrets(need).map((it): RequiredKey => ({ ...it, use, need }));
  });
}

export function getSecretPath({ namespace, name }: SecretName): string {
  return toObjectKey(namespace, name);
}

/** `found` is the start of a sentence. If only suspended destinations read the keys, the finding is a warning. */
export function createSecretFinding(required: readonly RequiredKey[], found: string, remedy: DoctorRemedy): DoctorFinding {
  const authors = formatNameList([...new Set(required.map((it) => formatNotificationName(findAuthor(it))))], 0, 2);
  const isMuted = required.every((it) => isMutedUse(it.use));
  return {
    severity: isMuted ? "warning" : "error",
    code: "SecretMissing",
    message: `${found}, so ${authors} cannot send${isMuted ? " after it is resumed" : ""}. ${remedy.message}`,
    commands: remedy.commands,
    explains: [...new Set(required.flatMap((it) => it.use.shownBy).map(getNotificationKey))],
  };
}

/** The Notification that names the Secret: the lowest override that does, or else the one that has the destination. */
function findAuthor({ use: { rule }, name }: RequiredKey): NotificationIdentity {
  const namesSecret = (spec: object | undefined) =>
    JSON.stringify({ ...spec, name: undefined }).includes(`"name":${JSON.stringify(name)}`);
  return rule.levels?.findLast((it) => namesSecret(it.configured))?.notification ?? getRuleAuthor(rule);
}
