import type { ComponentChildren } from "preact";
import { valuesRemark } from "../../../core/fleet/values-remark.ts";
import { shortSha } from "../../../core/message/sentences/names.ts";
import { versionText } from "../../../core/history/recognised.ts";
import type { Recognised, Version } from "../../../core/history/rollout-history.ts";
import { duration } from "../../explain/duration.ts";

const dayAndTime = new Intl.DateTimeFormat(undefined, { month: "short", day: "numeric", hour: "2-digit", minute: "2-digit" });
const inFull = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "long" });

export const timeText = (ms: number) => dayAndTime.format(ms);
export const counted = (count: number, what: string) => `${count} ${what}${count === 1 ? "" : "s"}`;

/** A time in the reader's zone. */
export function Time({ ms, children }: { ms: number; children?: ComponentChildren }) {
  return (
    <time dateTime={new Date(ms).toISOString()} title={inFull.format(ms)}>
      {children ?? timeText(ms)}
    </time>
  );
}

/** "for 12 min". */
export function Since({ ms }: { ms: number }) {
  return <Time ms={ms}>for {duration(Date.now() - ms)}</Time>;
}

export function Sha({ commit }: { commit: string }) {
  return <code class="sha">{shortSha(commit)}</code>;
}

/** What stands before a version. A tag whose image is not known still says what it is. */
export function prefixOf({ kind, name, version }: Version): string {
  return versionText({ kind, name, version }).slice(0, -version.length) || (kind === "image" ? "tag " : "");
}

export const fullText = (it: Version) => prefixOf(it) + it.version + valuesRemark(it);

/** The pin, charts and images of a commit; nothing if none is known. */
export function Versions({ versions = [], listedMax = 4 }: Pick<Recognised, "versions"> & { listedMax?: number }) {
  if (versions.length === 0) return null;
  const others = versions.slice(listedMax).map(versionText);
  return (
    <ul class="versions">
      {versions.slice(0, listedMax).map((it) => (
        <li key={`${it.kind} ${it.name} ${it.version}`} title={it.name}>
          {prefixOf(it)}
          <strong>{it.version}</strong>
          {valuesRemark(it)}
        </li>
      ))}
      {others.length > 0 && <li title={others.join("\n")}>+{others.length}</li>}
    </ul>
  );
}

/** A link to the git host. The address is untrusted, so anything but a web address gives plain text. */
export function Outside({ url, children }: { url: string; children: ComponentChildren }) {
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
