import { valuesRemark } from "../fleet/values-remark.ts";
import { shortImageName } from "../fleet/version.ts";
import { limits } from "../limits.ts";
import type { BeforeAndAfter, BundleChange, Changes } from "../rollout/bundle-changes.ts";
import { cut } from "../template/cut.ts";
import type { CommentRow } from "./comment-row.ts";
import { nameText } from "./comment-words.ts";
import { listNames, shortSha } from "./names.ts";

/**
 * The lists of changed bundles, in Markdown. The targets of a GitRepo share a list if they got the same. The verbs are in the
 * present, which is also true of a rollout that fails or waits.
 */
export function changeLists(rows: readonly CommentRow[], { namesPlace }: { namesPlace: boolean }): string[] {
  const listed = rows.flatMap((row) => {
    const items = row.changes === undefined ? [] : itemsOf(row.changes);
    const isShared = (row.owners?.length ?? 0) > 1 || row.sharedWith !== undefined;
    return items.length === 0 ? [] : [{ row, isShared, list: items.map((it) => `- ${it}\n`).join("") }];
  });
  const groups = Map.groupBy(listed, ({ row, isShared, list }) => JSON.stringify([row.gitRepo, isShared, list]));
  return [...groups.values()].map((group) => {
    const [{ row, isShared, list }] = group as [(typeof group)[number]];
    const targets = group.map((it) => it.row.target).filter((it) => it !== "");
    const place = `${nameText(row.gitRepo)}${targets.length === 0 ? "" : ` (${nameText(listNames(targets, 0))})`}`;
    const heading = `The rollout${namesPlace ? ` of ${place}` : ""}${isShared ? ", which also has changes of others," : ""}`;
    return `${heading}\n${list}`;
  });
}

/** Removals come first, because they can lose data. */
function itemsOf({ added, changed, removed, addedCount, changedCount, removedCount }: Changes): string[] {
  const more = (listed: readonly BundleChange[], count: number, item: (bundles: string) => string) => {
    const left = count - listed.length;
    return left > 0 ? [item(left === 1 ? "1 more bundle" : `${left} more bundles`)] : [];
  };
  return [
    ...removed.map(removal),
    ...more(removed, removedCount, (bundles) => `🗑️ **removes ${bundles}**`),
    ...added.map((it) => `adds ${code(it.name)}${versions(it)}`),
    ...more(added, addedCount, (bundles) => `adds ${bundles}`),
    ...changed.map((it) => `changes ${code(it.name)}${versions(it)}`),
    ...more(changed, changedCount, (bundles) => `changes ${bundles}`),
  ];
}

function removal({ name, keepsResources }: BundleChange): string {
  if (keepsResources !== true) return `🗑️ **removes ${code(name)}**`;
  return `⚠️ **leaves ${code(name)} no longer managed**: its resources stay on the clusters`;
}

/** `: chart 1.2.0 → 1.3.0, image web 2.0 → 2.1, cart 1d0c3e2 → 4f2a91c`, with only the values that differ. */
function versions({ chartVersion, images = [], sources = [] }: BundleChange): string {
  const moves = [
    ...(chartVersion === undefined ? [] : move("chart", chartVersion, (it) => it)),
    ...images.flatMap((it) =>
      move(`image ${shortImageName(it.name)}`.trimEnd(), it, (tag) => tag).map((text) => text + valuesRemark(it)),
    ),
    ...sources.flatMap((it) => move(it.name, it, shortSha)),
  ];
  return moves.length === 0 ? "" : `: ${moves.join(", ")}`;
}

function move(name: string, { before, after }: BeforeAndAfter, shorten: (value: string) => string): string[] {
  if (before === after || after === "") return [];
  return [`${nameText(name)} ${before === "" ? "" : `${code(shorten(before))} → `}${code(shorten(after))}`];
}

/** A code span, in which a host links nothing. A text that could leave the span is escaped instead. */
function code(text: string): string {
  return /^[\w.+:@-]+$/.test(text) ? `\`${cut(text, limits.nameInCommentMax)}\`` : nameText(text);
}
