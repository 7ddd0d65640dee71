import {
  sampleHistory,
  sampleHistoryObject,
  samplePastRollout,
  samplePullRequest,
} from "../test/support/samples/rollout-history.ts";
import { shaOf, workspace } from "./rollout-objects.ts";

const words = "add fix show raise cart price tax image limit cache login search banner retry timeout order mail stock".split(" ");

/**
 * The history object of GitRepo number `index`, with 100 rollouts, of which every tenth failed. Two GitRepos are the stages of
 * one app, and production is three rollouts behind. Commits and titles differ, so that the text compresses no better than a real
 * history.
 */
export function fullHistory(index: number) {
  const app = `app-${Math.floor(index / 2)}`;
  const [branch, newest] = index % 2 === 0 ? ["staging", 104] : ["production", 101];
  const repo = `https://git.example.com/acme/${app}`;
  const rollouts = Array.from({ length: 100 }, (_, age) => {
    const number = newest - age;
    const [commit, before] = [shaOf(`${app} ${number}`), shaOf(`${app} ${number - 1}`)];
    const title = [...Buffer.from(commit, "hex").subarray(0, 9)].map((it) => words[it % words.length]).join(" ");
    return samplePastRollout(number, {
      commit,
      title: `${title} (#${number})`,
      commitUrl: `${repo}/commit/${commit}`,
      compareUrl: `${repo}/compare/${before}...${commit}`,
      outcome: number % 10 === 5 ? "failed" : "deployed",
      pullRequests: [samplePullRequest(number, { title, url: `${repo}/pull/${number}`, mergeCommit: commit })],
      lastChange: { number, commit, title, author: "octocat", url: `${repo}/pull/${number}` },
      versions: [
        { kind: "chart", name: app, version: `1.${number}.0` },
        { kind: "image", name: `registry.example.com/acme/${app}`, version: commit.slice(0, 7) },
      ],
    });
  });
  return sampleHistoryObject(sampleHistory({ namespace: workspace, gitRepo: `${app}-${branch}`, repo, branch, rollouts }));
}
