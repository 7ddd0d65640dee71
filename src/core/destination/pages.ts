import { isFullSha } from "../git/cherry-pick-trailers.ts";
import type { Repository } from "../git/relation.ts";
import type { HostUrls } from "./host.ts";
import { type HostName, hostNames, hosts } from "./hosts.ts";

/** The web pages of one server. */
export interface HostPages extends Pick<HostUrls, "webUrl"> {
  readonly host: HostName;
}

/** The pages of a public server, which need no configuration; undefined for any other. */
export function findPublicPages({ host: hostname }: Repository): HostPages | undefined {
  const host = hostNames.find((it) => hosts[it].publicHost === hostname);
  return host && { host, webUrl: `https://${hostname}` };
}

/**
 * The repository's path on its server, such as `acme/shop`. A server can be installed below a prefix, which is removed: its HTTPS
 * addresses begin with that prefix, and its SSH addresses do not.
 */
export function getRepositoryPath({ owner, name }: Repository, { webUrl }: Pick<HostUrls, "webUrl">): string {
  const prefix = `${new URL(webUrl).pathname.slice(1)}/`;
  return `${owner.startsWith(prefix) ? owner.slice(prefix.length) : owner}/${name}`;
}

/** The URL of one commit's page, or of the page that compares two commits. "" unless all are full SHAs. */
export function formatCommitPageUrl(
  commits: readonly string[],
  { repository, pages }: { repository: Repository; pages: HostPages },
): string {
  if (!commits.every(isFullSha)) return "";
  const page = commits.length === 1 ? "commit" : "compare";
  // A round bracket would end a link in Markdown.
  const path = encodeURI(getRepositoryPath(repository, pages)).replaceAll("(", "%28").replaceAll(")", "%29");
  return `${pages.webUrl}/${path}${hosts[pages.host].pagesPath}/${page}/${commits.join("...")}`;
}
