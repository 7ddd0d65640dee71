import { formatValuesNote } from "../../fleet/values-note.ts";
import { getShortImageName } from "../../fleet/image-name.ts";
import { limits } from "../../limits.ts";
import type { BeforeAndAfter, BundleChange, RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { joinWithAnd } from "../sentences/app-text.ts";
import type { CommentRow } from "./comment-row.ts";
import { type RowNamer, formatCodeSpan, formatMarkdownName } from "./comment-names.ts";
import { shortenSha } from "../sentences/names.ts";

/**
 * Lists the changes that the first line does not show, in Markdown. Rows with equal changes share a list. The verbs are in the
 * present tense ("adds"), so that they also fit a rollout that fails or waits.
 */
export function formatChangeLists(rows: readonly CommentRow[], getRowName: RowNamer): string[] {
  const listed = rows.flatMap((row) => {
    if (row.changes === undefined) return [];
    const images = listOnlyImages(row.changes);
    const items = images.length > 0 ? [images.join(", ")] : listChangeItems(row.changes);
    const imagesTitle = images.length === 1 ? "Image" : "Images";
    const title = images.length === 0 ? "Changes" : imagesTitle;
    const isShared = (row.owners?.length ?? 0) > 1 || row.sharedWith !== undefined;
    const list = items.length === 1 ? ` ${items.join()}` : items.map((it) => `\n- ${it}`).join("");
    return items.length === 0 ? [] : [{ row, title, text: `${isShared ? " (including other commits)" : ""}:${list}\n` }];
  });
  return [...Map.groupBy(listed, (it) => it.title + it.text).values()].flatMap((same) => {
    const where = same.length < rows.length ? ` in ${escapeMarkdown(joinWithAnd(same.map((it) => getRowName(it.row))))}` : "";
    return same.slice(0, 1).map(({ title, text }) => title + where + text);
  });
}

/** `web 2.0 → 2.1` for each image, if one bundle has changed and nothing but its images has a new version; otherwise empty. */
function listOnlyImages({ changed: [only], addedCount, changedCount, removedCount }: RolloutChanges): string[] {
  if (only === undefined || addedCount + changedCount + removedCount > 1) return [];
  return formatVersionChanges({ ...only, images: [] }) === "" ? listImages(only, "") : [];
}

function listImages({ images = [] }: BundleChange, prefix: string): string[] {
  return images.flatMap((it) =>
    formatValueChange(`${prefix}${getShortImageName(it.name)}`.trimEnd(), it, (tag) => tag).map(
      (text) => text.trimStart() + formatValuesNote(it),
    ),
  );
}

/** Removals come first, because they can lose data. */
function listChangeItems({ added, changed, removed, addedCount, changedCount, removedCount }: RolloutChanges): string[] {
  const isOnlyChanged = addedCount + removedCount === 0;
  // The first line already names up to three changed apps, so without new versions a list would add nothing.
  if (isOnlyChanged && changedCount <= limits.namesInDescriptionMax && changed.every((it) => formatVersionChanges(it) === ""))
    return [];
  if (isOnlyChanged && changedCount === 1) return changed.map((it) => formatVersionChanges(it).slice(": ".length));
  const formatRemainder = (listed: readonly BundleChange[], count: number, item: (bundles: string) => string) => {
    const remaining = count - listed.length;
    return remaining > 0 ? [item(remaining === 1 ? "1 more bundle" : `${remaining} more bundles`)] : [];
  };
  const formatApp = createAppFormatter([...removed, ...added, ...changed]);
  return [
    ...removed.map((it) => formatRemoval(it, formatApp(it))),
    ...formatRemainder(removed, removedCount, (bundles) => `🗑️ **removes ${bundles}**`),
    ...added.map((it) => `adds ${formatApp(it)}${formatVersionChanges(it)}`),
    ...formatRemainder(added, addedCount, (bundles) => `adds ${bundles}`),
    ...changed.map((it) => `changes ${formatApp(it)}${formatVersionChanges(it)}`),
    ...formatRemainder(changed, changedCount, (bundles) => `changes ${bundles}`),
  ];
}

/** Names each bundle by its app. If two names would be equal, as when an app's folder has moved, the Bundle's name is added. */
function createAppFormatter(all: readonly BundleChange[]): (change: BundleChange) => string {
  const formatName = ({ name, app }: BundleChange) =>
    formatCodeSpan(app?.name ?? name) + (app?.stage ? ` in ${formatMarkdownName(app.stage)}` : "");
  const hasDuplicate = (change: BundleChange) =>
    all.some((it) => it.name !== change.name && formatName(it) === formatName(change));
  return (change) => formatName(change) + (hasDuplicate(change) ? ` (Bundle ${formatCodeSpan(change.name)})` : "");
}

function formatRemoval({ keepsResources }: BundleChange, app: string): string {
  if (keepsResources !== true) return `🗑️ **removes ${app}**`;
  return `⚠️ **stops managing ${app}**: its resources are kept on the clusters`;
}

/** `: chart 1.2.0 → 1.3.0, image web 2.0 → 2.1, cart 1d0c3e2 → 4f2a91c`, with only the values that differ. */
function formatVersionChanges(change: BundleChange): string {
  const { chartVersion, sources = [] } = change;
  const changes = [
    ...(chartVersion === undefined ? [] : formatValueChange("chart", chartVersion, (it) => it)),
    ...listImages(change, "image "),
    ...sources.flatMap((it) => formatValueChange(it.name, it, shortenSha)),
  ];
  return changes.length === 0 ? "" : `: ${changes.join(", ")}`;
}

function formatValueChange(name: string, { before, after }: BeforeAndAfter, shorten: (value: string) => string): string[] {
  if (before === after || after === "") return [];
  const previous = before === "" ? "" : `${formatCodeSpan(shorten(before))} → `;
  return [`${formatMarkdownName(name)} ${previous}${formatCodeSpan(shorten(after))}`];
}
