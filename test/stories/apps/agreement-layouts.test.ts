import { describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import { bundles } from "../bundles/estate.ts";
import { app } from "../bundles/pod-estate.ts";
import { deploysMs, startStory } from "./agreement-story.ts";

// These layouts are invented. They are modeled on public repositories in which the reported name, location or version would be
// unacceptable to the owner.

const settings = (folder: string, value: string) => ({
  [`${folder}/fleet.yaml`]: "{}\n",
  [`${folder}/main.yaml`]: stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "main" }, data: { value } }),
});

/** A remote chart. Its release has the chart's name, unless `more` overrides it. */
const chart = (folder: string, reference: string, more: object = {}) => {
  const [name, version] = reference.split(" ");
  const helm = { releaseName: name, repo: "https://charts.example.test", chart: name, version, ...more };
  return { [`${folder}/fleet.yaml`]: stringify({ helm }) };
};

describe("names", () => {
  const plans = "bundles/maintenance/nightly-housekeeping-plans";
  const town = {
    gitRepos: [{ name: "town-operations", paths: ["bundles/maintenance"], cluster: "c1" }],
    files: {
      ...settings(`${plans}/vacuum`, "one"),
      ...settings(`${plans}/reindex`, "one"),
      ...chart("bundles/maintenance/sites/north", "blog 1.4.0", { releaseName: "blog-lighthouse" }),
      ...chart("bundles/maintenance/wiki", "wiki 2.1.0"),
    },
  };

  test("two Bundles whose names Fleet has truncated are named by their folders, also after a restart", async () => {
    await using it = await startStory(town);
    const [reindex, vacuum] = ["nightly-housekeeping-plans-reindex", "nightly-housekeeping-plans-vacuum"];
    await it.merge("Start at two", settings(`${plans}/vacuum`, "two"), deploysMs);
    await it.agreed();
    expect(it.headline(1)).toBe(`✅ ${vacuum} is deployed to c1`);
    expect(it.chat()).toEqual([expect.stringContaining(`✅ ${vacuum} is deployed to c1`)]);
    const both = { ...settings(`${plans}/vacuum`, "three"), ...settings(`${plans}/reindex`, "three") };
    const { sha } = await it.merge("Start both at three", both, deploysMs);
    await it.stage.restart();
    expect((await it.agreed()).table("APP")).toEqual(["blog-lighthouse", reindex, vacuum, "wiki"]);
    for (const name of [reindex, vacuum]) expect(await it.stateOn(sha)).toContain(name);
  });

  test("a removed app keeps the name of its release", async () => {
    await using it = await startStory(town);
    const { sha } = await it.merge("Close a site", { "bundles/maintenance/sites/north/fleet.yaml": null }, deploysMs);
    expect((await it.agreed()).table("APP", "STATE")).toContain("blog-lighthouse | removed");
    expect(it.headline(1)).toBe("✅ blog-lighthouse is removed from c1");
    expect(it.comment(1)).toContain("removes `blog-lighthouse`");
    expect(await it.stateOn(sha)).toBe("success: blog-lighthouse is removed from c1");
  });

  test("an overlay is named by its app's folder", async () => {
    const paths = ["scanner/overlays/harbour", "mirror/overlays/harbour"] as const;
    const files = { ...settings(paths[0], "one"), ...settings(paths[1], "one") };
    await using it = await startStory({ files, gitRepos: [{ name: "tools", paths, cluster: "c1" }] });
    await it.merge("Scan hourly", settings(paths[0], "two"), deploysMs);
    expect((await it.agreed()).table("APP", "STAGE")).toEqual(["mirror", "scanner"]);
    expect(it.headline(1)).toBe("✅ scanner is deployed to c1");
  });
});

