import { hash } from "node:crypto";
import type { RolloutHistory } from "./rollout-history.ts";

/** A history as it is stored, with the fields that only its writer needs. */
export interface StoredHistory {
  readonly history: RolloutHistory;
  /** The last message that changed the history. */
  readonly last: { readonly writer: string; readonly sequence: number; readonly createdMs: number };
  /** When it was found that no stream writes the history any more. Absent while a stream does. */
  readonly unkeptMs?: number | undefined;
}

export type HistoryIdentity = Pick<RolloutHistory, "namespace" | "gitRepo" | "target">;

/** A name has at most 253 characters. This leaves room for a target and a hash. */
const gitRepoInNameMax = 170;

/**
 * The name of the Kubernetes object: `shop`, or `shop.staging`. A GitRepo's name may have dots too, so such a name gets a hash
 * as a third part.
 */
export function toHistoryName({ gitRepo, target }: Omit<HistoryIdentity, "namespace">): string {
  const parts = target === "" ? [gitRepo] : [gitRepo, target];
  if (parts.every((it) => /^[a-z0-9]([-a-z0-9]{0,168}[a-z0-9])?$/.test(it))) return parts.join(".");
  const toSlug = (text: string) =>
    text
      .toLowerCase()
      .replaceAll(/[^a-z0-9]+/g, "-")
      .slice(0, gitRepoInNameMax)
      .replaceAll(/^-|-$/g, "") || "all";
  return [toSlug(gitRepo), toSlug(target), hash("sha256", parts.join("/"), "hex").slice(0, 10)].join(".");
}

/** The history as readers see it. If no stream writes it any more, its state is "unknown", because it may be out of date. */
export function toReaderHistory({ history, unkeptMs }: StoredHistory): RolloutHistory {
  if (unkeptMs === undefined) return history;
  const clusters = { total: 0, ready: 0, failed: 0, offline: 0 };
  const cause = "No Notification records this history anymore";
  const current = { ...history.current, state: "unknown", sinceMs: unkeptMs, clusters, cause } as const;
  return { ...history, current, running: undefined, gate: undefined };
}
