import { expect } from "vitest";
import type { OnCall } from "../apps/on-call.ts";
import type { Judged } from "./kinds.ts";

/** Runs up to twelve stories until one has the finding. `first` is the seed that was last known to produce it. */
export async function expectFound(finding: RegExp, play: (seed: number) => Promise<Judged>, first = 1): Promise<void> {
  const findings: string[] = [];
  for (let seed = first; seed < first + 12 && !findings.some((it) => finding.test(it)); seed += 1)
    findings.push(...(await play(seed)).findings);
  expect(findings).toContainEqual(expect.stringMatching(finding));
}

/** Alters the text between Signalman and the receivers. */
export const altering = (pattern: RegExp, replacement: string) => (it: OnCall) => {
  const { receiver } = it.stage;
  it.stage.receiver = (request, take) => receiver({ ...request, body: request.body.replace(pattern, replacement) }, take);
};
