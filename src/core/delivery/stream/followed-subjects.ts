import type { Rule } from "../../notification/rule.ts";

// A comment can also follow the pull request of a preview, or the source repository of an application. Each has its own stream in
// addition to the GitRepo's stream, with a different `subject`.

/** An entry of `pullRequestComment.sources`. */
export interface CommentSource {
  readonly name: string;
  readonly repository: string;
}

export function toPreviewSubject({ number }: { readonly number: number }): string {
  return `preview/${number}`;
}

/** The subject of a source's stream. It includes the repository, so that the stream ends when the source names another one. */
export function toSourceSubject({ name, repository }: CommentSource): string {
  return `source/${name}/${repository.toLowerCase()}`;
}

export function isPreviewSubject(subject: string): boolean {
  return subject.startsWith("preview/");
}

/** The source's name in a subject from `toSourceSubject`; undefined for any other subject. */
export function parseSubjectSourceName(subject: string): string | undefined {
  return subject.startsWith("source/") ? subject.split("/")[1] : undefined;
}

/** True for the subject of a preview's or a source's stream. */
export function isFollowedSubject(subject: string): boolean {
  return isPreviewSubject(subject) || parseSubjectSourceName(subject) !== undefined;
}

export function listRuleSources({ config }: Rule): readonly CommentSource[] {
  return "sources" in config ? Object.entries(config.sources ?? {}).map(([name, repository]) => ({ name, repository })) : [];
}

export function shouldFollowPreviews({ config }: Rule): boolean {
  return "previews" in config && config.previews === true;
}

export function shouldFollowCherryPicks({ config }: Rule): boolean {
  return "cherryPicks" in config && config.cherryPicks === true;
}

export function shouldFollowSubject(rule: Rule, subject: string): boolean {
  if (isPreviewSubject(subject)) return shouldFollowPreviews(rule);
  return listRuleSources(rule).some((it) => toSourceSubject(it) === subject);
}

/** True if the stream reports rollouts. False for the streams of other events, such as those about a bundle or a cluster. */
export function isAboutRollouts({ subject }: { readonly subject: string }): boolean {
  return subject === "" || isFollowedSubject(subject);
}
