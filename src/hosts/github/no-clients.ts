import type { GitHubClients } from "./clients.ts";
import { NotInstalledError } from "../shared/not-installed-error.ts";
import { noOwnAccountText } from "../../core/destination/no-account.ts";

/** Neither App nor token: GitHub destinations are parked with the remedy, history is Fleet's observed order. */
export const noClients: GitHubClients = { forRepository: refuse, botLogin: refuse };

async function refuse(): Promise<never> {
  throw new NotInstalledError(noOwnAccountText);
}
