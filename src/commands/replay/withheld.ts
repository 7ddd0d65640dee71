import type { CoreEffect } from "../../core/state/core-effect.ts";
import type { Message } from "../../core/message/message.ts";
import { listNames } from "../../core/message/names.ts";
import { nameOf } from "../../core/notification/context-conflicts.ts";
import { sourceKindOf } from "../../core/fleet/helm-op.ts";
import { formatProblem } from "../../core/notification/problem.ts";
import { compileMatcher } from "../../core/notification/match.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { parseNotification } from "../../core/notification/parse-notification.ts";
import { project } from "../../core/fleet/project.ts";
import { titleOf } from "../render/trial.ts";
import type { Recording } from "./recording.ts";

/** The reasons why something is not sent, as `run` would say them in conditions and events; each with its code. Empty where nothing is. */
export function withheldBy(effect: Extract<CoreEffect, { kind: "note" | "report" | "warn" }>): readonly string[] {
  if (effect.kind === "report") {
    const { notification, problems } = effect.report;
    return problems.map((it) => `${nameOf(notification)}: ${formatProblem(it)} [${it.code}]`);
  }
  if (effect.kind !== "note") return [];
  const { note } = effect;
  if (note.kind === "parked") return [unsent(note, `${note.reason} [${note.code}]`)];
  return note.kind === "undecided" ? [unsent(note, `"when" cannot be told: ${note.reason} [ConditionFailed]`)] : [];
}

function unsent({ rule, message }: { rule: Rule; message: Message }, why: string): string {
  const { event, gitRepo, cluster } = message;
  const { namespace, name } = gitRepo.name === "" && cluster !== undefined ? cluster : gitRepo;
  return `${titleOf({ rule })} does not send ${event} of ${namespace}/${name}: ${why}`;
}

/** Which Notifications are about none of the recording's GitRepos: nothing is sent of these. `notifications` are raw objects that are valid. */
export function unselecting({
  recording,
  notifications,
}: {
  recording: Recording;
  notifications: readonly unknown[];
}): readonly string[] {
  const records = recording.changes.map(({ object }) => project(object)).filter((it) => it?.kind === "GitRepo");
  const names = [...new Set(records.map(({ namespace, name }) => `${namespace}/${name}`))].sort();
  return notifications.flatMap((object) => {
    const parsed = parseNotification(object);
    if (parsed.kind === "invalid" || records.some(compileMatcher(parsed.notification))) return [];
    const { identity, spec } = parsed.notification;
    const isHelmOpThere = records.some(({ name }) => sourceKindOf(name) === "HelmOp");
    const hint = isHelmOpThere && spec.helmOps === undefined ? '. It asks for HelmOps with "helmOps: {}" in its spec' : "";
    const where = `GitRepos ${identity.kind === "Notification" ? "of its own namespace " : ""}that fit spec.gitRepos`;
    return [
      `${nameOf(identity)} selects no GitRepo of the recording: it is about ${where}, and the recording has ${listNames(names, 0) || "none"}${hint}`,
    ];
  });
}
