import { getGitHubUrlsByHost } from "../../core/destination/hosts/github-urls.ts";
import { findHostRecipe } from "../../core/destination/no-account.ts";
import { getSourceKind } from "../../core/fleet/helm-op.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { parseRepository } from "../../core/git/parse-repository.ts";
import type { Repository } from "../../core/git/relation.ts";
import type { HelmValues } from "../helm-options.ts";

/** A server that GitRepos read from. */
export interface DetectedGitHost {
  readonly host: string;
  /** Guessed from the URL, because the server is not queried; null if the URL gives no hint. */
  readonly product: string | null;
  /** Its web URL, without any credentials; "" if the host name is invalid. */
  readonly url: string;
  /** The chart's values that make it the install's host; null if the product is not known. */
  readonly values: HelmValues | null;
  readonly gitRepos: readonly GitRepoRecord[];
}

/** The hosts, those with the most GitRepos first. A HelmOp has none. */
export function detectGitHosts(gitRepos: readonly GitRepoRecord[]): readonly DetectedGitHost[] {
  const parsed = gitRepos.flatMap((gitRepo) => {
    const repository = getSourceKind(gitRepo.name) === "GitRepo" ? parseRepository(gitRepo.repo) : null;
    return repository === null ? [] : { gitRepo, repository };
  });
  const hosts = [...Map.groupBy(parsed, (it) => it.repository.host)].flatMap(([host, group]): DetectedGitHost | [] => {
    const ownGitRepos = group.map((it) => it.gitRepo);
    // A tenant chooses the URL, and the chart would reject this one.
    if (!/^[a-z0-9.-]+$/.test(host)) return { host, url: "", product: null, values: null, gitRepos: ownGitRepos };
    const web = group
      .map((it) => URL.parse(it.gitRepo.repo))
      .find((it) => it?.protocol.startsWith("http") && it.hostname === host);
    const url = web?.origin ?? `https://${host}`;
    return group[0] === undefined ? [] : { host, url, ...guessProduct(group[0].repository, url), gitRepos: ownGitRepos };
  });
  return hosts.sort((one, other) => other.gitRepos.length - one.gitRepos.length || (one.host < other.host ? -1 : 1));
}

function guessProduct(repository: Repository, url: string): Pick<DetectedGitHost, "product" | "values"> {
  const { host } = repository;
  const recipe = findHostRecipe(repository);
  if (recipe !== null) return { product: recipe.title, values: { "github.enabled": false } };
  if (getGitHubUrlsByHost(host).hosts.has("github.com")) return { product: "GitHub", values: {} };
  if (/github|(?:^|\.)ghe\./.test(host))
    return { product: "GitHub Enterprise", values: { "env.GHE_HOST": URL.parse(url)?.host ?? host } };
  if (host.includes("gitlab")) return { product: "GitLab", values: { "gitlab.apiUrl": url } };
  if (/gitea|forgejo|codeberg/.test(host)) return { product: "Gitea", values: { "gitea.apiUrl": url } };
  return { product: null, values: null };
}

export function describeUnknownHost({ host, url }: DetectedGitHost): string {
  return `If ${host} is Gitea or GitLab, set gitea.apiUrl or gitlab.apiUrl to ${url || "its URL"}. If it is GitHub Enterprise, set env.GHE_HOST.`;
}
