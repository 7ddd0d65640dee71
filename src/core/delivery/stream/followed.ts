import type { Rule } from "../../notification/rule.ts";

// A preview and an application each have a stream of their own, beside the stream of their GitRepo. `subject` tells them apart.

/** An entry of `pullRequestComment.sources`. */
export interface Source {
  readonly name: string;
  readonly repository: string;
}

export function previewSubject({ number }: { readonly number: number }): string {
  return `preview/${number}`;
}

/** Has the repository, so that nothing of a stream is sent to a repository that is no longer named. */
export function sourceSubject({ name, repository }: Source): string {
  return `source/${name}/${repository.toLowerCase()}`;
}

export function isPreview(subject: string): boolean {
  return subject.startsWith("preview/");
}

/** undefined for the subject of another kind of stream. */
export function sourceNameIn(subject: string): string | undefined {
  return subject.startsWith("source/") ? subject.split("/")[1] : undefined;
}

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

/** False for the streams of news, such as those of a bundle or a cluster. */
export function isAboutRollouts({ subject }: { readonly subject: string }): boolean {
  return subject === "" || isFollowed(subject);
}
