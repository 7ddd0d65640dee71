import { limits } from "../limits.ts";
import type { Repository } from "./relation.ts";

/** `user@host:path`: git's scp-like form; a colon followed by `//` is a URL instead. */
const scpLike = /^(?:[^@/\s]+@)?([A-Za-z0-9.-]+):(?!\/\/)(.+)$/;
const schemes = new Set(["http:", "https:", "ssh:", "git:", "git+ssh:", "git+https:"]);
/**
 * One decoded path segment. Bitbucket writes a user as `~name`. Names on Azure DevOps can have spaces, brackets and all visible
 * Unicode characters. Characters that end or escape a path segment are excluded.
 */
const pathPart = /^(?!\.\.?$)~?(?:[\w .()[\]!&@^-]|[^\p{ASCII}\p{C}\p{Zl}\p{Zp}]){1,100}$/u;

/**
 * Parses a GitRepo's `spec.repo`: https, ssh and scp-like forms, with and without `.git`, port and user.
 * Returns null if the text has no host and `owner/name`; never throws. A port is dropped: it does not identify the repository.
 * `ssh.github.com` (ssh over 443) and `www.github.com` become github.com.
 */
export function parseRepository(repo: string): Repository | null {
  if (repo.length > 2_048) return null;
  const cached = parsedCache.get(repo);
  if (cached !== undefined) return cached;
  const repository = parseUncached(repo);
  if (parsedCache.size >= limits.cachedGitReposMax) parsedCache.clear();
  parsedCache.set(repo, repository);
  return repository;
}

/** A cache: every step needs the repository of every stream, and parsing a URL is expensive. */
const parsedCache = new Map<string, Repository | null>();

function parseUncached(repo: string): Repository | null {
  const location = splitHostAndPath(repo.trim());
  if (location === null || repo.trim().includes(" ")) return null;
  const parts = location.path
    .split("/")
    .filter((part) => part !== "")
    .map(decodePathPart);
  const name = (parts.pop() ?? "").replace(/\.git$/, "");
  if (parts.length === 0 || ![...parts, name].every((part) => pathPart.test(part))) return null;
  return { host: normalizeHost(location.host), owner: parts.join("/"), name };
}

/** Returns "" if the percent-encoding is invalid. */
function decodePathPart(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return "";
  }
}

function splitHostAndPath(repo: string): { host: string; path: string } | null {
  const url = URL.parse(repo);
  if (url !== null && schemes.has(url.protocol)) return url.hostname === "" ? null : { host: url.hostname, path: url.pathname };
  const [, host, path] = scpLike.exec(repo) ?? [];
  return host === undefined || path === undefined ? null : { host, path };
}

function normalizeHost(host: string): string {
  const lower = host.toLowerCase();
  return lower === "ssh.github.com" || lower === "www.github.com" ? "github.com" : lower;
}

/**
 * The project that contains a repository, which is the same in its HTTPS and SSH URLs. Azure DevOps uses ORG/PROJECT/_git/NAME
 * and v3/ORG/PROJECT/NAME, and may omit a project that has the repository's name. Bitbucket uses scm/KEY/NAME and KEY/NAME.
 */
export function getRepositoryProject(repository: Repository | null): string {
  if (repository === null) return "";
  const { host, owner, name } = repository;
  const parts = owner.split("/");
  if (parts.at(-1) !== "_git") return parts.at(-1) ?? "";
  // Drop "_git", and the leading organization or collection. What remains ends with the project, if the URL has one.
  const projectPath = parts.slice(host === "dev.azure.com" || parts[0] === "DefaultCollection" ? 1 : 0, -1);
  return projectPath.at(-1) ?? name;
}

/** "host/owner/name", lower case: the key under which a repository's history is kept (GitHub's names are case-insensitive). */
export function getRepositoryKey(repository: Repository): string {
  const cached = keyCache.get(repository);
  if (cached !== undefined) return cached;
  const key = `${repository.host}/${repository.owner}/${repository.name}`.toLowerCase();
  keyCache.set(repository, key);
  return key;
}

/**
 * A key that is equal for all spellings of one repository: see `getRepositoryKey`. Text that cannot be parsed is its own key.
 * Always compare `spec.repo` values by this key.
 */
export function parseRepositoryKey(repo: string): string {
  const repository = parseRepository(repo);
  return repository === null ? repo : getRepositoryKey(repository);
}

/** "host/owner", lower case: the owner whose rate limits a request counts against. */
export function getOwnerKey(repository: Repository): string {
  const key = getRepositoryKey(repository);
  return key.slice(0, key.lastIndexOf("/"));
}

/** A cache: every read of the history needs the key. */
const keyCache = new WeakMap<Repository, string>();
