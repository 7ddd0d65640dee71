import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { extname, resolve } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";

/** The entry point has the same extension as this file: .js if the code was compiled ahead of time. */
const program = resolve(import.meta.dirname, `../src/main${extname(import.meta.filename)}`);
export const nodeFlags = readFileSync(resolve(import.meta.dirname, "../bin/node-flags"), "utf8")
  .trim()
  .split(/\s+/);

export interface ProductProcessOptions {
  /** Another executable to run. Default: this Node, with the flags that the image uses. */
  readonly program?: string;
  /** Flags after `run`. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Gets each line that the product logs. */
  readonly onLog?: (line: string) => void;
}

/** One `kill -9`. */
export interface Crash {
  readonly atMs: number;
  /** The process that was killed. */
  readonly pid: number;
  /** When the next process had started; null until then. */
  upMs: number | null;
}

/** The product exits at most 10 s after SIGTERM. The rest is a margin for a busy machine. */
const stopMs = 60_000;
const readyPollMs = 50;
/** The number of log lines that are kept. It is more than the product writes in a test. */
const logLinesMax = 50_000;

/** Runs Signalman as a separate process, started as in the image, so that it can really be killed. */
export class ProductProcess {
  readonly crashes: Crash[] = [];
  /** The latest `logLinesMax` log lines, across restarts. */
  readonly log: string[] = [];
  readonly #options: ProductProcessOptions;
  readonly #listeners = new Set<() => void>();
  #child: ChildProcess | null = null;
  #opsUrl = "";

  constructor(options: ProductProcessOptions) {
    this.#options = options;
  }

  /** 0 while the process is not running. */
  get pid(): number {
    return this.#child?.pid ?? 0;
  }
  /** The base URL of /metrics; "" while the process is not running. */
  get opsUrl(): string {
    return this.#opsUrl;
  }

  /** Calls `listener` when the process starts or exits, until the returned function is called. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Resolves once the process listens. Rejects if it exits first. */
  async start(): Promise<void> {
    const { program: other, args, env } = this.#options;
    const command = other === undefined ? [...nodeFlags, program, "run", ...args] : ["run", ...args];
    const child = spawn(other ?? process.execPath, command, {
      env: { ...env, PATH: process.env["PATH"], NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"] },
      stdio: ["ignore", "pipe", "pipe"],
    });
    this.#child = child;
    const killAtExit = () => void child.kill("SIGKILL");
    process.once("exit", killAtExit);
    const started = Promise.withResolvers<void>();
    const take = (line: string) => {
      this.#take(line);
      if (this.#opsUrl !== "") started.resolve();
    };
    createInterface({ input: child.stdout }).on("line", take);
    createInterface({ input: child.stderr }).on("line", take);
    child.once("exit", () => {
      process.off("exit", killAtExit);
      this.#child = null;
      this.#opsUrl = "";
      this.#changed();
      started.reject(new Error(`Signalman did not start:\n${this.#lastWords()}`));
    });
    await started.promise;
    this.#changed();
  }

  /** Resolves once /readyz succeeds. Rejects if the process exits first or is not ready in time. */
  async ready(timeoutMs = 60_000): Promise<void> {
    const endMs = performance.now() + timeoutMs;
    while (performance.now() < endMs) {
      if (this.#child === null) throw new Error(`Signalman ended:\n${this.#lastWords()}`);
      if (this.#opsUrl !== "" && (await isReady(this.#opsUrl))) return;
      await delay(readyPollMs);
    }
    throw new Error(`Signalman was not ready within ${timeoutMs} ms:\n${this.#lastWords()}`);
  }

  /** Sends SIGKILL. Does nothing if the process is not running. */
  async kill(): Promise<void> {
    if (this.#child !== null) await end(this.#child, "SIGKILL");
  }

  /** Kills the process and starts a new one, which has only the stored state. Does nothing if the process is not running. */
  async crash(now: () => number): Promise<void> {
    if (this.#opsUrl === "") return;
    const crash: Crash = { atMs: now(), pid: this.pid, upMs: null };
    this.crashes.push(crash);
    await this.kill();
    await this.start();
    crash.upMs = now();
    this.#changed();
  }

  /** Sends SIGTERM and returns the exit code; null if the process was not running. On a timeout, kills it and throws. */
  async stop(): Promise<number | null> {
    const child = this.#child;
    if (child === null) return null;
    let isLate = false;
    const timer = setTimeout(() => (isLate = child.kill("SIGKILL")), stopMs);
    await end(child, "SIGTERM");
    clearTimeout(timer);
    if (isLate) throw new Error(`Signalman did not stop within ${stopMs} ms:\n${this.#lastWords()}`);
    return child.exitCode;
  }

  #take(line: string): void {
    if (this.log.push(line) > logLinesMax) this.log.shift();
    this.#opsUrl ||= opsUrlIn(line);
    this.#options.onLog?.(line);
  }

  #lastWords(): string {
    return this.log.slice(-20).join("\n");
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }
}

async function end(child: ChildProcess, signal: "SIGKILL" | "SIGTERM"): Promise<void> {
  const ended = once(child, "exit");
  child.kill(signal);
  await ended;
}

async function isReady(opsUrl: string): Promise<boolean> {
  return await fetch(`${opsUrl}/readyz`, { signal: AbortSignal.timeout(1_000) }).then(
    ({ ok }) => ok,
    () => false,
  );
}

/** The URL in the "started" log line of `run`; "" for any other line. */
function opsUrlIn(line: string): string {
  if (!line.includes('"started"')) return "";
  return (JSON.parse(line) as { readonly ops?: string }).ops ?? "";
}
