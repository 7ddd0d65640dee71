import type { Readable, Writable } from "node:stream";

/**
 * The arguments, variables and streams of a command. Commands read nothing else from the process, so tests and `demo` can start
 * them too.
 */
export interface Invocation {
  /** Everything after the subcommand. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly stdin: Readable;
  readonly stdout: Writable;
  readonly stderr: Writable;
  /** Aborted on SIGTERM or SIGINT: stop within 10 s. Without one the command runs to its end. */
  readonly signal?: AbortSignal;
}

/** Runs a subcommand to completion and returns the exit code: 0 success, 1 failed or rejected, 2 wrong usage. */
export type Command = (invocation: Invocation) => Promise<number>;
