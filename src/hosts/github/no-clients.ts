import type { GitHubClients } from "./clients.ts";
import { NotInstalledError } from "../shared/not-installed-error.ts";

/** Neither App nor token: GitHub destinations are parked with the remedy, history is Fleet's observed order. */
export const noClients: GitHubClients = { forRepository: refuse, botLogin: refuse };

async function refuse(): Promise<never> {
  throw new NotInstalledError("Signalman has neither a GitHub App nor a token. Set APP_ID and PRIVATE_KEY, or GITHUB_TOKEN");
}
