import type { z } from "zod";
import type { SecretSchema } from "../fields/secret-schema.ts";
import type { HostConfig } from "./kinds.ts";
import type { HostKind } from "./kind.ts";

/** A kind of git host, as configured in a Notification. Its requests are made in src/hosts/. */
export interface HostDefinition {
  /** The name in messages: "GitLab". */
  readonly title: string;
  /** The character before a pull request's number in a text. */
  readonly numberPrefix: "#" | "!";
  /** The name of the vendor's public server: "gitlab.com". */
  readonly publicHost: string;
  /** The path between a repository's address and `/commit/SHA` or `/compare/A...B`. */
  readonly pagesPath: "" | "/-";
  /** The kinds of destination that the host offers, by their field's name in a Notification. */
  readonly kinds: Readonly<Record<string, OfferedKind>>;
  /** True if Signalman's settings can hold an account, so that a destination needs neither `apiUrl` nor `auth`. */
  readonly hasOwnAccount: boolean;
  readonly apiUrlSchema: z.ZodType;
  readonly authSchema: (secret: SecretSchema) => z.ZodType;
  readonly getUrls: (apiUrl: string) => HostUrls;
}

interface OfferedKind extends Pick<HostKind<z.ZodType, HostConfig>, "type" | "schema" | "onByDefault"> {
  readonly config: (spec: never) => HostConfig;
}

/** The addresses of one git server. */
export interface HostUrls {
  /** The base URL of the REST API, without a trailing slash. */
  readonly apiUrl: string;
  /** Base URL of the web pages. */
  readonly webUrl: string;
  /** The hosts of its repositories, as GitRepos name them: lowercase, no port. */
  readonly hosts: ReadonlySet<string>;
}

/** Adds the name under which the server is reached by SSH; "" for none. */
export function addSshHost(urls: HostUrls, sshHost = ""): HostUrls {
  return sshHost === "" ? urls : { ...urls, hosts: new Set([...urls.hosts, sshHost.toLowerCase()]) };
}
