import { expect, test } from "vitest";
import { omitRepeatedNotes, groupWaitingClusters } from "./waiting-clusters.ts";

const error = 'Deployment.apps "web": spec.selector: field is immutable';
const lead = { groups: [{ apps: [], count: 1, cause: error, errorLines: [error], error: "" }], moreCount: 0 };
const page = { lead };

test("clusters that wait for the same things share a row, which repeats no cause", () => {
  const failing = (name: string, text: string) => ({
    name,
    status: "failed" as const,
    waitsFor: [`pay: cannot apply: ${text}`],
  });
  const clusters = [failing("berlin", error), failing("lisbon", "the quota is used up"), failing("oslo", error)];
  expect(groupWaitingClusters({ clusters }, page)).toEqual([
    { names: ["berlin", "oslo"], status: "failed", waitsFor: ["pay: cannot apply (see above)"] },
    { names: ["lisbon"], status: "failed", waitsFor: ["pay: cannot apply: the quota is used up"] },
  ]);
  expect(omitRepeatedNotes({ notes: [`Because: ${error}`, "Waits: pay: paused"] }, page)).toEqual(["Waits: pay: paused"]);
});

test("an error that only begins like that of the summary is shown", () => {
  const crash = { apps: [], count: 1, cause: "exit code 1", errorLines: ["exit code 1"], error: "" };
  const notes = ["Because: exit code 1 (seen on oslo)", "Because: exit code 137"];
  expect(omitRepeatedNotes({ notes }, { lead: { groups: [crash], moreCount: 0 } })).toEqual(["Because: exit code 137"]);
});
