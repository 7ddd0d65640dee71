import { expect, test } from "vitest";
import { cluster, shaOf } from "../../../bench/rollout-objects.ts";
import { CorePlayer } from "../../../test/support/samples/core-player.ts";
import { modifiedRollout, put } from "../../../test/support/samples/rollout-inputs.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { createRepositoryPolicy } from "../notification/resolving/repository-policy.ts";
import type { CoreInput } from "../step.ts";

const status = { name: "status", github: { commitStatus: {} } };
const chat = { name: "chat", events: ["GitRepoDeploying"], webhook: { url: "https://chat.example.com" } };

/** A ClusterNotification if `namespace` is "". */
function notify(namespace: string, ...destinations: readonly object[]): CoreInput {
  const kind = namespace === "" ? "ClusterNotification" : "Notification";
  const metadata = { name: "deployments", ...(namespace !== "" && { namespace }) };
  const object = { apiVersion: "signalman.dev/v1alpha1", kind, metadata, spec: { destinations } };
  return { kind: "notification", change: { kind: "put", object } };
}

function gitRepo(namespace: string, commit = shaOf("a")): CoreInput {
  const [input] = modifiedRollout({ gitRepo: "shop", commit, repo: "https://github.com/acme/shop", clusters: ["c0"] });
  if (input?.kind !== "fleet" || input.change.kind !== "put") throw new Error("no GitRepo");
  return {
    kind: "fleet",
    change: { kind: "put", record: { ...input.change.record, namespace, uid: namespace } as GitRepoRecord },
  };
}

function play(outcome: CorePlayer["outcome"], ...inputs: readonly CoreInput[]): CorePlayer {
  const core = Object.assign(new CorePlayer(), {
    outcome,
    policy: createRepositoryPolicy([{ namespace: "fleet-local", repository: "x/y" }]),
  });
  core.restart(...put(cluster("c0"), "c0"), ...inputs);
  core.pass(60_000);
  return core;
}

/** The codes that each Notification shows, by its namespace. */
function shown({ reports }: CorePlayer): Record<string, string> {
  const codes = reports.map((it) => [
    it.notification.namespace,
    [...it.problems, it.failing]
      .map((one) => one?.code)
      .join(" ")
      .trim(),
  ]);
  return Object.fromEntries(codes) as Record<string, string>;
}

const delivered = { kind: "delivered" } as const;

test("a tenant reads on its override that it has no grant, with the chart's value", () => {
  const core = play(delivered, notify("", status), notify("team-a", { name: "status", suspend: false }), gitRepo("team-a"));
  expect([shown(core), core.warnings]).toEqual([{ "": "", "team-a": "RepositoryNotAllowed" }, []]);
  expect(JSON.stringify(core.reports)).toContain("team-a=acme/shop in the repositoryPolicy chart value");
});

test("a tenant without an override reads it on its GitRepo, once for each commit", () => {
  const core = play(delivered, notify("", status), gitRepo("team-a"));
  const message = expect.stringMatching(/repositoryPolicy chart value.*\[RepositoryNotAllowed\]$/);
  expect(core.warnings).toMatchObject([{ gitRepo: { namespace: "team-a", name: "shop" }, uid: "team-a", message }]);
  core.pass(60_000, gitRepo("team-a", shaOf("b")));
  expect([shown(core), core.warnings.length]).toEqual([{ "": "" }, 2]);
});

test("the platform reads its own problem on the ClusterNotification", () => {
  expect(shown(play(delivered, notify("", status), gitRepo("fleet-local")))).toEqual({ "": "RepositoryNotAllowed" });
});

test.each([
  ["its own receiver", { webhook: { url: "https://tenant.example.com" } }, { "": "", "team-a": "Refused" }],
  ["its own when", { when: "pullRequests[0].number > 0" }, { "": "", "team-a": "ConditionFailed" }],
  ["the platform's receiver", { when: "gitRepo.name != ''" }, { "": "Refused", "team-a": "" }],
])("a tenant's message fails at %s", (_, override, expected) => {
  const refused = { kind: "park", code: "Refused", reason: "400" } as const;
  expect(shown(play(refused, notify("", chat), notify("team-a", { name: "chat", ...override }), gitRepo("team-a")))).toEqual(
    expected,
  );
});
