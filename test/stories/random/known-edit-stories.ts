import { drawStory } from "../edits/draw-story.ts";
import { playStory } from "../edits/play-edits.ts";
import type { Step, Story } from "../edits/story.ts";

export interface Shown {
  /** Runs the shortest story, and returns what was reported. */
  readonly play: () => Promise<readonly string[]>;
  readonly wrong: RegExp;
  /** A finding, and the acts of a random story that it needs. */
  readonly finding: string;
  readonly acts: readonly string[];
}

/** Pay runs on c1, which is in the pager's target prod, and on c2, which is in none. */
function findAfterEdits(...steps: readonly Step[]): Promise<readonly string[]> {
  return findInStory({ steps });
}

const platform = { preset: "pagerduty", address: "us", service: "platform" } as const;
const twoGitRepos: Story["gitRepos"] = ["cart", "pay"].map((name) => ({ name, apps: [name], clusters: ["c1", "c2"], team: "a" }));

async function findInStory(story: Partial<Story> & Pick<Story, "steps">): Promise<readonly string[]> {
  const { findings } = await playStory({
    seed: 1,
    envs: { c1: "prod", c2: "edge" },
    gitRepos: [{ name: "pay", apps: ["pay"], clusters: ["c1", "c2"], team: "a" }],
    spec: { webhook: { preset: "pagerduty", service: "platform" }, targets: [{ env: "prod" }] },
    ...story,
  });
  return findings;
}

