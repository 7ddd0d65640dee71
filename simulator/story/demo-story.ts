import { setTimeout } from "node:timers/promises";
import { demoNames, type DemoWorld } from "../demo-world.ts";
import { workload } from "../world/fleet-tree-of-files.ts";
import {
  deployed,
  expectAnnouncement,
  expectClusters,
  expectComment,
  expectEvent,
  expectFleetShows,
  expectStatus,
  expectTurnedAway,
  type Expectation,
} from "./expectation.ts";
import { gateStep } from "./gate-step.ts";
import { sickAppSteps } from "./sick-app-steps.ts";

/** One step of a story: an action, and the results that must be visible before the next step. */
export interface StoryStep {
  readonly title: string;
  /** Performs the action and returns the expected results. */
  readonly act: (world: DemoWorld) => Promise<readonly Expectation[]>;
}

/** The results of earlier steps that later steps need. */
interface Known {
  /** The commit that the repository begins with. */
  first: string;
  pullRequest: { readonly number: number; readonly sha: string; readonly headSha: string };
  broken: Known["pullRequest"];
  /** The first of the two quick commits. */
  slow: string;
  newest: string;
}

const prices = (text: string) => ({ "web/prices.yaml": `kind: ConfigMap\ndata: { prices: ${text} }\n` });

/**
 * The story that `demo` plays: a first deployment, a pull request, two quick commits while a cluster is offline, a rollback and
 * the way back, a force-push while the webhook's receiver is down, a broken pull request and its revert, a wrong tag, a good change and a second
 * failure beside a sick app, and a cluster that is away for long.
 *
 * During the outage, `crash` kills Signalman and resolves once its successor runs; null skips the crash.
 * The wrong tag's cause stays for `readingMs`, so that people can read it on the page.
 */
export function demoStory({
  crash,
  readingMs,
}: {
  readonly crash: (() => Promise<void>) | null;
  readonly readingMs: number;
}): readonly StoryStep[] {
  const none = { number: 0, sha: "", headSha: "" };
  const known: Known = { first: "", pullRequest: none, broken: none, slow: "", newest: "" };
  return [
    ...deployments(known),

    ...quickCommits(known),
    ...rollback(known),
    ...forcePush(known, crash),
    gateStep,
    ...failure(known),
    ...wrongTag(readingMs),
    ...sickAppSteps,
    ...clusterAway(),
  ];
}

function deployments(known: Known): readonly StoryStep[] {
  return [
    {
      title: "A GitRepo is added; Fleet deploys its apps web, cart and search to three clusters",
      act: async (world) => {
        known.first = world.repository.git.head(world.repository.defaultBranch) ?? "";
        const { gitRepo: name, repo } = demoNames;
        world.act((fleet) => fleet.addGitRepo({ name, repo, pollingIntervalMs: 1_000 }));
        return [
          expectStatus(known.first, "success", deployed("cart", "search", "web")),
          expectEvent("GitRepoReady", known.first),
        ];
      },
    },
    {
      title: "A pull request is merged",
      act: async (world) => {
        known.pullRequest = await world.mergeChange("Show prices", {
          ...prices("{ tea: 3 }"),
          "web/deployment.yaml": workload("web", "ghcr.io/acme/web:2.4.1"),
        });
        const { number, sha, headSha } = known.pullRequest;
        return [
          expectStatus(sha, "success", deployed("web 2.4.1")),
          expectStatus(headSha, "success", deployed("web 2.4.1")),
          expectComment(number, /✅ web 2.4.1 is deployed.* image web `2.4.0` → `2.4.1`/s),
          expectEvent("GitRepoReady", sha),
        ];
      },
    },
  ];
}

function failure(known: Known): readonly StoryStep[] {
  const title = "Tidy fleet.yaml";
  return [
    {
      title: "A pull request breaks fleet.yaml: Fleet's Job fails, and Fleet goes on saying Ready",
      act: async (world) => {
        known.broken = await world.mergeChange(title, { "web/fleet.yaml": "defaultNamespace: [shop\n" });
        const { sha } = known.broken;
        return [expectStatus(sha, "failure", /did not find expected/), expectEvent("GitRepoFailed", sha)];
      },
    },
    {
      title: "It is reverted: the revert is green, and the broken pull request is not",
      act: async (world) => {
        const { broken } = known;
        const body = `Reverts ${demoNames.repository}#${broken.number}`;
        const { number, sha } = await world.mergeChange(
          `Revert "${title}"`,
          { "web/fleet.yaml": "defaultNamespace: shop\n" },
          body,
        );
        return [
          expectStatus(sha, "success", /3\/3 clusters/),
          expectComment(broken.number, new RegExp(`was reverted .* by #${number}`)),
          expectStatus(broken.headSha, "failure", new RegExp(`^Reverted by #${number}$`)),
          expectEvent("GitRepoReady", sha),
        ];
      },
    },
  ];
}

