import { afterAll, beforeAll } from "vitest";
import type { Fetch } from "../../src/http/guarded-fetch.ts";
import { failEachRequest } from "../stories/failing-requests/each-request.ts";
import type { MergedRepository } from "../stories/failing-requests/merged-repository.ts";
import { GiteaRepository } from "./servers/gitea/gitea-repository.ts";
import { RealGitea } from "./servers/gitea/real-gitea.ts";
import { statesOf } from "../../simulator/world/comment-table.ts";

let gitea: RealGitea;
let shop: GiteaRepository;
let commits: Pick<MergedRepository, "before" | "merged">;
let user: object;
beforeAll(async () => {
  gitea = await RealGitea.start();
  shop = await GiteaRepository.create(gitea, "shop", { "fleet.yaml": "one" });
  const before = shop.heads.get("main") ?? "";
  await shop.git.createBranch("two", before);
  await shop.git.commit({ "fleet.yaml": "two" }, { branch: "two" });
  commits = { before, merged: await shop.merge(await shop.openPullRequest("two", "Two"), "squash") };
  user = await gitea.call<object>("GET", "/users/signalman");
});
afterAll(async () => {
  await shop?.git.close();
  await gitea?.stop();
});

failEachRequest(mergedOnGitea, [/\/user /, /\/pull /, /PATCH .*comments/]);

async function mergedOnGitea(): Promise<MergedRepository> {
  const { fetch, statuses, comments } = writesInMemory();
  const account = { apiUrl: gitea.url, auth: { tokenSecretRef: { name: "git", key: gitea.tokens.signalman } } };
  const kinds = ["commitStatus", "pullRequestComment"];
  return {
    ...commits,
    url: shop.url,
    settings: {},
    fetch,
    destinations: Object.fromEntries(kinds.map((kind) => [kind, { gitea: { ...account, [kind]: {} } }])),
    shown: async (name) => ({
      commitStatus: statuses.flatMap((it) => (it.sha === commits.merged && it.context.endsWith(`/${name}`) ? it.status : [])),
      pullRequestComment: comments.flatMap((it) => statesOf(it, name)),
    }),
    close: async () => {},
  };
}

/**
 * Keeps the statuses and comments in memory, and forwards every other request to the real Gitea, which would take minutes for the
 * two thousand writes of this test. test/e2e/contract tests these writes against it.
 */
function writesInMemory() {
  const statuses: { readonly sha: string; readonly context: string; readonly status: string }[] = [];
  const comments: string[] = [];
  const answer = (route: string, written: { readonly context: string; readonly state: string; readonly body: string }) => {
    const last = route.split("/").at(-1) ?? "";
    if (/^POST .*\/statuses\/\w+$/.test(route)) {
      const status = { id: statuses.length + 1, target_url: "", ...written, sha: last, status: written.state };
      return Response.json({ id: statuses.push(status) }, { status: 201 });
    }
    if (/^GET .*\/commits\/\w+\/status$/.test(route)) {
      const newest = new Map(statuses.filter((it) => route.includes(it.sha)).map((it) => [it.context, it]));
      return Response.json({ statuses: [...newest.values()] }, { headers: { "x-total-count": String(newest.size) } });
    }
    if (/^GET .*\/commits\/\w+\/statuses$/.test(route)) {
      const all = statuses.filter((it) => route.includes(it.sha)).toReversed();
      return Response.json(all, { headers: { "x-total-count": String(all.length) } });
    }
    if (/^GET .*\/comments$/.test(route)) return Response.json(comments.map((body, index) => ({ id: index + 1, body, user })));
    if (/^POST .*\/comments$/.test(route)) return Response.json({ id: comments.push(written.body) }, { status: 201 });
    if (!/^PATCH .*\/comments\/\d+$/.test(route)) return null;
    comments[Number(last) - 1] = written.body;
    return Response.json({ id: Number(last) });
  };
  const fetch: Fetch = async (input, init = {}) => {
    const route = `${init.method ?? "GET"} ${new URL(new Request(input).url).pathname}`;
    const written = JSON.parse(typeof init.body === "string" ? init.body : "{}") as Parameters<typeof answer>[1];
    return answer(route, written) ?? (await globalThis.fetch(input, init));
  };
  return { fetch, statuses, comments };
}
