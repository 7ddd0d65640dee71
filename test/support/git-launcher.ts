/**
 * The launcher is a small process that starts git for a test worker. To start a program, Node forks, and a fork takes longer the
 * more memory a process has. A worker has several hundred megabytes, and one story starts git hundreds of times.
 */
import { fork, type ChildProcess } from "node:child_process";
import { runGit } from "../../simulator/world/git-process.ts";

type Command = Parameters<typeof runGit>;
type Answer = { id: number; output: string } | { id: number; error: string };

const waiting = new Map<number, PromiseWithResolvers<string>>();
let lastId = 0;
let launcher: ChildProcess | undefined;

/** Does what `runGit` does, in the launcher. The launcher ends with this process, and keeps it alive only while git runs. */
export function runInLauncher(...command: Command): Promise<string> {
  launcher ??= startLauncher();
  const answer = Promise.withResolvers<string>();
  lastId += 1;
  waiting.set(lastId, answer);
  launcher.channel?.ref();
  launcher.send({ id: lastId, command });
  return answer.promise;
}

function startLauncher(): ChildProcess {
  const child = fork(import.meta.filename, { execArgv: ["--max-semi-space-size=1"] });
  child.unref();
  child.on("message", (answer: Answer) => {
    if ("error" in answer) waiting.get(answer.id)?.reject(new Error(answer.error));
    else waiting.get(answer.id)?.resolve(answer.output);
    waiting.delete(answer.id);
    if (waiting.size === 0) child.channel?.unref();
  });
  child.on("exit", (code, signal) => {
    for (const { reject } of waiting.values()) reject(new Error(`The launcher of git has ended with ${signal ?? code}.`));
    waiting.clear();
    launcher = undefined;
  });
  return child;
}

if (import.meta.main) {
  process.on("message", ({ id, command }: { id: number; command: Command }) => {
    runGit(...command).then(
      (output) => process.send?.({ id, output }),
      (error: Error) => process.send?.({ id, error: error.message }),
    );
  });
}
