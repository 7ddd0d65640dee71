import { expect, test } from "vitest";
import { parseRepository } from "../../core/git/parse-repository.ts";
import { assertAllowedHost } from "./allowed-hosts.ts";

test.each([
  ["https://dev.azure.com/acme/web/_git/shop", "signalman recipe azure-devops"],
  ["git@ssh.dev.azure.com:v3/acme/web/shop", "signalman recipe azure-devops"],
  ["acme@vs-ssh.visualstudio.com:v3/acme/web/shop", "signalman recipe azure-devops"],
  ["https://code.example.com/tfs/acme/web/_git/shop", "signalman recipe azure-devops"],
  ["git@bitbucket.org:acme/shop.git", "signalman recipe bitbucket-cloud"],
  ["https://code.example.com/scm/web/shop.git", "signalman recipe bitbucket-data-center"],
  ["ssh://git@bitbucket.example.com:7999/web/shop.git", "signalman recipe bitbucket-data-center"],
  ["ssh://git@code.example.com:7999/web/shop.git", /GHE_SSH_HOST.*a recipe for Azure DevOps and Bitbucket/],
])("a github destination for %s is pointed to %s", (repo, remedy) => {
  expect(() => assertAllowedHost(parseRepository(repo)!, new Set(["github.com"]))).toThrow(remedy);
});
