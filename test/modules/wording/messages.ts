import { eventTypes } from "../../../src/core/event-schema/event-types.ts";
import type { CommitResult, Message } from "../../../src/core/message/message.ts";
import { type SampleOverrides, createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { formatMessageSummary } from "../../../src/core/message/sentences/summary.ts";
import { getMessageApps, getMessageVerdict } from "../../../src/core/message/sentences/message-verdict.ts";
import { formatMessageStatement } from "../../../src/core/message/sentences/message-statement.ts";
import { buildResultStatus, buildCommitStatus } from "../../../src/core/message/status/status-description.ts";
import { type ReasonCode, reasonCodes } from "../../../src/core/verdict/reasons/reason-codes.ts";
import { formatOverdueSentence } from "../../../src/core/verdict/reasons/reason-sentence.ts";
import type { Failure } from "../../../src/core/verdict/failures/failure.ts";
import type { Reason } from "../../../src/core/verdict/rollout.ts";
import { verdictTexts } from "../../../src/core/message/sentences/verdict-labels.ts";

const failure = createSampleMessage("GitRepoFailed").rollout.failure!;
const appNews = createSampleMessage("AppFailed").appUpdate!;
const failing = (changes: Partial<Failure>, applied = true) => ({
  rollout: { applied, failure: { ...failure, ...changes } as Failure },
});
const standing = { standingSinceMs: Date.UTC(2026, 10, 23, 11) };
const gitRepos = { total: 3, ready: 1, failed: 1, failedNames: ["pay"], waitingNames: ["wiki"] };
const noClusters = { total: 0, ready: 0, updating: 0 };

/** Each is tried on every event. */
const variants: readonly SampleOverrides[] = [
  {},
  { target: "" },
  { endsFailure: true },
  { endsRollout: "gitRepo" },
  { endsRollout: "target" },
  { isTest: true, pullRequestsPending: true, sharedWith: "#3" },
  { rollout: { changed: false } },
  { rollout: { gitRepos } },
  { rollout: { clusters: noClusters } },
  { rollout: { clusters: { offline: 1, offlineNames: ["oslo"] } } },
  { rollout: { clusters: { ready: 38, paused: 2, updating: 0 } } },
  { rollout: { clusters: { ready: 39, paused: 1, updating: 0 } } },
  { rollout: { clusters: { ready: 40 } } },
  { rollout: { clusters: { ready: 40 }, confirming: true } },
  { rollout: { applied: false } },
  failing({ isDrift: true }),
  failing({ kind: "bundle" }),
  failing({ kind: "deadline" }),
  failing({ kind: "deadline" }, false),
  failing({ kind: "job" }, false),
  failing({ kind: "job", uninstalled: ["shop-web"] }, false),
  failing({ kind: "job", causeCommit: "1d0c3e2", ...standing }, false),
  failing(standing),
  failing({ ...standing, beganLater: true }),
  failing({ ...standing, holdsChangeBack: true }),
  { appUpdate: { ...appNews, removal: "unmanaged" } },
  { appUpdate: { ...appNews, removal: "unreported" }, endsFailure: true },
  { appUpdate: { ...appNews, isStillEdited: true, isLater: true } },
  { appUpdate: { ...appNews, podFault: "crash" } },
  { appUpdate: { ...appNews, harm: "blocked", listed: appNews.listed.map((it) => ({ ...it, bundle: "" })) } },
];

// A record, so that the type checker requires an entry for each new result.
const commitResults: Readonly<Record<CommitResult["result"], Partial<CommitResult>>> = {
  waiting: {},
  deployed: {},
  ran: {},
  failed: { hasFailed: true },
  rolledBack: {},
  reverted: { by: "#2" },
  replaced: { by: "#2" },
  unconfirmed: {},
  leftBehind: {},
  rewritten: {},
  switched: {},
  unrelated: {},
  removed: {},
  gone: {},
  crowdedOut: {},
  unreported: {},
};

const hasStatus = /^GitRepo(?:Deploying|Waiting|Ready|Failed|Degraded|RolledBack|Removed)$/;

function statusLine({ state, description }: ReturnType<typeof buildCommitStatus>): string {
  return `status  ${state}: ${description}`;
}

function linesOf(message: Message): readonly string[] {
  const verdict = getMessageVerdict(message);
  return [
    `summary ${formatMessageSummary(message)}`,
    ...(verdict
      ? [
          `chat    ${verdictTexts[verdict.kind].icon} ${formatMessageStatement(message, { ...verdict, ...getMessageApps(message) })}${verdict.rest ?? ""}`,
        ]
      : []),
    ...(hasStatus.test(message.event) ? [statusLine(buildCommitStatus(message))] : []),
  ];
}

function reasonLines(code: ReasonCode): readonly string[] {
  const plain: Reason = { code, bundle: "shop-web", cluster: "c7", message: "", sinceMs: 0 };
  const silent = code === "Offline" ? [0, standing.standingSinceMs].map((checkinMs) => ({ ...plain, checkinMs })) : [];
  return [plain, { ...plain, message: "its error" }, ...silent].flatMap((reason) => [
    statusLine(buildCommitStatus(createSampleMessage("GitRepoWaiting", { rollout: { waitingFor: [reason] } }))),
    `overdue ${formatOverdueSentence(reason)}`,
  ]);
}

/** Summaries, the first lines of chat messages, and the statuses of a whole GitRepo. Each text appears once. */
export function messageLines(): readonly string[] {
  const ofEvents = eventTypes.flatMap((event) =>
    variants.flatMap((it) => linesOf(createSampleMessage(event, { target: "prod", ...it }))),
  );
  const ofResults = Object.entries(commitResults).flatMap(([result, more]) =>
    (["GitRepoReady", "GitRepoFailed", "GitRepoRemoved"] as const).flatMap((event) =>
      [{}, more].map((it) =>
        statusLine(
          buildResultStatus({ commit: "", result: result as CommitResult["result"], ...it }, createSampleMessage(event)),
        ),
      ),
    ),
  );
  return [...new Set([...ofEvents, ...ofResults, ...(Object.keys(reasonCodes) as ReasonCode[]).flatMap(reasonLines)])];
}
