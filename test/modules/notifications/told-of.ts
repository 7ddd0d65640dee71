import { parse } from "yaml";
import { parseNotification } from "../../../src/core/notification/schema/parse-notification.ts";
import { formatProblem } from "../../../src/core/notification/schema/problem.ts";
import { resolveRules } from "../../../src/core/notification/resolving/resolve.ts";
import type { Problem } from "../../../src/core/notification/rule.ts";

/** All problems of a Notification in YAML, assuming that no other Notification exists. */
export function problemsOf(yaml: string): readonly Problem[] {
  const parsed = parseNotification(parse(yaml));
  if (parsed.kind === "invalid") return parsed.problems;
  return resolveRules([parsed.notification]).problems.map((it) => it.problem);
}

/** `code path: message`, one line for each problem. */
export function toldOf(yaml: string): string {
  return problemsOf(yaml)
    .map((it) => `${it.code} ${formatProblem(it)}`)
    .join("\n");
}
