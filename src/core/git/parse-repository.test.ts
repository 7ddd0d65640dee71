import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parseRepository, getRepositoryProject } from "./parse-repository.ts";

describe("parses every form of a GitRepo's repo", () => {
  test.each([
    ["https://github.com/acme/shop"],
    ["https://github.com/acme/shop.git"],
    ["https://github.com/acme/shop/"],
    ["https://www.github.com/acme/shop.git"],
    ["https://user:token@github.com/acme/shop.git"],
    ["http://github.com:80/acme/shop"],
    ["git@github.com:acme/shop.git"],
    ["git@github.com:/acme/shop.git"],
    ["github.com:acme/shop"],
    ["ssh://git@github.com/acme/shop.git"],
    ["ssh://git@ssh.github.com:443/acme/shop.git"],
    ["git://github.com/acme/shop.git"],
    ["git+ssh://git@github.com/acme/shop.git"],
    ["  https://GitHub.com/acme/shop.git "],
  ])("%s", (repo) => {
    expect(parseRepository(repo)).toEqual({ host: "github.com", owner: "acme", name: "shop" });
  });

  test("a GitHub Enterprise host, with a port for its ssh", () => {
    expect(parseRepository("ssh://git@ghe.acme.test:2222/Team/Shop.js.git")).toEqual({
      host: "ghe.acme.test",
      owner: "Team",
      name: "Shop.js",
    });
  });

  test("another host's groups stay in the owner", () => {
    expect(parseRepository("https://gitlab.com/group/subgroup/shop.git")).toEqual({
      host: "gitlab.com",
      owner: "group/subgroup",
      name: "shop",
    });
  });

  test.each(["Web Shop", "Logística", "Shop (EU)", "R&D", "商店"])("the Azure project %s, however it is encoded", (project) => {
    for (const written of [encodeURIComponent(project), project.replaceAll(" ", "%20")]) {
      for (const repo of [
        `https://dev.azure.com/acme/${written}/_git/${written}`,
        `git@ssh.dev.azure.com:v3/acme/${written}/${written}`,
      ])
        expect([getRepositoryProject(parseRepository(repo)), parseRepository(repo)?.name]).toEqual([project, project]);
    }
  });

  test.each([
    [""],
    ["shop"],
    ["https://github.com/shop"],
    ["file:///srv/git/shop"],
    ["https://github.com/acme/sh op"],
    ["https://github.com/acme/.."],
    ["../shop"],
    ["git@github.com:acme/%2E%2E/shop"],
    ["https://github.com/acme/a%2Fb"],
    ["https://github.com/acme/a%0Ab"],
    ["https://github.com/acme/a%E2%80%AEb"],
    ["https://github.com/acme/100%"],
  ])("%j is not a repository", (repo) => {
    expect(parseRepository(repo)).toBeNull();
  });

  test("never throws, and its results cannot escape their path segment", () => {
    fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          fc.webUrl(),
          fc.string().map((it) => `git@github.com:${it}`),
        ),
        (repo) => {
          const parsed = parseRepository(repo);
          if (parsed !== null) expect(`${parsed.owner}/${parsed.name}`).not.toMatch(/[%?#\\:"<>`\p{C}]|(?:^|\/)\.{0,2}(?:$|\/)/u);
        },
      ),
    );
  });
});
