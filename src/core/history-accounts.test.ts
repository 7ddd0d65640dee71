import { expect, test } from "vitest";
import { gitRepo, shaOf } from "../../bench/rollout-objects.ts";
import { put } from "../../test/samples/rollout-inputs.ts";
import { accountsFor } from "./history-accounts.ts";
import { repositoryPolicy } from "./notification/resolving/repository-policy.ts";
import { newCoreState } from "./state/core-state.ts";
import { type CoreInput, step } from "./step.ts";

const repository = { host: "ssh.example.com", owner: "acme", name: "shop" };
const policy = repositoryPolicy([{ namespace: "team-*", repository: "acme/shop" }]);
const webhook = { webhook: { url: "https://hooks.example.com" } };

function gitea(server: string, secret: object = {}): object {
  const auth = { tokenSecretRef: { name: "git", key: "token", ...secret } };
  return { gitea: { apiUrl: `https://${server}`, sshHost: repository.host, auth, commitStatus: {} } };
}

function notified(namespace: string, destination: object): CoreInput {
  const kind = namespace === "" ? "ClusterNotification" : "Notification";
  const metadata = { name: "git", generation: 1, ...(namespace !== "" && { namespace }) };
  const spec = { destinations: [{ name: "a", ...destination }] };
  return {
    kind: "notification",
    change: { kind: "put", object: { apiVersion: "signalman.dev/v1alpha1", kind, metadata, spec } },
  };
}

/** The servers that are asked, if each namespace has a GitRepo of the repository and a Notification with this destination. */
function asked(destinations: Readonly<Record<string, object | null>>, ...more: readonly CoreInput[]): readonly string[] {
  const state = newCoreState({ shard: "", repositoryPolicy: policy });
  const object = gitRepo({ gitRepo: "shop", commit: shaOf("a"), repo: "git@ssh.example.com:acme/shop.git", clusters: [] });
  const inputs = Object.entries(destinations).flatMap(([namespace, destination]) => [
    ...put(object, namespace, { namespace }),
    ...(destination === null ? [] : [notified(namespace, destination)]),
  ]);
  step(state, [...inputs, ...more], 0);
  return [...new Set(accountsFor(state, repository).map((it) => new URL(it.apiUrl).host))];
}

test("a tenant's server answers while the repository is only that tenant's", () => {
  expect(asked({ "team-a": gitea("a.example.com") })).toEqual(["a.example.com"]);
  expect(asked({ "team-a": gitea("a.example.com"), "no-grant": webhook, "team-b": null })).toEqual(["a.example.com"]);
});

test("a tenant's server does not answer for another namespace", () => {
  expect(asked({ "team-a": gitea("a.example.com"), "fleet-default": webhook })).toEqual([]);
  expect(asked({ "team-a": gitea("a.example.com"), "team-b": gitea("b.example.com") })).toEqual([]);
});

test("tenants who name the same server share it", () => {
  expect(asked({ "team-a": gitea("git.example.com"), "team-b": gitea("git.example.com") })).toEqual(["git.example.com"]);
});

test("a server at the repository's own host needs no agreement", () => {
  expect(asked({ "team-a": gitea("ssh.example.com"), "fleet-default": webhook })).toEqual(["ssh.example.com"]);
});

test("the platform team's server answers, whatever a tenant names", () => {
  expect(asked({ "team-a": gitea("a.example.com"), "fleet-default": gitea("git.example.com") })).toEqual(["git.example.com"]);
  const forAll = notified("", gitea("git.example.com", { namespace: "signalman" }));
  expect(asked({ "team-a": gitea("a.example.com"), "team-b": null }, forAll)).toEqual(["git.example.com"]);
});

test("a host that no account reaches is not asked, until a Notification names an account", () => {
  const state = newCoreState({ shard: "", repositoryPolicy: policy, hasHistoryOf: (host) => host === "github.com" });
  const known = (host: string) => {
    const pair = { repository: { ...repository, host }, base: "a", head: "b" };
    state.history.branchHead({ ...pair, branch: "" }, { now: 0, notBeforeMs: 0 });
    const answers = [state.history.relation(pair, 0), state.history.pullRequests({ ...pair, branch: "" }, 0)];
    return [...answers, state.history.takeDue(0).length];
  };
  step(state, [notified("team-a", webhook)], 0);
  expect(known(repository.host)).toEqual(["unknownEver", [], 0]);
  expect(known("github.com")).toEqual(["unknownYet", null, 3]);
  step(state, [notified("team-b", gitea("git.example.com"))], 0);
  expect(known(repository.host)).toEqual(["unknownYet", null, 3]);
});
