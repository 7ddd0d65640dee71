import { describe, expect, test } from "vitest";
import type { GitHubClients } from "./clients.ts";
import { ownSite } from "../../core/destination/hosts/github-site.ts";
import { onHosts } from "./one-host.ts";

const signal = new AbortController().signal;
const repository = (host: string) => ({ host, owner: "acme", name: "shop" });

/** Records the hosts that a client is requested for. Each of them would receive the token. */
function asking(): { clients: GitHubClients; asked: string[] } {
  const asked: string[] = [];
  const clients: GitHubClients = {
    forRepository: async ({ host }) => {
      asked.push(host);
      return null as never;
    },
    botLogin: async () => "bot",
    forget() {},
  };
  return { clients, asked };
}

describe("a GitRepo cannot have the token sent to a host of its own", () => {
  test.each(["evil.example.com", "github.com.evil.example.com", "127.0.0.1", "gitlab.com"])("%s", async (host) => {
    const { clients, asked } = asking();
    const guarded = onHosts(clients, ownSite({ gheHost: "", gitHubApiUrl: "" }).hosts);
    await expect(guarded.forRepository(repository(host), signal)).rejects.toThrow("use a gitea, gitlab or webhook destination");
    await expect(guarded.botLogin(repository(host), signal)).rejects.toThrow();
    expect(asked).toEqual([]);
  });

  test("only github.com is allowed by default, and only GHE_HOST if it is set", async () => {
    const { clients, asked } = asking();
    await onHosts(clients, ownSite({ gheHost: "", gitHubApiUrl: "" }).hosts).forRepository(repository("github.com"), signal);
    const ghes = onHosts(clients, ownSite({ gheHost: "GHE.acme.test:8443", gitHubApiUrl: "" }).hosts);
    await ghes.forRepository(repository("ghe.acme.test"), signal);
    await expect(ghes.forRepository(repository("github.com"), signal)).rejects.toThrow();
    expect(asked).toEqual(["github.com", "ghe.acme.test"]);
  });
});
