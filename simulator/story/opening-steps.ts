import { demoNames, type DemoWorld } from "../demo-world.ts";
import { workload } from "../world/fleet-tree-of-files.ts";
import { deployed, expectChat, expectClusters, expectComment, expectEvent, expectStatus } from "./expectation.ts";
import type { StoryStep } from "./play-story.ts";

type Merged = Awaited<ReturnType<DemoWorld["mergeChange"]>>;

/** The results of the opening that later steps need. */
export interface Opened {
  /** The commit that the repository begins with. */
  first: string;
  /** The change that goes through staging and production. */
  pullRequest: Merged;
  /** The commit that the opening ends with. */
  last: string;
}

export const prices = (text: string) => ({ "web/prices.yaml": `kind: ConfigMap\ndata: { prices: ${text} }\n` });

const web = (version: string, more = "") => ({ "web/deployment.yaml": workload("web", `ghcr.io/acme/web:${version}`) + more });

/** The demo's first minute: one change that is deployed to staging and production, and then one that fails. */
export function openingSteps(opened: Opened): readonly StoryStep[] {
  return [firstDeployment(opened), ...throughTheStages(opened), ...breakingChange(opened)];
}

/** Makes the agents of the named clusters busy, and lets all other agents work. */
export function keepBusy(world: DemoWorld, ...busy: readonly string[]): void {
  world.act(({ mishaps }) => {
    for (const name of demoNames.clusters) mishaps.setAgentBusy(name, busy.includes(name));
  });
}

function firstDeployment(opened: Opened): StoryStep {
  return {
    title: "Fleet deploys the apps web, cart and search to staging (berlin) and production (lisbon, tokyo)",
    act: async (world) => {
      opened.first = world.repository.git.head(world.repository.defaultBranch) ?? "";
      const { gitRepo: name, repo } = demoNames;
      world.act((fleet) => fleet.addGitRepo({ name, repo, pollingIntervalMs: 1_000 }));
      return [
        expectStatus(opened.first, "success", deployed("cart", "search", "web")),
        expectEvent("GitRepoReady", opened.first),
      ];
    },
  };
}

function throughTheStages(opened: Opened): readonly StoryStep[] {
  return [
    {
      title: "A pull request is merged. It reaches staging first, and its status stays pending",
      act: async (world) => {
        keepBusy(world, "lisbon", "tokyo");
        opened.pullRequest = await world.mergeChange("Show prices", { ...prices("{ tea: 3 }"), ...web("2.4.1") });
        return [expectStatus(opened.pullRequest.sha, "pending", /./), expectClusters(opened.pullRequest.sha, 1)];
      },
    },
    {
      title: "The change reaches production. Signalman comments on the pull request and posts to Slack",
      readingMs: 8_000,
      act: async (world) => {
        keepBusy(world);
        const { number, sha, headSha } = opened.pullRequest;
        return [
          ...[sha, headSha].map((it) => expectStatus(it, "success", deployed("web 2.4.1"))),
          expectComment(number, /✅ web 2.4.1 is deployed to staging and production.*Image: web `2.4.0` → `2.4.1`/s),
          expectChat(/^✅ web 2.4.0 → 2.4.1 is deployed to staging and production$/m),
          expectEvent("GitRepoReady", sha),
        ];
      },
    },
  ];
}

function breakingChange(opened: Opened): readonly StoryStep[] {
  const title = "Rename the labels of web";
  const failed = /❌ web .*2.5.0 failed in staging and production\n.*field is immutable/s;
  let broken = 0;
  return [
    {
      title: "The next pull request breaks web. Signalman waits 10 s for Fleet to recover, then reports the cause",
      readingMs: 15_000,
      act: async (world) => {
        const { number, sha } = await world.mergeChange(title, web("2.5.0", "  selector: changed\n"));
        broken = number;
        return [expectStatus(sha, "failure", /field is immutable/), expectComment(number, failed), expectChat(failed)];
      },
    },
    {
      title: "The pull request is reverted, and web is healthy again",
      act: async (world) => {
        const { sha } = await world.mergeChange(`Revert "${title}"`, web("2.4.1"), `Reverts ${demoNames.repository}#${broken}`);
        opened.last = sha;
        return [
          expectStatus(sha, "success", deployed("web 2.4.1")),
          expectChat(/web is back on 2.4.1 in staging and production: #\W?\d+ was reverted/),
          expectEvent("GitRepoReady", sha),
        ];
      },
    },
  ];
}
