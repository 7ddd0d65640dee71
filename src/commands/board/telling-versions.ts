import { namedLikeApp } from "../../core/app/version.ts";
import { shortName } from "../../core/history/recognised.ts";
import type { Recognised, Version } from "../../core/history/rollout-history.ts";

/**
 * Orders versions for a place that has room for few. First come those that differ among `others`, then the pin, then what is named
 * like the app. An image goes before its chart, and a sidecar's image after it.
 */
export function tellingFirst({ versions = [] }: Recognised, others: readonly Recognised[], app: string): readonly Version[] {
  const weightOf = (version: Version) => {
    const name = shortName(version);
    const alike = others.map((other) =>
      (other.versions ?? []).filter((it) => it.kind === version.kind && shortName(it) === name),
    );
    const differs = alike.some((some) => some.length > 0 && some.every((it) => it.version !== version.version));
    const isOwn = version.kind === "image" && (version.isSetInValues === true || namedLikeApp(app, [version]).length > 0);
    return 4 * Number(differs) + 2 * Number(version.kind === "pin") + Number(isOwn);
  };
  return versions.toSorted((one, other) => weightOf(other) - weightOf(one));
}
