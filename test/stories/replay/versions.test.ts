import { resolve } from "node:path";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { ObjectStripper } from "../../../src/commands/record/strip-object.ts";
import { type RecordedChange, readCommits, readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { type RawObject, toObject } from "../../../src/core/fleet/raw-value.ts";
import { buildGitRepoApps } from "../../../src/core/history/queries/apps.ts";
import { listStageGaps } from "../../../src/core/history/queries/stage-gaps.ts";
import { formatVersion } from "../../../src/core/history/display-texts.ts";
import type { RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { recordingsFolder } from "./replayed.ts";

/** The recordings have no contents, so the tests add what the Pods showed. */
interface Added {
  /** More fields for a Bundle's spec, by the Bundle's name and the first digits of its commit. */
  readonly spec?: (name: string, commit: string) => object;
  /** By the first digits of a commit. */
  readonly diffs?: Readonly<Record<string, string>>;
  readonly each?: (object: RawObject) => unknown;
  readonly edit?: (changes: readonly RecordedChange[]) => readonly RecordedChange[];
  readonly selection?: object;
}

const gitea = { apiUrl: "https://gitea.example.com/api/v1", auth: { tokenSecretRef: { name: "gitea", key: "token" } } };
const destinations = [
  { name: "pr", gitea: { ...gitea, pullRequestComment: {} } },
  { name: "history", history: {} },
];

async function written(name: string, { spec = () => ({}), diffs = {}, each = (it) => it, edit = (it) => it, selection }: Added) {
  const recorded = await readRecording(resolve(recordingsFolder, `${name}.jsonl.gz`));
  const changes = edit(recorded.changes).map((change) => {
    const object = toObject(change.object);
    const { name: bundle, labels } = toObject(object["metadata"]);
    const commit = String(toObject(labels)["fleet.cattle.io/commit"]).slice(0, 7);
    const more = object["kind"] === "Bundle" ? spec(String(bundle), commit) : {};
    return { ...change, object: each({ ...object, spec: { ...toObject(object["spec"]), ...more } }) };
  });
  const known = selection === undefined ? await readCommits(resolve(recordingsFolder, `${name}.commits.jsonl`)) : [];
  const commits = known.map((it) => ({ ...it, diff: diffs[it.sha.slice(0, 7)] ?? it.diff }));
  const metadata = { name: "all", namespace: recorded.meta.namespace };
  const notifications = [
    { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec: { destinations, ...selection } },
  ];
  const requests: ReplayedRequest[] = [];
  await replayRecording({ recording: { ...recorded, changes }, commits, notifications, gitHubConfirms: true }, (it) =>
    requests.push(it),
  );
  const { pr = [], history = [] } = Object.groupBy(requests, (it) => it.destination);
  const histories = history.map(({ request }) => (request.body as { spec: RolloutHistory }).spec);
  const items = pr.flatMap(({ request }) => (request.body as { body: string }).body.match(/^(?:Changes|Images?)\b.*/gm) ?? []);
  return { histories, items: [...new Set(items)] };
}

async function replayed(name: string, added: Added = {}) {
  const { histories, items } = await written(name, added);
  return { cells: [...new Set(histories.flatMap(cellOf))], items };
}

function cellOf({ gitRepo, current, running }: RolloutHistory): readonly string[] {
  const text = ({ versions = [], lastChange }: NonNullable<typeof running>) =>
    [...versions.map(formatVersion), lastChange?.title ?? []].flat().join(", ");
  if (current.state === "deploying") return [];
  return [
    `${gitRepo} ${current.state}: ${text(current)}${current.state === "deployed" || !running ? "" : ` (runs ${text(running)})`}`,
  ];
}

const file = (name: string, content: object) => ({ name, content: stringify(content) });
const charts: Readonly<Record<string, string>> = { "44eb748": "1.0.0", "3f3907f": "1.1.0", "09ed33b": "1.2.0" };
const tagDiff = (before: string, after: string) =>
  `diff --git a/app/fleet.yaml b/app/fleet.yaml\n@@ -1,5 +1,5 @@\n helm:\n   values:\n     image:\n       repository: acme/shop\n-      tag: ${before}\n+      tag: ${after}\n`;
const web = {
  spec: (_name: string, commit: string) => ({ resources: [file("Chart.yaml", { name: "shop", version: charts[commit] })] }),
  diffs: { "3f3907f": tagDiff("1", "2"), "09ed33b": tagDiff("2", "nope") },
};

test.each([
  ["the template", "acme/store", "", "store:2"],
  ["a default that is named like the bundle", "{{ .Values.repository }}", "acme/web-app", "web-app:2"],
  ["a default that is named like the chart", "{{ .Values.repository }}", "acme/shop", "shop:2"],
  ["no other default", "{{ .Values.repository }}", "nginx", "2"],
])("web: a tag whose diff shows no image is named by %s, also after `record`", async (_, written, repository, expected) => {
  const template = { name: "templates/web.yaml", content: `containers:\n- image: "${written}:{{ .Values.image.tag }}"` };
  const bare = {
    spec: (name: string, commit: string) => ({
      resources: [...web.spec(name, commit).resources, file("values.yaml", { repository }), template],
    }),
    diffs: { "3f3907f": tagDiff("1", "2").replace("repository: acme/shop", "pullPolicy: Always") },
  };
  const shown = await replayed("beside-gitea/web", bare);
  expect(shown.cells[1]).toBe(`web deployed: chart shop 1.1.0, ${expected} (set in values), Release 1.1.0`);
  expect(shown.items[0]).toContain(`image ${expected.slice(0, -1).replace(":", " ")}\`1\` → \`2\``);
  expect(await replayed("beside-gitea/web", { ...bare, each: (it) => new ObjectStripper().strip(it) })).toEqual(shown);
});

test("web: a chart in git and a tag in fleet.yaml show in the history and in the comment, also after `record`", async () => {
  const shown = await replayed("beside-gitea/web", web);
  expect(shown).toMatchInlineSnapshot(`
    {
      "cells": [
        "web deployed: chart shop 1.0.0",
        "web deployed: chart shop 1.1.0, shop:2 (set in values), Release 1.1.0",
        "web failed: chart shop 1.2.0, shop:nope (set in values), Release 1.2.0 (runs chart shop 1.1.0, shop:2 (set in values), Release 1.1.0)",
      ],
      "items": [
        "Changes: chart \`1.0.0\` → \`1.1.0\`, image shop \`1\` → \`2\` (set in values)",
        "Changes: chart \`1.1.0\` → \`1.2.0\`, image shop \`2\` → \`nope\` (set in values)",
      ],
    }
  `);
  expect(await replayed("beside-gitea/web", { ...web, each: (it) => new ObjectStripper().strip(it) })).toEqual(shown);
});

test("web: no tag is shown if a Secret may override it", async () => {
  const helm = { valuesFrom: [{ secretKeyRef: { name: "values" } }] };
  const { items } = await replayed("beside-gitea/web", { ...web, spec: (name, commit) => ({ ...web.spec(name, commit), helm }) });
  expect(items).toEqual(["Changes: chart `1.0.0` → `1.1.0`", "Changes: chart `1.1.0` → `1.2.0`"]);
});

const shopCommits = ["2e490dd", "3c33bb8", "00aade1", "493d010", "0288ace", "f8c5ae2"];
const shop = {
  spec: (name: string, commit: string) => {
    const image = `acme/shop:${(name.endsWith("staging") ? "122333" : "112222")[shopCommits.indexOf(commit)]}`;
    return { resources: [file("web.yaml", { kind: "Deployment", spec: { template: { spec: { containers: [{ image }] } } } })] };
  },
};

test("shop: production is behind on each version of staging until it is promoted", async () => {
  const { histories } = await written("beside-gitea/shop", shop);
  const newest = new Map<string, RolloutHistory>();
  const lacked = histories.map((history) => {
    const lacking = buildGitRepoApps([...newest.set(history.gitRepo, history).values()]).flatMap(listStageGaps);
    const texts = lacking.flatMap(({ to, versions = [] }) => versions.map((it) => `${to.name}: ${formatVersion(it.version)}`));
    return texts.join();
  });
  expect(lacked.filter((it, index) => it !== lacked[index - 1])).toEqual(["", "prod: shop:2", "", "prod: shop:3"]);
});

test("shop: each stage's folder has its own image, and its own last change", async () => {
  expect(await replayed("beside-gitea/shop", shop)).toMatchInlineSnapshot(`
    {
      "cells": [
        "shop-staging deployed: shop:1",
        "shop-prod deployed: shop:1",
        "shop-staging deployed: shop:2, Staging: free shipping",
        "shop-prod deployed: shop:2, Promote free shipping",
        "shop-prod failed: shop:2, Prod: more memory (runs shop:2, Promote free shipping)",
        "shop-staging deployed: shop:3, Staging: gift cards",
        "shop-prod deployed: shop:2, Revert "Merge pull request 'Prod: more memory' (#4) from prod-more-memory870 into main"",
      ],
      "items": [
        "Image: shop \`1\` → \`2\`",
        "Image: shop \`2\` → \`3\`",
      ],
    }
  `);
});

test("twoapps: a failed app shows the title of its own pull request", async () => {
  expect((await replayed("beside-gitea/twoapps")).cells).toMatchInlineSnapshot(`
    [
      "mono-cart deployed: ",
      "mono-pay deployed: ",
      "mono-pay failed: pay: more memory (runs )",
      "mono-cart deployed: cart: coupons",
      "mono-cart deployed: cart: wish lists",
      "mono-pay deployed: pay: mend the limit",
      "mono-pay failed: pay: price list (runs pay: mend the limit)",
      "mono-cart deployed: cart: v4",
      "mono-pay deployed: pay: drop the price list for now",
      "mono-pay failed: pay: bad label 0 (runs pay: drop the price list for now)",
      "mono-pay deployed: Revert "Merge pull request 'pay: bad label 0' (#9) from pay-bad-label-0806 into main"",
      "mono-pay failed: pay: bad label 1 (runs Revert "Merge pull request 'pay: bad label 0' (#9) from pay-bad-label-0806 into main")",
      "mono-pay deployed: Revert "Merge pull request 'pay: bad label 1' (#12) from pay-bad-label-1001 into main"",
    ]
  `);
});

test("a pinned tag is a version, but a pinned commit is not", async () => {
  const pinned = async (tag: string | undefined) => {
    const each = (object: RawObject) => {
      const spec = toObject(object["spec"]);
      return spec["revision"] && tag !== undefined ? { ...object, spec: { ...spec, revision: tag } } : object;
    };
    return (await replayed("0.16.1-07-revision-older-then-back", { each, selection: {} })).cells;
  };
  expect(await pinned(undefined)).toEqual(["s07 deployed: "]);
  expect(await pinned("v1.4.0")).toEqual(["s07 deployed: v1.4.0", "s07 deployed: "]);
});

test("a new pin is not a version of the previous commit, although Fleet names its first Job after that commit", async () => {
  // As recorded, the Job for v2 is gone before its success is seen.
  const edit = (changes: readonly RecordedChange[]) => {
    const at = (ms: number) => toObject(changes.find((it) => it.ms === ms)?.object);
    const object = { ...at(1_628_593), status: at(1_587_984)["status"] };
    return changes.map((it): RecordedChange => (it.ms === 1_630_783 ? { ...it, type: "MODIFIED", object } : it));
  };
  const { histories } = await written("stages/rev", { edit, selection: {} });
  const shown = histories.flatMap(
    ({ current }) => current.versions?.map((it) => `${current.commit.slice(0, 4)} ${it.version}`) ?? [],
  );
  expect([...new Set(shown)]).toEqual(["7910 v1", "7dd4 v2"]);
});

test("a pin together with a branch is not a version, because Fleet deploys the branch's head", async () => {
  expect((await replayed("stages/branch-and-revision", { selection: {} })).cells).toEqual(["s01 waiting: "]);
});

test("a HelmOp has a history of its chart's versions", async () => {
  const { cells } = await replayed("helmops/0.16.1-05-apply-fails-then-fix", { selection: { helmOps: {} } });
  expect(cells).toMatchInlineSnapshot(`
    [
      "helmop/s05 failed: chart shop 1.2.3",
      "helmop/s05 deployed: chart shop 1.2.3",
    ]
  `);
});
