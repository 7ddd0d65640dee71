import type { ComponentChildren } from "preact";
import { formatValuesNote } from "../../../core/fleet/values-note.ts";
import { shortenSha } from "../../../core/message/sentences/names.ts";
import { formatVersion } from "../../../core/history/display-texts.ts";
import type { CommitDescription, Version } from "../../../core/history/rollout-history.ts";
import { formatRoughDuration } from "../../explain/duration.ts";

const shortTimeFormat = new Intl.DateTimeFormat(undefined, {
  month: "short",
  day: "numeric",
  hour: "2-digit",
  minute: "2-digit",
});
const fullTimeFormat = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "long" });

export const formatLocalTime = (ms: number) => shortTimeFormat.format(ms);
export const countNoun = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;

/** A time in the user's time zone. */
export function Time({ ms, children }: { ms: number; children?: ComponentChildren }) {
  return (
    <time dateTime={new Date(ms).toISOString()} title={fullTimeFormat.format(ms)}>
      {children ?? formatLocalTime(ms)}
    </time>
  );
}

/** "for 12 min". */
export function Since({ ms }: { ms: number }) {
  return <Time ms={ms}>for {formatRoughDuration(Date.now() - ms)}</Time>;
}

export function Sha({ commit }: { commit: string }) {
  return <code class="sha">{shortenSha(commit)}</code>;
}

/** The text before a version. The tag of an unknown image gets the prefix "tag ". */
export function getVersionPrefix({ kind, name, version }: Version): string {
  return formatVersion({ kind, name, version }).slice(0, -version.length) || (kind === "image" ? "tag " : "");
}

export const formatFullVersion = (it: Version) => getVersionPrefix(it) + it.version + formatValuesNote(it);

/** The pin, charts and images of a commit; nothing if none is known. */
export function VersionList({ versions = [], listedMax = 4 }: Pick<CommitDescription, "versions"> & { listedMax?: number }) {
  if (versions.length === 0) return null;
  const others = versions.slice(listedMax).map(formatVersion);
  return (
    <ul class="versions">
      {versions.slice(0, listedMax).map((it) => (
        <li key={`${it.kind} ${it.name} ${it.version}`} title={it.name}>
          {getVersionPrefix(it)}
          <strong>{it.version}</strong>
          {formatValuesNote(it)}
        </li>
      ))}
      {others.length > 0 && <li title={others.join("\n")}>+{others.length}</li>}
    </ul>
  );
}

/** A link to the git host. The URL is untrusted, so anything but HTTP or HTTPS is shown as plain text. */
export function ExternalLink({ url, children }: { url: string; children: ComponentChildren }) {
  if (!/^https?:\/\/\S+$/i.test(url)) return <span>{children}</span>;
  return (
    <a href={url} rel="noreferrer">
      {children}
    </a>
  );
}

/** A card with a heading. */
export function Section({ id, title, aside, children }: SectionProps) {
  return (
    <section class="card" id={id} aria-labelledby={`${id}-title`}>
      <header>
        <h2 id={`${id}-title`}>{title}</h2>
        {aside}
      </header>
      {children}
    </section>
  );
}

interface SectionProps {
  readonly id: string;
  readonly title: string;
  readonly aside?: ComponentChildren;
  readonly children: ComponentChildren;
}
