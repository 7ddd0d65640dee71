import { printSettings } from "../settings/print-settings.ts";
import { readSettings } from "../settings/settings.ts";
import { startBoard } from "./board/start-board.ts";
import { clusterProblem } from "./cluster-problem.ts";
import type { Invocation } from "./invocation.ts";

/**
 * `board`: serves a page that shows what runs where, and what happened before, until it is stopped. It only reads. A cluster
 * that refuses or is away does not end it: the page says so, and the board keeps trying.
 * Exit codes: 0 stopped; 1 no kubeconfig, or no port; 2 wrong usage.
 */
export async function board(invocation: Invocation): Promise<number> {
  const { stdout, stderr, signal = new AbortController().signal } = invocation;
  const read = readSettings("board", invocation);
  if (read.kind !== "settings") return printSettings("board", read, invocation);
  const warn = (text: string) => void stderr.write(`signalman board: ${text}\n`);
  const started = await startBoard(read.settings, warn).catch((error: unknown) => warn(clusterProblem(error)));
  if (started === undefined) return 1;
  stdout.write(`The board of ${started.scope} is at ${started.url}\n`);
  if (!started.isLocal) warn("it has no login. Whoever reaches this port sees all that it shows.");
  await new Promise<void>((resolve) => {
    if (signal.aborted) resolve();
    signal.addEventListener("abort", () => resolve(), { once: true });
  });
  await started.close();
  return 0;
}
