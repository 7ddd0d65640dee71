import { expect, test } from "vitest";
import { bundle, bundleDeployment, gitRepo, shaOf } from "../../../../bench/rollout-objects.ts";
import { projectObject } from "../../fleet/project.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import type { BundleDeploymentRecord, BundleRecord } from "../../fleet/bundle-record.ts";
import type { RolloutReach } from "../tracking/assignment.ts";
import { listViolations, findViolation } from "./clause.ts";
import type { AppliedSubject } from "./is-applied.ts";
import type { ConfirmedSubject } from "./is-confirmed.ts";
import { readyRule } from "./ready-rule.ts";
import type { ReasonCode } from "../reasons/reason-codes.ts";
import { errorOf } from "../../../../test/support/samples/fleet-errors.ts";

const commit = shaOf("shop");
const rollout = { gitRepo: "shop", commit, repo: "https://git.example.com/acme/shop", clusters: ["c0"] };
const no = (message = "no", reason = "Error") => ({ status: "False", reason, message: errorOf(message) });

const missed = { jobOutcome: "notSeen", isAppliedWithoutJob: true } as const;

function recordOf<Record>(object: { readonly metadata: object }, fields: Partial<Record>): Record {
  return { ...projectObject({ ...object, metadata: { ...object.metadata, uid: "uid", generation: 1 } }), ...fields } as Record;
}

test.each<[string, ReasonCode[], Partial<GitRepoRecord>, Partial<AppliedSubject>?]>([
  ["the Job has completed", [], {}],
  ["nothing was polled", ["NoCommit"], {}, { commit: "" }],
  ["Fleet refuses the GitRepo", ["NotAccepted"], { accepted: no() }],
  ["the spec has changed", ["GenerationNotObserved"], { generation: 2 }, missed],
  ["a sync was forced", ["ForceSyncNotObserved"], { forceSyncGeneration: 1 }, missed],
  ["the Job has completed, and Fleet has lost both generations", [], { generation: 2, forceSyncGeneration: 1 }],
  ["only the Bundles show the forced sync", [], { forceSyncGeneration: 1 }, { ...missed, areBundlesForceSynced: true }],
  ["the Job runs", ["JobUnfinished"], {}, { jobOutcome: "unfinished" }],
  ["the Job was missed", ["JobNotSeen"], {}, { jobOutcome: "notSeen" }],
  ["a poll replaces a missed Job", [], {}, missed],
  ["nothing replaces a failed Job", ["JobFailed"], {}, { jobOutcome: "failed", isAppliedWithoutJob: true }],
  ["only the GitRepo shows the failure", ["JobFailed"], { gitJobStatus: "Failed" }, missed],
  ["the Job has completed, and the GitRepo still shows a failure", [], { gitJobStatus: "Failed" }],
  [
    "the GitRepo shows the failure of the former attempt",
    ["GenerationNotObserved"],
    { generation: 2, gitJobStatus: "Failed" },
    missed,
  ],
])("applied: %s: %j", (_name, expected, fields, facts = {}) => {
  const complete = {
    commit,
    jobOutcome: "complete",
    jobMessage: "",
    isAppliedWithoutJob: false,
    areBundlesForceSynced: false,
  } as const;
  const subject = { gitRepo: recordOf(gitRepo(rollout), fields), ...complete, ...facts };
  expect(listViolations(readyRule.applied, subject).map((it) => it.code)).toEqual(expected);
});

test.each<[string, ReasonCode[], Partial<GitRepoRecord>, Partial<ConfirmedSubject>?]>([
  ["no poll has come", ["AwaitingPoll"], {}],
  ["a poll has come", [], {}, { confirmedMs: 1 }],
  ["no poll comes in time", [], { pollingIntervalMs: 3_600_000 }],
  ["the host shows another head", ["AwaitingBranchHead"], { pollingDisabled: true }, { isHeadMoved: true }],
  ["the commit is pinned", [], { revision: commit }],
  ["another commit is pinned", ["AwaitingPoll"], { revision: shaOf("other") }],
  ["a branch is set too", ["BranchAndRevision"], { revision: commit, branch: "main" }],
])("confirmed: %s: %j", (_name, expected, fields, facts = {}) => {
  const record = recordOf<GitRepoRecord>(gitRepo(rollout), { revision: "", branch: "", ...fields });
  const subject = { gitRepo: record, commit, confirmedMs: Infinity, isHeadMoved: false, ...facts };
  expect(listViolations(readyRule.confirmed, subject).map((it) => it.code)).toEqual(expected);
});

test.each<[Partial<BundleRecord>, ReasonCode | undefined]>([
  [{}, undefined],
  [{ deleting: true, commit: "other" }, "BundleDeleting"],
  [{ commit: "other" }, "BundleCommit"],
  [{ commit: null }, undefined],
  [{ awaitsVersion: true, ready: no() }, "AwaitingVersion"],
  [{ ready: no(), generation: 2 }, "BundleError"],
  [{ ready: no("NotReady(2) [Cluster c0]") }, undefined],
  [{ generation: 2 }, "BundleNotObserved"],
])("a Bundle with %j: %s", (fields, expected) => {
  expect(findViolation(readyRule.bundle, { bundle: recordOf(bundle(rollout), fields), commit })?.code).toBe(expected);
});

test.each<[Partial<BundleDeploymentRecord>, RolloutReach, ReasonCode | undefined]>([
  [{}, "reached", undefined],
  [{ deleting: true }, "reached", "BundleDeleting"],
  [{ commit: "other" }, "reached", "ClusterCommit"],
  [{ paused: true, offSchedule: true }, "reached", undefined],
  [{ paused: true, stagedDeploymentId: "new" }, "reached", "Paused"],
  [{ offSchedule: true, isReady: false }, "reached", "OffSchedule"],
  [{ waitingForValues: true }, "reached", "WaitingForValues"],
  [{ stagedDeploymentId: "new" }, "reached", "OutOfSync"],
  [{ contentName: "new" }, "reached", "ContentNotCurrent"],
  [{ contentName: "new", contentIsManifest: false }, "reached", undefined],
  [{}, "heldBack", "ContentNotCurrent"],
  [{ appliedDeploymentId: "old" }, "heldBack", "WaitApplied"],
  [{ appliedDeploymentId: "old", deployed: no() }, "reached", "ErrApplied"],
  [{ deployed: no("", "WaitingForDependency") }, "reached", "DependencyWait"],
  [{ installed: no(), isReady: false }, "reached", "NotInstalled"],
  [{ isReady: false }, "unknown", "NotReady"],
  [{}, "unknown", "BundlePartitions"],
  [{ nonModified: false, ready: no() }, "reached", "Modified"],
  [{ ready: no() }, "reached", "NotReady"],
  [{ monitored: no() }, "reached", "NotMonitored"],
])("a BundleDeployment with %j, %s: %s", (fields, reach, expected) => {
  const deployment = recordOf(bundleDeployment(rollout, "c0", "ready"), fields);
  expect(findViolation(readyRule.cluster, { deployment, commit, reach })?.code).toBe(expected);
});
