import type { AppVersion } from "../app/version.ts";
import { valuesRemark } from "../fleet/values-remark.ts";
import type { CurrentCommit, LastChange, Recognised, RolloutHistory, Version } from "./rollout-history.ts";

type Titled = Recognised & Pick<CurrentCommit, "commit" | "title">;

/**
 * The title to show for a stage's commit. If the GitRepo reads only some folders, the commit's title may be about another app.
 */
export function titleOf({ lastChange, title }: Titled, { paths }: Pick<RolloutHistory, "paths">): string {
  return lastChange === undefined ? (paths === undefined ? plainTitle({ title }) : "") : plainTitle(lastChange);
}

/**
 * A title without what git and the host have added. Gitea's `Revert "Merge pull request 'Tea' (#4) from tea into main"` is
 * `Revert "Tea"`, and a squashed pull request does not repeat its own number.
 */
export function plainTitle({ title, number }: Pick<LastChange, "title" | "number">): string {
  const [opening, ...quoted] = title.split("Merge pull request '");
  const inner = quoted.join("").split(/' \(#\d+\) from \S{1,255} into [^\s"']{1,255}/);
  const plain = inner.length === quoted.length + 1 ? `${opening}${inner.join("")}` : title;
  const own = ` (#${number})`;
  return plain.endsWith(own) ? plain.slice(0, -own.length) : plain;
}

/** `#12`, or `!12` on GitLab; "" for a push. */
export function numberText({ number, url }: Pick<LastChange, "number" | "url">): string {
  return number === undefined ? "" : `${url.includes("/merge_requests/") ? "!" : "#"}${number}`;
}

/** The name of an image or a chart without its registry, which often differs between stages. */
export function shortName({ name }: Pick<Version, "name">): string {
  return name.split(/[/ ]/).at(-1) ?? "";
}

/** `2.4.1`, or `chart 1.2.0` for a version that is not the app's own. */
export function appVersionText({ of, version }: AppVersion): string {
  return of === undefined ? version : `${of} ${version}`;
}

/** A pin is `v2`, a chart `chart shop 1.2.0`, and an image `web:1.2.0`. */
export function versionText(it: Version): string {
  if (it.kind === "pin") return it.version;
  if (it.kind === "chart") return ["chart", shortName(it), it.version].filter(Boolean).join(" ");
  return [shortName(it), it.version].filter(Boolean).join(it.version.includes(":") ? "@" : ":") + valuesRemark(it);
}
