import type { GitHubAccount } from "../core/notification/git-hub-account.ts";
import type { DestinationIo } from "../destinations/destination.ts";
import type { SlotMemories } from "../engine/slot-memories.ts";
import type { GitHubClients } from "../github/clients.ts";
import type { HttpClient } from "../http/client.ts";
import type { SecretReader } from "../kubernetes/secret-reader.ts";

interface DestinationIoOptions {
  /** The clients of an account at GitHub; null: those of Signalman itself. */
  readonly clients: (account: GitHubAccount | null, signal: AbortSignal) => Promise<GitHubClients>;
  readonly http: HttpClient;
  readonly secrets: () => Promise<Pick<SecretReader, "read">>;
  readonly slots: SlotMemories;
}

/** The real I/O for the destinations of an account. The caller adds `rows` and `now`. */
export function destinationIo({
  clients,
  http,
  secrets,
  slots,
}: DestinationIoOptions): (account: GitHubAccount | null) => Omit<DestinationIo, "rows" | "now"> {
  return (account) => ({
    github: async (repository, signal) => (await clients(account, signal)).forRepository(repository, signal),
    botLogin: async (repository, signal) => (await clients(account, signal)).botLogin(repository, signal),
    http: (request, signal) => http.request(request, signal),
    secret: async (reference) => (await secrets()).read(reference),
    inSlot: (slot, work) => slots.inSlot(slot, work),
  });
}
