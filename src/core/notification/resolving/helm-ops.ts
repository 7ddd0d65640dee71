import { getHelmOpName } from "../../fleet/helm-op.ts";
import type { Notification } from "../schema/notification.ts";
import type { Problem, Rule } from "../rule.ts";
import type { LevelSpec } from "../schema/target-spec.ts";
import { isOnHost } from "../../destination/kinds.ts";

/** Only webhooks and histories report HelmOps, because a chart has no commit. */
export function canReportSource({ config }: Rule, gitRepo: { readonly name: string }): boolean {
  return !isOnHost(config) || getHelmOpName(gitRepo.name) === null;
}

/** Reports a problem if a Notification selects HelmOps but has neither a webhook nor a history. */
export function checkHelmOpDestinations({ spec }: Notification, above: readonly LevelSpec[]): readonly Problem[] {
  if (spec.helmOps === undefined) return [];
  const levels: readonly LevelSpec[] = [spec, ...above];
  const destinations = levels.flatMap((it) => [it, ...(it.targets ?? [])]).flatMap((it) => it.destinations ?? []);
  if (destinations.some((it) => it.webhook !== undefined || it.history !== undefined)) return [];
  const message =
    "HelmOps are reported only to webhook and history destinations, because a chart has no commit. Add such a destination, or remove helmOps.";
  return [{ code: "UnusedField", path: ["spec", "helmOps"], message }];
}
