import { join } from "node:path";
import { z } from "zod";
import { type RecordedChange, readRecording } from "../../../../src/commands/replay/recording.ts";
import { timingDefaults } from "../../../../src/core/notification/resolving/defaults.ts";
import { falseSuccesses, type Judgeable, readJudgeables } from "./judged.ts";

const gitRepo = z.object({
  kind: z.literal("GitRepo"),
  metadata: z.object({ name: z.string(), generation: z.number().optional() }),
  status: z
    .object({
      commit: z.string().default(""),
      observedGeneration: z.number().default(0),
      readyClusters: z.number().default(0),
      desiredReadyClusters: z.number().default(0),
      conditions: z.array(z.object({ type: z.string(), status: z.string() })).default([]),
    })
    .prefault({}),
});

/** From `ms` on, a GitRepo's status shows this commit as deployed; "" if it shows none. */
interface Shown {
  readonly ms: number;
  readonly commit: string;
}

/**
 * A Markdown table: in how many recordings would Fleet's `Ready`, and Signalman's rule, announce a commit that is not running?
 * Both get the same recordings, hold times and ground truth. Neither queries GitHub.
 */
export async function falseDeployedTable(): Promise<string> {
  const recordings = await Promise.all((await readJudgeables()).map(withFleetsWord));
  const row = (name: string, isWrong: (recording: (typeof recordings)[number], holdMs: number) => boolean) => {
    const counts = [0, timingDefaults.settleMs].map((holdMs) => recordings.filter((it) => isWrong(it, holdMs)).length);
    return `| ${name} | ${counts.join(" | ")} |`;
  };
  return [
    `| Source | False reports in ${recordings.length} recordings | With a ${timingDefaults.settleMs / 1_000} s delay |`,
    "|---|--:|--:|",
    row("Fleet's `Ready`", ({ shown, truth }, holdMs) =>
      announced(shown, holdMs).some((it) => !truth.isDeployed(it.commit, it.ms)),
    ),
    row("Signalman", (recording, settleMs) => falseSuccesses(recording, { settleMs }).length > 0),
  ].join("\n");
}

/** The moments at which a commit has been shown for `holdMs` without a break. */
export function announced(shown: readonly Shown[], holdMs: number): readonly Shown[] {
  const turns = shown.filter(({ commit }, index) => commit !== shown[index - 1]?.commit);
  return turns
    .map(({ ms, commit }) => ({ ms: ms + holdMs, commit }))
    .filter(({ ms, commit }, index) => commit !== "" && ms <= (turns[index + 1]?.ms ?? Infinity));
}

async function withFleetsWord(recording: Judgeable): Promise<Judgeable & { readonly shown: readonly Shown[] }> {
  const { changes } = await readRecording(join(import.meta.dirname, `../../../recordings/${recording.name}.jsonl.gz`));
  return { ...recording, shown: changes.flatMap((it) => shownBy(it, recording.gitRepo)) };
}

/** `Ready` is read as a careful script would: the generation is observed, there are clusters, and all of them are ready. */
function shownBy({ ms, type, object }: RecordedChange, name: string): Shown[] {
  const { data } = gitRepo.safeParse(object);
  if (data?.metadata.name !== name) return [];
  const { commit, conditions, observedGeneration, readyClusters, desiredReadyClusters } = data.status;
  const isReady =
    type !== "DELETED" &&
    conditions.some((it) => it.type === "Ready" && it.status === "True") &&
    observedGeneration === data.metadata.generation &&
    readyClusters > 0 &&
    readyClusters === desiredReadyClusters;
  return [{ ms, commit: isReady ? commit : "" }];
}
