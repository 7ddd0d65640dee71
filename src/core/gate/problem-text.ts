import { toCommitState } from "../message/status/status-description.ts";
import type { GateObservation } from "./observation.ts";
import { parseBundleCause } from "../message/sentences/cause-text.ts";
import { uncapitalize } from "../text/letter-case.ts";
import { verdictTexts } from "../message/sentences/verdict-labels.ts";

const problemLabels: Readonly<Record<string, string>> = {
  NotReady: "not ready",
  Modified: uncapitalize(verdictTexts.edited.label),
};

/** A status text about the first problem, such as `Timer restarted, not ready: berlin: shop-web: the cause`. */
export function describeGateProblem(prefix: string, { problems }: GateObservation): string {
  const [first] = problems;
  if (first === undefined) return `${prefix}: a bundle may have been unhealthy while it was not watched`;
  const names = [...new Set(problems.map((it) => it.cluster))];
  const sentence = { prefix: `${prefix}, ${problemLabels[first.code] ?? "unhealthy"}`, names, cause: parseBundleCause(first) };
  return toCommitState("pending", sentence).description;
}
