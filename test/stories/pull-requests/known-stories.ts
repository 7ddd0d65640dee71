import {
  backportedFix,
  bump,
  change,
  droppingForPay,
  mend,
  nextRelease,
  promote,
  release,
  revert,
  second,
  stack,
  trunk,
} from "./acts.ts";
import { type Story, sharedFolder } from "./story.ts";

/** Short stories that run on every host, including the real Gitea. Each has revealed a fault. */
export const knownStories: Readonly<Record<string, Story>> = {
  // The first Job clones the second merge, whose own rollout then changes nothing.
  "close-merges": {
    ...trunk,
    webhookMs: 3_000,
    rounds: [[change("one", "cart", "squash"), { kind: "pause", ms: 4_000 }, change("two", "cart", "squash")]],
  },
  "fast-forward": {
    ...trunk,
    flow: "promotion",
    rounds: [[change("one", "cart", "squash")], [promote("promotion", "fast-forward")]],
  },
  "failed-promotion": {
    ...trunk,
    flow: "promotion",
    rounds: [
      [change("one", "cart", "squash"), change("broken-cart", "cart", "squash"), promote("first")],
      [revert("broken-cart", "git", "squash"), promote("second")],
    ],
  },
  "taken-back": {
    ...trunk,
    flow: "release",
    rounds: [
      [
        change("feature", "cart", "squash"),
        change("fix", "cart", "squash"),
        { kind: "pick", name: "backport", of: "fix", into: "release-1", method: "merge" },
        ...release("v1.0.1", "release-1"),
      ],
      [...nextRelease(2)],
      [{ kind: "pin", tag: "v1.0.1" }],
    ],
  },
  "undone-by-hand": {
    ...trunk,
    rounds: [
      [change("broken-cart", "cart", "squash"), bump("broken-pay", "pay", "merge")],
      [revert("broken-cart", "hand", "squash"), revert("broken-pay", "hand", "push")],
    ],
  },
  "mended-or-overwritten": {
    ...trunk,
    rounds: [
      [change("broken-cart", "cart", "squash"), bump("broken-pay", "pay", "squash")],
      [mend("broken-cart", "cart", "merge"), bump("sound", "pay", "squash")],
    ],
  },
  // The first bump is overwritten before it can run. The second is reverted with the button, and text is added to the proposed
  // message.
  "two-bumps": {
    ...trunk,
    rounds: [[bump("one", "cart", "squash"), bump("two", "cart", "merge")], [revert("two", "button, with a reason", "squash")]],
  },
  "outside-all-paths": {
    ...trunk,
    rounds: [
      [
        change("workflow", ".github", "squash"),
        change("broken-cart", "cart", "squash"),
        change("values", "values", "squash"),
        change("readme", "README", "squash"),
      ],
    ],
  },
  stacks: { ...trunk, rounds: [[stack("squashed", "cart", "squash"), stack("rebased", "pay", "rebase")]] },
};

