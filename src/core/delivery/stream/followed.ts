import type { Rule } from "../../notification/rule.ts";

// A comment can also follow the pull request of a preview, or the source repository of an application. Each has a separate stream
// beside the GitRepo's stream, with another `subject`.

/** An entry of `pullRequestComment.sources`. */
export interface Source {
  readonly name: string;
  readonly repository: string;
}

export function previewSubject({ number }: { readonly number: number }): string {
  return `preview/${number}`;
}

/** The subject of a source's stream. It includes the repository, so that the stream ends when the source names another one. */
export function sourceSubject({ name, repository }: Source): string {
  return `source/${name}/${repository.toLowerCase()}`;
}

export function isPreview(subject: string): boolean {
  return subject.startsWith("preview/");
}

/** The source's name in a subject from `sourceSubject`; undefined for any other subject. */
export function sourceNameIn(subject: string): string | undefined {
  return subject.startsWith("source/") ? subject.split("/")[1] : undefined;
}

/** True for the subject of a preview's or a source's stream. */
export function isFollowed(subject: string): boolean {
  return isPreview(subject) || sourceNameIn(subject) !== undefined;
}

export function sourcesOf({ config }: Rule): readonly Source[] {
  return "sources" in config ? Object.entries(config.sources ?? {}).map(([name, repository]) => ({ name, repository })) : [];
}

export function asksForPreviews({ config }: Rule): boolean {
  return "previews" in config && config.previews === true;
}

export function asksForOriginals({ config }: Rule): boolean {
  return "cherryPicks" in config && config.cherryPicks === true;
}

export function asksToFollow(rule: Rule, subject: string): boolean {
  if (isPreview(subject)) return asksForPreviews(rule);
  return sourcesOf(rule).some((it) => sourceSubject(it) === subject);
}

/** True if the stream reports rollouts. False for the streams of other events, such as those about a bundle or a cluster. */
export function isAboutRollouts({ subject }: { readonly subject: string }): boolean {
  return subject === "" || isFollowed(subject);
}
