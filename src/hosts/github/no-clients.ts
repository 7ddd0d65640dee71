import type { GitHubClients } from "./clients.ts";
import { NotInstalledError } from "../shared/not-installed-error.ts";
import { noOwnAccountText } from "../../core/destination/no-account.ts";

/**
 * Used if there is neither an App nor a token. GitHub destinations are parked with a remedy, and commits keep the order observed
 * in Fleet.
 */
export const noGitHubClients: GitHubClients = { forRepository: throwNotInstalled, botLogin: throwNotInstalled };

async function throwNotInstalled(): Promise<never> {
  throw new NotInstalledError(noOwnAccountText);
}
