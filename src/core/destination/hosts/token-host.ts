import { z } from "zod";
import { apiUrlSchema } from "../../fields/url-schema.ts";
import type { Host } from "../host.ts";

interface TokenHost extends Pick<Host, "title" | "numberPrefix" | "publicHost" | "pagesPath" | "kinds"> {
  /** The path of the API below the address of the web pages: "/api/v1". */
  readonly apiPath: string;
  readonly exampleUrl: string;
  /** Describes the token and its rights. */
  readonly token: string;
}

/** A host that is reached by an address and a token. */
export function tokenHost({ apiPath, exampleUrl, token, ...host }: TokenHost): Host {
  const { title } = host;
  return {
    ...host,
    hasOwnAccount: false,
    apiUrlSchema: apiUrlSchema(title, exampleUrl).describe(
      `URL of the ${title} instance, such as ${exampleUrl}, with or without ${apiPath}. Required. Only repositories on that host receive reports.`,
    ),
    authSchema: (secret) => z.strictObject({ tokenSecretRef: secret.describe(token) }).describe("Credentials. Required."),
    siteOf(written) {
      const { href, hostname } = new URL(written);
      const base = href.replace(/\/+$/, "");
      const webUrl = base.endsWith(apiPath) ? base.slice(0, -apiPath.length) : base;
      return { apiUrl: webUrl + apiPath, webUrl, hosts: new Set([hostname]) };
    },
  };
}
