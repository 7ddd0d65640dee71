import type { CoreEffect } from "../../core/state/core-effect.ts";
import type { Message } from "../../core/message/message.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import { formatNotificationName } from "../../core/notification/resolving/context-conflicts.ts";
import { getSourceKind } from "../../core/fleet/helm-op.ts";
import { formatProblem } from "../../core/notification/schema/problem.ts";
import { compileMatcher } from "../../core/notification/resolving/match.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { parseNotification } from "../../core/notification/schema/parse-notification.ts";
import { projectObject } from "../../core/fleet/project.ts";
import { formatRuleTitle } from "../explain/rule-origins.ts";
import type { Recording } from "./recording.ts";

/** The reasons why messages are not sent, each with its code, as `run` would report them in conditions and events. */
export function listUnsentReasons(effect: Extract<CoreEffect, { kind: "note" | "report" | "warn" }>): readonly string[] {
  if (effect.kind === "report") {
    const { notification, problems } = effect.report;
    return problems.map((it) => `${formatNotificationName(notification)}: ${formatProblem(it)} [${it.code}]`);
  }
  if (effect.kind === "warn") return effect.warning.gitRepo === undefined ? [] : [effect.warning.message];
  const { note } = effect;
  if (note.kind === "parked") return [describeUnsent(note, `${note.reason} [${note.code}]`)];
  return note.kind === "undecided" ? [describeUnsent(note, `"when" cannot be evaluated: ${note.reason} [ConditionFailed]`)] : [];
}

function describeUnsent({ rule, message }: { rule: Rule; message: Message }, why: string): string {
  const { event, gitRepo, cluster } = message;
  const { namespace, name } = gitRepo.name === "" && cluster !== undefined ? cluster : gitRepo;
  return `${formatRuleTitle(rule)} does not send ${event} for ${namespace}/${name}: ${why}`;
}

/** One note for each Notification that selects no GitRepo in the recording. `notifications` are valid raw objects. */
export function describeUnusedNotifications(notifications: readonly unknown[], recording: Recording): readonly string[] {
  const records = recording.changes.map(({ object }) => projectObject(object)).filter((it) => it?.kind === "GitRepo");
  const names = [...new Set(records.map(({ namespace, name }) => `${namespace}/${name}`))].sort();
  return notifications.flatMap((object) => {
    const parsed = parseNotification(object);
    if (parsed.kind === "invalid" || records.some(compileMatcher(parsed.notification))) return [];
    const { identity, spec } = parsed.notification;
    const hasHelmOp = records.some(({ name }) => getSourceKind(name) === "HelmOp");
    const hint = hasHelmOp && spec.helmOps === undefined ? '. To select HelmOps, add "helmOps: {}" to its spec' : "";
    const where = `GitRepos ${identity.kind === "Notification" ? "in its own namespace " : ""}that match spec.gitRepos`;
    return [
      `${formatNotificationName(identity)} selects no GitRepo in the recording: it selects ${where}, and the recording has ${formatNameList(names, 0) || "none"}${hint}`,
    ];
  });
}