/** The stories of the known faults of the kind `edits`. known-faults.slow.test.ts runs them. */
export const shownByEdits = {
  "resolved-early-on-a-silent-cluster": {
    play: () =>
      findAfterEdits(
        { kind: "fail", apps: ["pay"], clusters: ["c1"], minutes: 15 },
        { kind: "disconnect", clusters: ["c1"], minutes: 55 },
        { kind: "edit", name: "pager", change: { targets: [] }, minutes: 15 },
      ),
    wrong: /^early resolve: .* of pay; its cluster was silent$/m,
    finding: "early resolve: an alert was resolved at 13:46:00, during the outage of pay; its cluster was silent",
    acts: ["disconnect c1; 55 min", "edit pager: targets []; 15 min"],
  },
  "escalated-by-an-edit": {
    play: () =>
      findAfterEdits(
        { kind: "fail", apps: ["pay"], clusters: ["c1", "c2"], minutes: 25 },
        { kind: "labelCluster", cluster: "c2", env: "prod", minutes: 15 },
      ),
    wrong: /^repeated page: .* \(escalation\)$/m,
    finding: "repeated page: the app pay, down since 12:35:00, paged us/platform at 12:45:05, 12:45:05, 13:00:00 (escalation)",
    acts: ["fail pay on c1, c2; 25 min", "label c2 env=prod; 15 min"],
  },
  "paged-for-silences-that-are-over": {
    play: () =>
      findAfterEdits(
        { kind: "stopPager", minutes: 1 },
        { kind: "disconnect", clusters: ["c1"], minutes: 55 },
        { kind: "reconnect", clusters: ["c1"], minutes: 5 },
        { kind: "disconnect", clusters: ["c1"], minutes: 55 },
      ),
    wrong: /^repeated page: the cluster c1/m,
    finding: "repeated page: the cluster c1, down since 13:36:00, paged us/platform at 14:35:00, 14:35:00",
    acts: ["the pager answers 503; 1 min", "reconnect c1; 5 min", "disconnect c1; 55 min"],
  },
  "unresolved-behind-a-wrong-url": {
    play: () =>
      findInStory({
        spec: { webhook: platform },
        steps: [
          { kind: "fail", apps: ["pay"], clusters: ["c1", "c2"], minutes: 25 },
          {
            kind: "create",
            name: "pager-one",
            spec: { webhook: { ...platform, address: "mistyped", service: "shop" } },
            minutes: 15,
          },
          { kind: "labelCluster", cluster: "c1", env: "edge", minutes: 15 },
        ],
      }),
    wrong: /^open alert: /m,
    finding: "open alert: fleet/fleet-default/pay//pay-apps-pay at us/platform, opened at 12:45:05, is still open at 14:01:00",
    acts: ["fail pay on c1, c2; 25 min", "create pager-one: send to mistyped/shop; 15 min", "label c1 env=edge; 15 min"],
  },
  "cluster-paged-by-override-and-default": {
    play: () =>
      findInStory({
        gitRepos: twoGitRepos,
        spec: { webhook: platform },
        steps: [
          { kind: "create", name: "pager-two", spec: { webhook: { ...platform, preset: "slack" } }, minutes: 1 },
          { kind: "disconnect", clusters: ["c1"], minutes: 70 },
          { kind: "create", name: "pager-one", spec: { apps: ["pay"], webhook: platform }, minutes: 15 },
          { kind: "delete", name: "pager-two", minutes: 15 },
        ],
      }),
    wrong: /^repeated page: the cluster c1/m,
    finding: "repeated page: the cluster c1, down since 12:35:15, paged us/platform at 13:47:12, 14:03:25",
    acts: ["disconnect c1; 70 min", "create pager-one: select pay, send to us/platform; 15 min", "delete pager-two; 15 min"],
  },
  "paged-again-outside-its-target": {
    play: () =>
      findInStory({
        spec: { webhook: platform, targets: [{ env: "prod", webhook: { ...platform, address: "eu", preset: "custom" } }] },
        steps: [
          { kind: "create", name: "pager-one", spec: { webhook: platform }, minutes: 25 },
          { kind: "fail", apps: ["pay"], clusters: ["c1"], minutes: 16 },
          { kind: "labelCluster", cluster: "c1", env: "dev", minutes: 8 },
        ],
      }),
    wrong: /^repeated page: the app pay/m,
    finding: "repeated page: the app pay, down since 13:00:00, paged us/platform at 13:10:05, 13:16:02",
    acts: [
      "pager: send to us/platform, targets [prod to eu/platform with its own body]",
      "create pager-one: send to us/platform; 25 min",
      "fail pay on c1; 16 min",
      "label c1 env=dev; 8 min",
    ],
  },
  "paged-again-after-a-new-target-and-a-restart": {
    // No shorter story is known: the same acts rarely reproduce the fault.
    play: async () => (await playStory(drawStory(9_044))).findings,
    wrong: /^repeated page: the app pay/m,
    finding: "repeated page: the app pay, down since 15:50:15, paged us/platform at 16:00:20, 16:08:17",
    acts: ["fail pay on c2; 15 min", "edit pager: targets [edge]; 2 min", "restart; 25 min"],
  },
  "paged-for-an-outage-that-is-over": {
    play: () =>
      findInStory({
        gitRepos: [{ name: "pay", apps: ["pay"], clusters: ["c1"], team: "a" }],
        spec: { webhook: platform, isProductionOnly: true },
        steps: [
          { kind: "breakSecret", service: "platform", minutes: 8 },
          { kind: "fail", apps: ["pay"], clusters: ["c1"], minutes: 16 },
          { kind: "labelCluster", cluster: "c1", env: "dev", minutes: 25 },
          { kind: "create", name: "pager-one", spec: { webhook: { ...platform, address: "eu" } }, minutes: 15 },
        ],
      }),
    wrong: /^stray page: /m,
    finding:
      "stray page: fleet/fleet-default/pay//pay-apps-pay at eu/platform, opened at 13:45:50, is for no outage that it reports",
    acts: [
      "put a wrong key into the Secret platform; 8 min",
      "fail pay on c1; 16 min",
      "label c1 env=dev; 25 min",
      "create pager-one: send to eu/platform; 15 min",
    ],
  },
} satisfies Record<string, Shown>;
