import { formatDuration, parseDuration } from "../core/fields/duration.ts";
import { parseFullOrBareName } from "../core/fleet/helm-op.ts";
import { parseRepository } from "../core/git/parse-repository.ts";
import type { RepositoryGrant } from "../core/notification/resolving/repository-policy.ts";
import { findClosestMatch } from "../core/text/suggest.ts";
import { type HostName, hostNames } from "../core/destination/host-names.ts";

/** Parsers of setting values. Each throws an Error whose message completes a sentence such as `PORT "x" …`. */

export function parseInteger({ min, max }: { min: number; max: number }): (text: string) => number {
  return (text) => {
    const number = /^\d{1,16}$/.test(text) ? Number(text) : Number.NaN;
    if (number >= min && number <= max) return number;
    throw new Error(`is not an integer from ${min} to ${max}.`);
  };
}

export function parseOneOf<T extends string>(values: readonly T[]): (text: string) => T {
  return (text) => {
    const value = values.find((it) => it === text);
    if (value !== undefined) return value;
    const suggestion = findClosestMatch(text, values);
    throw new Error(`is not one of ${values.join(", ")}.${suggestion === null ? "" : ` Did you mean "${suggestion}"?`}`);
  };
}

/** Allows only names that labels, status contexts and Kubernetes objects can have. */
export function parseName({ max }: { max: number }): (text: string) => string {
  return (text) => {
    if (text.length <= max && /^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$/.test(text)) return text;
    throw new Error(
      `is not a valid name. Use at most ${max} letters, digits, "-", "_" or ".", and start and end with a letter or digit.`,
    );
  };
}

/** `team=shop`, or several separated by commas, as in kubectl. */
export function parseLabels(text: string): readonly (readonly [key: string, value: string])[] {
  return text.split(",").map((label) => {
    const [, key, value] = /^([^\s=]+)=([^\s=]*)$/.exec(label.trim()) ?? [];
    if (key === undefined || value === undefined) throw new Error("must have the format KEY=VALUE, such as team=payments.");
    return [key, value];
  });
}

export function parseUrl(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url === null || !/^https?:$/.test(url.protocol)) throw new Error("is not a URL that starts with https:// or http://.");
  if (url.username !== "" || url.password !== "") throw new Error("must not contain a user name or password.");
  return text.replace(/\/+$/, "");
}

/** GitHub rejects a longer name for an App. */
export const appNameMax = 34;

export function parseAppName(text: string): string {
  if (text.length <= appNameMax && text.trim() === text && !/\p{C}/u.test(text)) return text;
  throw new Error(`is not a valid GitHub App name. Use at most ${appNameMax} printable characters.`);
}

/** `15m`, `1h30m`: milliseconds. */
export function parseDurationWithin({ minMs, maxMs }: { minMs: number; maxMs: number }): (text: string) => number {
  return (text) => {
    const ms = parseDuration(text);
    if (ms !== null && ms >= minMs && ms <= maxMs) return ms;
    throw new Error(`is not a duration from ${formatDuration(minMs)} to ${formatDuration(maxMs)}, such as 15m or 1h30m.`);
  };
}

/** `fleet-default/shop`: a GitRepo; `fleet-default/helmop/shop`: a HelmOp. The namespace is "" if it is omitted. */
export function parseGitRepoName(text: string): { readonly namespace: string; readonly name: string } | null {
  const named = parseFullOrBareName(text);
  if (named !== null) return named;
  throw new Error("must have the format NAMESPACE/NAME, such as fleet-default/shop, or fleet-default/helmop/shop for a HelmOp.");
}

/** `acme/shop`: a repository on GitHub. */
export function parseRepositoryName(text: string): { readonly owner: string; readonly name: string } | null {
  const [, owner, name] = /^(\w[\w.-]{0,99}(?:\/\w[\w.-]{0,99})*)\/([A-Za-z0-9_.-]{1,100})$/.exec(text) ?? [];
  if (owner !== undefined && name !== undefined && !/^\.\.?$/.test(name)) return { owner, name };
  const parsedUrl = parseRepository(text);
  const example = parsedUrl === null ? "such as acme/shop" : `in this case ${parsedUrl.owner}/${parsedUrl.name}`;
  throw new Error(
    `must have the format OWNER/NAME, ${example}. For a host other than github.com, set GITHUB_API_URL, or --git-host and --api-url.`,
  );
}

/** A full SHA-1 or SHA-256 commit id. A short SHA or a branch name may refer to another commit later. */
export function parseCommit(text: string): string {
  if (/^([0-9a-f]{40}|[0-9a-f]{64})$/i.test(text)) return text.toLowerCase();
  throw new Error('is not a full 40-character SHA. Use "git rev-parse" to resolve a branch, a tag or a short SHA.');
}

/** `team-a=acme/shop`, `team-*=acme/*:comments`: which namespaces may report to which repositories (`repositoryPolicy`). */
export function parseRepositoryGrant(text: string): RepositoryGrant {
  const [, namespace, host, repository, only] =
    /^([a-z0-9*?-]{1,63})=(?:([A-Za-z0-9.*?-]{1,253}):)?((?:[\p{L}\p{M}\p{N}_.~()*?-]{1,100}\/)+[\p{L}\p{M}\p{N}_.~()*?-]{1,100})(:comments)?$/u.exec(
      text,
    ) ?? [];
  if (namespace !== undefined && repository !== undefined)
    return { namespace, ...(host !== undefined && { host }), repository, ...(only !== undefined && { only: "comments" }) };
  throw new Error(
    "must have the format NAMESPACE=OWNER/NAME, such as team-a=acme/shop. * and ? are wildcards: team-a=acme/*. To allow only one host, use team-a=git.example.com:acme/shop. To allow only comments, use team-a=acme/shop:comments.",
  );
}

/** A proxy URL. `HOST:PORT` means http. The path is ignored. */
export function parseProxy(text: string): string {
  const url = URL.parse(text.includes("://") ? text : `http://${text}`);
  const isProxy = url !== null && /^https?:$/.test(url.protocol) && isEncoded(url.username) && isEncoded(url.password);
  if (isProxy) return url.href;
  throw new Error(
    "is not a valid proxy URL. Use http://HOST:PORT or https://HOST:PORT, and percent-encode the user and password.",
  );
}

function isEncoded(text: string): boolean {
  try {
    return decodeURIComponent(text).isWellFormed();
  } catch {
    return false;
  }
}

export function parseGitHost(text: string): HostName {
  const name = hostNames.find((it) => it === text.toLowerCase());
  if (name === undefined) throw new Error(`is not a supported git host type. Allowed: ${hostNames.join(", ")}.`);
  return name;
}

export function parseHostName(text: string): string {
  if (/^[a-z0-9][a-z0-9.-]{0,252}$/i.test(text)) return text;
  throw new Error("is not a valid hostname. Use a name without a user or port, such as ssh.example.com.");
}
