import type { Version } from "../fleet/version.ts";
import type { PastRollout } from "./rollout-history.ts";

/** Lists first the images that were updated by the last rollout that updated any, and sets their `isMoved` for scripts. */
export function withMovedFirst<Known extends { readonly versions?: readonly Version[] | undefined }>(
  known: Known,
  rollouts: readonly Pick<PastRollout, "changes">[],
): Known {
  const all = known.versions?.map(({ isMoved: _isMoved, ...it }) => it) ?? [];
  const images = all.filter((it) => it.kind === "image");
  if (new Set(images.map((it) => it.name)).size < 2) return known;
  const replacements = rollouts.map(({ changes }) => changes?.changed.flatMap((it) => it.images ?? []).filter((it) => it.before));
  const last = replacements.find((it) => it?.length) ?? [];
  const moved = images.filter(({ name, version }) => last.some((it) => it.name === name && it.after === version));
  const versions = [
    ...all.filter((it) => it.kind !== "image"),
    ...moved.map((it) => ({ ...it, isMoved: true })),
    ...images.filter((it) => !moved.includes(it)),
  ];
  return { ...known, versions };
}