describe("locations", () => {
  test("an app in both of Fleet's workspaces is located by its clusters", async () => {
    const gateway = { name: "gateway", paths: ["infra/gateway"] };
    const files = chart("infra/gateway", "gateway 4.12.1");
    await using it = await startStory({ files, gitRepos: [gateway, { ...gateway, namespace: "fleet-local" }] });
    await it.merge("Accept larger headers", chart("infra/gateway", "gateway 4.12.2"), deploysMs);
    const { board, table } = await it.agreed();
    expect(board).toHaveLength(1);
    expect(table("APP", "STAGE")).toEqual([expect.stringMatching(/^gateway \| c1\b.* c2$/), "gateway | local"]);
    expect(it.chat()).toEqual([expect.stringContaining("✅ gateway (chart 4.12.1 → 4.12.2) is deployed to c1 and c2")]);
  });

  test("an app that only one stage's GitRepo has is in that stage", async () => {
    const files = {
      ...chart("envs/dev/wiki", "wiki 2.2.0"),
      ...chart("envs/dev/bakery", "bakery 1.0.0"),
      ...chart("envs/prod/wiki", "wiki 2.1.0"),
      ...chart("envs/prod/mail", "mail 4.0.2"),
    };
    const gitRepos = [
      { name: "town-dev", paths: ["envs/dev"], cluster: "c1" },
      { name: "town-prod", paths: ["envs/prod"], cluster: "c2" },
    ];
    await using it = await startStory({ files, gitRepos });
    await it.merge("Bake more", chart("envs/dev/bakery", "bakery 1.1.0"), deploysMs);
    const { table, places } = await it.agreed();
    expect(places).toEqual(["bakery in dev", "mail in prod", "wiki in dev", "wiki in prod"]);
    expect(table("STAGE", "VERSION")).toEqual([
      "dev | chart 1.1.0",
      "dev | chart 2.2.0",
      "prod | chart 2.1.0",
      "prod | chart 4.0.2",
    ]);
  });

  test("a commit status names the stage if its GitRepo's name does not", async () => {
    const files = bundles({ "envs/dev/tickets": "acme/tickets:4", "envs/prod/tickets": "acme/tickets:4" });
    await using it = await startStory({ files, gitRepos: [{ name: "museum", paths: ["envs"], cluster: "c1" }] });
    const { sha } = await it.merge("Five", bundles({ "envs/dev/tickets": "acme/tickets:5" }), deploysMs);
    expect((await it.agreed()).table("APP", "STAGE", "VERSION")).toEqual(["tickets | dev | 5", "tickets | prod | 4"]);
    expect(await it.stateOn(sha)).toBe("success: tickets 5 in dev is deployed to c1");
  });
});

describe("versions", () => {
  const inValues = (name: string, tag: string) => ({ values: { image: { repository: `acme/${name}`, tag } } });
  const archive = (version: string) => ({
    "apps/archive/main.yaml": `apiVersion: operators.example.test/v1\nkind: Cluster\nspec:\n  imageName: acme/tablebase:${version}\n`,
  });
  const nightly = { spec: { template: { spec: { containers: [{ name: "dump", image: "acme/dumper:0.6" }] } } } };
  const files = {
    "apps/ferry/fleet.yaml": stringify({ helm: { chart: "./", ...inValues("ferry", "2031.4.2") } }),
    "apps/ferry/Chart.yaml": "apiVersion: v2\nname: ferry\nversion: 0.1.0\n",
    "apps/ferry/templates/main.yaml": workload("main", '"{{ .Values.image.repository }}:{{ .Values.image.tag }}"'),
    ...chart("apps/tides", "tides 5.1.2", inValues("tides", "2.10.3")),
    ...chart("apps/wiki", "wiki 2.1.0"),
    ...app("diary", "acme/keystore:8-slim", "acme/diary"),
    ...app("alarm-relay", "acme/interpreter:3.12-slim"),
    ...app("radio", "acme/radio:3.3.0"),
    ...archive("16.4"),
    "apps/archive/fleet.yaml": "{}\n",
    "apps/archive/nightly.yaml": stringify({ apiVersion: "batch/v1", kind: "CronJob", spec: { jobTemplate: nightly } }),
  };

  test("only the app's own version is unqualified, and any other version names its chart or image", async () => {
    await using it = await startStory({ files, gitRepos: [{ name: "town", paths: ["apps"], cluster: "c1" }] });
    const { sha } = await it.merge("Ship logs", app("diary", "acme/keystore:8-slim", "acme/diary", "acme/shipper"), deploysMs);
    await it.merge("Take the spring release", chart("apps/wiki", "wiki 2.2.0"), deploysMs);
    await it.merge("Upgrade the archive", archive("17.1"), deploysMs);
    expect((await it.agreed()).versions).toEqual({
      "alarm-relay": "interpreter 3.12-slim",
      archive: "dumper 0.6",
      diary: "keystore 8-slim",
      ferry: "chart 0.1.0",
      radio: "3.3.0",
      tides: "chart 5.1.2",
      wiki: "chart 2.2.0",
    });
    expect(await it.stateOn(sha)).toBe("success: diary is deployed to c1");
    expect(it.chat()).toContainEqual(expect.stringContaining("✅ wiki (chart 2.1.0 → 2.2.0) is deployed to c1"));
    expect(it.headline(3)).toBe("✅ archive is deployed to c1");
  });

  test("a tag that a commit sets in the values is the app's version, and names its source", async () => {
    await using it = await startStory({ files, gitRepos: [{ name: "town", paths: ["apps"], cluster: "c1" }] });
    await it.merge("Spring tides", chart("apps/tides", "tides 5.1.2", inValues("tides", "2.11.0")), deploysMs);
    expect((await it.agreed()).table("APP", "VERSION")).toContain("tides | 2.11.0 (set in values)");
    expect(it.headline(1)).toBe("✅ tides 2.11.0 (set in values) is deployed to c1");
  });
});
