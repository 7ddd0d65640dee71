import { Session } from "node:inspector/promises";

/** Each kind of work, as the function that does it once for a GitRepo. */
const functions = {
  judged: "verdict/evaluate.ts evaluateTargets",
  named: "app/name.ts computeAppNames",
  stagesFound: "state/stage-resolver.ts StageResolver",
  streamsSerialised: "storage/stored-stream.ts storeStream",
  listsCompressed: "storage/stored-bundles.ts compress",
  bundleReports: "changes/bundles-report.ts buildBundlesReport",
} as const;

export type Work = Record<keyof typeof functions, number>;

/** Counts the calls with V8's own counters, so the product needs no code for it. Dispose of it, because counting is slow. */
export async function countWork() {
  const session = new Session();
  session.connect();
  await session.post("Profiler.enable");
  await session.post("Profiler.startPreciseCoverage", { callCount: true });
  const takeCalls = async () => {
    const { result } = await session.post("Profiler.takePreciseCoverage");
    return result.flatMap((file) =>
      file.functions.map((it) => ({ place: `${file.url} ${it.functionName}`, count: it.ranges[0]?.count ?? 0 })),
    );
  };
  return {
    /** The calls of each function since the start, or since the work was last read. A location is `URL NAME`. */
    takeCalls,
    /** The work since the start, or since the last call. */
    async take(): Promise<Work> {
      const calls = await takeCalls();
      const countOf = (place: string) => calls.find((it) => it.place.endsWith(`/${place}`))?.count ?? 0;
      return Object.fromEntries(Object.entries(functions).map(([kind, place]) => [kind, countOf(place)])) as Work;
    },
    async [Symbol.asyncDispose]() {
      await session.post("Profiler.stopPreciseCoverage");
      session.disconnect();
    },
  };
}
