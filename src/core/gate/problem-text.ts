import type { PreparedStatus } from "../message/message.ts";
import { prepareStatus } from "../message/public/prepared-status.ts";
import type { GateObservation } from "./observation.ts";
import { parseBundleCause } from "../message/sentences/cause-text.ts";
import { uncapitalize } from "../text/letter-case.ts";
import { verdictTexts } from "../message/sentences/verdict-labels.ts";

const problemLabels: Readonly<Record<string, string>> = {
  NotReady: "not ready",
  Modified: uncapitalize(verdictTexts.edited.label),
};

export type GateProblemText = Omit<PreparedStatus, "state">;

/** A status text about the first problem, such as `Timer restarted, not ready: berlin: shop-web: the cause`. */
export function describeGateProblem(prefix: string, { problems }: GateObservation): GateProblemText {
  const [first] = problems;
  if (first === undefined) {
    const description = `${prefix}: a bundle may have been unhealthy while it was not watched`;
    return { description, publicDescription: description };
  }
  const names = [...new Set(problems.map((it) => it.cluster))];
  const sentence = { prefix: `${prefix}, ${problemLabels[first.code] ?? "unhealthy"}`, names, cause: parseBundleCause(first) };
  const { description, publicDescription } = prepareStatus("pending", sentence);
  return { description, publicDescription };
}
