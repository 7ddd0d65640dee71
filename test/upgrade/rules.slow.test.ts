import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Dice } from "../../simulator/simulation/dice.ts";
import { createRepositoryPolicy } from "../../src/core/notification/resolving/repository-policy.ts";
import { type RuleResolution, resolveRules } from "../../src/core/notification/resolving/resolve.ts";
import type { Rule } from "../../src/core/notification/rule.ts";
import type { Notification } from "../../src/core/notification/schema/notification.ts";
import { parseNotification } from "../../src/core/notification/schema/parse-notification.ts";
import { listSpecDestinations } from "../../src/core/notification/schema/list-destinations.ts";
import { root } from "../repository/docs/markdown.ts";
import { gitRepo } from "../modules/notifications/make-notification.ts";

// Random Notifications are resolved by this code, and by that of 0.4.0 from git. A shallow clone skips this.

const release = "1698eadd";
const isKnown = spawnSync("git", ["cat-file", "-e", release], { cwd: root }).status === 0;
const namespaces = ["fleet-default", "granted", "tenant"];
const policy = createRepositoryPolicy([{ namespace: "granted", repository: "acme/*" }]);

async function releasedResolver(): Promise<typeof resolveRules> {
  const folder = mkdtempSync(join(tmpdir(), "signalman-release-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  execFileSync("sh", ["-c", `git archive ${release} src/core package.json | tar -xC "$0"`, folder], { cwd: root });
  symlinkSync(join(root, "node_modules"), join(folder, "node_modules"));
  const released = await import(/* @vite-ignore */ join(folder, "src/core/notification/resolving/resolve.ts"));
  return (...args) => toCurrentNames(released.resolveRules(...args));
}

/** The resolution of 0.4.0, whose methods and fields have other names. */
interface ReleasedResolution extends RuleResolution {
  readonly rulesOf: RuleResolution["getRules"];
  readonly clusterRulesOf: RuleResolution["getClusterRules"];
  readonly finestTargetsOf: RuleResolution["getFinestTargets"];
  readonly stageSourcesOf: RuleResolution["getStageSources"];
}

function toCurrentNames(released: ReleasedResolution): RuleResolution {
  const renameRule = (rule: Rule): Rule => {
    const { written, ...targets } = rule.targets as Rule["targets"] & { written?: Rule["targets"]["configured"] };
    return { ...rule, targets: { ...targets, configured: written } as Rule["targets"] };
  };
  return {
    ...released,
    getRules: (it) => ({ ...released.rulesOf(it), rules: released.rulesOf(it).rules.map(renameRule) }),
    getClusterRules: (it) => released.clusterRulesOf(it).map(renameRule),
    getFinestTargets: (it) => released.finestTargetsOf(it),
    getStageSources: (it) => released.stageSourcesOf(it),
  };
}

/** Randomly sets each field to one of its values. */
function some(dice: Dice, choices: Record<string, readonly unknown[]>): object {
  return Object.fromEntries(
    Object.entries(choices).flatMap(([name, values]) => (dice.chance(0.3) ? [[name, dice.pick(values)]] : [])),
  );
}

function drawDestinations(dice: Dice, isCluster: boolean): object[] {
  const secretRef = { name: dice.pick(["s", "t"]), key: "k", ...(isCluster && { namespace: "signalman" }) };
  const url = dice.pick(["https://a.example.com", "https://b.example.com"]);
  return dice.pick([["d"], ["e"], ["e", "d"]]).map((name) => {
    const fields = some(dice, {
      method: ["PUT"],
      auth: [{ bearer: { secretRef } }],
      headers: [{ "X-A": "1" }],
      query: [{ a: "1" }],
    });
    const complete = [
      { webhook: { url, ...fields }, events: ["GitRepoReady", "ClusterOffline"] },
      { webhook: { url, format: "template", body: "{}", ...fields } },
      { webhook: { urlSecretRef: secretRef } },
      { github: { commitStatus: some(dice, { context: ["c"] }) } },
      { github: { pullRequestComment: {} } },
    ];
    return {
      name,
      ...dice.pick<object>(
        isCluster ? complete : [...complete, { webhook: { timeout: "5s", ...fields } }, { unchanged: "skip" }],
      ),
      ...some(dice, { suspend: [true, false], when: ["production"] }),
      ...(isCluster && some(dice, { final: [true, false], overridable: [["webhook.method"]] })),
    };
  });
}

function drawNotification(dice: Dice, metadata: { name: string; namespace?: string }): readonly Notification[] {
  const isCluster = metadata.namespace === undefined;
  const standards = {
    suspend: [true, false],
    timing: [{ settle: "1s" }, { errorGrace: "9s" }],
    modified: ["ignore"],
    maxOffline: [1, 2],
  };
  const target = (name: string) => ({
    name,
    ...((isCluster || dice.chance(0.7)) && { match: { clusterName: dice.pick(["c1", "c2"]) } }),
    ...some(dice, { ...standards, destinations: [drawDestinations(dice, isCluster)] }),
  });
  const gitRepos = [
    { names: ["shop"] },
    { selector: { matchLabels: { team: "pay" } } },
    ...(isCluster ? [{ namespaces: ["tenant"] }] : []),
  ];
  const spec = {
    destinations: drawDestinations(dice, isCluster),
    ...some(dice, {
      ...standards,
      gitRepos,
      targetsFrom: ["a", "b"],
      targets: [[target("prod")], [target("dev"), target("prod")]],
    }),
  };
  const kind = isCluster ? "ClusterNotification" : "Notification";
  const parsed = parseNotification({ apiVersion: "signalman.dev/v1alpha1", kind, metadata, spec });
  return parsed.kind === "valid" && dice.chance(0.8)
    ? [{ ...parsed.notification, generation: 1, creationMs: dice.between(1, 3) }]
    : [];
}

/** In 0.4.0, `overridable` limits a grant only in the targets that have it. This writes it into each entry of its destination. */
function withListsEverywhere(notification: Notification): Notification {
  const copy = structuredClone(notification);
  const entries = listSpecDestinations(copy.spec).map((it) => it.configured);
  for (const { name, overridable } of entries.filter((it) => it.overridable !== undefined))
    for (const entry of entries.filter((it) => it.name === name)) Object.assign(entry, { overridable });
  return copy;
}

function resultOf(resolution: RuleResolution, all: readonly Notification[], namespace: string) {
  const plain = (rules: readonly Rule[]) => rules.map((it) => ({ ...it, levels: undefined, when: it.when?.source }));
  const codes = (problems: RuleResolution["problems"]) =>
    problems.map(({ notification, problem }) => JSON.stringify([notification, problem.code, problem.path])).sort();
  const defaults = new Set(all.filter((it) => it.identity.namespace === "").map((it) => it.identity.name));
  // In 0.4.0, an override for some GitRepos wrongly changes the events of all clusters.
  const narrow = all.filter((it) => it.spec.gitRepos !== undefined && defaults.has(it.identity.name));
  const unaffected = narrow.every((it) => it.identity.namespace !== namespace) ? [namespace] : [];
  const gitRepos = ["shop", "pay"].map((name) => gitRepo({ namespace, name, labels: { team: name } }));
  return {
    problems: codes(resolution.problems.filter((it) => [namespace, ""].includes(it.notification.namespace))),
    clusters: unaffected.map((it) => [plain(resolution.getClusterRules(it)), resolution.getStageSources(it).key]),
    rules: gitRepos.map((it) => plain(resolution.getRules(it).rules)),
    conflicts: gitRepos.map((it) => codes(resolution.getRules(it).problems)),
    stages: gitRepos.map((it) => [resolution.getFinestTargets(it).key, resolution.getStageSources(it).key]),
  };
}

test.skipIf(!isKnown)("Notifications that were valid in 0.4.0 resolve to the same rules", async () => {
  const released = await releasedResolver();
  const places = [{}, ...namespaces.map((namespace) => ({ namespace }))].flatMap((it) =>
    ["b", "a"].map((name) => ({ ...it, name })),
  );
  let overridden = 0;
  for (let seed = 1; seed <= 1_000; seed += 1) {
    const dice = new Dice(seed);
    const all = places.flatMap((it) => drawNotification(dice, it));
    const resolution = resolveRules(all, { policy });
    const [asWritten, guarded] = [released(all, { policy }), released(all.map(withListsEverywhere), { policy })];
    for (const namespace of namespaces) {
      const expected = resultOf(namespace === "granted" ? guarded : asWritten, all, namespace);
      expect(resultOf(resolution, all, namespace), `seed ${seed}, ${namespace}`).toEqual(expected);
    }
    if (resolution.getRules(gitRepo()).rules.some((it) => it.levels !== undefined)) overridden += 1;
  }
  expect(overridden).toBeGreaterThan(500);
});
