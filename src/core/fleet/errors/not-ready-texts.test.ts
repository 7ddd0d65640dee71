import { expect, test } from "vitest";
import { readResourceError, sanitizeError } from "./read-error.ts";

const read = (detail: string, mayQuoteSecret: boolean) =>
  readResourceError({ kind: "Deployment", about: "Deployment shop/web", details: [detail] }, { mayQuoteSecret, object: [] });

test.each([
  "Pending termination: 1",
  "Replicas: 0/1",
  "replicas: 3/2",
  "Updated: 1/2",
  "updated: 0/1",
  "Available: 0/1",
  "Ready: 0/1",
  "Current: 1/2",
  "Labelled: 1/2",
  "Deployment does not have minimum availability.",
  "Deployment generation is 2, but latest observed generation is 1",
  "Missing .status.desiredNumberScheduled",
  "Job in progress. success:0, active: 1, failed: 0",
  "Job Failed. failed: 1/1",
  "PVC is not Bound. phase: Pending",
  "Pod is in the Pending phase",
])("Fleet's not-ready messages are not redacted, live or from a recording: %s", (detail) => {
  expect(read(detail, true)).toBe(read(detail, false));
  expect(read(sanitizeError(detail, true), true)).toBe(read(detail, false));
});

test.each(["Pending termination: 1", "Pending termination: [withheld]"])("%s is about the new Pods", (detail) => {
  expect(read(detail, true)).toBe("Deployment shop/web: new Pods are not ready");
});

test("a number after an unknown word is not mistaken for a count", () => {
  expect(sanitizeError("frobnicating zq7 replicas: 4711", true)).not.toContain("4711");
});
