import { z } from "zod";
import { createApiUrlSchema } from "../../fields/url-schema.ts";
import type { HostDefinition } from "../host.ts";

interface TokenHostOptions extends Pick<HostDefinition, "title" | "numberPrefix" | "publicHost" | "pagesPath" | "kinds"> {
  /** The path of the API below the address of the web pages: "/api/v1". */
  readonly apiPath: string;
  readonly exampleUrl: string;
  /** Describes the token and its rights. */
  readonly token: string;
}

/** A host that is reached by an address and a token. */
export function defineTokenHost({ apiPath, exampleUrl, token, ...host }: TokenHostOptions): HostDefinition {
  const { title } = host;
  return {
    ...host,
    hasOwnAccount: false,
    apiUrlSchema: createApiUrlSchema(title, exampleUrl).describe(
      `URL of the ${title} instance, such as ${exampleUrl}, with or without ${apiPath}. Required. Only repositories on that host receive reports.`,
    ),
    authSchema: (secret) => z.strictObject({ tokenSecretRef: secret.describe(token) }).describe("Credentials. Required."),
    getUrls(apiUrl) {
      const { href, hostname } = new URL(apiUrl);
      const base = href.replace(/\/+$/, "");
      const webUrl = base.endsWith(apiPath) ? base.slice(0, -apiPath.length) : base;
      return { apiUrl: webUrl + apiPath, webUrl, hosts: new Set([hostname]) };
    },
  };
}
