import { expect, test } from "vitest";
import { gitRepo, shaOf } from "../../../bench/rollout-objects.ts";
import { put } from "../../../test/support/samples/rollout-inputs.ts";
import type { GitQueryResult } from "../git/query-result.ts";
import { selectGitAccounts } from "./git-accounts.ts";
import { limits } from "../limits.ts";
import { createRepositoryPolicy } from "../notification/resolving/repository-policy.ts";
import { type CoreState, newCoreState } from "../state/core-state.ts";
import { getGitCache } from "../state/git-access.ts";
import type { CoreInput } from "../step.ts";
import { stepUnsynced } from "../../../test/support/samples/step-unsynced.ts";

const repository = { host: "ssh.example.com", owner: "acme", name: "shop" };
const policy = createRepositoryPolicy([{ namespace: "team-*", repository: "acme/shop" }]);
const webhook = { webhook: { url: "https://hooks.example.com" } };

function gitea(server: string, secret: object = {}): object {
  const auth = { tokenSecretRef: { name: "git", key: "token", ...secret } };
  return { gitea: { apiUrl: `https://${server}`, sshHost: repository.host, auth, commitStatus: { context: server } } };
}

function notified(namespace: string, destination: object, name = "git"): CoreInput {
  const kind = namespace === "" ? "ClusterNotification" : "Notification";
  const metadata = { name, generation: 1, ...(namespace !== "" && { namespace }) };
  const spec = { destinations: [{ name: "a", ...destination }] };
  return {
    kind: "notification",
    change: { kind: "put", object: { apiVersion: "signalman.dev/v1alpha1", kind, metadata, spec } },
  };
}

const repo = "git@ssh.example.com:acme/shop.git";
const pair = { repository, base: "a", head: "b" };
const forAll = notified("", gitea("git.example.com", { namespace: "signalman" }), "all");

/** Each namespace has a GitRepo of the repository, and a Notification with this destination. */
function stateWith(destinations: Readonly<Record<string, object | null>>, ...more: readonly CoreInput[]): CoreState {
  const state = newCoreState({ shard: "", repositoryPolicy: policy });
  const object = gitRepo({ gitRepo: "shop", commit: shaOf("a"), repo, clusters: [] });
  const inputs = Object.entries(destinations).flatMap(([namespace, destination]) => [
    ...put(object, namespace, { namespace }),
    ...(destination === null ? [] : [notified(namespace, destination)]),
  ]);
  stepUnsynced(state, [...inputs, ...more], 0);
  return state;
}

function relationIn(state: CoreState, namespace: string): string {
  return getGitCache(state, { namespace, repo }).relation(pair, 0);
}

/** The servers of each query that is sent when these namespaces need the same relation. */
function asked(state: CoreState, ...namespaces: readonly string[]): readonly string[] {
  for (const namespace of namespaces) relationIn(state, namespace);
  return state.gitCaches.takeDue(0).map((inquiry) =>
    selectGitAccounts(state, inquiry)
      .map((it) => new URL(it.apiUrl).host)
      .join(" "),
  );
}

/** Runs the namespace's query, and returns the result as an input. */
function answered(state: CoreState, namespace: string, answer: GitQueryResult): CoreInput[] {
  relationIn(state, namespace);
  return state.gitCaches.takeDue(0).map((query) => ({ kind: "answered", query, answer, requestedMs: 0 }));
}

const behind = { kind: "relation", relation: "behind", commits: [{ sha: "a", parents: ["b"] }] } as const;
const removed: CoreInput = {
  kind: "notification",
  change: { kind: "remove", notification: { kind: "Notification", namespace: "team-a", name: "git" } },
};

test.each(["a.example.com", "ssh.example.com", "ssh.example.com:8443"])(
  "a tenant's server %s is queried only for that tenant",
  (server) => {
    const state = stateWith({ "team-a": gitea(server), "team-b": gitea("b.example.com"), "fleet-default": webhook });
    expect(["team-a", "team-b", "fleet-default"].map((it) => asked(state, it))).toEqual([[server], ["b.example.com"], [""]]);
  },
);

test("namespaces without their own account share one query, which goes to the platform's accounts", () => {
  const state = stateWith({ "team-a": webhook, "team-b": null, "fleet-default": gitea("own.example.com") }, forAll);
  expect(asked(state, "team-a", "team-b", "fleet-default")).toEqual(["git.example.com own.example.com"]);
});

test("a tenant's own account is queried before the platform's", () => {
  expect(asked(stateWith({ "team-a": gitea("a.example.com") }, forAll), "team-a")).toEqual(["a.example.com git.example.com"]);
});

test("a tenant's CA is never used with the platform's token", () => {
  const override = notified(
    "team-a",
    { gitea: { tls: { caSecretRef: { name: "ca", key: "ca.crt" } }, commitStatus: {} } },
    "all",
  );
  const state = stateWith({ "team-a": null, "team-b": null }, forAll, override);
  const authorities = (tenant?: string) =>
    selectGitAccounts(state, { repository, ...(tenant && { tenant }) }).map((it) => it.ca?.name);
  expect([authorities(), authorities("team-a"), state.gitCaches.isIsolated("team-a")]).toEqual([[undefined], [undefined], true]);
});

test.each([
  [behind, "behind"],
  [{ kind: "noRepository", reason: "404" } as const, "unknownEver"],
])("a tenant's result %j applies only to that tenant", (answer, relation) => {
  const state = stateWith({ "team-a": gitea("a.example.com"), "team-b": webhook });
  stepUnsynced(state, answered(state, "team-a", answer), 0);
  expect([relationIn(state, "team-a"), relationIn(state, "team-b")]).toEqual([relation, "unknownYet"]);
});

