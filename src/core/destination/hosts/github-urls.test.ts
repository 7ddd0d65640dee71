import { expect, test } from "vitest";
import { getOwnGitHubUrls, getGitHubUrlsByApi } from "./github-urls.ts";

const shown = ({ apiUrl, webUrl, hosts }: ReturnType<typeof getOwnGitHubUrls>) => [apiUrl, webUrl, [...hosts].join(" ")];

test.each([
  ["", "https://api.github.com", "https://github.com", "github.com"],
  ["github.com", "https://api.github.com", "https://github.com", "github.com"],
  ["www.GitHub.com", "https://api.github.com", "https://github.com", "github.com"],
  ["api.github.com", "https://api.github.com", "https://github.com", "github.com"],
  ["acme.ghe.com", "https://api.acme.ghe.com", "https://acme.ghe.com", "acme.ghe.com"],
  ["API.Acme.ghe.com", "https://api.acme.ghe.com", "https://acme.ghe.com", "acme.ghe.com"],
  [
    "GitHub.acme.example:8443",
    "https://github.acme.example:8443/api/v3",
    "https://github.acme.example:8443",
    "github.acme.example",
  ],
  ["ghe.com.acme.example", "https://ghe.com.acme.example/api/v3", "https://ghe.com.acme.example", "ghe.com.acme.example"],
])("GHE_HOST=%s", (gheHost, ...site) => {
  expect(shown(getOwnGitHubUrls({ gheHost, gitHubApiUrl: "" }))).toEqual(site);
});

test.each([
  ["https://github.acme.example/api/v3", "https://github.acme.example", "github.acme.example"],
  ["https://api.acme.ghe.com", "https://acme.ghe.com", "acme.ghe.com"],
  ["https://api.github.com", "https://github.com", "github.com"],
  // A gateway, or a simulator.
  ["http://127.0.0.1:8080", "http://127.0.0.1:8080", "github.com 127.0.0.1"],
])("GITHUB_API_URL=%s has the repositories of its own host, unless it is a gateway to github.com", (gitHubApiUrl, ...site) => {
  expect(shown(getOwnGitHubUrls({ gheHost: "", gitHubApiUrl }))).toEqual([gitHubApiUrl, ...site]);
});

test("a web host given as the API base is corrected if only one API URL is possible", () => {
  expect(getGitHubUrlsByApi("https://acme.ghe.com/api/v3").apiUrl).toBe("https://api.acme.ghe.com");
  expect(getGitHubUrlsByApi("https://github.com").apiUrl).toBe("https://api.github.com");
});
