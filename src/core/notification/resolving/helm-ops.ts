import { helmOpNameOf } from "../../fleet/helm-op.ts";
import type { Notification } from "../schema/notification.ts";
import type { Problem, Rule } from "../rule.ts";
import type { WrittenSpec } from "../schema/written-target.ts";
import { isWebhook } from "../../destination/kinds.ts";

/** Only webhooks report HelmOps, because a chart has no commit. */
export function canReport({ config }: Rule, gitRepo: { readonly name: string }): boolean {
  return isWebhook(config) || helmOpNameOf(gitRepo.name) === null;
}

/** Reports a problem if a Notification selects HelmOps but has no webhook. */
export function unreportedHelmOps({ spec }: Notification, above: WrittenSpec | null): readonly Problem[] {
  if (spec.helmOps === undefined) return [];
  const levels: readonly (WrittenSpec | null)[] = [spec, above];
  const written = levels.flatMap((it) => [it, ...(it?.targets ?? [])]).flatMap((it) => it?.destinations ?? []);
  if (written.some((it) => it.webhook !== undefined)) return [];
  const message =
    "HelmOps are reported only to webhooks, because a chart has no commit. Add a destination with a webhook, or remove helmOps.";
  return [{ code: "UnusedField", path: ["spec", "helmOps"], message }];
}
