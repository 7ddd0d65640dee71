import { backportedFix, change, nextRelease, promote, revert, second, trunk } from "./acts.ts";
import type { Story } from "./story.ts";

/** These depend on Fleet's timing, so they run only under the virtual clock. */
export const timedStories: Readonly<Record<string, Story>> = {
  "replaced-by-other-app": {
    ...trunk,
    webhookMs: 3_000,
    rounds: [
      [change("one", "pay", "squash")],
      [revert("one", "button", "rebase"), { kind: "pause", ms: 16_000 }, change("broken-cart", "cart", "rebase")],
    ],
  },
  "reverted-beside-other-app": {
    ...trunk,
    rounds: [
      [change("broken-cart", "cart", "merge")],
      [revert("broken-cart", "button", "merge"), second, change("two", "pay", "squash")],
    ],
  },
  "restored-beside-other-app": {
    ...trunk,
    rounds: [
      [change("one", "cart", "squash")],
      [revert("one", "git", "merge")],
      [revert("undo-one", "git", "merge"), change("broken-pay", "pay", "squash")],
    ],
  },
  "revert-runs-before-failure": {
    ...trunk,
    webhookMs: 100,
    rounds: [
      [change("one", "cart", "squash")],
      [revert("one", "git", "merge"), { kind: "pause", ms: 8_000 }, change("broken-cart", "cart", "squash")],
    ],
  },
  // The promotion's last commit is that of a pull request for another app.
  "pushed-revert-fast-forwarded": {
    ...trunk,
    flow: "promotion",
    rounds: [
      [change("one", "pay", "squash"), promote("first", "fast-forward")],
      [revert("one", "git", "push")],
      [change("two", "cart", "squash"), promote("second", "fast-forward")],
    ],
  },
  // The broken commit is reverted before it has an outcome, and then comes back.
  "broken-restored": {
    ...trunk,
    webhookMs: 3_000,
    rounds: [
      [change("broken-cart", "cart", "merge"), { kind: "pause", ms: 5_000 }, revert("broken-cart", "git", "push")],
      [revert("undo-broken-cart", "git", "squash")],
    ],
  },
  "reverted-and-restored-at-once": {
    ...trunk,
    unchanged: "report",
    rounds: [[change("one", "cart", "squash")], [revert("one", "git", "squash"), revert("undo-one", "git", "squash")]],
  },
  // The failure comes after a pull request for another app has replaced the two.
  "shared-failure-comes-late": {
    ...trunk,
    unchanged: "report",
    webhookMs: 100,
    rounds: [
      [
        change("one", "pay", "squash"),
        change("broken-pay", "pay", "squash"),
        { kind: "pause", ms: 16_000 },
        change("two", "cart", "squash"),
      ],
    ],
  },
  "restored-runs-before-failure": {
    ...trunk,
    webhookMs: 100,
    rounds: [
      [change("one", "cart", "squash")],
      [revert("one", "git", "merge")],
      [revert("undo-one", "git", "merge"), { kind: "pause", ms: 8_000 }, change("broken-cart", "cart", "squash")],
    ],
  },
  // The last round edits the comment on "first" for pay, after cart has moved to a commit that does not mention it.
  "promotion-mended-twice": {
    ...trunk,
    flow: "promotion",
    rounds: [
      [change("sound", "cart", "squash")],
      [change("broken-cart", "cart", "squash"), change("broken-pay", "pay", "squash"), promote("first")],
      [revert("broken-cart", "git", "squash"), promote("second")],
      [change("one", "cart", "squash"), promote("third")],
      [revert("broken-pay", "git", "squash"), promote("fourth")],
    ],
  },
  // Production reports "one" long after the GitRepo of pay has evicted that commit.
  "promoted-much-later": {
    ...trunk,
    flow: "promotion",
    rounds: [
      [change("one", "cart", "squash")],
      ...["a", "b", "c", "d", "e"].flatMap((it) => [
        [change(`pay-${it}`, "pay", "squash")],
        [change(`cart-${it}`, "cart", "squash")],
      ]),
      [promote("promotion")],
    ],
  },
  // The first rollback changes nothing for pay, and the second removes "one".
  "two-steps-back": {
    ...trunk,
    flow: "release",
    rounds: [
      [change("one", "pay", "squash"), ...nextRelease(2)],
      [change("two", "cart", "squash"), ...nextRelease(3)],
      [{ kind: "pin", tag: "v2.0.0" }],
      [{ kind: "pin", tag: "v1.0.0" }],
    ],
  },
  // Fleet moves from v1.0.0 to v3.0.0, so the resulting change to pay does not come from "two".
  "taken-back-twice": {
    ...trunk,
    flow: "release",
    rounds: [
      [change("one", "pay", "squash"), ...nextRelease(2)],
      [{ kind: "pin", tag: "v1.0.0" }],
      [change("two", "cart", "squash"), ...nextRelease(3)],
      [{ kind: "pin", tag: "v1.0.0" }],
    ],
  },
  // "one" has never had a success of its own when the last pin brings it back.
  "pin-back-to-before-revert": {
    ...trunk,
    flow: "release",
    unchanged: "report",
    rounds: [
      [change("one", "pay", "squash"), change("two", "cart", "squash"), ...nextRelease(2)],
      [{ kind: "pin", tag: "v1.0.0" }],
      [revert("one", "git", "squash"), ...nextRelease(3)],
      [{ kind: "pin", tag: "v2.0.0" }],
    ],
  },
  // The next release has the original of the backport. It changes nothing for cart, and neither does the rollback.
  "backport-overtaken": {
    ...trunk,
    flow: "release",
    rounds: [backportedFix, [change("other", "pay", "squash"), ...nextRelease(2)], [{ kind: "pin", tag: "v1.0.1" }]],
  },
  // The status of cart reports neither v2.0.0 nor the rollback, because neither changes anything.
  "taken-back-unheard": {
    ...trunk,
    flow: "release",
    rounds: [
      [change("broken-cart", "cart", "squash"), revert("broken-cart", "git", "squash")],
      [...nextRelease(2)],
      [{ kind: "pin", tag: "v1.0.0" }],
      [change("one", "cart", "squash"), ...nextRelease(3)],
    ],
  },
  // The patch release runs again after it was rolled back. That changes pay, but not because of the backport.
  "backport-tried-again": {
    ...trunk,
    flow: "release",
    rounds: [
      backportedFix,
      [{ kind: "pin", tag: "v1.0.0" }],
      [change("other", "pay", "squash"), ...nextRelease(2)],
      [{ kind: "pin", tag: "v1.0.1" }],
    ],
  },
  // So many commits for pay arrive while cart is broken that cart's streams evict the commit that broke it.
  "broken-for-long": {
    ...trunk,
    webhookMs: 100,
    rounds: [
      [change("sound", "cart", "merge"), change("broken-cart", "cart", "merge")],
      ...["a", "b", "c", "d"].map((it) => [change(`pay-${it}`, "pay", "merge"), second, change(`pay-${it}2`, "pay", "merge")]),
      [revert("broken-cart", "git", "merge")],
    ],
  },
  "pin-back-over-revert": {
    ...trunk,
    flow: "release",
    rounds: [
      [change("one", "cart", "squash"), ...nextRelease(2)],
      [revert("one", "git", "merge"), ...nextRelease(3)],
      [{ kind: "pin", tag: "v2.0.0" }],
    ],
  },
};
