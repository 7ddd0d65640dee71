import { simulatedGitLab } from "../../e2e/contract/host-under-test.ts";
import { failEachRequest } from "./each-request.ts";
import type { MergedRepository } from "./merged-repository.ts";
import { statesOf } from "../../../simulator/world/comment-table.ts";

failEachRequest(mergedOnGitLab, [/\/user /, /\/diff /, /PUT .*notes/]);

async function mergedOnGitLab(): Promise<MergedRepository> {
  const host = await simulatedGitLab();
  const { git, project, apiUrl } = host;
  const before = git.branches().get("main") ?? "";
  await git.createBranch("two", before);
  await git.commit({ "fleet.yaml": "two" }, { branch: "two" });
  const number = await host.openPullRequest("two", "Two");
  const merged = await host.merge(number, "squash");
  const account = { apiUrl, auth: { tokenSecretRef: { name: "git", key: host.tokens.signalman } } };
  const kinds = ["commitStatus", "pullRequestComment", "deployment"];
  const stateOf = ({ status }: { status: string }) => (status === "failed" ? "failure" : status);
  return {
    url: `${apiUrl}/acme/team/shop.git`,
    before,
    merged,
    settings: {},
    destinations: Object.fromEntries(kinds.map((kind) => [kind, { gitlab: { ...account, [kind]: {} } }])),
    shown: async (name) => ({
      commitStatus: project.jobs.filter((it) => it.sha === merged && it.name.endsWith(`/${name}`)).map(stateOf),
      pullRequestComment: project.mergeRequest(number).notes.flatMap((it) => statesOf(it.body, name)),
      deployment: project.deployments.filter((it) => it.sha === merged && it.environment.endsWith(`.${name}`)).map(stateOf),
    }),
    close: () => host.close(),
  };
}
