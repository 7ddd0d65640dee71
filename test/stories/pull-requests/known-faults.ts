import { backportedFix, bump, change, droppingForPay, mend, nextRelease, promote, revert, trunk } from "./acts.ts";
import { type Case, caseOf } from "./case.ts";
import { type Finding, headingOf } from "./judge.ts";
import type { Played } from "./play.ts";
import type { Merged } from "./record.ts";
import { laterThan } from "./standing.ts";
import type { Act, Scope, Story } from "./story.ts";
import { says } from "./words.ts";

/** An open fault of Signalman. README.md or the manual describes it. */
interface KnownFault {
  /** The shortest story that shows it. known-faults.test.ts fails once it has no finding. */
  readonly story: Story;
  /** Set if only GitLab shows it. */
  readonly host?: "gitlab";
  /** Set if only this scope of the statuses shows it. Its story runs with both scopes. */
  readonly onlyScope?: Scope;
  /** Matches the "RULE: TEXT" of its findings. */
  readonly finding: RegExp;
  /** Whether a pull request is in the story's situation. The same finding in another situation is a new fault. */
  readonly appliesTo: (it: Case) => boolean;
}

const stackForCart: Act = { ...droppingForPay, commits: 2, stacked: { name: "upper", folder: "cart", isDropped: false } };

export const knownFaults: Readonly<Record<string, KnownFault>> = {
  // A broken change is reverted and restored before the revert has run. The one that restored it is not called "Failed".
  "broken-again-without-blame": {
    story: {
      ...trunk,
      webhookMs: 3_000,
      unchanged: "report",
      rounds: [
        [
          change("broken-pay", "pay", "squash"),
          { kind: "pause", ms: 25_000 },
          revert("broken-pay", "hand", "squash"),
          revert("undo-broken-pay", "hand", "squash"),
        ],
      ],
    },
    finding: /^silence: .* it broke the GitRepo, .*failing since /i,
    appliesTo: (it) => it.request.kind === "revert" || isUndoneLater(it),
  },
  // A pull request for cart comes together with a broken change of pay. At pay's next failure, its head turns red for pay.
  "red-for-a-failing-neighbour": {
    story: {
      ...trunk,
      unchanged: "report",
      scope: "gitRepo",
      rounds: [[change("sound", "cart", "squash"), bump("broken-pay", "pay", "push")], [change("later", "pay", "squash")]],
    },
    onlyScope: "gitRepo",
    finding: /^bystander: .* its head has failure "Failing since /,
    appliesTo: ({ record, isHealthy }) => record.unchanged === "report" && !isHealthy,
  },
  // A stack with a dropped part is reverted. "Reverted by" then names a commit that is not the revert.
  "wrong-revert-of-a-dropped-part": {
    story: {
      ...trunk,
      flow: "promotion",
      unchanged: "report",
      rounds: [[droppingForPay], [revert("lower", "button", "push"), promote("promotion", "fast-forward")]],
    },
    finding: /^revert: .* which changed none of its lines$/,
    appliesTo: isInStackWithDroppedPart,
  },
  // Fast-forwards give the upper part of a stack, its lower part and a promotion one commit. The upper part is not found.
  "top-of-a-stack-promoted-at-once": {
    story: {
      ...trunk,
      flow: "promotion",
      webhookMs: 3_000,
      rounds: [
        [change("one", "pay", "merge")],
        [change("two", "pay", "squash"), stackForCart, promote("promotion", "fast-forward")],
      ],
    },
    host: "gitlab",
    finding: /^silence: /,
    appliesTo: ({ record, request }) =>
      request.kind === "stacked" && record.merged.filter((it) => it.commit === request.commit).length > 2,
  },
  // A pull request is undone in a rollout that fails, and then restored. It gets its row, but no webhook lists it.
  "restored-and-not-listed": {
    story: {
      ...trunk,
      rounds: [
        [change("broken-pay", "pay", "squash"), revert("broken-pay", "hand", "squash")],
        [revert("undo-broken-pay", "hand", "squash")],
        [revert("undo-undo-broken-pay", "hand", "squash")],
      ],
    },
    finding: /^silence: .* no GitRepoReady has listed it$/,
    appliesTo: (it) => isUndoneLater(it) && says(it.rows, "deployed"),
  },
  // The pin goes from a backport to a release with the original, back before both, and forward again.
  "listed-as-its-backport": {
    story: {
      ...trunk,
      flow: "release",
      rounds: [backportedFix, nextRelease(2), [{ kind: "pin", tag: "v1.0.0" }], nextRelease(3)],
    },
    finding: /^silence: .* it runs, but (?:no GitRepoReady has listed it|its head has no status)$/,
    appliesTo: ({ record, request }) =>
      record.branch === "" && record.merged.some((it) => it.kind === "pick" && it.adds.join() === request.adds.join()),
  },
  // A revert brings back an image that was overwritten while its app failed for another change. It counts as having failed.
  "deployed-after-without-a-failure": {
    story: {
      ...trunk,
      rounds: [
        [change("broken-cart", "cart", "squash"), bump("one", "cart", "squash")],
        [bump("two", "cart", "squash"), mend("broken-cart", "cart", "squash")],
        [revert("two", "git", "squash"), change("later", "cart", "squash")],
      ],
    },
    finding: /^wrong word: .* it never failed, but its row says "✅ Deployed, after /,
    appliesTo: ({ record, request }) =>
      request.kind === "revert" &&
      record.merged.some((it) => it.brokenApps.includes(record.app) && it.adds.some((line) => request.adds.includes(line))),
  },
  // A broken change has run with its fix, and then the pin goes back to a release without the fix. Its success is taken back.
  "failed-again-after-a-pin-back": {
    story: {
      ...trunk,
      flow: "release",
      rounds: [
        [change("broken-cart", "cart", "squash"), ...nextRelease(2)],
        [mend("broken-cart", "cart", "merge"), ...nextRelease(3)],
        [{ kind: "pin", tag: "v2.0.0" }],
      ],
    },
    finding: /^wrong word: .* its success was a past fact, but its row says "❌ Failed"$/,
    appliesTo: (it) => it.breaks && it.record.branch === "" && !it.isHealthy,
  },
};

/** The name of the known fault that a finding shows; null if it is a new one. */
export function knownFaultOf({ rule, text }: Finding, { records, story }: Played): string | null {
  const cases = records.flatMap((record) =>
    record.merged
      .filter((request) => text.startsWith(headingOf(record, request)))
      .map((request) => caseOf(record, request, record.rests.at(-1)!.said.get(request.name)!)),
  );
  const isShown = ({ finding, appliesTo, onlyScope = story.scope }: KnownFault) =>
    onlyScope === story.scope && finding.test(`${rule}: ${text}`) && cases.some(appliesTo);
  return Object.entries(knownFaults).find(([, it]) => isShown(it))?.[0] ?? null;
}

function isUndoneLater({ record, request }: Case): boolean {
  const undoes = ({ adds, removes }: Merged) =>
    request.adds.every((it) => removes.includes(it)) && request.removes.every((it) => adds.includes(it));
  return laterThan(record, request).some(undoes);
}

function isInStackWithDroppedPart({ record, request }: Case): boolean {
  const [upper, lower] = ["stacked", "change"].map((kind) =>
    record.merged.find((it) => it.kind === kind && it.commit === request.commit),
  );
  return upper !== undefined && lower !== undefined && !upper.adds.some((it) => lower.adds.includes(it));
}
