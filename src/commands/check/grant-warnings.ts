import { createRepositoryPolicy } from "../../core/notification/resolving/repository-policy.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import type { Notification, NotificationProblem } from "../../core/notification/schema/notification.ts";

/** The problems that overrides have only if their namespace has no grant. For commands that cannot read the grants. */
export function findGrantWarnings(notifications: readonly Notification[]): readonly NotificationProblem[] {
  const getProblemKey = ({ notification, problem }: NotificationProblem) =>
    JSON.stringify([notification, problem.code, problem.path]);
  const certain = new Set(resolveRules(notifications).problems.map(getProblemKey));
  return resolveRules(notifications, { policy: createRepositoryPolicy([]) })
    .problems.filter((it) => !certain.has(getProblemKey(it)))
    .map(({ notification, problem }) => ({
      notification,
      problem: { ...problem, message: `If namespace ${notification.namespace} has no grant: ${problem.message}` },
    }));
}
