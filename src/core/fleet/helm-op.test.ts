import { describe, expect, test } from "vitest";
import { parseRepository } from "../git/parse-repository.ts";
import { parseSourceName } from "./helm-op.ts";
import { projectObject } from "./project.ts";

const metadata = { uid: "u", namespace: "fleet-default", name: "shop", generation: 2 };
const refusal = { type: "Accepted", status: "False", message: "could not get a chart version: no tag matches 9.9.9" };

function helmOp(helm: object, status: object = {}) {
  const record = projectObject({ kind: "HelmOp", metadata, spec: { helm }, status });
  if (record?.kind !== "GitRepo") throw new Error("a HelmOp is to the core a GitRepo");
  return record;
}

describe("a HelmOp as the core sees it", () => {
  const oci = "oci://registry.example.com/charts/shop";
  const classic = { repo: "https://charts.example.com", chart: "shop" };
  const tarball = "https://github.com/acme/charts/releases/download/shop-1.2.3/shop-1.2.3.tgz";

  test.each([
    ["of a registry", { repo: oci, version: "1.2.3" }, {}, [oci, "1.2.3", "1.2.3"]],
    ["of a repository", { ...classic, version: "v1.2.3" }, {}, ["https://charts.example.com shop", "v1.2.3", "v1.2.3"]],
    [
      "whose version Fleet finds",
      { ...classic, version: "1.x" },
      { version: "1.9.0" },
      ["https://charts.example.com shop", "1.x", "1.9.0"],
    ],
    ["without a version: the newest", { repo: oci }, { version: "2.0.0" }, [oci, "*", "2.0.0"]],
    ["whose new version Fleet has not picked up", { repo: oci, version: "1.3.0" }, { version: "1.2.3" }, [oci, "1.3.0", "1.2.3"]],
    ["as a tarball, at another address with each version", { chart: tarball }, {}, ["shop", "1.2.3", "1.2.3"]],
    ["as a tarball without a version", { chart: "https://x.example/shop.tgz" }, {}, ["shop", "shop", "shop"]],
    [
      "with credentials",
      { repo: "https://me:hunter2@charts.example.com", chart: "shop", version: "1.2.3" },
      {},
      ["https://charts.example.com shop", "1.2.3", "1.2.3"],
    ],
  ])("a chart %s", (_, helm, status, expected) => {
    const { repo, revision, commit } = helmOp(helm, status);
    expect([repo, revision, commit]).toEqual(expected);
  });

  test.each(["https://github.com/acme", "https://github.com/acme/charts", "oci://github.com/acme/charts"])(
    "%s is never mistaken for a repository with commits",
    (repo) => expect(parseRepository(helmOp({ repo, chart: "shop", version: "1.2.3" }).repo)).toBeNull(),
  );

  test("a version that Fleet does not find is rejected like a commit", () => {
    const { commit, pollingCommit, accepted } = helmOp(
      { repo: oci, version: "9.9.9" },
      { version: "1.2.3", conditions: [refusal] },
    );
    expect([commit, pollingCommit, accepted?.status]).toEqual(["1.2.3", "9.9.9", "False"]);
  });

  test("it belongs to the shard of its Bundle, which gets only spec.labels", () => {
    const labels = { "fleet.cattle.io/shard-ref": "east" };
    const helmOp = { kind: "HelmOp", metadata: { ...metadata, labels } };
    expect(projectObject({ ...helmOp, spec: {} })).toMatchObject({ shard: "" });
    expect(projectObject({ ...helmOp, spec: { labels } })).toMatchObject({ shard: "east" });
  });

  test("without any version, the reason is given", () => {
    expect(helmOp({ repo: oci }, { conditions: [refusal] }).gitPolling?.message).toBe(refusal.message);
    expect(helmOp({ repo: oci }).gitPolling?.message).toMatch(/^Fleet found no version of the chart\. Set spec\.helm\.version/);
  });

  test("its objects are distinguished from those of a GitRepo with the same name", () => {
    const of = (label: string, spec: object = {}) => {
      const labels = { [`fleet.cattle.io/${label}`]: "shop", "fleet.cattle.io/commit": "4f2a91c" };
      const record = projectObject({ kind: "Bundle", metadata: { ...metadata, labels }, spec });
      return record?.kind === "Bundle" ? [record.gitRepoName, record.commit] : null;
    };
    expect(of("repo-name")).toEqual(["shop", "4f2a91c"]);
    expect(of("fleet-helm-name", { helm: { ...classic, version: "1.2.3" } })).toEqual(["helmop/shop", "1.2.3"]);
    // A recording may omit it.
    expect(of("fleet-helm-name")).toEqual(["helmop/shop", null]);
    expect(of("other")).toBeNull();
  });
});

test.each([
  ["fleet-default/shop", "shop"],
  ["fleet-default/helmop/shop", "helmop/shop"],
  ["fleet-default/HelmOps/shop", "helmop/shop"],
  ["fleet-default/gitrepo/shop", null],
  ["shop", null],
])("%s names %s", (text, name) => {
  expect(parseSourceName(text)).toEqual(name === null ? null : { namespace: "fleet-default", name });
});
