import { backportedFix, bump, change, nextRelease, promote, revert, stack, trunk } from "./acts.ts";
import { type Case, caseOf } from "./case.ts";
import { type Finding, headingOf } from "./judge.ts";
import type { Played } from "./play.ts";
import type { Merged } from "./record.ts";
import { laterThan } from "./standing.ts";
import type { Story } from "./story.ts";
import { says } from "./words.ts";

/** An open fault of Signalman, or of the judge. docs/guarantees.md says what a user can meet. */
interface KnownFault {
  /** The shortest story that shows it. known-faults.test.ts fails once it has no finding. */
  readonly story: Story;
  /** Matches the "RULE: TEXT" of its findings. */
  readonly finding: RegExp;
  /** Whether a pull request is in the story's situation. The same finding in another situation is a new fault. */
  readonly appliesTo: (it: Case) => boolean;
}

export const knownFaults: Readonly<Record<string, KnownFault>> = {
  // A pull request for cart comes together with a broken change of pay. At pay's next failure, its head turns red for pay.
  "red-for-a-failing-neighbour": {
    story: {
      ...trunk,
      unchanged: "report",
      rounds: [[change("sound", "cart", "squash"), bump("broken-pay", "pay", "push")], [change("later", "pay", "squash")]],
    },
    finding: /^bystander: .* its head has failure "Failing since /,
    appliesTo: ({ record, isHealthy }) => record.unchanged === "report" && !isHealthy,
  },
  // The dropped part of a stack for cart is called "Reverted" in pay too, which it never touched.
  "dropped-in-another-app": {
    story: {
      ...trunk,
      webhookMs: 1_500,
      rounds: [[stack("lower", "cart", "rebase", true), { kind: "pause", ms: 3_000 }, change("other", "pay", "squash")]],
    },
    finding: /^bystander: .*Reverted by /,
    appliesTo: ({ request, record }) =>
      request.kind === "stacked" &&
      record.merged.some((it) => it.commit === request.commit && it.kind === "change" && !it.adds.includes(request.adds[0]!)),
  },
  // A revert comes together with what it reverts, and is then undone and redone. It gets its row, but no webhook lists it.
  "restored-revert-not-listed": {
    story: {
      ...trunk,
      rounds: [
        [change("broken-pay", "pay", "squash"), revert("broken-pay", "hand", "squash")],
        [revert("undo-broken-pay", "hand", "squash")],
        [revert("undo-undo-broken-pay", "hand", "squash")],
      ],
    },
    finding: /^silence: .* no GitRepoReady has listed it$/,
    appliesTo: (it) => it.request.kind === "revert" && isUndoneLater(it) && says(it.rows, "deployed"),
  },
  // A bump is reverted, the image is bumped again, and production gets all three at once. The judge is wrong to deny "Reverted":
  // it counts the old image's absence as a part of the first bump. But the row names the promotion, and not the pushed revert.
  "reverted-and-bumped-again": {
    story: {
      ...trunk,
      flow: "promotion",
      rounds: [
        [bump("one", "pay", "squash")],
        [revert("one", "hand", "push")],
        [bump("two", "pay", "push"), promote("promotion")],
      ],
    },
    finding: /^(revert: .* a part of it is left|silence: .* no GitRepoReady has listed it|false red: .*"Reverted by )/,
    appliesTo: (it) => it.wanted === "part" && !hasAddedLine(it) && isUndoneLater(it) && says(it.rows, "reverted"),
  },
  // The judge is wrong here. A cherry-pick ran whole, and then the pin moves to a branch that has a part of its lines from the
  // original. "Deployed" stays in that case, but standing.ts counts a part only where the pick's own commit has arrived.
  "backport-left-in-part": {
    story: { ...trunk, flow: "release", rounds: [backportedFix, [revert("fix", "hand, in part", "squash"), ...nextRelease(2)]] },
    finding: /^false green: .* it does not run, but its row says "✅ Deployed"$/,
    appliesTo: (it) => it.request.kind === "pick" && it.hasRun && !it.hasArrived && hasAddedLine(it),
  },
};

/** The name of the known fault that a finding shows; null if it is a new one. */
export function knownFaultOf({ rule, text }: Finding, { records }: Played): string | null {
  const cases = records.flatMap((record) =>
    record.merged
      .filter((request) => text.startsWith(headingOf(record, request)))
      .map((request) => caseOf(record, request, record.rests.at(-1)!.said.get(request.name)!)),
  );
  const isShown = ({ finding, appliesTo }: KnownFault) => finding.test(`${rule}: ${text}`) && cases.some(appliesTo);
  return Object.entries(knownFaults).find(([, it]) => isShown(it))?.[0] ?? null;
}

/** Whether the clusters run any line that it added. */
function hasAddedLine({ request, now }: Case): boolean {
  return request.adds.some((it) => now.running.markers.has(it));
}

function isUndoneLater({ record, request }: Case): boolean {
  const undoes = ({ adds, removes }: Merged) =>
    request.adds.every((it) => removes.includes(it)) && request.removes.every((it) => adds.includes(it));
  return laterThan(record, request).some(undoes);
}
