import type { MessageRollout } from "./message.ts";

/** True if a commit has removed the GitRepo from the target (core/reconcile/occupancy.ts). Every other success has a cluster. */
export function isRemovalRollout({ phase, clusters }: Pick<MessageRollout, "phase" | "clusters">): boolean {
  return phase === "ready" && clusters.total === 0;
}
