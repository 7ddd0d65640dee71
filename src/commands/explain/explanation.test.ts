import { describe, expect, test } from "vitest";
import { sampleRollout } from "../../../test/support/samples/rollout.ts";
import { projectObject } from "../../core/fleet/project.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";
import type { ReasonCode } from "../../core/verdict/reasons/reason-codes.ts";
import type { Reason } from "../../core/verdict/rollout.ts";
import { formatExplanation } from "./explanation.ts";

const commit = "4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f";
const reason = (code: ReasonCode): Reason => ({ code, bundle: "", cluster: "", message: "", sinceMs: 0 });
const waiting = (...codes: readonly ReasonCode[]) => sampleRollout(commit, "deploying", { waitingFor: codes.map(reason) });

describe("the hint about missing history", () => {
  test("appears if only history is missing and run stored none", () => {
    expect(formatExplanation(waiting("JobNotSeen"), { now: 60_000, hasStoredMemory: false, hasRun: false }))
      .toMatchInlineSnapshot(`
      "fleet-default/shop  4f2a91c0d6b8e3f75a1c9d2e4b6f8a0c1e3d5b7f
        deploying; 1 of 3 clusters ready, 2 updating; rollout started 60 s ago
        waiting for:
          the Job that applies the commit was not observed to finish (for 60 s)
        "signalman run" has no stored state for this rollout yet. Try again after it has observed the rollout.
      "
    `);
  });

  test.each([
    ["run has followed it", waiting("JobNotSeen"), true],
    ["something else is missing as well", waiting("JobNotSeen", "WaitApplied"), false],
    ["it is deployed", sampleRollout(commit, "ready"), false],
  ])("not where %s", (_, rollout, hasStoredMemory) => {
    expect(formatExplanation(rollout, { now: 60_000, hasStoredMemory, hasRun: false })).not.toContain("no stored state");
  });
});

test("a HelmOp without a version shows what is missing, in chart terms", () => {
  const helmOp = { kind: "HelmOp", metadata: { uid: "u", namespace: "fleet-default", name: "shop" }, spec: { helm: {} } };
  const gitRepo = projectObject(helmOp) as GitRepoRecord;
  const rollout = sampleRollout("", "deploying", { gitRepo, waitingFor: [reason("JobNotSeen")] });
  expect(formatExplanation(rollout, { now: 60_000, hasStoredMemory: true, hasRun: false })).toMatchInlineSnapshot(`
    "fleet-default/helmop/shop  (no version yet)
      Fleet cannot read the repository to detect new versions: Fleet found no version of the chart. Set spec.helm.version, or see the HelmOp's status
      deploying; 1 of 3 clusters ready, 2 updating; rollout started 60 s ago
      waiting for:
        Fleet has not created a Bundle for the version (for 60 s)
    "
  `);
});

describe("the text output", () => {
  const hourMs = 3_600_000;
  const say = (changes: Parameters<typeof sampleRollout>[2], phase: "deploying" | "failed" = "deploying", hasRun = false) =>
    formatExplanation(sampleRollout(commit, phase, changes), { now: hourMs, hasStoredMemory: true, hasRun });
  const on = (code: ReasonCode, changes: Partial<Reason> = {}): Reason => ({
    ...reason(code),
    bundle: "shop-web",
    cluster: "c1",
    ...changes,
  });

  test("an offline agent is shown with its last check-in", () => {
    expect(say({ waitingFor: [on("Offline", { sinceMs: 8 * 60_000 })] })).toContain(
      "shop-web on c1: its agent is offline; its last check-in was 52 min ago",
    );
    expect(say({ waitingFor: [on("Offline")] })).toContain("it has never checked in");
  });

  test("a commit that drifted or failed later is shown as deployed", () => {
    const drifted = { waitingFor: [on("Modified", { message: "ConfigMap shop/web differs in data.color" })] };
    expect(say(drifted, "deploying", true)).toContain("deployed, then changed outside git;");
    expect(say(drifted)).toContain("deploying;");
    expect(say({ waitingFor: [on("NotReady")] }, "failed", true)).toContain("degraded;");
    expect(say({ waitingFor: [on("NotReady")] })).toContain("deploying;");
  });

  test("a failure counts the failed clusters, and any other state the ready ones", () => {
    const clusters = { ...sampleRollout(commit, "failed").clusters, total: 3, ready: 1, updating: 0, failed: 2 };
    expect(say({ clusters }, "failed")).toContain("  failed on 2 of 3 clusters, 1 ready; rollout started 60 min ago\n");
    expect(say({ clusters }, "failed", true)).toContain("  degraded on 2 of 3 clusters, 1 ready;");
    const drifted = { clusters, waitingFor: [on("Modified")] };
    expect(say(drifted, "failed", true)).toContain("; 1 of 3 clusters ready, 2 failed;");
  });

  test("an error is printed once, and an unknown duration is omitted", () => {
    const message = "field is immutable";
    const failure = { kind: "cluster", message, clusters: [{ cluster: "c1", bundle: "shop-web", message }] } as const;
    const text = say({ failure, startedMs: hourMs, waitingFor: [on("ErrApplied", { message, sinceMs: hourMs })] }, "failed");
    expect(text.split(message)).toHaveLength(2);
    expect(text).not.toContain("0 s");
  });
});

test("a Modified bundle gets YAML that can be pasted, and advice on when to use it", () => {
  const remedies = [{ bundle: "shop-web", yaml: "diff:\n  comparePatches: []" }];
  const text = formatExplanation({ ...waiting("Modified"), remedies }, { now: 0, hasStoredMemory: true, hasRun: true });
  expect(text).toMatch(/managed by a controller.*edited them manually.*fleet.yaml of shop-web:\n\ndiff:\n {2}comparePatches/s);
});
