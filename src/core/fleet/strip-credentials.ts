/**
 * Matches the credentials before the "@" of a URL's host.
 * - Over http a user alone may be a token. Over ssh the user is "git" and stays.
 * - A password begins after a ":" that no port follows. If not encoded, it may contain "@", or "#" and "/", which mislead a
 *   parser.
 * - Quotes and backslashes end a URL, so that a whole JSON text can be passed. So does the "…" of a cut text.
 * - An "@" before a digest belongs to an image with its tag, and does not match.
 */
const userInfo =
  /(\bhttps?:\/\/)[^\s"\\/?#]*(?:@|(?=…$))|(:\/\/)(?!\[)[^\s"\\/?#:@]*:(?!\d*(?:[\s"/?#]|$))(?:(?!:\/\/)[^\s"\\@])*(?:@(?!sha\d+:)(?:[^\s"\\/?#@]*@)*|(?=…$))/gi;

/**
 * Removes user and password from every URL in a text: `https://bot:token@github.com/acme/shop` becomes
 * `https://github.com/acme/shop`.
 */
export function stripCredentials(text: string): string {
  return text.includes("://") && mayHaveCredentials(text) ? text.replace(userInfo, "$1$2") : text;
}

/** Removes user and password from one address. The query is removed too, because a chart's URL may have a signature there. */
export function stripUrlCredentials(address: string): string {
  const plain = stripUserInfo(address);
  return /^https?:\/\/[^?]*\?/i.exec(plain)?.[0].slice(0, -1) ?? plain;
}

/** Removes user and password with a URL parser, which finds their end better than a pattern does. Over ssh the user stays. */
function stripUserInfo(address: string): string {
  if (!mayHaveCredentials(address)) return address;
  const url = URL.parse(address);
  if (url === null || (url.username === "" && url.password === "")) return stripCredentials(address);
  url.password = "";
  if (url.protocol !== "ssh:") url.username = "";
  return String(url);
}

/** A cheap first check: every object's texts and addresses pass here, and few have credentials. */
function mayHaveCredentials(text: string): boolean {
  return text.includes("@") || text.endsWith("…");
}
