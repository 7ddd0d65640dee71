import { once } from "node:events";
import { startBoard } from "./board/start-board.ts";
import { describeClusterError } from "./cluster-problem.ts";
import { type CommandContext, defineCommand } from "./command.ts";

/**
 * `board`: serves a read-only page that shows what runs where, and the rollout history, until it is stopped. If the
 * cluster denies access or is unreachable, the page shows that and the board retries. Exit codes: 0 stopped; 1 no kubeconfig, or
 * cannot listen on the port; 2 wrong usage.
 */
export const boardCommand = defineCommand("board", serve, describeClusterError);

async function serve({ settings, stdout, printNote, signal }: CommandContext): Promise<number> {
  const started = await startBoard(settings, printNote);
  stdout.write(`The board for ${started.scope} is at ${started.url}\n`);
  if (!started.isLocal) printNote("the board has no authentication. Anyone who can reach this port can see all of its data.");
  if (!signal.aborted) await once(signal, "abort");
  await started.close();
  return 0;
}