test("in a tenant's namespace, the platform's account writes based on the shared history", () => {
  const state = stateWith({ "team-a": gitea("a.example.com") }, notified("team-a", webhook, "hook"));
  const comment = {
    gitea: {
      apiUrl: "https://ssh.example.com",
      auth: { tokenSecretRef: { namespace: "signalman", name: "git", key: "token" } },
      pullRequestComment: {},
    },
  };
  stepUnsynced(state, [notified("", comment, "all"), ...answered(state, "team-a", behind)], 0);
  const { rules } = state.notifications.resolution.getRules(state.inventory.view("team-a")!.gitRepo);
  const read = rules.map((rule) => [
    rule.notification.name,
    getGitCache(state, { namespace: "team-a", repo, rule }).relation(pair, 0),
  ]);
  expect(Object.fromEntries(read)).toEqual({ git: "behind", hook: "behind", all: "unknownYet" });
});

test("a tenant's pending queries do not use up another namespace's slots", () => {
  const state = stateWith({ "team-a": gitea("a.example.com"), "team-b": webhook });
  for (let index = 0; index < 2 * limits.ownerQueriesMax; index += 1)
    getGitCache(state, { namespace: "team-a", repo }).relation({ ...pair, head: String(index) }, 0);
  expect(state.gitCaches.takeDue(0)).toHaveLength(limits.ownerQueriesMax);
  expect(asked(state, "team-b")).toEqual([""]);
});

test("a tenant's edit retries only its own failed queries", () => {
  const state = stateWith({ "team-a": gitea("a.example.com"), "team-b": webhook });
  const limited = { kind: "unavailable", retryAtMs: 60_000, reason: "429" } as const;
  stepUnsynced(state, [...answered(state, "team-a", limited), ...answered(state, "team-b", limited)], 0);
  stepUnsynced(state, [notified("team-a", gitea("other.example.com"))], 0);
  expect(asked(state)).toEqual(["other.example.com"]);
});

test("a result that arrives after the tenant's last account is removed is discarded", () => {
  const state = stateWith({ "team-a": gitea("a.example.com"), "team-b": webhook });
  stepUnsynced(state, [removed, ...answered(state, "team-a", behind)], 0);
  expect([state.gitCaches.tenants, relationIn(state, "team-b")]).toEqual([[], "unknownYet"]);
});

test("a push updates the history of every namespace", () => {
  const state = stateWith({ "team-a": gitea("a.example.com"), "team-b": webhook });
  stepUnsynced(state, [{ kind: "pushed", repository, commits: [{ sha: "b", parents: ["a"] }] }], 0);
  expect([relationIn(state, "team-a"), relationIn(state, "team-b")]).toEqual(["ahead", "ahead"]);
});

test("a host without an account is not queried, until the namespace or the platform configures one", () => {
  const state = newCoreState({ shard: "", repositoryPolicy: policy, canQueryGitHost: (host) => host === "github.com" });
  const known = (namespace: string, host = repository.host) => {
    const history = getGitCache(state, { namespace, repo });
    const range = { ...pair, repository: { ...repository, host }, branch: "" };
    history.branchHead(range, { now: 0, notBeforeMs: 0 });
    return [history.relation(range, 0), history.landings(range, 0), state.gitCaches.takeDue(0).length];
  };
  stepUnsynced(state, [notified("team-a", webhook), notified("team-b", gitea("git.example.com"))], 0);
  expect(known("team-a")).toEqual(["unknownEver", "unknownEver", 0]);
  expect(known("team-a", "github.com")).toEqual(["unknownYet", "unknownYet", 3]);
  expect(known("team-b")).toEqual(["unknownYet", "unknownYet", 3]);
  stepUnsynced(state, [forAll], 0);
  expect(known("team-a")).toEqual(["unknownYet", "unknownYet", 3]);
});

test("a namespace without a grant sends no query, and reads neither the results of others nor a push", () => {
  const state = stateWith({ outsider: gitea("outsider.example.com"), stranger: webhook, "team-b": webhook });
  stepUnsynced(state, answered(state, "team-b", behind), 0);
  stepUnsynced(state, [{ kind: "pushed", repository, commits: [{ sha: "c", parents: ["a"] }] }], 0);
  const read = (namespace: string) => {
    const history = getGitCache(state, { namespace, repo });
    const range = { ...pair, head: "c", branch: "main" };
    history.branchHead(range, { now: 0, notBeforeMs: 0 });
    history.findCommit({ repository, commit: "b" }, 0);
    history.request({ kind: "openPullRequests", repository, branch: "main" }, 0);
    const relations = ["b", "c"].map((head) => history.relation({ ...pair, head }, 0));
    return [...relations, history.landings(range, 0), state.gitCaches.takeDue(0).length];
  };
  expect(read("outsider")).toEqual(["unknownEver", "unknownEver", "unknownEver", 0]);
  expect(read("stranger")).toEqual(["unknownEver", "unknownEver", "unknownEver", 0]);
  expect(read("team-b")).toEqual(["behind", "ahead", "unknownYet", 4]);
});

test("a grant for one repository gives no access to another", () => {
  const other = { namespace: "team-a", repo: "git@ssh.example.com:acme/payroll.git" };
  const history = getGitCache(stateWith({ "team-a": gitea("a.example.com") }), other);
  expect(history.relation({ ...pair, repository: { ...repository, name: "payroll" } }, 0)).toBe("unknownEver");
});
