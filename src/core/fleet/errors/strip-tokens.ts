import { stripCredentials } from "../strip-credentials.ts";

/**
 * The query of a URL. A signed URL has its signature there, under a name that differs between clouds. An error may print the URL
 * without its scheme or its host. Only git's `?service=git-upload-pack` is kept.
 */
const query =
  /(\b[a-z][a-z0-9+]{1,15}:\/\/[^\s"'<>?\\]{1,2000}|[\w/](?=\?[\w.-]{1,63}=))\?(?!service=git-upload-pack(?![^\s"'<>\\:]))[^\s"<>\\]*(?:\\u0026[^\s"<>\\]*)*(?<![:,;.)'])/gi;

/** The path of a chat's webhook is its password. */
const webhookPath =
  /(\/\/(?:hooks\.slack\.com|discord(?:app)?\.com\/api\/webhooks|[\w.-]{1,100}\.webhook\.office\.com)\/)[^\s"'<>\\]+/gi;

/** The tokens whose issuers give them a prefix, so that they can be found. */
const prefixedToken = new RegExp(
  String.raw`\b(?:${[
    // An installation's token is ghs_APPID_JWT, so it has dots and hyphens.
    String.raw`ghs_[\w.-]{19,}[\w-]|gh[pour]_\w{20,}|github_pat_\w{20,}|gl(?:pat|dt|rt|cbt|ptt|oas)-[\w.-]{16,}`,
    String.raw`xox[a-z]-[\w-]{10,}|xapp-[\w-]{10,}|whsec_[\w+/=]{16,}|(?:AKIA|ASIA)[A-Z0-9]{16}|AIza[\w-]{30,}|ya29\.[\w.-]{20,}`,
    String.raw`[sr]k_(?:live|test)_\w{16,}|npm_\w{30,}|dckr_pat_[\w-]{20,}|hv[sb]\.[\w-]{20,}`,
    String.raw`(?<!-)eyJ[\w-]{8,}(?:\.[\w-]*){0,4}=*`,
  ].join("|")})`,
  "g",
);

/** A credential after its scheme or its name. After a scheme, a plain word is prose: "Basic authentication is off". */
const namedToken =
  /(\b(?:[Bb]earer|Basic|[Tt]oken) )(?![A-Za-z][a-z]*(?:-[a-z]+)*(?![\w~+/=-]))[\w.~+/=-]{8,}|((?:[Pp]assw(?:or)?d|[Tt]oken|[Ss]ecret|(?:[Aa]pi|[Aa]ccess|Account)[-_]?[Kk]ey|PASSWORD|TOKEN|SECRET|KEY)=|(?:PRIVATE-TOKEN|Private-Token|X-Api-Key): )[^\s"'&,;\\]+/g;

const pemBlock = /-----BEGIN [A-Z ]{1,40}-----[^]*?(?:-----END [A-Z ]{1,40}-----|$)/g;

/** Removes everything that has the form of a credential. This applies to all errors, also if the bundle uses no Secret. */
export function stripTokens(error: string): string {
  return stripCredentials(error)
    .replaceAll(query, "$1")
    .replaceAll(webhookPath, "$1***")
    .replaceAll(pemBlock, "***")
    .replaceAll(prefixedToken, "***")
    .replaceAll(namedToken, "$1$2***");
}