/** These run only on the simulated hosts, where a story costs less. */
export const furtherStories: Readonly<Record<string, Story>> = {
  "other-app": {
    ...trunk,
    rounds: [
      [change("sound", "cart", "merge"), second, change("broken-pay", "pay", "squash")],
      [revert("broken-pay", "button", "push")],
    ],
  },
  "squashed-revert": {
    ...trunk,
    unchanged: "report",
    rounds: [[change("broken-cart", "cart", "squash")], [revert("broken-cart", "git", "squash")]],
  },
  chain: {
    ...trunk,
    rounds: [[change("one", "cart", "merge")], [revert("one", "git", "merge")], [revert("undo-one", "git", "merge")]],
  },
  rebases: {
    ...trunk,
    rounds: [[change("one", "pay", "rebase", 2)], [revert("one", "button", "squash")]],
  },
  // Main moves on before production runs what was promoted.
  "living-branch": {
    ...trunk,
    flow: "promotion",
    rounds: [[change("one", "cart", "squash")], [promote("promotion"), change("two", "cart", "squash")]],
  },
  // The first promotion ends with the broken commit, and also has a pushed one.
  "reverted-behind-fast-forward": {
    ...trunk,
    flow: "promotion",
    rounds: [
      [
        change("one", "pay", "squash"),
        revert("one", "git", "push"),
        change("broken-cart", "cart", "squash"),
        promote("first", "fast-forward"),
      ],
      [revert("broken-cart", "git", "squash"), promote("second", "fast-forward")],
    ],
  },
  "undone-in-part": {
    ...trunk,
    rounds: [
      [change("sound", "cart", "merge"), change("broken-pay", "pay", "squash")],
      [revert("sound", "hand, in part", "squash"), revert("broken-pay", "hand, in part", "push")],
    ],
  },
  "dropped-from-stack": {
    ...trunk,
    rounds: [[stack("squashed", "cart", "squash", true), stack("merged", "pay", "merge", true)]],
  },
  // The stack is no change of pay, although pay changes in the same poll.
  "dropped-from-another-app": {
    ...trunk,
    rounds: [[change("one", "pay", "squash")], [droppingForPay, revert("one", "hand", "squash")]],
  },
  "beside-pushes": {
    ...trunk,
    rounds: [
      [change("manual", "docs", "squash"), bump("broken-cart", "cart", "push"), change("values", "values", "merge")],
      [change("one", "pay", "squash"), bump("sound", "cart", "push")],
    ],
  },
  // After a squashed promotion, git has no record that production has a change. So the next promotion does not bring its revert.
  "revert-lost-in-a-squashed-promotion": {
    ...trunk,
    flow: "promotion",
    rounds: [
      [change("one", "cart", "squash"), promote("first", "squash")],
      [revert("one", "hand", "squash"), change("two", "cart", "squash"), promote("second", "squash")],
    ],
  },
  // A revert brings back an image that has failed, and a bump overwrites it at once.
  "broken-again-and-overwritten": {
    ...trunk,
    rounds: [
      [bump("broken-pay", "pay", "squash")],
      [bump("fix", "pay", "squash")],
      [revert("fix", "hand", "squash"), bump("next", "pay", "squash")],
    ],
  },
  // A cherry-pick ran completely, and then the pin moves to a branch that has a part of its lines from the original.
  "backport-left-in-part": {
    ...trunk,
    flow: "release",
    rounds: [backportedFix, [revert("fix", "hand, in part", "squash"), ...nextRelease(2)]],
  },
  // The pin goes forward past a release, back to it, and forward again to a release that ran.
  "jumping-pin": {
    ...trunk,
    flow: "release",
    rounds: [
      [
        bump("one", "cart", "squash"),
        { kind: "tag", name: "v2.0.0", branch: "main" },
        { kind: "branch", name: "release-2" },
        bump("two", "cart", "squash"),
        ...nextRelease(3),
      ],
      [{ kind: "pin", tag: "v2.0.0" }],
      [{ kind: "pin", tag: "v1.0.0" }],
      [{ kind: "pin", tag: "v3.0.0" }],
    ],
  },
  // The old image is missing because of the second bump, so nothing of the first bump remains.
  "reverted-and-bumped-again": {
    ...trunk,
    flow: "promotion",
    rounds: [[bump("one", "pay", "squash")], [revert("one", "hand", "push")], [bump("two", "pay", "push"), promote("promotion")]],
  },
  // The release has a change and its revert, and is healthy.
  "reverted-within-a-release": {
    ...trunk,
    flow: "release",
    rounds: [
      [change("one", "cart", "squash"), revert("one", "git", "squash"), change("two", "cart", "squash"), ...nextRelease(2)],
    ],
  },
  // A change and its revert come in one poll, so Fleet's ids stay as they were.
  "reverted-within-a-poll": {
    ...trunk,
    unchanged: "report",
    rounds: [[change("one", "cart", "squash"), revert("one", "hand", "squash")]],
  },
  // The revert of a broken change and the revert of that revert also come in one poll. Neither has run.
  "restored-within-a-poll": {
    ...trunk,
    unchanged: "report",
    rounds: [
      [change("broken-cart", "cart", "squash")],
      [revert("broken-cart", "git", "squash"), revert("undo-broken-cart", "git", "squash")],
    ],
  },
  // A promotion carries a revert, and the push that undid it. That revert never runs in production.
  "revert-undone-by-a-promoted-push": {
    ...trunk,
    flow: "promotion",
    unchanged: "report",
    rounds: [
      [change("one", "pay", "squash"), promote("first")],
      [revert("one", "hand", "squash"), revert("undo-one", "git", "push"), change("two", "cart", "squash"), promote("second")],
    ],
  },
  // The Job for a change of cart clones a newer change of pay. The first is undone, which does not affect pay.
  "reverted-in-another-app": {
    ...trunk,
    webhookMs: 1_500,
    rounds: [
      [
        bump("one", "cart", "squash"),
        { kind: "pause", ms: 3_000 },
        change("broken-pay", "pay", "squash"),
        revert("one", "hand", "push"),
      ],
    ],
  },
  // A stack that is merged by a fast-forward looks like a promotion. The push before it is no part of it.
  "push-before-a-forwarded-stack": {
    ...trunk,
    rounds: [[bump("pushed", "cart", "push"), stack("lower", "cart", "fast-forward"), revert("lower", "hand", "squash")]],
  },
  // Any app may read a shared file, also if the file comes without its commit.
  "shared-file-in-a-squashed-promotion": {
    ...trunk,
    flow: "promotion",
    rounds: [
      [change("one", "pay", "merge")],
      [revert("one", "hand", "merge"), revert("undo-one", "hand", "push")],
      [change("shared", sharedFolder, "squash"), promote("promotion", "squash")],
    ],
  },
};
