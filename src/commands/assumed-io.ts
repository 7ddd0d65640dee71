import { Octokit } from "@octokit/rest";
import type { GitHubAccount } from "../core/notification/git-hub-account.ts";
import type { DestinationIo } from "../destinations/destination.ts";
import type { HttpRequest } from "../http/request.ts";
import { maskedSecret } from "../secrets/masked-secret.ts";
import type { SlotMemories } from "../engine/slot-memories.ts";
import { siteOfApi } from "../core/notification/git-hub-site.ts";
import { type AssumedGitHub, assumedBotLogin, shownHeaders } from "../github/assumed-github.ts";
import { checkHost } from "../github/one-host.ts";
import { versionedFetch } from "../github/versioned-fetch.ts";
import { assumedSite, type GitHubSettings } from "./assumed-site.ts";

/** A request as `replay` and `render` show it. */
export interface ShownRequest {
  readonly method: string;
  readonly url: string;
  /** Names in lower case, in order; secrets masked. */
  readonly headers: Readonly<Record<string, string>>;
  /** The exact body; "" if there is none. */
  readonly body: string;
}

interface AssumedIoOptions {
  readonly slots: SlotMemories;
  readonly github: AssumedGitHub;
  /** The settings that locate Signalman's own GitHub. */
  readonly settings: GitHubSettings;
  /** The GitHub account of the destination; null for Signalman's own. */
  readonly account: GitHubAccount | null;
  /** Gets every write before it is answered. */
  readonly onRequest: (request: ShownRequest) => void;
}

/**
 * I/O for destinations in commands that send nothing. `AssumedGitHub` answers for GitHub, every webhook succeeds, and every
 * Secret exists with the value `maskedSecret`.
 */
export function assumedIo({
  slots,
  github,
  settings,
  account,
  onRequest,
}: AssumedIoOptions): Omit<DestinationIo, "rows" | "now"> {
  const fetch = github.fetchWith(({ body, ...write }) => {
    onRequest({ ...write, body: body === null ? "" : JSON.stringify(body) });
  });
  return {
    github: async (repository) => {
      const named = account?.apiUrl ?? "";
      const { apiUrl, hosts } = named === "" ? assumedSite(settings, repository.host) : siteOfApi(named);
      checkHost(repository, hosts);
      return new Octokit({ baseUrl: apiUrl, auth: maskedSecret, request: { fetch: versionedFetch(fetch) } });
    },
    botLogin: async () => assumedBotLogin,
    http: async ({ method, url, headers, body }: HttpRequest) => {
      onRequest({ method, url, headers: shownHeaders(headers), body });
      return { status: 200, headers: {}, body: "", isAssumed: true };
    },
    secret: async () => maskedSecret,
    inSlot: (slot, work) => slots.inSlot(slot, work),
  };
}
