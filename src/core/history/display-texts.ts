import type { AppVersion } from "../app/version.ts";
import { formatValuesNote } from "../fleet/values-note.ts";
import type { CurrentCommit, LastChange, CommitDescription, RolloutHistory, Version } from "./rollout-history.ts";

type TitledCommit = CommitDescription & Pick<CurrentCommit, "commit" | "title">;

/**
 * The title to show for a stage's commit. If the GitRepo reads only some folders, the commit's title may be about another app.
 */
export function getDisplayTitle({ lastChange, title }: TitledCommit, { paths }: Pick<RolloutHistory, "paths">): string {
  if (lastChange !== undefined) return cleanUpTitle(lastChange);
  return paths === undefined ? cleanUpTitle({ title }) : "";
}

/**
 * A title without what git and the host have added. Gitea's `Revert "Merge pull request 'Tea' (#4) from tea into main"` is
 * `Revert "Tea"`, and a squashed pull request does not repeat its own number.
 */
export function cleanUpTitle({ title, number }: Pick<LastChange, "title" | "number">): string {
  const [prefix, ...quoted] = title.split("Merge pull request '");
  const inner = quoted.join("").split(/' \(#\d+\) from \S{1,255} into [^\s"']{1,255}/);
  const plain = inner.length === quoted.length + 1 ? `${prefix}${inner.join("")}` : title;
  const numberSuffix = ` (#${number})`;
  return plain.endsWith(numberSuffix) ? plain.slice(0, -numberSuffix.length) : plain;
}

/** `#12`, or `!12` on GitLab; "" for a push. */
export function formatChangeNumber({ number, url }: Pick<LastChange, "number" | "url">): string {
  return number === undefined ? "" : `${url.includes("/merge_requests/") ? "!" : "#"}${number}`;
}

/** The name of an image or a chart without its registry, which often differs between stages. */
export function getArtifactName({ name }: Pick<Version, "name">): string {
  return name.split(/[/ ]/).at(-1) ?? "";
}

/** `2.4.1`, or `chart 1.2.0` for a version that is not the app's own. */
export function formatHistoryAppVersion({ of, version }: AppVersion): string {
  return of === undefined ? version : `${of} ${version}`;
}

/** A pin is `v2`, a chart `chart shop 1.2.0`, and an image `web:1.2.0`. */
export function formatVersion(it: Version): string {
  if (it.kind === "pin") return it.version;
  if (it.kind === "chart") return ["chart", getArtifactName(it), it.version].filter(Boolean).join(" ");
  return [getArtifactName(it), it.version].filter(Boolean).join(it.version.includes(":") ? "@" : ":") + formatValuesNote(it);
}
