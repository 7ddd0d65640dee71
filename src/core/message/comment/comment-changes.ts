import { valuesRemark } from "../../fleet/values-remark.ts";
import { shortImageName } from "../../fleet/image-name.ts";
import { limits } from "../../limits.ts";
import type { BeforeAndAfter, BundleChange, Changes } from "../../verdict/bundles/bundle-changes.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { enumerated } from "../sentences/app-words.ts";
import type { CommentRow } from "./comment-row.ts";
import { type RowNaming, codeText, nameText } from "./comment-words.ts";
import { shortSha } from "../sentences/names.ts";

/**
 * Lists the changes that the first line does not show, in Markdown. Rows with equal changes share a list. The verbs are in the
 * present tense ("adds"), so that they also fit a rollout that fails or waits.
 */
export function changeLists(rows: readonly CommentRow[], nameOf: RowNaming): string[] {
  const listed = rows.flatMap((row) => {
    if (row.changes === undefined) return [];
    const images = listOnlyImages(row.changes);
    const items = images.length > 0 ? [images.join(", ")] : itemsOf(row.changes);
    const title = images.length === 0 ? "Changes" : images.length === 1 ? "Image" : "Images";
    const isShared = (row.owners?.length ?? 0) > 1 || row.sharedWith !== undefined;
    const list = items.length === 1 ? ` ${items.join()}` : items.map((it) => `\n- ${it}`).join("");
    return items.length === 0 ? [] : [{ row, title, text: `${isShared ? " (including other commits)" : ""}:${list}\n` }];
  });
  return [...Map.groupBy(listed, (it) => it.title + it.text).values()].flatMap((same) => {
    const where = same.length < rows.length ? ` in ${escapeMarkdown(enumerated(same.map((it) => nameOf(it.row))))}` : "";
    return same.slice(0, 1).map(({ title, text }) => title + where + text);
  });
}

/** `web 2.0 → 2.1` for each image, if one bundle has changed and nothing but its images has a new version; otherwise empty. */
function listOnlyImages({ changed: [only], addedCount, changedCount, removedCount }: Changes): string[] {
  if (only === undefined || addedCount + changedCount + removedCount > 1) return [];
  return versions({ ...only, images: [] }) === "" ? listImages(only, "") : [];
}

function listImages({ images = [] }: BundleChange, prefix: string): string[] {
  return images.flatMap((it) =>
    move(`${prefix}${shortImageName(it.name)}`.trimEnd(), it, (tag) => tag).map((text) => text.trimStart() + valuesRemark(it)),
  );
}

/** Removals come first, because they can lose data. */
function itemsOf({ added, changed, removed, addedCount, changedCount, removedCount }: Changes): string[] {
  const isOnlyChanged = addedCount + removedCount === 0;
  // The first line names up to three apps.
  if (isOnlyChanged && changedCount <= limits.namesInDescriptionMax && changed.every((it) => versions(it) === "")) return [];
  if (isOnlyChanged && changedCount === 1) return changed.map((it) => versions(it).slice(": ".length));
  const more = (listed: readonly BundleChange[], count: number, item: (bundles: string) => string) => {
    const left = count - listed.length;
    return left > 0 ? [item(left === 1 ? "1 more bundle" : `${left} more bundles`)] : [];
  };
  const appOf = appNaming([...removed, ...added, ...changed]);
  return [
    ...removed.map((it) => removal(it, appOf(it))),
    ...more(removed, removedCount, (bundles) => `🗑️ **removes ${bundles}**`),
    ...added.map((it) => `adds ${appOf(it)}${versions(it)}`),
    ...more(added, addedCount, (bundles) => `adds ${bundles}`),
    ...changed.map((it) => `changes ${appOf(it)}${versions(it)}`),
    ...more(changed, changedCount, (bundles) => `changes ${bundles}`),
  ];
}

/** Names each bundle by its app. If two names would be equal, as when an app's folder has moved, the Bundle's name is added. */
function appNaming(all: readonly BundleChange[]): (change: BundleChange) => string {
  const textOf = ({ name, app }: BundleChange) => codeText(app?.name ?? name) + (app?.stage ? ` in ${nameText(app.stage)}` : "");
  const hasTwin = (change: BundleChange) => all.some((it) => it.name !== change.name && textOf(it) === textOf(change));
  return (change) => textOf(change) + (hasTwin(change) ? ` (Bundle ${codeText(change.name)})` : "");
}

function removal({ keepsResources }: BundleChange, app: string): string {
  if (keepsResources !== true) return `🗑️ **removes ${app}**`;
  return `⚠️ **stops managing ${app}**: its resources are kept on the clusters`;
}

/** `: chart 1.2.0 → 1.3.0, image web 2.0 → 2.1, cart 1d0c3e2 → 4f2a91c`, with only the values that differ. */
function versions(change: BundleChange): string {
  const { chartVersion, sources = [] } = change;
  const moves = [
    ...(chartVersion === undefined ? [] : move("chart", chartVersion, (it) => it)),
    ...listImages(change, "image "),
    ...sources.flatMap((it) => move(it.name, it, shortSha)),
  ];
  return moves.length === 0 ? "" : `: ${moves.join(", ")}`;
}

function move(name: string, { before, after }: BeforeAndAfter, shorten: (value: string) => string): string[] {
  if (before === after || after === "") return [];
  return [`${nameText(name)} ${before === "" ? "" : `${codeText(shorten(before))} → `}${codeText(shorten(after))}`];
}
