import { stripCredentials } from "../core/fleet/strip-credentials.ts";

/**
 * Redacts possible credentials in external text (an error of a receiver or a library), for logs, conditions and Kubernetes
 * events. URLs keep only their scheme and host, because the path is often the secret. Control characters become spaces.
 */
export function redactSecrets(text: string): string {
  return (
    stripCredentials(text)
      .replace(/\b(https?:\/\/[^\s/?#"'<>]+)[/?#][^\s"'<>]*[^\s"'<>.,:;)]/gi, "$1/…")
      .replace(/\b(Bearer|Basic|token)\s+[\w.~+/=-]{8,}/gi, "$1 ***")
      .replace(
        /\b(?:ghs_[\w.-]{19,}[\w-]|gh[pour]_\w{20,}|github_pat_\w{20,}|xox[a-z]-[\w-]{10,}|whsec_[\w+/=]{16,}|eyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*)/g,
        "***",
      )
      .replace(/-----BEGIN [A-Z ]+-----[\s\S]*?(?:-----END [A-Z ]+-----|$)/g, "***")
      // oxlint-disable-next-line no-control-regex -- the purpose is to remove control characters
      .replace(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f]+/g, " ")
  );
}
