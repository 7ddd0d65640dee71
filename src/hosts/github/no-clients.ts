import type { GitHubClients } from "./clients.ts";
import { NotInstalledError } from "../shared/not-installed-error.ts";
import { noOwnAccountText } from "../../core/destination/no-account.ts";

/** Neither App nor token: GitHub destinations are parked with the remedy, history is Fleet's observed order. */
export const noGitHubClients: GitHubClients = { forRepository: throwNotInstalled, botLogin: throwNotInstalled };

async function throwNotInstalled(): Promise<never> {
  throw new NotInstalledError(noOwnAccountText);
}