function wrongTag(readingMs: number): readonly StoryStep[] {
  const cart = (tag: string) => ({ "cart/deployment.yaml": workload("cart", `ghcr.io/acme/cart:${tag}`) });
  const cause = /1\.8\.l cannot be pulled: not found \(seen on \w+\)/;
  return [
    {
      title: "A tag has a typo. Fleet says only that Pods are not ready; after 15 s Signalman reads the cause from one cluster",
      act: async (world) => {
        const { number, sha } = await world.mergeChange("Update cart", cart("1.8.l"));
        return [expectStatus(sha, "pending", cause), expectComment(number, cause)];
      },
    },
    { title: "Its author reads the cause in the pull request", act: () => setTimeout(readingMs, []) },
    {
      title: "It is reverted",
      act: async (world) => {
        const { number, sha } = await world.mergeChange('Revert "Update cart"', cart("1.7.2"));
        return [
          expectStatus(sha, "success", deployed("cart 1.7.2")),
          expectComment(number, /✅ cart 1.7.2 is deployed/),
          expectEvent("GitRepoReady", sha),
        ];
      },
    },
  ];
}

function clusterAway(): readonly StoryStep[] {
  return [
    {
      title: "lisbon has been switched off for an hour; the Notification lets an outcome leave one such cluster out",
      act: async (world) => {
        world.act((fleet) => fleet.setClusterAway("lisbon", 3_600_000));
        const { number, sha, headSha } = await world.mergeChange("Sell coffee", prices("{ tea: 2, coffee: 3 }"));
        return [
          expectStatus(sha, "success", /^web\b.* deployed to 2\/3 clusters; offline: lisbon$/),
          expectStatus(headSha, "success", /offline: lisbon/),
          expectComment(number, /offline: lisbon/),
          expectEvent("GitRepoReady", sha),
        ];
      },
    },
  ];
}

function quickCommits(known: Known): readonly StoryStep[] {
  return [
    {
      title: "Two quick commits; tokyo is offline when the first one arrives",
      act: async (world) => {
        world.act((fleet) => fleet.setClusterOnline("tokyo", false));
        known.slow = await world.push(prices("{ tea: 4 }"), { message: "Raise prices" });
        return [expectStatus(known.slow, "pending", /./), expectClusters(known.slow, 2)];
      },
    },
    {
      title: "The second commit; tokyo comes back",
      act: async (world) => {
        known.newest = await world.push(
          { "web/stock.yaml": "kind: ConfigMap\ndata: { tea: 40 }\n" },
          { message: "Show the stock" },
        );
        world.act((fleet) => fleet.setClusterOnline("tokyo", true));
        return [
          expectStatus(known.newest, "success", deployed("web")),
          expectStatus(known.slow, "success", deployed("web")),
          expectEvent("GitRepoReady", known.newest),
        ];
      },
    },
  ];
}

function rollback(known: Known): readonly StoryStep[] {
  const rolledBack = /^Rolled back to/;
  return [
    {
      title: "A rollback: spec.revision is pinned to the first commit, from before the pull request",
      act: async (world) => {
        const { number, headSha } = known.pullRequest;
        world.act((fleet) => fleet.setRevision(demoNames.gitRepo, known.first));
        return [
          expectStatus(known.newest, "failure", rolledBack),
          expectStatus(headSha, "failure", rolledBack),
          expectComment(number, /was rolled back/),
          expectAnnouncement(number, /^@ada .*was rolled back/),
          expectEvent("GitRepoRolledBack", known.newest),
        ];
      },
    },
    {
      title: "The pin is taken away: the newest commit again",
      act: async (world) => {
        const { number, sha, headSha } = known.pullRequest;
        world.act((fleet) => fleet.setRevision(demoNames.gitRepo, ""));
        return [
          // Fleet may first run a Job for the pinned commit, which clones the branch. The newest commit then changes nothing.
          expectStatus(known.newest, "success", /3\/3 clusters/),
          expectStatus(known.slow, "success", /3\/3 clusters/),
          // The first quick commit has changed its prices.
          ...[sha, headSha].map((it) => expectStatus(it, "success", /deployed to 3\/3 clusters; changed since by /)),
          expectComment(number, /web was deployed .*; changed since by /),
          expectFleetShows(known.newest),
        ];
      },
    },
  ];
}

function forcePush(known: Known, crash: (() => Promise<void>) | null): readonly StoryStep[] {
  return [
    {
      title: "The receiver goes down; a force-push replaces everything after the pull request",
      act: async (world) => {
        world.receiver.behave({ kind: "status", status: 503 });
        await world.rewriteTo(known.pullRequest.sha);
        known.newest = await world.push(prices("{ tea: 2 }"), { message: "Lower prices instead" });
        return [expectStatus(known.newest, "success", deployed("web")), expectTurnedAway()];
      },
    },
    ...(crash === null ? [] : [crashing(crash)]),
    {
      title: "The receiver is up again and gets what it missed",
      act: async (world) => {
        world.receiver.behave({ kind: "ok" });
        return [expectEvent("GitRepoReady", known.newest)];
      },
    },
  ];
}

function crashing(crash: () => Promise<void>): StoryStep {
  return {
    title: "Signalman is killed (kill -9) and started anew; it knows only what lies in Kubernetes",
    act: async () => {
      await crash();
      return [];
    },
  };
}
