import type { Brief } from "../../event-schema/brief-data.ts";
import { truncate } from "../../text/truncate.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { formatNameList } from "../sentences/names.ts";

// A brief fits the strictest receiver, so no template needs to cut it. Lengths are counted after escaping for Markdown, because
// no other receiver's escaping makes a text longer.

/**
 * Discord accepts 2,000 characters. The rest is reserved for ten user mentions, a group mention, and the markup of the first
 * lines.
 */
const briefMax = 1_725;
/** An issue's title has at most 255 characters on Gitea, and 256 on GitHub. */
const headlineMax = 255;
/** Only a cause that consists mostly of markup is longer. */
const causeMax = 600;
/** A longer list of apps would hide the links below it. */
const namesMax = 900;
/** The characters that a template may put around one link. */
const linkMarkupLength = 16;

interface BriefParts extends Pick<Brief, "headline" | "cause" | "links"> {
  /** The apps to list below the cause. `nameCount` also counts the apps that are not in this list. */
  readonly names: readonly string[];
  readonly nameCount: number;
}

/** Shortens the parts of a message until they fit. The list of apps is shortened first, and then links are dropped. */
export function fitBrief(parts: BriefParts): Pick<Brief, "headline" | "cause" | "links" | "names"> {
  const headline = truncateEscaped(parts.headline, headlineMax);
  const cause = truncateEscaped(parts.cause, causeMax);
  let available = briefMax - escapedLength(headline) - escapedLength(cause);
  const links: Brief["links"] = [];
  for (const link of parts.links) {
    const length = escapedLength(link.title) + escapedLength(link.byline) + link.url.length + linkMarkupLength;
    if (length > available) continue;
    links.push(link);
    available -= length;
  }
  return { headline, cause, links, names: fitNames(parts, available) };
}

function fitNames({ names, nameCount }: BriefParts, available: number): string {
  let remaining = Math.min(namesMax, available - ` and ${nameCount} more`.length);
  const fitting = names.filter((it) => (remaining -= escapedLength(it) + ", ".length) >= 0);
  return formatNameList(fitting, nameCount, fitting.length);
}

function truncateEscaped(text: string, max: number): string {
  let kept = text;
  for (let length = Math.min(max, text.length); escapedLength(kept) > max; length -= 1) kept = truncate(text, length);
  return kept;
}

function escapedLength(text: string): number {
  return escapeMarkdown(text).length;
}
