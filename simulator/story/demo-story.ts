import { demoNames } from "../demo-world.ts";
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
} from "./expectation.ts";
import { gateStep } from "./gate-step.ts";
import { type Opened, openingSteps, prices } from "./opening-steps.ts";
import type { StoryStep } from "./play-story.ts";
import { sickAppSteps } from "./sick-app-steps.ts";

/** The results of earlier steps that later steps need. */
interface Known extends Opened {
  broken: Opened["pullRequest"];
  /** The first of the two quick commits. */
  slow: string;
  newest: string;
}

/** Matches a success on all clusters, including the success of a commit that changes nothing there. */
const everywhere = /deployed to staging and production|3\/3 clusters/;

/**
 * The story that `demo` runs. Its opening shows what users get. The rest tests the guarantees: two quick commits while a cluster
 * is offline, a rollback and a roll forward, a force-push while the webhook's receiver is down, a gate, a broken pull request and
 * its revert, a wrong tag, a good change and a second failure while another app is unhealthy, and a cluster that is offline for a
 * long time.
 *
 * During the outage, `crash` kills Signalman and resolves once its successor runs; null skips the crash.
 */
export function demoStory(crash: (() => Promise<void>) | null): readonly StoryStep[] {
  const none = { number: 0, sha: "", headSha: "" };
  const known: Known = { first: "", pullRequest: none, last: "", broken: none, slow: "", newest: "" };
  return [
    ...openingSteps(known),
    ...quickCommits(known),
    ...rollback(known),
    ...forcePush(known, crash),
    gateStep,
    ...failure(known),
    ...wrongTag(),
    ...sickAppSteps,
    ...clusterAway(),
  ];
}

function failure(known: Known): readonly StoryStep[] {
  const title = "Clean up fleet.yaml";
  return [
    {
      title: "A pull request breaks fleet.yaml. Fleet's Job fails, but the GitRepo still reports Ready",
      act: async (world) => {
        known.broken = await world.mergeChange(title, { "web/fleet.yaml": "defaultNamespace: [shop\n" });
        const { sha } = known.broken;
        return [expectStatus(sha, "failure", /did not find expected/), expectEvent("GitRepoFailed", sha)];
      },
    },
    {
      title: "The pull request is reverted. The revert succeeds, and the broken pull request is marked as reverted",
      act: async (world) => {
        const { broken } = known;
        const body = `Reverts ${demoNames.repository}#${broken.number}`;
        const { number, sha } = await world.mergeChange(
          `Revert "${title}"`,
          { "web/fleet.yaml": "defaultNamespace: shop\n" },
          body,
        );
        return [
          expectStatus(sha, "success", everywhere),
          expectComment(broken.number, new RegExp(`was reverted .* by #${number}`)),
          expectStatus(broken.headSha, "failure", new RegExp(`^Reverted by #${number}$`)),
          expectEvent("GitRepoReady", sha),
        ];
      },
    },
  ];
}

function wrongTag(): readonly StoryStep[] {
  const cart = (tag: string) => ({ "cart/deployment.yaml": workload("cart", `ghcr.io/acme/cart:${tag}`) });
  const cause = /1\.8\.l cannot be pulled: not found \(seen on \w+/;
  return [
    {
      title:
        "An image tag has a typo. Fleet reports only that Pods are not ready. After 15 s, Signalman reads the cause from the Pods",
      act: async (world) => {
        const { number, sha } = await world.mergeChange("Update cart", cart("1.8.l"));
        return [expectStatus(sha, "pending", cause), expectComment(number, cause)];
      },
    },
    {
      title: "The typo is reverted, and cart is deployed again",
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
      title: "The cluster lisbon has been offline for an hour. maxOffline allows the rollout to succeed without it",
      act: async (world) => {
        world.act((fleet) => fleet.setClusterAway("lisbon", 3_600_000));
        const { number, sha, headSha } = await world.mergeChange("Sell coffee", prices("{ tea: 2, coffee: 3 }"));
        return [
          expectStatus(sha, "success", /^A change to web\b.* deployed to .*\(2\/3 clusters\); offline: lisbon$/),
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
      title: "The cluster tokyo goes offline, and a commit is pushed. Its status stays pending",
      act: async (world) => {
        world.act((fleet) => fleet.setClusterOnline("tokyo", false));
        known.slow = await world.push(prices("{ tea: 4 }"), { message: "Raise prices" });
        return [expectStatus(known.slow, "pending", /./), expectClusters(known.slow, 2)];
      },
    },
    {
      title: "A second commit is pushed, and tokyo comes back online. Both commits are reported as deployed",
      act: async (world) => {
        known.newest = await world.push(
          { "web/stock.yaml": "kind: ConfigMap\ndata: { tea: 40 }\n" },
          { message: "Show stock levels" },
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
      title: "An operator rolls back by pinning spec.revision to the first commit. The later commits are marked as rolled back",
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
      title: "The operator removes the pin, and the latest commit is deployed again",
      act: async (world) => {
        const { number, sha, headSha } = known.pullRequest;
        world.act((fleet) => fleet.setRevision(demoNames.gitRepo, ""));
        return [
          // Fleet may first run a Job for the pinned commit, which clones the branch. The newest commit then changes nothing.
          expectStatus(known.newest, "success", everywhere),
          expectStatus(known.slow, "success", everywhere),
          // The first quick commit has changed the prices that the pull request set.
          ...[sha, headSha].map((it) => expectStatus(it, "success", /deployed to staging and production; later changed by /)),
          expectComment(number, /web was deployed .*; later changed by /),
          expectAnnouncement(number, /Now:.* web was deployed/),
          expectFleetShows(known.newest),
        ];
      },
    },
  ];
}

function forcePush(known: Known, crash: (() => Promise<void>) | null): readonly StoryStep[] {
  return [
    {
      title: "The webhook receiver goes down, and a force-push replaces the last two commits",
      // During this time, Signalman stores that Slack has received its messages. After an earlier crash, it would send them
      // again.
      readingMs: 8_000,
      act: async (world) => {
        world.receiver.behave({ kind: "status", status: 503 });
        await world.rewriteTo(known.last);
        known.newest = await world.push(prices("{ tea: 2 }"), { message: "Lower prices instead" });
        return [expectStatus(known.newest, "success", deployed("web")), expectTurnedAway()];
      },
    },
    ...(crash === null ? [] : [crashing(crash)]),
    {
      title: "The webhook receiver comes back up and receives the message that it missed",
      act: async (world) => {
        world.receiver.behave({ kind: "ok" });
        return [expectEvent("GitRepoReady", known.newest)];
      },
    },
  ];
}

function crashing(crash: () => Promise<void>): StoryStep {
  return {
    title: "Signalman is killed (kill -9) and restarted. It restores its state from Kubernetes",
    act: async () => {
      await crash();
      return [];
    },
  };
}
